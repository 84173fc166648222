package dev.quorate.judge.adapter;

import java.util.List;

/**
 * What a Raft node reports: the meaning of its messages, and its writes. Anything else that it sends is a
 * {@link Summary.Other}. The line protocol uses the same names.
 */
public interface RaftFacts {
    /** A candidate asks for a vote. A pre-vote is not one. */
    record RequestVote(long term, long lastLogIndex, long lastLogTerm) implements Summary {}

    /** The sender grants the receiver its vote. */
    record Vote(long term) implements Summary {}

    /**
     * The sender acknowledges no earlier term any more, but names no candidate. This is for designs in which a
     * coordinator compares the logs and appoints the leader.
     */
    record Promise(long term) implements Summary {}

    /** A leader sends the entries that follow {@code prevLogIndex}, if any, and its commit index. */
    record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit)
            implements Summary.FromLeader {
        public AppendEntries {
            entries = Required.list(entries, "entries");
        }
    }

    /** A leader shows that it leads, and names no position in its log. {@code leaderCommit} may be 0. */
    record Heartbeat(long term, long leaderCommit) implements Summary.FromLeader {}

    /** A leader sends its snapshot, or a part of it. */
    record InstallSnapshot(long term, long lastIndex, long lastTerm) implements Summary.FromLeader {}

    /** The sender confirms that it holds the log of this term's leader up to {@code index}. */
    record Ack(long term, long index) implements Summary {}

    /** A follower pulls the entries after its last one. This is an {@link Ack} if the leader has that entry. */
    record Fetch(long term, long lastLogIndex, long lastLogTerm) implements Summary {}

    /** The term and the vote are on disk. {@code votedFor} is 0 for nobody. */
    record StoreTerm(long term, int votedFor) implements Write {}

    /** From {@code index} on, the log consists of these entries, and all of it is on disk. No entries truncate it. */
    record StoreLog(long index, List<Entry> entries) implements Write.OfEntries {
        public StoreLog {
            entries = Required.list(entries, "entries");
        }
    }

    /** Like {@link StoreLog}, but a crash undoes the change until it is flushed. */
    record BufferLog(long index, List<Entry> entries) implements Write.OfEntries {
        public BufferLog {
            entries = Required.list(entries, "entries");
        }
    }

    /** The log is on disk up to {@code index}. */
    record Flush(long index) implements Write {}

    /** A snapshot on disk replaces the log up to {@code lastIndex}. Later entries stay until they are truncated. */
    record StoreSnapshot(long lastIndex, long lastTerm) implements Write {}
}
