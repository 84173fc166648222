package dev.quorate.checker.process;

import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.MachineStep;
import dev.quorate.checker.graph.StepRecorder;
import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import it.unimi.dsi.fastutil.longs.Long2LongMap;
import it.unimi.dsi.fastutil.longs.Long2LongMaps;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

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

    private final StepRecorder recorder = new StepRecorder();
    private final Map<Long, MachineStep> machineSteps = Collections.synchronizedMap(new LinkedHashMap<>());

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
            recorder.addInitial(nodes(state));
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
                recorder.addWithin(StepRecorder.stateOf(node, nodes(from)), event);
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
        recorder.addStates(nodes, network, at);
        Map<Value, List<StepRecorder.After>> byEvent = new LinkedHashMap<>();
        for (GraphState to : successors) {
            byEvent.computeIfAbsent(value(EVENT.of(to)), first -> new ArrayList<>())
                    .add(new StepRecorder.After(nodes(to), network(to)));
        }
        byEvent.forEach((event, outcomes) -> recorder.addSteps(nodes, network, event, outcomes, at));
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
        SpecSteps all = kind == SpecSteps.Kind.MACHINE
                ? SpecSteps.ofMachine(List.copyOf(machineSteps.values()), edges.sum())
                : recorder.steps(edges.sum(), environmentEdges.sum());
        Map<Long, Long> needed = new HashMap<>();
        all.steps().forEach(step -> addPath(step.from(), needed));
        all.states().forEach(state -> addPath(state.from(), needed));
        all.arrivals().forEach(arrival -> addPath(arrival.from(), needed));
        all.sideEffects().forEach(effect -> addPath(effect.from(), needed));
        all.machineSteps().forEach(step -> addPath(step.from(), needed));
        return new Report(all, needed);
    }

    private void addPath(long state, Map<Long, Long> needed) {
        for (long at = state; predecessors.containsKey(at) && !needed.containsKey(at); at = predecessors.get(at)) {
            needed.put(at, predecessors.get(at));
        }
    }
}
