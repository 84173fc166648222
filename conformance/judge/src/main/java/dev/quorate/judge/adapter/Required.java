package dev.quorate.judge.adapter;

import java.util.List;

/** Refuses a fact that lacks a field, as a line of a program may. */
final class Required {
    private Required() {}

    static <T> T value(T value, String field) {
        if (value == null) {
            throw new IllegalArgumentException("\"" + field + "\" is missing or wrong");
        }
        return value;
    }

    static <T> List<T> list(List<T> list, String field) {
        for (T element : value(list, field)) {
            value(element, field);
        }
        return List.copyOf(list);
    }
}
