package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Write;
import java.util.Collections;
import java.util.stream.Stream;

/** The term, the vote and the log of one node, by the writes that it has reported. */
class StoredState {
    RaftFacts.StoreTerm stored = new RaftFacts.StoreTerm(0, 0);
    Log log;

    /** The log that a restart would leave. */
    Log disk;

    private long snapshotIndex;

    StoredState(Log empty) {
        log = empty;
        disk = empty;
    }

    /** @param known the logs among which to find the entries that a snapshot stands for */
    final void take(Write write, Stream<Log> known) {
        switch (write) {
            case RaftFacts.StoreTerm w -> {
                if (w.votedFor() < 0 || w.votedFor() > Traits.MAX_NODES) {
                    throw new IllegalArgumentException("votedFor is the number of a node, or 0");
                }
                stored = w;
            }
            case RaftFacts.StoreLog w -> {
                log = written(w);
                disk = log;
            }
            case RaftFacts.BufferLog w -> log = written(w);
            case RaftFacts.Flush w -> {
                Log flushed = log.prefix(w.index());
                disk = disk.startsWith(flushed) && log.startsWith(disk) ? disk : flushed;
            }
            case RaftFacts.StoreSnapshot w ->
                known.filter(one -> one.has(w.lastIndex(), w.lastTerm()))
                        .findFirst()
                        .ifPresent(one -> {
                            snapshotIndex = w.lastIndex();
                            log = log.onTopOf(one.prefix(w.lastIndex()));
                            disk = disk.onTopOf(one.prefix(w.lastIndex()));
                        });
            case null, default -> throw new IllegalArgumentException("Raft has no such write");
        }
    }

    /** A node may discard its entire log when it has stored a snapshot (Figure 13). That leaves the snapshot. */
    private Log written(Write.OfEntries w) {
        long index = Log.checkIndex(w.index());
        return log.replacing(w.entries().isEmpty() ? Math.max(index, snapshotIndex + 1) : index, w.entries());
    }

    /** A write during the start. A snapshot then stands for entries that have never existed. */
    final void takeFirst(Write write) {
        if (write instanceof RaftFacts.StoreSnapshot w && w.lastIndex() > log.length()) {
            int count = (int) Log.checkIndex(w.lastIndex());
            take(new RaftFacts.StoreLog(1, Collections.nCopies(count, Entry.noOp(w.lastTerm()))), Stream.of());
        } else {
            take(write, Stream.of(log));
        }
    }

    final Monitor.Stored view() {
        return new Monitor.Stored(stored.term(), stored.votedFor(), log.after(0));
    }
}
