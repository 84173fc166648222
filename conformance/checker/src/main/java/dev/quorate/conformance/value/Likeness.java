package dev.quorate.conformance.value;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a value of the spec with one from a log. A log has fewer types: a text may be a string or a model value, and
 * a list may be a sequence or a set.
 */
public final class Likeness {
    private Likeness() {}

    /** Whether a log may write the value of the spec like this. */
    public static boolean fits(Value spec, Value log) {
        if (spec.equals(log)) {
            return true;
        } else if (spec instanceof Value.SetValue set) {
            return log instanceof Value.SetValue other
                    ? fits(set.elements(), other.elements())
                    : log instanceof Value.Seq list && fits(set.elements(), Set.copyOf(list.elements()));
        } else if (spec.isFunction()) {
            return log.isFunction() && fits(byText(spec), byText(log));
        }
        return !log.isFunction()
                && !(log instanceof Value.SetValue)
                && text(spec).equals(text(log));
    }

    private static boolean fits(Set<Value> spec, Set<Value> log) {
        if (spec.size() != log.size()) {
            return false;
        }
        Map<Set<String>, List<Value>> similar = log.stream().collect(Collectors.groupingBy(Likeness::leaves));
        return spec.stream()
                .allMatch(element -> similar.getOrDefault(leaves(element), List.of()).stream()
                        .anyMatch(other -> fits(element, other)));
    }

    private static boolean fits(Map<String, Value> spec, Map<String, Value> log) {
        return spec.keySet().equals(log.keySet())
                && spec.entrySet().stream().allMatch(field -> fits(field.getValue(), log.get(field.getKey())));
    }

    /** The texts of the simple values within a value. They are the same for two values that fit. */
    public static Set<String> leaves(Value value) {
        Set<String> leaves = new HashSet<>();
        if (value instanceof Value.SetValue set) {
            set.elements().forEach(element -> leaves.addAll(leaves(element)));
        } else if (value.isFunction()) {
            value.asMappings().values().forEach(result -> leaves.addAll(leaves(result)));
        } else {
            leaves.add(text(value));
        }
        return leaves;
    }

    /** The results of a function, sequence or record, by the texts of their keys. */
    public static Map<String, Value> byText(Value function) {
        return function.asMappings().entrySet().stream()
                .collect(Collectors.toMap(field -> text(field.getKey()), Map.Entry::getValue, (one, other) -> one));
    }

    /** A value as a log writes it. */
    public static String text(Value value) {
        if (value instanceof Value.Str string) {
            return string.value();
        }
        return value instanceof Value.Bool bool
                ? Boolean.toString(bool.value()).toLowerCase(Locale.ROOT)
                : value.toString();
    }
}
