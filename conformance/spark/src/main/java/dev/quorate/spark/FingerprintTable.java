package dev.quorate.spark;

/**
 * A hash table from 128-bit fingerprints to numbers, with linear probing. The first half of a fingerprint is never 0.
 *
 * <p>The top bits choose the place. So the entries of one table are nearly in the order of any other, and looking them
 * all up reads memory from front to back, which is several times as fast as reading it at random.
 */
final class FingerprintTable {
    /** The value of an entry that is struck out. It keeps its place, because later ones may have probed past it. */
    private static final long STRUCK = Long.MAX_VALUE;

    private static final int ENTRY = 3;

    private long[] entries;
    private int bits;
    private int size;

    /** Receives the entries of a table. */
    interface Visitor<E extends Exception> {
        void visit(long first, long second, long value) throws E;
    }

    /** An empty table with room for some entries. It grows if it needs more. */
    FingerprintTable(int expected) {
        bits = Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(8, expected + expected / 2));
        entries = new long[Math.multiplyExact(ENTRY, 1 << bits)];
    }

    /** The index of a fingerprint, or of the free place where it belongs. */
    private int find(long first, long second) {
        int at = ENTRY * (int) (first >>> (Long.SIZE - bits));
        while (entries[at] != 0 && (entries[at] != first || entries[at + 1] != second)) {
            at = at + ENTRY == entries.length ? 0 : at + ENTRY;
        }
        return at;
    }

    /** Adds an entry, or lowers its value. */
    void keepLeast(long first, long second, long value) {
        int at = find(first, second);
        if (entries[at] != 0) {
            entries[at + 2] = Math.min(entries[at + 2], value);
            return;
        }
        entries[at] = first;
        entries[at + 1] = second;
        entries[at + 2] = value;
        if (++size > (2L << bits) / 3) {
            FingerprintTable larger = new FingerprintTable(size + size / 2);
            forEach(larger::keepLeast);
            entries = larger.entries;
            bits = larger.bits;
        }
    }

    /** Hides an entry from {@link #forEach}, if there is one. */
    void strike(long first, long second) {
        int at = find(first, second);
        if (entries[at] != 0) {
            entries[at + 2] = STRUCK;
        }
    }

    <E extends Exception> void forEach(Visitor<E> visitor) throws E {
        for (int at = 0; at < entries.length; at += ENTRY) {
            if (entries[at] != 0 && entries[at + 2] != STRUCK) {
                visitor.visit(entries[at], entries[at + 1], entries[at + 2]);
            }
        }
    }
}
