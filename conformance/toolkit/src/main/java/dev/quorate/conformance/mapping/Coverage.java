package dev.quorate.conformance.mapping;

import dev.quorate.conformance.mapping.MappedSpec.Step;
import dev.quorate.conformance.tlc.GraphState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the actions and states of a spec that the logs have certainly reached. */
final class Coverage {
    /** The number of states of a model that are searched to tell the share of them. */
    private static final int MOST_STATES = 100_000;

    private final boolean withStates;
    private final Map<String, Long> actions = new HashMap<>();
    private final Set<Long> states = new HashSet<>();

    /** Prepares to count. Without states, this takes almost no time. */
    Coverage(boolean withStates) {
        this.withStates = withStates;
    }

    /** Prepares to count one run, which is added to the others later. */
    Coverage(Coverage total) {
        this(total.withStates);
    }

    /** Adds what another run has reached. */
    void add(Coverage run) {
        run.actions.forEach((action, events) -> actions.merge(action, events, Long::sum));
        states.addAll(run.states);
    }

    /** Counts an event, after which these states are possible. */
    void add(Set<String> certain, Collection<States> after) {
        certain.forEach(action -> actions.merge(action, 1L, Long::sum));
        if (withStates && after.size() == 1) {
            List<GraphState> possible = after.iterator().next().list();
            if (possible.size() == 1 && states.size() < 10 * MOST_STATES) {
                states.add(States.fingerprint(possible.get(0)));
            }
        }
    }

    /** The number of events for each action of the spec. */
    Map<String, Long> actions(MappedSpec spec) {
        Map<String, Long> counts = new LinkedHashMap<>();
        spec.loggedActions().forEach(action -> counts.put(action, actions.getOrDefault(action, 0L)));
        return counts;
    }

    /** Compares the states that were reached with all states of the model. */
    LogCheck.StateCoverage states(MappedSpec spec) {
        Set<Long> seen = new HashSet<>();
        Set<Long> near = new HashSet<>();
        Map<String, Long> missed = new TreeMap<>();
        ArrayDeque<GraphState> todo = new ArrayDeque<>();
        for (GraphState initial : spec.initial()) {
            if (seen.add(States.fingerprint(initial))) {
                todo.add(initial);
            }
        }
        while (!todo.isEmpty() && seen.size() <= MOST_STATES) {
            GraphState state = todo.remove();
            boolean isReached = states.contains(States.fingerprint(state));
            for (Step step : spec.steps(state)) {
                if (spec.isWithinModel(state, step.after())) {
                    long fingerprint = States.fingerprint(step.after());
                    if (seen.add(fingerprint)) {
                        todo.add(step.after());
                    }
                    if (isReached && !states.contains(fingerprint) && near.add(fingerprint)) {
                        missed.merge(step.calls().get(step.calls().size() - 1).name(), 1L, Long::sum);
                    }
                }
            }
        }
        if (!todo.isEmpty()) {
            return new LogCheck.StateCoverage(states.size(), 0, Map.of());
        }
        return new LogCheck.StateCoverage(states.stream().filter(seen::contains).count(), seen.size(), missed);
    }
}
