package dev.quorate.server.turns;

import com.google.common.hash.Hashing;
import dev.quorate.core.NodeId;

/**
 * Tells servers from nodes. Operators and the network know a <em>server</em> by its id, such as {@code 3}. A <em>node</em>
 * of Raft is one data folder of a server. The folder of a founder has the plain id. Every later one has a name such as
 * {@code 3@5f0c19a2d47be881}. Kafka's voters also consist of an id and a directory (KIP-853).
 */
public final class NodeNames {
    private static final char SEPARATOR = '@';

    private NodeNames() {}

    /** The node of a data folder that joins a running cluster. */
    public static NodeId of(NodeId server, long folder) {
        return new NodeId(server.name()
                + SEPARATOR
                + Hashing.sha256().hashLong(folder).toString().substring(0, 16));
    }

    /** The server that runs a node, or that ran it. */
    public static NodeId server(NodeId node) {
        int end = node.name().indexOf(SEPARATOR);
        return end <= 0 ? node : new NodeId(node.name().substring(0, end));
    }
}
