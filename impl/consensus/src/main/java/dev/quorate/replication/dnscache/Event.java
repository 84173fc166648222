package dev.quorate.replication.dnscache;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** A client writes a value. */
    record Write(NodeId node, Command value) implements Event {}

    /** A client asks for the value. */
    record Read(NodeId node) implements Event {}

    /** The resolver answers a waiting client from its cache. */
    record AnswerFromCache(NodeId node) implements Event {}

    /** The resolver asks the authority, for the first time or again. */
    record SendQuery(NodeId node) implements Event {}

    /** The node's clock advances by one tick. */
    record Tick(NodeId node) implements Event {}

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
