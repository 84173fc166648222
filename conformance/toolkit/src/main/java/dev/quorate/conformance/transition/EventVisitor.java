package dev.quorate.conformance.transition;

import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.GraphVisitor;
import dev.quorate.conformance.tlc.Reports;
import dev.quorate.conformance.tlc.TlcValues;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the values of {@code event} for a {@link MachineChecker}, if TLC searches the graph instead of the engine. */
public final class EventVisitor implements GraphVisitor {
    private static final GraphState.Variable EVENT = new GraphState.Variable("event");

    private final Path report;
    private final Map<String, Long> edges = new LinkedHashMap<>();

    private EventVisitor(Path report) {
        this.report = report;
    }

    /** The number of edges for each event. */
    record Events(boolean complete, Map<String, Long> edges) {}

    /** Creates the visitor, in TLC's process. */
    public static final class Factory implements GraphVisitor.Factory {
        @Override
        public GraphVisitor create(String job, Path report, GraphVisitor.Successors graph) {
            return new EventVisitor(report);
        }
    }

    @Override
    public void initial(GraphState state) {
        add(state, 0);
    }

    @Override
    public void edge(GraphState from, GraphState to) {
        add(to, 1);
    }

    private synchronized void add(GraphState state, long count) {
        edges.merge(TlcValues.toValue(EVENT.of(state)).toString(), count, Long::sum);
    }

    @Override
    public synchronized void finish(boolean complete) {
        Reports.write(new Events(complete, edges), report);
    }
}
