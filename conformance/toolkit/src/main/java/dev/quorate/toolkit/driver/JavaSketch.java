package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.Action;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.value.Value;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Suggests Java declarations that fit the values of a spec, ready to copy. */
final class JavaSketch {
    private static final Map<String, String> BOXED = Map.of("int", "Integer", "boolean", "Boolean");

    /** The records that the declarations so far need, by name. */
    private final Map<String, String> records = new LinkedHashMap<>();

    /** The name of a type without packages and enclosing classes, as in {@code Set<String>}. */
    static String name(Type type) {
        return type.getTypeName().replaceAll("[\\w.$]+[.$]\\d*(?=\\w)", "");
    }

    /** A method for an action. */
    String method(Action action, Collection<Call> calls) {
        List<String> parameters = new ArrayList<>();
        for (int i = 0; i < action.parameters().size(); i++) {
            int index = i;
            String name = action.parameters().get(i);
            parameters.add(type(
                            name,
                            calls.stream()
                                    .map(call -> call.arguments().get(index))
                                    .toList()) + " " + name);
        }
        return "void " + action.simpleName() + "(" + String.join(", ", parameters) + ") {}";
    }

    /** A record class for these values. */
    String record(String name, Map<String, ? extends Collection<Value>> components) {
        return components.entrySet().stream()
                .map(component -> type(component.getKey(), component.getValue()) + " " + component.getKey())
                .collect(Collectors.joining(", ", "record " + name + "(", ") {}"));
    }

    /** The records that the other declarations need. */
    Collection<String> records() {
        return records.values();
    }

    /** A Java type that all these values fit. */
    String type(String name, Collection<Value> values) {
        List<Value> others =
                values.stream().filter(value -> !Fitting.isText(value)).toList();
        if (others.isEmpty()) {
            return "String";
        } else if (others.size() < values.size()) {
            return "Optional<" + boxed(name, others) + ">";
        } else if (others.stream().allMatch(Value.Int.class::isInstance)) {
            return "int";
        } else if (others.stream().allMatch(Value.Bool.class::isInstance)) {
            return "boolean";
        } else if (others.stream().allMatch(Value.SetValue.class::isInstance)) {
            return "Set<"
                    + boxed(
                            name,
                            others.stream()
                                    .flatMap(set -> ((Value.SetValue) set).elements().stream())
                                    .toList()) + ">";
        } else if (others.stream().allMatch(Value.Seq.class::isInstance)) {
            return "List<"
                    + boxed(
                            name,
                            others.stream()
                                    .flatMap(sequence -> ((Value.Seq) sequence).elements().stream())
                                    .toList())
                    + ">";
        } else if (others.stream().allMatch(Value.Rec.class::isInstance)) {
            return recordOf(name, others);
        } else if (others.stream().allMatch(Value::isFunction)) {
            List<Map.Entry<Value, Value>> mappings = others.stream()
                    .flatMap(function -> function.asMappings().entrySet().stream())
                    .toList();
            return "Map<" + boxed(name, mappings.stream().map(Map.Entry::getKey).toList()) + ", "
                    + boxed(name, mappings.stream().map(Map.Entry::getValue).toList()) + ">";
        }
        return "Object";
    }

    private String boxed(String name, Collection<Value> values) {
        String type = type(name, values);
        return BOXED.getOrDefault(type, type);
    }

    private String recordOf(String name, List<Value> values) {
        Map<String, List<Value>> fields = new TreeMap<>();
        for (Value value : values) {
            ((Value.Rec) value)
                    .fields()
                    .forEach((field, content) -> fields.computeIfAbsent(field, f -> new ArrayList<>())
                            .add(content));
        }
        String singular = name.length() > 3 && name.endsWith("s") ? name.substring(0, name.length() - 1) : name;
        String type = Character.toUpperCase(singular.charAt(0)) + singular.substring(1);
        String components = fields.entrySet().stream()
                .map(field -> (field.getValue().size() < values.size()
                                ? "Optional<" + boxed(field.getKey(), field.getValue()) + ">"
                                : type(field.getKey(), field.getValue()))
                        + " " + field.getKey())
                .collect(Collectors.joining(", "));
        // Two actions may use one name, such as m, for different records.
        for (int i = 1; ; i++) {
            String unique = type + (i == 1 ? "" : i);
            String declaration = "record " + unique + "(" + components + ") {}";
            if (records.computeIfAbsent(unique, first -> declaration).equals(declaration)) {
                return unique;
            }
        }
    }
}
