package dev.quorate.replication.gossip;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** A client writes a value. */
    record Write(NodeId node, Command value) implements Event {}

    /** A client reads the value. */
    record Read(NodeId node) implements Event {}

    /** The node sends its copy to a peer. */
    record Push(NodeId node, NodeId peer) implements Event {}

    /** The node asks a peer for its copy. */
    record Pull(NodeId node, NodeId peer) implements Event {}

    /** The node sends its copy to a peer and asks for the merged copy. */
    record PushPull(NodeId node, NodeId peer) implements Event {}

    /** The node restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** The node receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!message.to().equals(node)) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
