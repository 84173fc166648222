package dev.quorate.checker.value;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the differences between two values, field by field. */
public final class Differences {
    private static final int LONGEST_VALUE = 80;

    private final String wantedBy;
    private final String foundIn;
    private final List<String> lines = new ArrayList<>();

    private Differences(String wantedBy, String foundIn) {
        this.wantedBy = wantedBy;
        this.foundIn = foundIn;
    }

    /**
     * Returns one line for each difference; none if the values are equal.
     *
     * @param path the name of the values, such as {@code nodes[n1]}
     * @param wantedBy the source of {@code wanted}, such as {@code spec}
     * @param foundIn the source of {@code found}, such as {@code code}
     */
    public static List<String> between(String path, Value wanted, Value found, String wantedBy, String foundIn) {
        Differences differences = new Differences(wantedBy, foundIn);
        differences.compare(path, wanted, found);
        return List.copyOf(differences.lines);
    }

    private void compare(String path, Value wanted, Value found) {
        if (wanted.equals(found)) {
            return;
        }
        if (wanted instanceof Value.SetValue one && found instanceof Value.SetValue other) {
            sets(path, without(one, other), without(other, one));
        } else if (wanted instanceof Value.Seq one && found instanceof Value.Seq other) {
            sequences(path, one.elements(), other.elements());
        } else if ((wanted instanceof Value.Fun && found instanceof Value.Fun)
                || (wanted.isFunction() && found.isFunction() && sameArguments(wanted, found))) {
            functions(path, wanted.asMappings(), found.asMappings());
        } else {
            // Without quotes, the string "a" looks like the model value a.
            Function<Value, String> text =
                    Words.text(wanted).equals(Words.text(found)) ? Value::toString : Differences::shown;
            lines.add(path + ": " + wantedBy + " " + text.apply(wanted) + ", " + foundIn + " " + text.apply(found));
        }
    }

    private void functions(String path, Map<Value, Value> wanted, Map<Value, Value> found) {
        Set<Value> arguments = new HashSet<>(wanted.keySet());
        arguments.addAll(found.keySet());
        arguments.stream().sorted(Comparator.comparing(Value::toString)).forEach(argument -> {
            String at = step(path, argument);
            if (wanted.containsKey(argument) && found.containsKey(argument)) {
                compare(at, wanted.get(argument), found.get(argument));
            } else if (wanted.containsKey(argument)) {
                lines.add(at + ": only " + wantedBy + " has " + shown(wanted.get(argument)));
            } else {
                lines.add(at + ": only " + foundIn + " has " + shown(found.get(argument)));
            }
        });
    }

    private void sets(String path, List<Value> wanted, List<Value> found) {
        if (wanted.size() == 1 && found.size() == 1 && isSameKind(wanted.get(0), found.get(0))) {
            // Most often, the code sends the right message with a wrong field.
            compare(path + ", " + Words.text(Words.fields(wanted.get(0)).get("type")), wanted.get(0), found.get(0));
            return;
        }
        List<String> parts = new ArrayList<>();
        if (!wanted.isEmpty()) {
            parts.add("only " + wantedBy + " has " + shown(wanted));
        }
        if (!found.isEmpty()) {
            parts.add("only " + foundIn + " has " + shown(found));
        }
        lines.add(path + ": " + String.join(", ", parts));
    }

    private static boolean isSameKind(Value one, Value other) {
        Map<String, Value> fields = Words.fields(one);
        Map<String, Value> others = Words.fields(other);
        return fields.containsKey("type")
                && fields.get("type").equals(others.get("type"))
                && fields.keySet().equals(others.keySet());
    }

    private void sequences(String path, List<Value> wanted, List<Value> found) {
        String both =
                "%s: %s %s, %s %s".formatted(path, wantedBy, Value.sequence(wanted), foundIn, Value.sequence(found));
        if (wanted.size() != found.size() && both.length() <= LONGEST_VALUE) {
            lines.add(both);
            return;
        }
        int common = Math.min(wanted.size(), found.size());
        for (int i = 0; i < common; i++) {
            compare(path + "[" + (i + 1) + "]", wanted.get(i), found.get(i));
        }
        if (wanted.size() != found.size()) {
            boolean isLonger = wanted.size() > common;
            List<Value> rest = (isLonger ? wanted : found).subList(common, Math.max(wanted.size(), found.size()));
            lines.add("%s: %s has %d elements, %s %d; the last: %s"
                    .formatted(path, wantedBy, wanted.size(), foundIn, found.size(), shown(rest.getLast())));
        }
    }

    private static boolean sameArguments(Value one, Value other) {
        return one.asMappings().keySet().equals(other.asMappings().keySet());
    }

    static String step(String path, Value argument) {
        return argument instanceof Value.Str field ? path + "." + field.value() : path + "[" + argument + "]";
    }

    private static List<Value> without(Value.SetValue set, Value.SetValue other) {
        return set.elements().stream()
                .filter(element -> !other.elements().contains(element))
                // Each text is computed only once, because a set may have many large elements.
                .map(element -> Map.entry(element.toString(), element))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static String shown(List<Value> elements) {
        return elements.stream().map(Differences::shown).collect(Collectors.joining(" and "));
    }

    private static String shown(Value value) {
        return Words.cut(
                Words.fields(value).containsKey("type") ? Words.message(value, false) : Words.text(value),
                LONGEST_VALUE);
    }
}
