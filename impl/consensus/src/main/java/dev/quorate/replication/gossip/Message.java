package dev.quorate.replication.gossip;

import dev.quorate.core.NodeId;
import java.util.Set;

/** The messages between nodes. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    /**
     * The sender's copy, either pushed or sent as an answer.
     *
     * @param versions the sender's copy
     */
    record Update(NodeId from, NodeId to, Set<Version> versions) implements Message {
        public Update {
            versions = Set.copyOf(versions);
        }
    }

    /** Asks for the receiver's copy. */
    record Request(NodeId from, NodeId to) implements Message {}

    /**
     * Sends the sender's copy and asks for the merged copy.
     *
     * @param versions the sender's copy
     */
    record Exchange(NodeId from, NodeId to, Set<Version> versions) implements Message {
        public Exchange {
            versions = Set.copyOf(versions);
        }
    }
}
