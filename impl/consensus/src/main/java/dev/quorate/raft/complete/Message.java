package dev.quorate.raft.complete;

import dev.quorate.core.NodeId;
import java.util.List;

/** The messages between nodes. {@code term} is the sender's current term. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    long term();

    /** Asks whether the receiver would vote for the sender in the next term (thesis, section 9.6). */
    record PreVote(NodeId from, NodeId to, long term, long lastLogIndex, long lastLogTerm) implements Message {}

    /** The answer to {@link PreVote}. {@code term} is that of the question if granted, and the sender's own if not. */
    record PreVoteReply(NodeId from, NodeId to, long term, boolean granted) implements Message {}

    /**
     * A candidate asks for a vote (§5.2, §5.4.1).
     *
     * @param transfer whether the leader has asked the candidate to take over
     */
    record RequestVote(NodeId from, NodeId to, long term, long lastLogIndex, long lastLogTerm, boolean transfer)
            implements Message {}

    record RequestVoteReply(NodeId from, NodeId to, long term, boolean granted) implements Message {}

    /**
     * A leader sends the entries that follow {@code prevLogIndex}, possibly none, and its commit index (§5.3).
     *
     * @param round the leader's latest round of reads when it sent this
     */
    record AppendEntries(
            NodeId from,
            NodeId to,
            long term,
            long prevLogIndex,
            long prevLogTerm,
            List<Entry> entries,
            long leaderCommit,
            long round)
            implements Message {
        public AppendEntries {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A follower's answer to {@link AppendEntries} or {@link InstallSnapshot}.
     *
     * @param matchIndex if successful, the logs agree up to this index; if not, they agree at most up to it
     * @param matchTerm in a refusal, the term of the follower's entry at {@code matchIndex}; otherwise 0
     * @param round the round in the message that this answers; 0 if that is of an earlier term
     */
    record AppendEntriesReply(
            NodeId from, NodeId to, long term, boolean success, long matchIndex, long matchTerm, long round)
            implements Message {}

    /** A leader sends its snapshot to a follower that needs compacted entries. */
    record InstallSnapshot(NodeId from, NodeId to, long term, Snapshot snapshot, long round) implements Message {}

    /** The leader asks the receiver to take over, with an election at once (thesis, section 3.10). */
    record TimeoutNow(NodeId from, NodeId to, long term) implements Message {}
}
