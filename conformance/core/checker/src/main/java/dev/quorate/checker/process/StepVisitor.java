package dev.quorate.checker.process;

import dev.quorate.checker.graph.Events;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.Arrival;
import dev.quorate.checker.graph.SpecSteps.MachineStep;
import dev.quorate.checker.graph.SpecSteps.NetworkChange;
import dev.quorate.checker.graph.SpecSteps.NodeState;
import dev.quorate.checker.graph.SpecSteps.Outcome;
import dev.quorate.checker.graph.SpecSteps.SideEffect;
import dev.quorate.checker.graph.SpecSteps.Step;
import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongMaps;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * Reduces TLC's state graph to {@link SpecSteps}, while TLC generates it.
 *
 * <p>TLC reports only the edges within the model's bounds. So this asks for all successors of each new state. Otherwise
 * a step that the bounds cut off would look like one that the spec does not enable.
 */
final class StepVisitor implements GraphVisitor<StepVisitor.Report> {
    static final GraphState.Variable EVENT = new GraphState.Variable("event");
    private static final GraphState.Variable NODES = new GraphState.Variable("nodes");
    private static final GraphState.Variable NETWORK = new GraphState.Variable("network");

    private final SpecSteps.Kind kind;
    private final SpecEvaluator spec;
    private final Long2LongMap predecessors = Long2LongMaps.synchronize(new Long2LongOpenHashMap());

    /** The values by their fingerprints. Most states share most of their values. */
    private final Map<Long, Value> values = new ConcurrentHashMap<>();

    /** The states, arrivals and side effects found so far, with 0 in place of the fingerprint {@code from}. */
    private final Set<Object> seen = ConcurrentHashMap.newKeySet();

    private final Queue<NodeState> initial = new ConcurrentLinkedQueue<>();
    private final Queue<NodeState> states = new ConcurrentLinkedQueue<>();
    private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
    private final Queue<SideEffect> sideEffects = new ConcurrentLinkedQueue<>();
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
    private final Map<Long, MachineStep> machineSteps = Collections.synchronizedMap(new LinkedHashMap<>());

    /** For each step, the messages that were in the network whenever it was taken. */
    private final Map<Step, Set<Value>> alwaysThere = new ConcurrentHashMap<>();

    /** The pairs of a node's state and an event that have an edge within the bounds. */
    private final Set<Long> within = ConcurrentHashMap.newKeySet();

    private final LongAdder edges = new LongAdder();
    private final LongAdder environmentEdges = new LongAdder();

    /** Why some state has no known successors. TLC meets the same error later, and explains it better. */
    private volatile Throwable failure;

    /**
     * The result of a complete search.
     *
     * @param predecessors only those on the paths to the steps
     */
    record Report(SpecSteps steps, Map<Long, Long> predecessors) {}

    record Job(SpecSteps.Kind kind) implements GraphVisitor.Job<Report> {
        @Override
        public GraphVisitor<Report> start(SpecEvaluator spec) {
            return new StepVisitor(kind, spec);
        }
    }

    private StepVisitor(SpecSteps.Kind kind, SpecEvaluator spec) {
        this.kind = kind;
        this.spec = spec;
    }

    @Override
    public void initial(GraphState state) {
        long at = state.fingerprint();
        if (kind == SpecSteps.Kind.MACHINE) {
            addMachineStep(state, 0, at);
        } else {
            nodes(state).forEach((node, start) -> {
                NodeState first = new NodeState(node, start, 0);
                if (!initial.contains(first)) {
                    initial.add(first);
                }
            });
        }
        expand(state, at);
    }

    @Override
    public void edge(GraphState from, GraphState to, boolean isNew) {
        if (kind == SpecSteps.Kind.PROTOCOL) {
            edges.increment();
            Value event = value(EVENT.of(to));
            Value node = Words.fields(event).get("node");
            if (node == null) {
                environmentEdges.increment();
            } else {
                within.add(Events.key(stateOf(node, nodes(from)), event));
            }
        }
        if (isNew) {
            long at = to.fingerprint();
            predecessors.put(at, from.fingerprint());
            expand(to, at);
        }
    }

    private void expand(GraphState state, long at) {
        List<GraphState> successors;
        try {
            successors = spec.successors(state);
        } catch (RuntimeException | StackOverflowError e) {
            failure = e;
            return;
        }
        if (kind == SpecSteps.Kind.MACHINE) {
            edges.add(successors.size());
            successors.forEach(to -> addMachineStep(to, 1, at));
        } else {
            addSteps(state, successors, at);
        }
    }

