package dev.quorate.zab.election;

import dev.quorate.core.NodeId;
import dev.quorate.zab.Zxid;

/** The events at a server: the spec's actions with their arguments. */
public sealed interface Event {
    /** The server at which the event happens. */
    NodeId node();

    /**
     * The server starts an election, with what it has on disk.
     *
     * @param epoch the server's current epoch
     * @param zxid the last zxid of its history
     */
    record LookForLeader(NodeId node, long epoch, Zxid zxid) implements Event {}

    /** The server has not received enough notifications for a while. */
    record SendNotification(NodeId node) implements Event {}

    /** The server has waited long enough for a better vote. */
    record Decide(NodeId node) implements Event {}

    /** The server has heard from a leader, and has waited long enough to hear from its followers. */
    record Join(NodeId node, NodeId leader) implements Event {}

    /** The server restarts and has forgotten the election. */
    record Restart(NodeId node) implements Event {}

    /** The server receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!message.to().contains(node)) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
