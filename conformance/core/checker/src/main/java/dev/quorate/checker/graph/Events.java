package dev.quorate.checker.graph;

import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads and generates values of the variable {@code event}. */
public final class Events {
    private Events() {}

    /** The event's type, followed by the type of its message if it has one. */
    public static String label(Value event) {
        String type = typeOf(event).orElseGet(event::toString);
        return typeOf(Words.fields(event).get("message"))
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

    /** The types of events that have a message and no other arguments. */
    public static List<Value> receipts(List<Value> events) {
        return events.stream()
                .map(Words::fields)
                .filter(fields -> fields.keySet().equals(Set.of("type", "node", "message")))
                .map(fields -> fields.get("type"))
                .distinct()
                .toList();
    }

    /**
     * All events without a message that could happen at a node. For each type of event, this combines all values that
     * these events have for each argument.
     */
    public static List<Value> like(List<Value> events, Value node) {
        Map<String, Map<String, Set<Value>>> byType = new TreeMap<>();
        for (Value event : events) {
            if (!Words.fields(event).containsKey("message")) {
                Map<String, Set<Value>> fields = byType.computeIfAbsent(label(event), type -> new TreeMap<>());
                Words.fields(event)
                        .forEach((name, value) -> fields.computeIfAbsent(name, first -> new LinkedHashSet<>())
                                .add(name.equals("node") ? node : value));
            }
        }
        return byType.values().stream()
                .flatMap(fields -> combinations(fields).stream())
                .map(Value::record)
                .toList();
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
