package dev.quorate.raft;

import dev.quorate.core.NodeId;
import java.util.List;

/** The messages between nodes. {@code term} is the sender's current term. */
public sealed interface Message {
    NodeId from();

    NodeId to();

    int term();

    /** A candidate asks for a vote, and gives the index and the term of its last log entry (§5.2, §5.4.1). */
    record RequestVote(NodeId from, NodeId to, int term, int lastLogIndex, int lastLogTerm) implements Message {}

    record RequestVoteReply(NodeId from, NodeId to, int term, boolean granted) implements Message {}

    /** A leader sends the entries that follow {@code prevLogIndex}, possibly none, and its commit index (§5.3). */
    record AppendEntries(
            NodeId from, NodeId to, int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit)
            implements Message {
        public AppendEntries {
            entries = List.copyOf(entries);
        }
    }

    /**
     * A follower's answer to {@link AppendEntries}.
     *
     * @param matchIndex if successful, the logs agree up to this index; if not, they agree at most up to it
     */
    record AppendEntriesReply(NodeId from, NodeId to, int term, boolean success, int matchIndex) implements Message {}
}
