package dev.quorate.server;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.Tracer;
import java.nio.file.Path;
import java.util.Set;

/** Records what the replica of a server does, for any protocol. */
public interface Tracing {
    /** Creates the tracer of a node, which runs the state machine of this name. */
    <S, E, M> Tracer<S, E, M> tracer(NodeId node, ProtocolAdapter<S, E, M> adapter, String machine);

    /**
     * Opens trace files. Found by {@link java.util.ServiceLoader}, because a trace is written in the terms of a TLA+
     * spec, and a server does not depend on specs.
     */
    interface Provider {
        /**
         * Returns a tracing that writes the steps of one server to a file.
         *
         * @param members all servers of the cluster
         */
        Tracing to(Path file, Set<NodeId> members);
    }

    /** Records nothing. */
    static Tracing none() {
        return new Tracing() {
            @Override
            public <S, E, M> Tracer<S, E, M> tracer(NodeId node, ProtocolAdapter<S, E, M> adapter, String machine) {
                return new Tracer<>() {};
            }
        };
    }
}
