package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An immutable log. All logs of a run are the nodes of one tree, so equal logs are the same object, and comparing two
 * of them costs only the difference of their lengths.
 */
final class Log {
    /** Stands for an entry that a node has skipped. No leader makes it. */
    static final Entry GAP = Entry.of(-1, "?");

    /** Far more than a run can append. It keeps a wild index from filling the memory with gaps. */
    private static final int MAX_LENGTH = 100_000;

    private final Log before;
    private final Entry last;
    private final int length;
    private final List<Log> longer = new ArrayList<>(1);

    /** An empty log, which is the root of a new tree. */
    Log() {
        before = this;
        last = Entry.noOp(0);
        length = 0;
    }

    private Log(Log before, Entry last) {
        this.before = before;
        this.last = last;
        length = before.length + 1;
    }

    int length() {
        return length;
    }

    /** The last entry. That of an empty log has the term 0. */
    Entry last() {
        return last;
    }

    Log append(Entry entry) {
        for (Log known : longer) {
            if (known.last.equals(entry)) {
                return known;
            }
        }
        Log log = new Log(this, entry);
        longer.add(log);
        return log;
    }

    /** The first entries of this log, or all if it has fewer. */
    Log prefix(long count) {
        Log log = this;
        while (log.length > count && log.length > 0) {
            log = log.before;
        }
        return log;
    }

    boolean startsWith(Log other) {
        return prefix(other.length) == other;
    }

    /** Whether the entry at this index is of this term. */
    boolean has(long index, long term) {
        return index >= 0 && index <= length && prefix(index).last.term() == term;
    }

    boolean has(long index, Entry entry) {
        return index <= length && prefix(index).last.equals(entry);
    }

    /** The longest log that both begin with. */
    Log shared(Log other) {
        Log mine = prefix(other.length);
        for (Log theirs = other.prefix(length); mine != theirs; theirs = theirs.before) {
            mine = mine.before;
        }
        return mine;
    }

    static long checkIndex(long index) {
        if (index < 1 || index > MAX_LENGTH) {
            throw new IllegalArgumentException("a log has no index " + index + "; the first entry has the index 1");
        }
        return index;
    }

    /** This log with other entries from an index on. */
    Log replacing(long index, List<Entry> entries) {
        Log log = prefix(checkIndex(index) - 1);
        while (!entries.isEmpty() && log.length < index - 1) {
            log = log.append(GAP);
        }
        for (Entry entry : entries) {
            log = log.append(entry);
        }
        return log;
    }

    /** This log with another beginning. */
    Log onTopOf(Log beginning) {
        return startsWith(beginning) ? this : beginning.replacing(beginning.length + 1L, after(beginning.length));
    }

    /** The entries after an index. */
    List<Entry> after(long index) {
        List<Entry> entries = new ArrayList<>();
        for (Log log = this; log.length > Math.max(0, index); log = log.before) {
            entries.add(log.last);
        }
        Collections.reverse(entries);
        return entries;
    }

    /** Names the last entry, as in "entry 3 of term 2". */
    @Override
    public String toString() {
        return length == 0 ? "no entry" : "entry " + length + " of term " + last.term();
    }
}
