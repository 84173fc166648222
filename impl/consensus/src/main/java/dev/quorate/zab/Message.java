package dev.quorate.zab;

import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import java.util.List;

/** The messages between servers, in the order of the phases. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    /** CEPOCH: a follower tells its leader which epoch it has accepted. */
    record CEpoch(NodeId from, NodeId to, int acceptedEpoch) implements Message {}

    /** NEWEPOCH: the leader proposes an epoch. */
    record NewEpoch(NodeId from, NodeId to, int epoch) implements Message {}

    /** ACK-E: a follower accepts the epoch, and tells its history. */
    record AckEpoch(NodeId from, NodeId to, int currentEpoch, List<Transaction> history) implements Message {
        public AckEpoch {
            history = PersistentList.from(history);
        }
    }

    /** NEWLEADER: the leader sends the history with which the epoch begins. */
    record NewLeader(NodeId from, NodeId to, int epoch, List<Transaction> history) implements Message {
        public NewLeader {
            history = PersistentList.from(history);
        }
    }

    /** ACK-LD: a follower has this history on disk, up to {@code zxid}. */
    record AckLeader(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** COMMIT-LD: a quorum has acknowledged the history; a follower may deliver it up to {@code zxid}. */
    record CommitLeader(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** PROPOSE: the primary broadcasts a transaction. */
    record Propose(NodeId from, NodeId to, Transaction transaction) implements Message {}

    /** ACK: a follower has the transactions up to {@code zxid} on disk. */
    record Ack(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** COMMIT: a follower may deliver the transactions up to {@code zxid}. */
    record Commit(NodeId from, NodeId to, Zxid zxid) implements Message {}
}
