package dev.quorate.raft.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.raft.complete.Configuration.Membership;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** The node has not heard from a leader for an election timeout. */
    record Timeout(NodeId node) implements Event {}

    /** The leader checks whether a quorum still answers. */
    record CheckQuorum(NodeId node) implements Event {}

    /** An administrator asks the leader to hand over to a peer. */
    record TransferLeadership(NodeId node, NodeId peer) implements Event {}

    /** A leadership transfer has taken too long. */
    record AbortTransfer(NodeId node) implements Event {}

    /** A client asks the node for a linearizable read. */
    record ReadIndex(NodeId node) implements Event {}

    /** All reads that have started so far are now too old to support a lease. */
    record LeaseExpires(NodeId node) implements Event {}

    /** A client sends a command to the node. */
    record ClientRequest(NodeId node, Command command) implements Event {}

    /** The leader sends a peer the entries that it is missing, or a heartbeat. */
    record SendAppendEntries(NodeId node, NodeId peer) implements Event {}

    /** The node replaces its log up to {@code index} by a snapshot. */
    record Compact(NodeId node, long index) implements Event {}

    /** An administrator asks the leader to make a node a voter or a learner, or to remove it. */
    record ChangeMembership(NodeId node, NodeId member, Membership as) implements Event {}

    /** The node restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** A leader restarts, and its entries after {@code index} have not reached its disk. */
    record LoseTail(NodeId node, long index) implements Event {}

    /** The node receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!node.equals(message.to())) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
