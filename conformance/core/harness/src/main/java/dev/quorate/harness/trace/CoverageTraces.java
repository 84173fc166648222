package dev.quorate.harness.trace;

import dev.quorate.checker.graph.Paths;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.transition.StepChecker;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses a small set of traces that together execute every branch of the code that a model can reach. */
public final class CoverageTraces {
    private final Model model;
    private final Code<?, ?, ?> code;
    private final BranchCoverage coverage;
    private final BitSet reached = new BitSet();

    /** The places at which a new branch was executed, and a sentence that describes each step. */
    private final Map<Place, String> hits = new LinkedHashMap<>();

    private CoverageTraces(Model model, BranchCoverage coverage) {
        this.model = model;
        this.coverage = coverage;
        code = StepChecker.codeOf(model);
    }

    /**
     * Chooses the traces.
     *
     * @param covered the branches that are already covered; the new ones are added to it
     * @throws BadInputException if the search has not verified the model
     */
    public static List<Trace> of(Model model, Search search, BitSet covered) {
        SpecSteps steps = search.steps()
                .orElseThrow(() ->
                        new BadInputException(model + ": " + search.result().message()));
        Binding<?, ?, ?> binding = Binding.of(model.spec()).orElseThrow();
        try (BranchCoverage coverage =
                new BranchCoverage(binding, model.configuration().constants())) {
            Map<Trace, BitSet> candidates = new CoverageTraces(model, coverage).candidates(steps, search.paths());
            List<Trace> chosen = fewest(candidates, covered);
            // A path to a state that refuses an event may lack that event. It counts after a trace that has it.
            candidates.replaceAll((trace, alone) -> coverage.traceAfter(chosen, trace));
            return Stream.concat(chosen.stream(), fewest(candidates, covered).stream())
                    .toList();
        }
    }

    /** A shortest trace to each step that executes a new branch, and the branches of the whole trace. */
    private Map<Trace, BitSet> candidates(SpecSteps spec, Paths paths) {
        spec.steps().forEach(step -> execute(step.before(), step.event(), Place.of(step.from(), step.event())));
        lookForRefusals(spec);
        List<Place> places = List.copyOf(hits.keySet());
        List<List<Map<String, Value>>> found = paths.to(places);
        Map<Trace, BitSet> candidates = new LinkedHashMap<>();
        for (int i = 0; i < places.size(); i++) {
            Trace trace = Trace.of(model, hits.get(places.get(i)), found.get(i));
            // Not all of them will be chosen, so none may rely on another one.
            candidates.put(trace, coverage.traceAfter(List.of(), trace));
        }
        return candidates;
    }

    /** Looks for branches that handle events which the spec does not enable. */
    private void lookForRefusals(SpecSteps spec) {
        Set<Map<String, Value>> events = spec.steps().stream()
                .map(step -> Words.fields(step.event()))
                .filter(fields -> !fields.containsKey("message"))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        for (SpecSteps.NodeState at : spec.states()) {
            for (Map<String, Value> fields : events) {
                Map<String, Value> there = new TreeMap<>(fields);
                there.put("node", at.node());
                Value event = Value.record(there);
                // If the code does something, the graph has a step for it. A path that ends here would not show that.
                if (code.step(at.state(), event).isNothing(at.state())) {
                    execute(at.state(), event, Place.of(at.from()));
                }
            }
        }
    }

    private void execute(Value state, Value event, Place place) {
        BitSet branches = coverage.step(model.configuration().constants(), state, event);
        if (gain(branches, reached) > 0) {
            reached.or(branches);
            hits.putIfAbsent(place, Sentences.of(code, state, event));
        }
    }

    private static List<Trace> fewest(Map<Trace, BitSet> candidates, BitSet covered) {
        List<Trace> chosen = new ArrayList<>();
        while (!candidates.isEmpty()) {
            Trace best = Collections.max(
                    candidates.keySet(),
                    Comparator.comparingInt((Trace trace) -> gain(candidates.get(trace), covered))
                            .thenComparingInt(trace -> -trace.states().size()));
            BitSet branches = candidates.get(best);
            if (gain(branches, covered) == 0) {
                break;
            }
            covered.or(candidates.remove(best));
            chosen.add(best);
        }
        return chosen;
    }

    private static int gain(BitSet branches, BitSet covered) {
        BitSet gain = (BitSet) branches.clone();
        gain.andNot(covered);
        return gain.cardinality();
    }
}
