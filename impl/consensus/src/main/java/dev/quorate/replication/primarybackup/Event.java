package dev.quorate.replication.primarybackup;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** A client sends a command. */
    record ClientRequest(NodeId node, Command command) implements Event {}

    /** The primary sends its last command to the backups, for the first time or again. */
    record SendCopy(NodeId node) implements Event {}

    /** The failure detector reports that all nodes before this one in the line of succession are down for good. */
    record TakeOver(NodeId node) implements Event {}

    /** The failure detector reports that a backup of this node is down for good. */
    record Exclude(NodeId node, NodeId backup) implements Event {}

    /** The node stops for good. */
    record Stop(NodeId node) implements Event {}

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