    private void addMachineStep(GraphState to, long count, long at) {
        Object event = EVENT.of(to);
        machineSteps.merge(
                TlcValues.fingerprint(event),
                new MachineStep(value(event), count, at),
                (first, next) -> new MachineStep(first.event(), first.edges() + count, first.from()));
    }

    private void addSteps(GraphState state, List<GraphState> successors, long at) {
        Map<Value, Value> nodes = nodes(state);
        Value network = network(state);
        addStates(nodes, network, at);
        Map<Value, List<Outcome>> byEvent = new LinkedHashMap<>();
        for (GraphState to : successors) {
            Value event = value(EVENT.of(to));
            Value acting = Words.fields(event).get("node");
            nodes(to).forEach((node, after) -> {
                Value before = stateOf(node, nodes);
                if (node.equals(acting)) {
                    byEvent.computeIfAbsent(event, first -> new ArrayList<>())
                            .add(new Outcome(after, change(network, network(to))));
                } else if (!before.equals(after) && seen.add(new SideEffect(node, before, event, after, 0))) {
                    sideEffects.add(new SideEffect(node, before, event, after, at));
                }
            });
        }
        Set<Value> there = network instanceof Value.SetValue set ? set.elements() : Set.of();
        byEvent.forEach((event, outcomes) -> {
            Value before = nodes.get(Words.fields(event).get("node"));
            addStep(new Step(before, event, outcomes, false, 0), there, at);
        });
    }

    /** All messages of a set, or the first one of each channel. */
    private static List<Value> arriving(Value network) {
        if (network instanceof Value.SetValue set) {
            return List.copyOf(set.elements());
        }
        Map<Value, Value> channels = network.asMappings();
        if (!network.isFunction() || !channels.entrySet().stream().allMatch(StepVisitor::isChannel)) {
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

    private void addStates(Map<Value, Value> nodes, Value network, long at) {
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

    private Map<Value, Value> nodes(GraphState state) {
        Object[] names = TlcValues.keys(NODES.of(state));
        Object[] results = TlcValues.values(NODES.of(state));
        Map<Value, Value> nodes = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            nodes.put(value(names[i]), value(results[i]));
        }
        return nodes;
    }

    private static Value stateOf(Value node, Map<Value, Value> nodes) {
        return Optional.ofNullable(nodes.get(node))
                .orElseThrow(() -> new BadInputException(node + " is not in the domain of nodes"));
    }

    /** A set of messages is not remembered, because there are about as many such sets as states. */
    private Value network(GraphState state) {
        Object network = NETWORK.of(state);
        return TlcValues.isSet(network)
                ? Value.set(Arrays.stream(TlcValues.elements(network))
                        .map(this::value)
                        .toList())
                : value(network);
    }

    private Value value(Object tlc) {
        return values.computeIfAbsent(TlcValues.fingerprint(tlc), unknown -> TlcValues.toValue(tlc));
    }

    @Override
    public Report report() {
        if (failure != null) {
            throw new IllegalStateException("TLC cannot evaluate the steps from a state again", failure);
        }
        SpecSteps all = new SpecSteps(
                List.copyOf(initial),
                steps.stream().map(this::withBounds).toList(),
                List.copyOf(states),
                List.copyOf(arrivals),
                List.copyOf(sideEffects),
                List.copyOf(machineSteps.values()),
                edges.sum(),
                environmentEdges.sum());
        Map<Long, Long> needed = new HashMap<>();
        steps.forEach(step -> addPath(step.from(), needed));
        states.forEach(state -> addPath(state.from(), needed));
        arrivals.forEach(arrival -> addPath(arrival.from(), needed));
        sideEffects.forEach(effect -> addPath(effect.from(), needed));
        all.machineSteps().forEach(step -> addPath(step.from(), needed));
        return new Report(all, needed);
    }

    private Step withBounds(Step step) {
        boolean isWithin = within.contains(Events.key(step.before(), step.event()));
        return new Step(step.before(), step.event(), step.outcomes(), isWithin, step.from());
    }

    private void addPath(long state, Map<Long, Long> needed) {
        for (long at = state; predecessors.containsKey(at) && !needed.containsKey(at); at = predecessors.get(at)) {
            needed.put(at, predecessors.get(at));
        }
    }
}
