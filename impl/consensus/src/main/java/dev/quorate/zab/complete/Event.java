package dev.quorate.zab.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a server: the spec's actions with their arguments. */
public sealed interface Event {
    /** The server at which the event happens. */
    NodeId node();

    /** The election is over at this server. It leads if {@code leader} is itself, and follows otherwise. */
    record Elect(NodeId node, NodeId leader) implements Event {}

    /** For too long, the server has not heard from its leader or, if it leads, from a quorum of followers. */
    record Timeout(NodeId node) implements Event {}

    /** A client sends a command to the server. */
    record ClientRequest(NodeId node, Command command) implements Event {}

    /** The leader starts a round of linearizable reads. */
    record ReadIndex(NodeId node) implements Event {}

    /** The server replaces the transactions up to {@code index} by a snapshot. */
    record Compact(NodeId node, long index) implements Event {}

    /** The server restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** A leader restarts, and its transactions after {@code index} have not reached its disk. */
    record LoseTail(NodeId node, long index) implements Event {}

    /**
     * The server has lost its disk, and starts again with an empty one.
     *
     * @param epoch an epoch at least as high as the highest that any other server has accepted since the loss
     */
    record Replace(NodeId node, long epoch) implements Event {}

    /** The server receives the next message on a connection. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!node.equals(message.to())) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
