package dev.quorate.judge.adapter;

import java.util.List;

/** A change of a node's disk. The records are in {@link RaftFacts}. */
public interface Write {
    /** From {@link #index} on, the log consists of these entries. */
    interface OfEntries extends Write {
        /** The index of the first entry. A log begins with index 1. */
        long index();

        /** The entries, which replace all from {@link #index} on. */
        List<Entry> entries();
    }
}
