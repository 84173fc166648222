package dev.quorate.judge.adapter;

import java.util.List;

/** A change of a node's disk. The records are in {@link RaftFacts}. */
public interface Write {
    /** From {@link #index} on, the log consists of these entries. */
    interface OfEntries extends Write {
        long index();

        List<Entry> entries();
    }
}
