package dev.quorate.conformance.transition;

import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor.Successors;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.LocalStep.Global;
import dev.quorate.conformance.value.Fingerprint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The shortest paths from the initial states, as far as TLC has searched.
 *
 * <p>With one worker, TLC searches breadth-first. So the first edge to a state ends a shortest path to it. Only the
 * fingerprint of each state's predecessor is stored. TLC computes the states of a path again.
 */
final class ShortestPaths {
    private final Successors graph;
    private final Map<Long, Long> predecessors = new HashMap<>();
    private final Set<Long> initialFingerprints = new HashSet<>();
    private final List<GraphState> initial = new ArrayList<>();
    private Global last;

    /**
     * An edge of the graph.
     *
     * @param source the fingerprint of the state before it
     */
    record Edge(Global before, long source, GraphState to) {}

    /** A path, with the value of each variable in each state, in TLA+ notation. */
    record Found(String sentence, List<Map<String, String>> states) {
        static Found of(String sentence, List<GraphState> path) {
            return new Found(sentence, path.stream().map(ShortestPaths::shown).toList());
        }
    }

    /** All paths that were found. */
    record Report(List<Found> paths) {}

    ShortestPaths(Successors graph) {
        this.graph = graph;
    }

    void initial(GraphState state) {
        initial.add(state);
        initialFingerprints.add(fingerprint(state));
    }

    /** Remembers an edge that TLC has found. */
    Edge edge(GraphState from, GraphState to) {
        if (last == null || last.state.state() != from.state()) {
            last = Global.of(from);
        }
        long source = fingerprint(from);
        long target = fingerprint(to);
        if (!initialFingerprints.contains(target)) {
            predecessors.putIfAbsent(target, source);
        }
        return new Edge(last, source, to);
    }

    /** The states on a shortest path to the state with this fingerprint. */
    List<GraphState> to(long fingerprint) {
        Deque<Long> chain = new ArrayDeque<>();
        for (Long at = fingerprint; at != null; at = predecessors.get(at)) {
            chain.addFirst(at);
        }
        List<GraphState> path = new ArrayList<>();
        List<GraphState> next = initial;
        for (long wanted : chain) {
            GraphState state = next.stream()
                    .filter(candidate -> fingerprint(candidate) == wanted)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("TLC cannot reconstruct its own path"));
            path.add(state);
            next = graph.of(state);
        }
        return path;
    }

    /** A shortest path that ends with this edge. */
    List<GraphState> with(Edge edge) {
        List<GraphState> path = to(edge.source);
        path.add(edge.to);
        return path;
    }

    private static Map<String, String> shown(GraphState state) {
        Map<String, String> values = new TreeMap<>();
        for (String variable : state.variables()) {
            values.put(
                    variable,
                    TlcValues.toValue(new GraphState.Variable(variable).of(state))
                            .toString());
        }
        return values;
    }

    /** Ignores the variable {@code event}, because several edges to the same state may have different events. */
    private static long fingerprint(GraphState state) {
        long fingerprint = 0;
        for (String variable : state.variables()) {
            if (!variable.equals("event")) {
                fingerprint = Fingerprint.pair(
                        fingerprint, TlcValues.fingerprint(new GraphState.Variable(variable).of(state)));
            }
        }
        return fingerprint;
    }
}
