package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;

/** The events at a node: the spec's actions with their arguments. */
public sealed interface Event {
    /** The node at which the event happens. */
    NodeId node();

    /** The node has no leader, and begins a ballot without asking for pre-votes. */
    record Timeout(NodeId node) implements Event {}

    /** The node has not heard from a leader for an election timeout. */
    record Suspect(NodeId node) implements Event {}

    /** The leader began this round of reads an election timeout ago, and no quorum has accepted anything since. */
    record CheckQuorum(NodeId node, long round) implements Event {
        public CheckQuorum {
            if (round < 1) {
                throw new IllegalArgumentException("rounds count from 1, found " + round);
            }
        }
    }

    /** A client sends a command to the node. */
    record ClientRequest(NodeId node, Command command) implements Event {
        public ClientRequest {
            if (command.equals(MultiPaxosComplete.NO_OP)) {
                throw new IllegalArgumentException(command + " is reserved for filling gaps");
            }
        }
    }

    /** A client asks the node for a linearizable read. */
    record ReadIndex(NodeId node) implements Event {}

    /** The leader asks a peer to accept its proposal in a slot, for the first time or again. */
    record SendAccept(NodeId node, NodeId peer, long slot) implements Event {}

    /** The leader sends a chosen slot to a peer that lags behind. */
    record SendChosen(NodeId node, NodeId peer, long slot) implements Event {}

    /** The leader sends a peer a heartbeat, which says which slots are chosen. */
    record SendCommit(NodeId node, NodeId peer) implements Event {}

    /** The node has applied the slots up to {@code index} and replaces them by a snapshot. */
    record Compact(NodeId node, long index) implements Event {}

    /** The node restarts with what it has on disk. */
    record Restart(NodeId node) implements Event {}

    /** A leader restarts, and its proposals after {@code index} have not reached its disk. */
    record LoseTail(NodeId node, long index) implements Event {}

    /**
     * The node has lost its disk, and starts again with an empty one.
     *
     * @param ballot a higher ballot than any other node had seen when the disk was lost
     */
    record Replace(NodeId node, long ballot) implements Event {}

    /** The node receives a message. */
    record Receive(NodeId node, Message message) implements Event {
        public Receive {
            if (!node.equals(message.to())) {
                throw new IllegalArgumentException(node + " receives a message to " + message.to());
            }
        }
    }
}
