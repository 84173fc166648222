package dev.quorate.histories;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The configurations that a search has already visited (Lowe's memoization).
 *
 * <p>Suppose that two configurations differ only in their pending operations, and the first has placed a subset of the
 * second's. Then the first can do everything that the second can, since a pending operation never has to be placed. So
 * a configuration counts as visited if one with fewer placed pending operations was.
 */
final class Memory {
    private final Map<Place, List<long[]>> known = new HashMap<>();

    /**
     * A configuration without its pending operations: the next return, the open operations that are placed, and the
     * state.
     */
    private static final class Place {
        private final int at;
        private final long[] done;
        private final Object state;
        private final int hash;

        Place(int at, long[] done, Object state) {
            this.at = at;
            this.done = done;
            this.state = state;
            hash = (31 * at + Arrays.hashCode(done)) * 31 + state.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Place that
                    && at == that.at
                    && Arrays.equals(done, that.done)
                    && state.equals(that.state);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /**
     * Remembers a configuration. Returns false if it was visited before. The caller must not change the arrays
     * afterwards.
     */
    boolean add(int at, long[] done, Object state, long[] pendingDone) {
        List<long[]> sets = known.computeIfAbsent(new Place(at, done, state), place -> new ArrayList<>(1));
        for (long[] set : sets) {
            if (Bits.isSubset(set, pendingDone)) {
                return false;
            }
        }
        sets.add(pendingDone);
        return true;
    }
}
