package dev.quorate.paxos.fast;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** A client sends a value to the node. */
    record ClientRequest(NodeId node, Command value) implements Event {}

    /** The node starts a new fast ballot, as a first attempt or a retry. */
    record StartFast(NodeId node) implements Event {}

    /** The node starts a new classic ballot, as a first attempt or a retry. */
    record StartClassic(NodeId node) implements Event {}

    /** The node restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** The node receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!message.to().contains(node)) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
