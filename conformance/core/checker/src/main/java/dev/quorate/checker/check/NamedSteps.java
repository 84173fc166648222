package dev.quorate.checker.check;

import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Details;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Finds the action and the arguments of each step of a counterexample, for specs that have no variable for it. */
final class NamedSteps {
    /** Naming a step tries those before it, which may be slow. Its limit is the search's time plus this. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private NamedSteps() {}

    /** Adds the variable {@code event} to the states of a trace, unless the spec has it. */
    static TlcResult of(TlcResult result, Model model, List<Path> library, Map<String, String> properties) {
        List<Map<String, Value>> trace = result.trace();
        if (!result.hasStates() || trace.get(0).containsKey(Trace.EVENT)) {
            return result;
        }
        List<Map<String, Value>> path = new ArrayList<>(trace);
        result.loop().ifPresent(start -> path.add(trace.get(start)));
        // What is found before the time is over still counts.
        Map<Integer, String> found = new ConcurrentHashMap<>(Map.of(0, "Init"));
        try {
            if (path.size() > 1) {
                OpenSpec.withRoom(
                        Optional.of(PATIENCE.plus(result.time())),
                        () -> find(path, new OpenSpec(new Source(model, library), properties), found));
            }
        } catch (BadInputException e) {
            // The spec needs an official TLC, or has an error or too many steps. The trace is still right.
        }
        // TLC's own names may lack the arguments.
        List<String> others = result.details().actions();
        List<String> names = IntStream.range(0, path.size())
                .mapToObj(i -> found.getOrDefault(i, i < others.size() ? others.get(i) : unnamed(path.get(i))))
                .toList();
        return result.withTrace(
                IntStream.range(0, trace.size())
                        .mapToObj(i -> with(names.get(i), trace.get(i)))
                        .toList(),
                names);
    }

    /** No action leads to a state in which a variable has no value. */
    private static String unnamed(Map<String, Value> state) {
        return state.containsValue(Value.model("null")) ? "incomplete" : Details.UNKNOWN;
    }

    /** Adds the name of the step to each state, under the state's index, and returns the names. */
    private static Map<Integer, String> find(List<Map<String, Value>> path, OpenSpec spec, Map<Integer, String> names) {
        SpecGraph graph = new SpecGraph(spec);
        for (int i = 1; i < path.size(); i++) {
            Optional<SpecGraph.Call> call = graph.callBetween(path.get(i - 1), path.get(i), i);
            if (call.isPresent() || path.get(i - 1).equals(path.get(i))) {
                names.put(i, call.map(SpecGraph.Call::toString).orElse("stuttering"));
            }
        }
        return names;
    }

    private static Map<String, Value> with(String step, Map<String, Value> state) {
        Map<String, Value> named = new TreeMap<>(state);
        named.put(Trace.EVENT, Value.record(Map.of("type", Value.of(step))));
        return named;
    }
}
