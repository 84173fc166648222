package dev.quorate.raft;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** The node has not heard from a leader for an election timeout. */
    record Timeout(NodeId node) implements Event {}

    /** A client sends a command to the node. */
    record ClientRequest(NodeId node, Command command) implements Event {}

    /** The leader sends a peer the entries that it is missing, or a heartbeat. */
    record SendAppendEntries(NodeId node, NodeId peer) implements Event {}

    /** The node restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** The node receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!node.equals(message.to())) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
