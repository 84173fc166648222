package dev.quorate.suite.tlc;

import dev.quorate.checker.compiler.front.Disjuncts.Label;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Writes a counterexample as TLC's {@code -dumpTrace json} does. */
final class TlcJson {
    private TlcJson() {}

    /** @param actions gives the action of the step to a state. The one after the last closes the loop */
    static String of(List<Map<String, Value>> states, OptionalInt loop, IntFunction<Label> actions) {
        List<Object> numbered = IntStream.range(0, states.size())
                .<Object>mapToObj(i -> List.of(i + 1, plain(Value.record(states.get(i)))))
                .toList();
        List<Object> steps = new ArrayList<>();
        for (int i = 1; i < states.size() + (loop.isPresent() ? 1 : 0); i++) {
            Label action = actions.apply(i);
            Place at = action.place();
            Map<String, ?> location = new TreeMap<>(Map.of(
                    "beginLine",
                    at.line(),
                    "beginColumn",
                    at.column(),
                    "endLine",
                    at.line(),
                    "endColumn",
                    at.column(),
                    "module",
                    at.module()));
            Map<String, ?> label =
                    new TreeMap<>(Map.of("name", action.name().split("\\(", 2)[0], "location", location));
            steps.add(List.of(numbered.get(i - 1), label, numbered.get(i < states.size() ? i : loop.getAsInt())));
        }
        Map<String, ?> graph = new TreeMap<>(Map.of("action", steps, "state", numbered));
        return Mappers.JSON
                .valueToTree(new TreeMap<>(Map.of(
                        "counterexample", graph, "vars", states.getFirst().keySet())))
                .toString();
    }

    private static Object plain(Value value) {
        return switch (value) {
            case Value.Int(long number) -> number;
            case Value.Bool(boolean truth) -> truth;
            case Value.Str(String text) -> text;
            case Value.ModelValue(String name) -> name;
            case Value.Seq(List<Value> items) ->
                items.stream().map(TlcJson::plain).toList();
            case Value.SetValue set ->
                set.elements().stream()
                        .sorted(Comparator.comparing(Value::toString))
                        .map(TlcJson::plain)
                        .toList();
            case Value.Rec _, Value.Fun _ -> {
                Map<String, Object> object = new TreeMap<>();
                value.asMappings()
                        .forEach((key, result) -> object.put(
                                key instanceof Value.Str(String name) ? name : key.toString(), plain(result)));
                yield object;
            }
        };
    }
}
