package dev.quorate.checker.value;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes events and messages in a few words, such as {@code n2 receives RequestVote from n1: term 2}. */
public final class Words {
    private static final int LONGEST_VALUE = 100;

    private Words() {}

    /** Describes an event. */
    public static String event(Value event) {
        Map<String, Value> fields = fields(event);
        if (fields.isEmpty()) {
            return text(event);
        }
        Value node = fields.get("node");
        String type = fields.containsKey("type") ? text(fields.get("type")) : "?";
        Value message = fields.get("message");
        String arguments = fields.entrySet().stream()
                .filter(field -> !List.of("type", "node", "message", "rewrites").contains(field.getKey()))
                .map(field -> " " + field.getKey() + " " + text(field.getValue()))
                .collect(Collectors.joining());
        if (message != null) {
            String what = message(message, true) + (arguments.isEmpty() ? "" : ", with" + arguments);
            return node == null ? "the network: " + type + " " + what : text(node) + " receives " + what;
        }
        return (node == null ? "" : text(node) + ": ") + type + arguments;
    }

    /** Describes a message to its receiver, or to its sender. */
    public static String message(Value message, boolean received) {
        Map<String, Value> fields = fields(message);
        String rest = fields.entrySet().stream()
                .filter(field -> !List.of("type", "from", "to").contains(field.getKey()))
                .map(field -> field.getKey() + " " + cut(text(field.getValue()), LONGEST_VALUE))
                .collect(Collectors.joining(", "));
        String type = fields.containsKey("type") ? text(fields.get("type")) : text(message);
        Value other = fields.get(received ? "from" : "to");
        return type
                + (other == null ? "" : (received ? " from " : " to ") + text(other))
                + (rest.isEmpty() ? "" : ": " + rest);
    }

    /** Formats a value like TLA+, but without quotes, and without braces around a set of one element. */
    public static String text(Value value) {
        if (value instanceof Value.SetValue set && set.elements().size() == 1) {
            return text(set.elements().iterator().next());
        }
        return value.toString().replace("\\\"", "").replace("\"", "").replace(" |-> ", " ");
    }

    /** Shortens a text to a number of characters. */
    public static String cut(String text, int length) {
        return text.length() <= length ? text : text.substring(0, length - 1) + "…";
    }

    /** The fields of a record; none if the value is not a record. */
    public static Map<String, Value> fields(Value value) {
        return value instanceof Value.Rec record ? record.fields() : Map.of();
    }
}
