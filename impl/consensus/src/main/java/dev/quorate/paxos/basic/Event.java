package dev.quorate.paxos.basic;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** A client asks the node to propose a value. */
    record ClientRequest(NodeId node, Command value) implements Event {}

    /** The node starts a new ballot, as a first attempt or a retry. */
    record StartBallot(NodeId node) implements Event {}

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
