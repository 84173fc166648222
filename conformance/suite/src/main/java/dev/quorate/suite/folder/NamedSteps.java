package dev.quorate.suite.folder;

import dev.quorate.conformance.engine.SpecGraph;
import dev.quorate.conformance.engine.SpecGraph.State;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.conformance.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the action and the arguments of each step of a counterexample, for specs that have no variable for it. */
final class NamedSteps {
    private NamedSteps() {}

    private static final String UNKNOWN = "?";

    /** Adds the variable {@code event} to the states of a trace, unless the spec has it. */
    static List<Map<String, Value>> of(
            List<Map<String, Value>> trace, Path module, Path configuration, List<Path> library) {
        if (trace.isEmpty() || trace.get(0).containsKey(Trace.EVENT)) {
            return trace;
        }
        try (SpecGraph graph = SpecGraph.open(module, configuration, library)) {
            List<Map<String, Value>> named = new ArrayList<>(List.of(with("Init", trace.get(0))));
            Optional<State> at = graph.initial().stream()
                    .filter(state -> state.values().equals(trace.get(0)))
                    .findFirst();
            for (Map<String, Value> next : trace.subList(1, trace.size())) {
                Optional<SpecGraph.Step> step = at.flatMap(state -> graph.steps(state).stream()
                        .filter(each -> each.to().values().equals(next))
                        .findFirst());
                boolean isStuttering = step.isEmpty()
                        && at.filter(state -> state.values().equals(next)).isPresent();
                named.add(with(
                        isStuttering
                                ? "stuttering"
                                : step.map(each -> each.call().toString()).orElse(UNKNOWN),
                        next));
                at = isStuttering ? at : step.map(SpecGraph.Step::to);
            }
            return named;
        } catch (BadInputException e) {
            // TLC could check the model, so the trace is right. Only the names are missing.
            return trace.stream().map(state -> with(UNKNOWN, state)).toList();
        }
    }

    private static Map<String, Value> with(String step, Map<String, Value> state) {
        Map<String, Value> named = new TreeMap<>(state);
        named.put(Trace.EVENT, Value.record(Map.of("type", Value.of(step))));
        return named;
    }
}
