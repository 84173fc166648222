package dev.quorate.checker.check;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.HeapReserve;
import dev.quorate.checker.tlc.TimeLimit;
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
import java.util.stream.IntStream;

/** Finds the action and the arguments of each step of a counterexample, for specs that have no variable for it. */
final class NamedSteps {
    /** Naming a step lists all steps of its state, which may be slow. Its limit is the search's time plus this. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private NamedSteps() {}

    /** Adds the variable {@code event} to the states of a trace, unless the spec has it. */
    static TlcResult of(TlcResult result, Model model, List<Path> library) {
        List<Map<String, Value>> trace = result.trace();
        if (!result.hasStates() || trace.get(0).containsKey(Trace.EVENT)) {
            return result;
        }
        List<Map<String, Value>> path = new ArrayList<>(trace);
        result.loop().ifPresent(start -> path.add(trace.get(start)));
        List<String> names = TimeLimit.within(
                Optional.of(PATIENCE.plus(result.time())),
                () -> names(path, model, library),
                () -> new ArrayList<>(List.of("Init")));
        // TLC's own names may lack the arguments.
        List<String> others = result.details().actions();
        for (int i = names.size(); i < path.size(); i++) {
            names.add(i < others.size() ? others.get(i) : Details.UNKNOWN);
        }
        return result.withTrace(
                IntStream.range(0, trace.size())
                        .mapToObj(i -> with(names.get(i), trace.get(i)))
                        .toList(),
                names);
    }

    /** The name of the step to each state, as far as the bundled TLC can follow the path. */
    private static List<String> names(List<Map<String, Value>> path, Model model, List<Path> library) {
        List<String> names = new ArrayList<>(List.of("Init"));
        if (path.size() == 1) {
            return names;
        }
        try {
            return HeapReserve.givingWay(() -> follow(path, model, library, names));
        } catch (BadInputException | IllegalArgumentException | OutOfMemoryError e) {
            // The spec needs a newer TLC, or has an error, too many steps, or a value that we cannot read.
            // The trace is still right.
            return names;
        }
    }

    private static List<String> follow(
            List<Map<String, Value>> path, Model model, List<Path> library, List<String> names) {
        try (SpecGraph graph = SpecGraph.open(model.module(), model.file(), library)) {
            Optional<State> at = graph.initial().stream()
                    .filter(state -> state.values().equals(path.get(0)))
                    .findFirst();
            while (at.isPresent() && names.size() < path.size()) {
                Map<String, Value> next = path.get(names.size());
                Optional<SpecGraph.Step> step = graph.steps(at.get()).stream()
                        .filter(each -> each.to().values().equals(next))
                        .findFirst();
                if (step.isEmpty() && at.get().values().equals(next)) {
                    names.add("stuttering");
                } else {
                    step.ifPresent(each -> names.add(each.call().toString()));
                    at = step.map(SpecGraph.Step::to);
                }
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
