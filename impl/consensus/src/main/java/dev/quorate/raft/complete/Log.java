package dev.quorate.raft.complete;

import static dev.quorate.core.Sequences.subSeq;

import dev.quorate.core.Command;
import dev.quorate.core.PersistentList;
import dev.quorate.core.Sequences;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A log whose first entries may have been replaced by a snapshot. Its methods are the operators of
 * {@code specs/raft/CompactedLog.tla}, in the same order. Indices count from 1, and compaction does not change them.
 * Copies share their contents.
 *
 * @param snapshot the snapshot that replaces the first entries
 * @param entries the entries after the snapshot
 */
public record Log(Snapshot snapshot, List<Entry> entries) {
    public Log {
        entries = Entries.from(entries);
    }

    /** The index of the last entry. */
    public long lastIndex() {
        return snapshot.lastIndex() + entries.size();
    }

    /** The entry at an index, which must not be compacted. */
    public Entry entryAt(long index) {
        return entries.get(count(index) - 1);
    }

    /** The term of the entry at an index. Of the compacted entries, only the last one's term is known. */
    public long termAt(long index) {
        return index == snapshot.lastIndex()
                ? snapshot.lastTerm()
                : entryAt(index).term();
    }

    /** The entries from index {@code from} to index {@code to}, both included. */
    public List<Entry> entriesBetween(long from, long to) {
        return subSeq(entries, count(from), count(to));
    }

    /** The commands that lead to the state after {@code index}. Entries after {@code index} must not be compacted. */
    public List<Command> stateAt(long index) {
        List<Command> following = new ArrayList<>();
        for (Entry entry : Entries.from(entries).first(count(index))) {
            if (entry instanceof Entry.Client client) {
                following.add(client.command());
            }
        }
        return PersistentList.from(snapshot.state()).plusAll(following);
    }

    /** The index of the last configuration change up to {@code index} that is not compacted; 0 if there is none. */
    public long lastChange(long index) {
        int change = Entries.from(entries).lastChange(count(index));
        return change == 0 ? 0 : snapshot.lastIndex() + change;
    }

    /** The configuration in force after the entry at {@code index}. */
    public Configuration configurationAt(long index) {
        long change = lastChange(index);
        return change == 0 ? snapshot.configuration() : ((Entry.Change) entryAt(change)).configuration();
    }

    /**
     * Whether this log has the entry before those that a leader sends. A compacted entry is committed, so both have it.
     */
    public boolean agrees(long prevLogIndex, long prevLogTerm) {
        return prevLogIndex < snapshot.lastIndex()
                || (prevLogIndex <= lastIndex() && termAt(prevLogIndex) == prevLogTerm);
    }

    /**
     * How far this log can agree with another one that agrees at most up to {@code index}, and has no later term than
     * {@code term} up to there. Terms never decrease in a log, so a binary search finds the first entry of a later term.
     */
    public long agreesAtMost(long index, long term) {
        long later = Math.min(index, lastIndex()) + 1;
        long low = snapshot.lastIndex();
        while (low < later) {
            long middle = (low + later) >>> 1;
            if (termAt(middle) <= term) {
                low = middle + 1;
            } else {
                later = middle;
            }
        }
        return later - 1;
    }

    /**
     * This log after it has received the entries that follow {@code prevLogIndex}, up to which it agrees with the
     * leader's. Compacted entries are skipped, because they are here already.
     */
    public Log merge(long prevLogIndex, List<Entry> following) {
        long before = Math.max(prevLogIndex, snapshot.lastIndex());
        int compacted = (int) Math.min(before - prevLogIndex, following.size());
        List<Entry> fresh = subSeq(following, compacted + 1, following.size());
        return fresh.equals(entriesBetween(before + 1, Math.min(before + fresh.size(), lastIndex())))
                ? this
                : new Log(snapshot, Entries.from(entries).first(count(before)).plusAll(fresh));
    }

    /**
     * This log with its entries up to {@code index} replaced by a snapshot.
     *
     * @param condense replaces the commands of a state by fewer ones that lead to the same state; the spec keeps all.
     *     Its argument is only computed if it is read
     */
    public Log compacted(long index, UnaryOperator<List<Command>> condense) {
        return new Log(
                new Snapshot(
                        index,
                        termAt(index),
                        condense.apply(Sequences.lazy(() -> stateAt(index))),
                        configurationAt(index)),
                after(index));
    }

    /**
     * This log after it has installed a leader's snapshot. Later entries stay only if the log agrees with the snapshot.
     */
    public Log installed(Snapshot leaders) {
        boolean follows = leaders.lastIndex() <= lastIndex() && agrees(leaders.lastIndex(), leaders.lastTerm());
        return new Log(leaders, follows ? after(leaders.lastIndex()) : List.of());
    }

    private List<Entry> after(long index) {
        return Entries.from(entries).after(count(index));
    }

    Log plus(Entry entry) {
        return new Log(snapshot, Entries.from(entries).plus(entry));
    }

    /** The number of entries after the snapshot, up to an index. They are in memory, so 32 bits are enough. */
    private int count(long index) {
        return Math.toIntExact(index - snapshot.lastIndex());
    }
}
