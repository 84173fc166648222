package dev.quorate.conformance.server.tracing;

import dev.quorate.core.NodeId;
import dev.quorate.server.Tracing;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.Tracer;
import dev.quorate.server.turns.NodeNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Writes the log of {@code quorate serve --trace}, which {@code quorate conform} checks.
 *
 * @param nodes all servers of the cluster
 * @param file the log of each server; if several specs describe the protocol, the logs for the others are written beside it
 */
record LogTracing(List<NodeId> nodes, Function<NodeId, Path> file) implements Tracing {
    @Override
    public <S, E, M> Tracer<S, E, M> tracer(NodeId node, ProtocolAdapter<S, E, M> adapter, String machine) {
        return new SpecTracer<>(node, nodes, adapter, machine, file.apply(NodeNames.server(node)));
    }

    /** Makes this module's log available to the server. */
    public static final class Writer implements Tracing.Provider {
        @Override
        public Tracing to(Path file, Set<NodeId> members) {
            return new LogTracing(members.stream().sorted().toList(), node -> file);
        }
    }
}
