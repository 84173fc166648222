package dev.quorate.histories;

import java.util.List;
import java.util.Optional;

/** A value that a client sends or receives. */
public sealed interface Datum {
    /** The value nil. */
    record Nil() implements Datum {
        private static final Nil INSTANCE = new Nil();

        @Override
        public String toString() {
            return "nil";
        }
    }

    /** No value, such as the content of a register before the first write. */
    static Datum nil() {
        return Nil.INSTANCE;
    }

    /** An integer. */
    record Int(long value) implements Datum {
        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /** A boolean. */
    record Bool(boolean value) implements Datum {
        @Override
        public String toString() {
            return Boolean.toString(value);
        }
    }

    /** A string. A keyword in EDN becomes a string that starts with a colon. */
    record Text(String value) implements Datum {
        @Override
        public String toString() {
            return value.startsWith(":") ? value : '"' + value + '"';
        }
    }

    /** A list of values. */
    record Items(List<Datum> items) implements Datum {
        public Items {
            items = List.copyOf(items);
        }

        @Override
        public String toString() {
            return String.join(" ", items.stream().map(Datum::toString).toList())
                    .transform(text -> "[" + text + "]");
        }
    }

    /**
     * Converts a Java value: an integer, a boolean, a string, a list of these, an {@code Optional}, or a {@code Datum}.
     * Null is nil.
     *
     * @throws IllegalArgumentException if the value has another type
     */
    static Datum of(Object value) {
        return switch (value) {
            case Datum datum -> datum;
            case Long _, Integer _, Short _, Byte _ -> new Int(((Number) value).longValue());
            case Boolean bool -> new Bool(bool);
            case String text -> new Text(text);
            case List<?> list -> new Items(list.stream().map(Datum::of).toList());
            case Optional<?> optional -> optional.<Datum>map(Datum::of).orElse(nil());
            case null -> nil();
            default ->
                throw new IllegalArgumentException(
                        "expected nil, a 64-bit integer, a boolean, a string or a list of these, found "
                                + Events.shortened(value));
        };
    }

    /** Reads a value from a command line: an integer, true, false, nil, or else a string. */
    static Datum parse(String text) {
        return switch (text) {
            case "nil" -> nil();
            case "true", "false" -> new Bool(Boolean.parseBoolean(text));
            default -> text.matches("-?\\d{1,18}") ? new Int(Long.parseLong(text)) : new Text(text);
        };
    }

    /** Whether this is a list of two values, such as {@code [old new]} or {@code [key value]}. */
    default boolean isPair() {
        return this instanceof Items items && items.items().size() == 2;
    }

    /** The element of a list at this index. */
    default Datum item(int index) {
        return ((Items) this).items().get(index);
    }
}
