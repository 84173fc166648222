package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.model.ModelFile;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor;
import dev.quorate.conformance.tlc.Reports;
import dev.quorate.conformance.tlc.TlcProcess;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.transition.LocalStep.Global;
import dev.quorate.conformance.transition.ShortestPaths.Edge;
import dev.quorate.conformance.transition.ShortestPaths.Found;
import dev.quorate.conformance.value.Fingerprint;
import dev.quorate.conformance.value.Value;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds a shortest path to a local transition in which the code diverges. It runs inside TLC's process, with one worker,
 * and ends it when a path is found.
 */
final class PathFinder implements GraphVisitor {
    private final Code<?, ?, ?> code;
    private final List<Place> places;
    private final Path report;
    private final Successors graph;
    private final ShortestPaths paths;

    /** The fingerprint of the first state in which a node is in a wanted state. */
    private Optional<Long> stateSeenIn = Optional.empty();

    /**
     * The first edge to a wanted transition in which the code has the same outcome as the spec. The divergence occurs in
     * another state, or with another of the event's names.
     */
    private Optional<Edge> givenHere = Optional.empty();

    private Optional<Edge> found = Optional.empty();

    /**
     * A place in the state graph.
     *
     * @param state identifies a node and its state
     * @param event the fingerprint of the event in that state; 0 to find only the state
     * @param transition identifies the local transition
     */
    private record Place(long state, long event, long transition) {
        static Place parse(String text) {
            String[] keys = text.split(",", 3);
            return new Place(Long.parseLong(keys[0]), Long.parseLong(keys[1]), Long.parseLong(keys[2]));
        }
    }

    private PathFinder(Code<?, ?, ?> code, List<Place> places, Path report, Successors graph) {
        this.code = code;
        this.places = places;
        this.report = report;
        this.graph = graph;
        paths = new ShortestPaths(graph);
    }

    /**
     * Describes a local transition as a job for this class. If the spec does not enable the event, describes only the
     * node's state.
     */
    static String place(Value before, Value event, boolean enabled) {
        return LocalTransition.stateKey(before, event)
                + ","
                + (enabled ? Fingerprint.of(event) : 0)
                + ","
                + LocalTransition.key(before, event);
    }

    /** Creates the finder in TLC's process. The job is a list of places, followed by the file of the model. */
    public static final class Factory implements GraphVisitor.Factory {
        @Override
        public GraphVisitor create(String job, Path report, Successors graph) {
            int end = job.indexOf(' ');
            return new PathFinder(
                    Conformance.codeOf(ModelFile.read(Path.of(job.substring(end + 1)))),
                    Arrays.stream(job.substring(0, end).split(";"))
                            .map(Place::parse)
                            .toList(),
                    report,
                    graph);
        }
    }

    @Override
    public void initial(GraphState state) {
        paths.initial(state);
    }

    @Override
    public void edge(GraphState from, GraphState to) {
        Edge edge = paths.edge(from, to);
        for (Place place : places) {
            lookFor(place, edge);
            if (found.isPresent() || (place.event == 0 && stateSeenIn.isPresent())) {
                finish(true);
                TlcProcess.stop();
            }
        }
    }

    private void lookFor(Place wanted, Edge edge) {
        Global before = edge.before();
        for (int i = 0; i < before.nodes.length && stateSeenIn.isEmpty(); i++) {
            if (wanted.state == LocalStep.key(TlcValues.fingerprint(before.names[i]), before.nodeFingerprints[i])) {
                stateSeenIn = Optional.of(edge.source());
            }
        }
        Object event = LocalStep.EVENT.of(edge.to());
        Object node = TlcValues.field(event, "node");
        if (node == null || TlcValues.fingerprint(event) != wanted.event) {
            return;
        }
        int acting = before.indexOf(node);
        if (wanted.transition != LocalStep.key(before.nodeFingerprints[acting], wanted.event)) {
            return;
        }
        if (!isGiven(before, acting, event, edge.to())) {
            found = Optional.of(edge);
        } else if (givenHere.isEmpty()) {
            givenHere = Optional.of(edge);
        }
    }

    /** Whether the code has the same outcome as this edge. */
    private boolean isGiven(Global before, int acting, Object event, GraphState to) {
        Object message = TlcValues.field(event, "message");
        return LocalTransition.execute(code, TlcValues.toValue(before.nodes[acting]), TlcValues.toValue(event))
                .gives(before, before.next(to), acting, message == null ? 0 : before.fingerprintOfMessage(message));
    }

    @Override
    public void finish(boolean complete) {
        Optional<List<GraphState>> path =
                found.or(() -> givenHere).map(paths::with).or(() -> stateSeenIn.map(this::beyondBounds));
        Reports.write(
                new ShortestPaths.Report(
                        path.stream().map(states -> Found.of("", states)).toList()),
                report);
    }

    /** A path to a state, and the wanted step from there. The model's bounds cut it off, so it is not an edge. */
    private List<GraphState> beyondBounds(long state) {
        List<GraphState> path = paths.to(state);
        graph.of(path.get(path.size() - 1)).stream()
                .filter(next -> places.stream()
                        .anyMatch(place -> TlcValues.fingerprint(LocalStep.EVENT.of(next)) == place.event))
                .findFirst()
                .ifPresent(path::add);
        return path;
    }
}
