package dev.quorate.checker.graph;

import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and generates values of the variable {@code event}. */
public final class Events {
    private static final String MESSAGE = "message";

    private Events() {}

    /** The event's type, followed by the type of its message if it has one. */
    public static String label(Value event) {
        String type = typeOf(event).orElseGet(event::toString);
        return typeOf(Words.fields(event).get(MESSAGE))
                .map(message -> type + " " + message)
                .orElse(type);
    }

    private static Optional<String> typeOf(Value value) {
        return Optional.ofNullable(Words.fields(value).get("type"))
                .map(type -> type instanceof Value.Str text ? text.value() : type.toString());
    }

    /** Identifies a local step by the node's old state and the event, which includes the node. */
    public static long key(Value before, Value event) {
        return Fingerprint.pair(Fingerprint.of(before), Fingerprint.of(event));
    }

    /**
     * All events without a message that could happen at a node. For each type of event, this combines all values that
     * these events have for each argument.
     */
    public static List<Value> like(List<Value> events, Value node) {
        return byType(events, false).stream()
                .flatMap(same -> combinations(arguments(same, node, Set.of())).stream())
                .map(Value::record)
                .toList();
    }

    /**
     * The same for the events with which a node could receive a given message. An argument that always repeats a field
     * of the message, such as its sender, still does.
     */
    public static Function<Value, List<Value>> receipts(List<Value> events, Value node) {
        Collection<List<Value>> byType = byType(events, true);
        Map<Optional<String>, List<UnaryOperator<Value>>> known = new HashMap<>();
        return message -> known
                .computeIfAbsent(
                        typeOf(message),
                        type -> byType.stream()
                                .flatMap(same -> receiptsLike(same, withMessageOf(type, same), node))
                                .toList())
                .stream()
                .map(receipt -> receipt.apply(message))
                .toList();
    }

    /** The events with this type of message, or else all. */
    private static List<Value> withMessageOf(Optional<String> type, List<Value> events) {
        List<Value> found = events.stream()
                .filter(event -> typeOf(Words.fields(event).get(MESSAGE)).equals(type))
                .toList();
        return found.isEmpty() ? events : found;
    }

    /** An argument that has only one value for a type of message probably means nothing there, and keeps that value. */
    private static Stream<UnaryOperator<Value>> receiptsLike(List<Value> all, List<Value> ofType, Value node) {
        Map<String, String> repeated = repeated(ofType);
        Map<String, Set<Value>> pooled = arguments(all, node, Set.of());
        Map<String, Set<Value>> arguments = arguments(ofType, node, repeated.keySet());
        arguments.replaceAll((name, values) -> values.size() == 1 ? values : pooled.get(name));
        return combinations(arguments).stream().map(fields -> message -> {
            Map<String, Value> event = new TreeMap<>(fields);
            event.put(MESSAGE, message);
            repeated.forEach((name, source) -> message.field(source).ifPresent(value -> event.put(name, value)));
            return Value.record(event);
        });
    }

    private static Collection<List<Value>> byType(List<Value> events, boolean withMessage) {
        return events.stream()
                .filter(event -> event.field(MESSAGE).isPresent() == withMessage)
                .collect(Collectors.groupingBy(event -> typeOf(event).orElse(""), TreeMap::new, Collectors.toList()))
                .values();
    }

    /** The arguments that equal a field of the message in all these events, each with the name of that field. */
    private static Map<String, String> repeated(List<Value> events) {
        Map<String, String> repeated = new TreeMap<>();
        Map<String, Value> first = Words.fields(events.get(0));
        for (String name : first.keySet()) {
            Words.fields(first.get(MESSAGE)).keySet().stream()
                    .filter(source -> !name.equals("node") && !name.equals("type"))
                    .filter(source -> events.stream()
                            .allMatch(event -> event.field(name)
                                    .equals(event.field(MESSAGE).orElseThrow().field(source))))
                    .min(Comparator.comparing(source -> !source.equals(name)))
                    .ifPresent(source -> repeated.put(name, source));
        }
        return repeated;
    }

    /** The values of each argument. The message and the arguments that will be replaced get only one. */
    private static Map<String, Set<Value>> arguments(List<Value> events, Value node, Set<String> replaced) {
        Map<String, Set<Value>> arguments = new TreeMap<>();
        for (Value event : events) {
            Words.fields(event).forEach((name, value) -> {
                Set<Value> values = arguments.computeIfAbsent(name, first -> new LinkedHashSet<>());
                if (values.isEmpty() || !(name.equals(MESSAGE) || replaced.contains(name))) {
                    values.add(name.equals("node") ? node : value);
                }
            });
        }
        return arguments;
    }

    private static List<Map<String, Value>> combinations(Map<String, Set<Value>> fields) {
        List<Map<String, Value>> partial = List.of(Map.of());
        for (Map.Entry<String, Set<Value>> field : fields.entrySet()) {
            List<Map<String, Value>> extended = new ArrayList<>();
            for (Map<String, Value> some : partial) {
                for (Value value : field.getValue()) {
                    Map<String, Value> more = new TreeMap<>(some);
                    more.put(field.getKey(), value);
                    extended.add(more);
                }
            }
            partial = extended;
        }
        return partial;
    }
}
