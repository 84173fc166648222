package dev.quorate.checker.value;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compares a value of a spec with one that another tool has written. JSON has no model values, and TLC's has no sets and no
 * other arguments of functions than strings.
 */
public final class Lookalikes {
    private static final Value NOTHING = Value.model("no value");

    private Lookalikes() {}

    /** Whether a tool may write the first value as the second. */
    public static boolean fits(Value exact, Value written) {
        if (exact.equals(written)) {
            return true;
        } else if (exact instanceof Value.ModelValue) {
            return written instanceof Value.Str && textOf(exact).equals(textOf(written));
        } else if (exact instanceof Value.SetValue set) {
            return (written instanceof Value.SetValue || written instanceof Value.Seq)
                    && pairUp(set.elements(), partsOf(written));
        } else if (!exact.isFunction()
                || !written.isFunction()
                || partsOf(exact).size() != partsOf(written).size()) {
            return false;
        }
        UnaryOperator<Value> results = resultsOf(written);
        return exact.asMappings().entrySet().stream()
                .allMatch(mapping -> fits(mapping.getValue(), results.apply(mapping.getKey())));
    }

    /** Where two values do not fit, one line for each place. */
    public static Stream<String> differences(String path, Value exact, Value written) {
        if (fits(exact, written)) {
            return Stream.empty();
        }
        UnaryOperator<Value> results = resultsOf(written);
        Map<Value, Value> mappings = exact.asMappings();
        return !mappings.isEmpty() && mappings.size() == written.asMappings().size()
                ? mappings.keySet().stream()
                        .flatMap(key -> differences(Differences.step(path, key), mappings.get(key), results.apply(key)))
                        .sorted()
                : Stream.of(path + ": the spec " + exact + ", the trace " + written);
    }

    /** Applies a function that was written to an exact argument. */
    private static UnaryOperator<Value> resultsOf(Value written) {
        Map<Value, Value> results = written.asMappings();
        Map<String, Value> byText = new HashMap<>();
        return argument -> {
            if (byText.isEmpty() && !results.containsKey(argument)) {
                results.forEach((key, result) -> byText.put(
                        textOf(key instanceof Value.Str(String text) ? ValueParser.parseOrKeep(text) : key), result));
            }
            return results.containsKey(argument)
                    ? results.get(argument)
                    : byText.getOrDefault(textOf(argument), NOTHING);
        };
    }

    private static boolean pairUp(Collection<Value> exact, Collection<Value> written) {
        if (exact.size() != written.size()) {
            return false;
        }
        Map<Long, List<Value>> left = new HashMap<>();
        written.forEach(value ->
                left.computeIfAbsent(hashOf(value), _ -> new ArrayList<>()).add(value));
        return exact.stream().allMatch(value -> {
            List<Value> alike = left.getOrDefault(hashOf(value), List.of());
            return alike.stream()
                    .filter(other -> fits(value, other))
                    .findFirst()
                    .map(alike::remove)
                    .isPresent();
        });
    }

    /** The same for all ways to write a value. */
    private static long hashOf(Value value) {
        return value.isFunction() || value instanceof Value.SetValue
                ? Fingerprint.mix(1
                        + partsOf(value).stream().mapToLong(Lookalikes::hashOf).sum())
                : Fingerprint.mix(textOf(value).hashCode());
    }

    private static Collection<Value> partsOf(Value value) {
        return switch (value) {
            case Value.SetValue(Set<Value> elements) -> elements;
            case Value.Seq(List<Value> elements) -> elements;
            case Value.Rec record -> record.fields().values();
            default -> value.asMappings().values();
        };
    }

    /** Apalache puts a prefix before a model value. */
    private static String textOf(Value value) {
        return value.toString().replace("\"", "").replace("ModelValue_", "");
    }
}
