package dev.quorate.checker.graph;

import dev.quorate.checker.graph.SpecSteps.Arrival;
import dev.quorate.checker.graph.SpecSteps.NetworkChange;
import dev.quorate.checker.graph.SpecSteps.NodeState;
import dev.quorate.checker.graph.SpecSteps.Outcome;
import dev.quorate.checker.graph.SpecSteps.SideEffect;
import dev.quorate.checker.graph.SpecSteps.Step;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * Reduces the state graph of a protocol to {@link SpecSteps}, while a search finds it. Each {@code at} is the state for
 * a {@link Place}. Thread-safe.
 */
public final class StepRecorder {
    /** The states, arrivals and side effects found so far, with 0 in place of {@code from}. */
    private final Set<Object> seen = ConcurrentHashMap.newKeySet();

    private final Queue<NodeState> initial = new ConcurrentLinkedQueue<>();
    private final Queue<NodeState> states = new ConcurrentLinkedQueue<>();
    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private final Queue<SideEffect> sideEffects = new ConcurrentLinkedQueue<>();
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();

    /** For each step, the messages that were in the network whenever it was taken. */
    private final Map<Step, Set<Value>> alwaysThere = new ConcurrentHashMap<>();

    /** The pairs of a node's state and an event that have an edge within the bounds. */
    private final Set<Long> within = ConcurrentHashMap.newKeySet();

    /** The variables after a step. */
    public record After(Map<Value, Value> nodes, Value network) {}

    /** Adds the nodes of an initial state. */
    public void addInitial(Map<Value, Value> nodes) {
        nodes.forEach((node, start) -> {
            NodeState first = new NodeState(node, start, 0);
            if (!initial.contains(first)) {
                initial.add(first);
            }
        });
    }

    /** Adds all steps from a state that have one event, also those that leave the bounds of the model. */
    public void addSteps(Map<Value, Value> nodes, Value network, Value event, List<After> successors, long at) {
        Value acting = Words.fields(event).get("node");
        List<Outcome> outcomes = new ArrayList<>();
        for (After successor : successors) {
            successor.nodes.forEach((node, after) -> {
                Value before = stateOf(node, nodes);
                if (node.equals(acting)) {
                    outcomes.add(new Outcome(after, change(network, successor.network)));
                } else if (!before.equals(after) && seen.add(new SideEffect(node, before, event, after, 0))) {
                    sideEffects.add(new SideEffect(node, before, event, after, at));
                }
            });
        }
        if (acting != null) {
            Set<Value> there = network instanceof Value.SetValue set ? set.elements() : Set.of();
            addStep(new Step(stateOf(acting, nodes), event, outcomes, false, 0), there, at);
        }
    }

    /** Notes that an event in a state of its node has a step within the bounds. */
    public void addWithin(Value before, Value event) {
        within.add(Events.key(before, event));
    }

    /** All that was added. The parameters are those of {@link SpecSteps}. */
    public SpecSteps steps(long edges, long environmentEdges) {
        return new SpecSteps(
                List.copyOf(initial),
                steps.stream().map(this::withBounds).toList(),
                List.copyOf(states),
                List.copyOf(arrivals),
                List.copyOf(sideEffects),
                List.of(),
                edges,
                environmentEdges);
    }

    /** All messages of a set, or the first one of each channel. */
    private static List<Value> arriving(Value network) {
        if (network instanceof Value.SetValue set) {
            return List.copyOf(set.elements());
        }
        Map<Value, Value> channels = network.asMappings();
        if (!network.isFunction() || !channels.entrySet().stream().allMatch(StepRecorder::isChannel)) {
            throw new BadInputException("network is neither a set nor channels: " + network);
        }
        return channels.values().stream()
                .flatMap(channel -> ((Value.Seq) channel).elements().stream().limit(1))
                .toList();
    }

    private static boolean isChannel(Map.Entry<Value, Value> mapping) {
        return mapping.getKey() instanceof Value.Seq pair
                && pair.elements().size() == 2
                && mapping.getValue() instanceof Value.Seq;
    }

    /** Adds the states of all nodes in one state of the graph, and the messages that can arrive there. */
    public void addStates(Map<Value, Value> nodes, Value network, long at) {
        List<Value> arriving = arriving(network);
        nodes.forEach((node, state) -> {
            if (seen.add(new NodeState(node, state, 0))) {
                states.add(new NodeState(node, state, at));
            }
            for (Value message : arriving) {
                Value to = Words.fields(message).getOrDefault("to", node);
                if ((to.equals(node) || to instanceof Value.SetValue)
                        && seen.add(new Arrival(node, state, message, 0))) {
                    arrivals.add(new Arrival(node, state, message, at));
                }
            }
        });
    }

    /**
     * An edge does not show whether a step sends a message that is in the network already. So the step is added again
     * whenever it is taken without one of the messages that had always been there.
     */
    private void addStep(Step step, Set<Value> there, long at) {
        alwaysThere.compute(step, (same, known) -> {
            if (known != null && there.containsAll(known)) {
                return known;
            }
            Set<Value> always = new HashSet<>(known == null ? there : known);
            always.retainAll(there);
            List<Outcome> outcomes = step.outcomes().stream()
                    .map(outcome -> keeping(always, outcome))
                    .toList();
            steps.add(new Step(step.before(), step.event(), outcomes, false, at));
            return always;
        });
    }

    private static Outcome keeping(Set<Value> there, Outcome outcome) {
        return outcome.network() instanceof NetworkChange.Difference change
                ? new Outcome(
                        outcome.after(),
                        new NetworkChange.Difference(change.added(), change.removed(), minus(there, change.removed())))
                : outcome;
    }

    private static NetworkChange change(Value before, Value after) {
        return before instanceof Value.SetValue old && after instanceof Value.SetValue now
                ? new NetworkChange.Difference(
                        minus(now.elements(), old.elements()), minus(old.elements(), now.elements()), Set.of())
                : new NetworkChange.Whole(before, after);
    }

    private static Set<Value> minus(Set<Value> all, Set<Value> some) {
        return all.stream().filter(each -> !some.contains(each)).collect(Collectors.toSet());
    }

    /**
     * The state of one node.
     *
     * @throws BadInputException if there is no such node
     */
    public static Value stateOf(Value node, Map<Value, Value> nodes) {
        return Optional.ofNullable(nodes.get(node))
                .orElseThrow(() -> new BadInputException(node + " is not in the domain of nodes"));
    }

    private Step withBounds(Step step) {
        boolean isWithin = within.contains(Events.key(step.before(), step.event()));
        return new Step(step.before(), step.event(), step.outcomes(), isWithin, step.from());
    }
}
