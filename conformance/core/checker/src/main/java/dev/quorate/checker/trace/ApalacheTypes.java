package dev.quorate.checker.trace;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the types of a trace's variables, which Apalache needs to read it. */
final class ApalacheTypes {
    private ApalacheTypes() {}

    /** A variable is left out if its values have no common type, as a number and {@code None} do not. */
    static Map<String, String> of(Trace trace) {
        Map<String, String> types = new TreeMap<>();
        for (String variable : trace.variables()) {
            String type = of(trace.states().stream().map(state -> state.values().get(variable)));
            if (!type.contains("?")) {
                types.put(variable, type);
            }
        }
        return types;
    }

    /** Any type would do for no values. */
    private static String of(Stream<Value> values) {
        List<Value> all = values.distinct().toList();
        if (all.stream().allMatch(value -> value instanceof Value.Str || value instanceof Value.ModelValue)) {
            return "Str";
        } else if (!all.stream().allMatch(all.getFirst().getClass()::isInstance)) {
            return "?";
        }
        Stream<Value> results = all.stream().flatMap(value -> value.asMappings().values().stream());
        return switch (all.getFirst()) {
            case Value.Int _ -> "Int";
            case Value.Bool _ -> "Bool";
            case Value.SetValue _ ->
                "Set(" + of(all.stream().flatMap(set -> ((Value.SetValue) set).elements().stream())) + ")";
            case Value.Seq _ -> "Seq(" + of(results) + ")";
            case Value.Fun _ ->
                "(" + of(all.stream().flatMap(value -> value.asMappings().keySet().stream())) + " -> " + of(results)
                        + ")";
            case Value.Rec first
            when all.stream()
                    .allMatch(other ->
                            Words.fields(other).keySet().equals(first.fields().keySet())) ->
                first.fields().keySet().stream()
                        .map(name -> (name.matches("[A-Za-z_]\\w*") ? name : "?") + ": "
                                + of(all.stream()
                                        .map(record -> Words.fields(record).get(name))))
                        .collect(Collectors.joining(", ", "{ ", " }"));
            default -> "?";
        };
    }
}
