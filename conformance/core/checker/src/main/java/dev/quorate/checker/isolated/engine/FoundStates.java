package dev.quorate.checker.isolated.engine;

/**
 * The states that were found, by fingerprint. For each one, it has the state from which it was found first. An initial
 * state has 0.
 *
 * <p>The table consists of smaller ones, which grow one at a time. Most of the time of a search goes into waiting for this
 * memory, so a look-up reads a single place that is not in the processor's caches.
 */
final class FoundStates {
    private static final int TABLE_BITS = 4;

    private final Table[] tables = new Table[1 << TABLE_BITS];

    /** A hash table with linear probing. */
    private static final class Table {
        /**
         * Pairs of a fingerprint and that of the state before it. 0 marks a free place. The last element is the number of
         * pairs. It is not a field, because the processor would then fetch this object again after each change.
         */
        private volatile long[] places = new long[64 + 1];

        /** The index of a fingerprint, or of the free place where it belongs. */
        private static int find(long[] places, long fingerprint) {
            int at = (int) fingerprint << 1 & places.length - 2;
            for (long found = places[at]; found != 0 && found != fingerprint; found = places[at]) {
                at = at + 2 & places.length - 2;
            }
            return at;
        }

        boolean add(long fingerprint, long from) {
            int at = find(places, fingerprint);
            if (places[at] != 0) {
                return false;
            }
            places[at + 1] = from;
            places[at] = fingerprint;
            places[places.length - 1]++;
            if (size() > places.length * 3L / 8) {
                grow();
            }
            return true;
        }

        private void grow() {
            long[] more = new long[2 * places.length - 1];
            for (int i = 0; i < places.length - 1; i += 2) {
                if (places[i] != 0) {
                    int at = find(more, places[i]);
                    more[at] = places[i];
                    more[at + 1] = places[i + 1];
                }
            }
            more[more.length - 1] = size();
            places = more;
        }

        long size() {
            return places[places.length - 1];
        }
    }

    FoundStates() {
        for (int i = 0; i < tables.length; i++) {
            tables[i] = new Table();
        }
    }

    private Table tableOf(long fingerprint) {
        return tables[(int) (fingerprint >>> (Long.SIZE - TABLE_BITS))];
    }

    /** Adds a state. Returns whether it is new. */
    boolean add(long fingerprint, long from) {
        return tableOf(fingerprint).add(fingerprint, from);
    }

    /** Whether a state was added. Other threads may ask while one adds states, and may not see the latest ones. */
    boolean has(long fingerprint) {
        long[] places = tableOf(fingerprint).places;
        return places[Table.find(places, fingerprint)] == fingerprint;
    }

    /** The state from which a state was found. */
    long before(long fingerprint) {
        long[] places = tableOf(fingerprint).places;
        return places[Table.find(places, fingerprint) + 1];
    }

    long size() {
        long size = 0;
        for (Table table : tables) {
            size += table.size();
        }
        return size;
    }
}
