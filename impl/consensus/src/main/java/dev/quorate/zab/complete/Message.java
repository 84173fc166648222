package dev.quorate.zab.complete;

import dev.quorate.core.NodeId;
import dev.quorate.zab.Zxid;
import java.util.List;

/**
 * The messages between servers, in the order of the phases. As long as a connection lasts, messages arrive once, in the
 * order in which they were sent.
 */
public sealed interface Message {
    NodeId from();

    NodeId to();

    /**
     * Discovery: the sender wants to follow the receiver, and names the last epoch that it has accepted. This is the
     * first message of a connection.
     */
    record CEpoch(NodeId from, NodeId to, long acceptedEpoch) implements Message {}

    /** The leader's epoch. This is the leader's first message on a connection. */
    record NewEpoch(NodeId from, NodeId to, long epoch) implements Message {}

    /**
     * The sender accepts the leader's epoch, and tells how late its history is.
     *
     * @param accepts whether the sender counts towards the leader's quorum; it does once for each epoch
     * @param zxid the last zxid of its history
     */
    record AckEpoch(NodeId from, NodeId to, boolean accepts, long currentEpoch, Zxid zxid) implements Message {}

    /** Synchronization: the next transactions of the leader's history that the follower is missing. */
    record Diff(NodeId from, NodeId to, List<Transaction> transactions) implements Message {
        public Diff {
            transactions = List.copyOf(transactions);
        }
    }

    /** The follower must drop its transactions after {@code zxid}, because the leader does not have them. */
    record Trunc(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** The leader's snapshot, for a follower that is missing transactions which the leader has compacted. */
    record Snap(NodeId from, NodeId to, Snapshot snapshot) implements Message {}

    /** The sender has received the initial history up to {@code zxid}, and asks for what comes next. */
    record Continue(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** The follower has now received the whole initial history of the epoch. */
    record NewLeader(NodeId from, NodeId to, long epoch) implements Message {}

    /**
     * The sender has the initial history on disk.
     *
     * @param zxid the last zxid of that history
     */
    record AckLeader(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /**
     * The follower may deliver the initial history.
     *
     * @param zxid the last transaction that the leader has delivered
     */
    record CommitLeader(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** Broadcast: a transaction that the follower must write to disk. */
    record Propose(NodeId from, NodeId to, Transaction transaction) implements Message {}

    /** The sender has this transaction and all earlier ones on disk. */
    record Ack(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** The follower may deliver this transaction and all earlier ones. */
    record Commit(NodeId from, NodeId to, Zxid zxid) implements Message {}

    /** Reads: the leader starts a round, and asks whether the receiver still follows it. */
    record Ping(NodeId from, NodeId to, long round) implements Message {}

    /** The sender still follows the leader. */
    record PingReply(NodeId from, NodeId to, long round) implements Message {}
}
