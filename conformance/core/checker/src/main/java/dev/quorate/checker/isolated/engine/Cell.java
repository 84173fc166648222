package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Relayout.Trait;
import dev.quorate.checker.value.Fingerprint;
import java.util.Arrays;

/** One place in the array of a state. It holds the number of a value, and knows what that adds to a fingerprint. */
final class Cell {
    final int index;
    final ValueTable table;

    /** The table if it holds sets, or functions as sets of pairs; otherwise null. */
    final SetTable sets;

    /** Whether the VIEW shows the cell. */
    final boolean isSeen;

    /** The fingerprints of the cell's position in the state, one for each renaming. */
    final long[] place;

    /** Whether the layout relies on it that no renaming changes the cell's value. Set before the search. */
    boolean isFixed;

    /**
     * The contribution of each value to the fingerprint of a state, for each renaming. A set contributes the sum over its
     * elements.
     */
    private volatile long[] weights = new long[0];

    Cell(int index, ValueTable table, boolean isSeen, long[] place) {
        this.index = index;
        this.table = table;
        this.isSeen = isSeen;
        this.place = place;
        sets = table instanceof SetTable found ? found : null;
    }

    /**
     * The cell's bit in a set of cells. Beyond 64 cells, several share a bit. So such a set may seem to have more cells than
     * it has, but never fewer.
     */
    static long bit(int index) {
        return 1L << (index % Long.SIZE);
    }

    /** Prepares for a value. Must be called before a state gets it. */
    void expect(int number) {
        if (sets == null) {
            weigh(table, number);
        } else {
            expectMembers(sets.members(number));
        }
    }

    /** Prepares for a value of {@link #parts}. */
    void expectPart(int number) {
        weigh(parts(), number);
    }

    /** The table of the cell's values, or of their elements if they are sets. */
    ValueTable parts() {
        return sets == null ? table : sets.elements;
    }

    /** Prepares for sets with these elements. */
    void expectMembers(int[] members) {
        for (int member : members) {
            weigh(sets.elements, member);
        }
    }

    private synchronized void weigh(ValueTable values, int number) {
        for (int i = 1; isFixed && i < table.symmetry.size(); i++) {
            if (values.fingerprint(number, i) != values.fingerprint(number, 0)) {
                throw new Relayout(table.variable, Trait.RENAMED);
            }
        }
        int at = number * place.length;
        long[] all = weights;
        if (!isSeen || (at < all.length && all[at] != 0)) {
            return;
        } else if (at >= all.length) {
            all = Arrays.copyOf(all, Math.max(2 * all.length, at + place.length));
        }
        for (int i = 0; i < place.length; i++) {
            all[at + i] = Fingerprint.pair(place[i], values.fingerprint(number, i));
        }
        weights = all;
    }

    /** Adds the contribution of a value to the fingerprints of a state. */
    void add(int number, long[] sums) {
        long[] known = weights;
        if (sets == null) {
            add(known, number, sums, 1);
        } else {
            for (int member : sets.members(number)) {
                add(known, member, sums, 1);
            }
        }
    }

    /** Replaces the contribution of one value by that of another. */
    void replace(int before, int after, long[] sums) {
        long[] known = weights;
        if (sets == null) {
            add(known, after, sums, 1);
            add(known, before, sums, -1);
            return;
        }
        int[] old = sets.members(before);
        int[] now = sets.members(after);
        int i = 0;
        int j = 0;
        // Both are sorted, and have most elements in common.
        while (i < old.length || j < now.length) {
            int order = i == old.length ? 1 : j == now.length ? -1 : sets.elements.compare(old[i], now[j]);
            if (order < 0) {
                add(known, old[i++], sums, -1);
            } else if (order > 0) {
                add(known, now[j++], sums, 1);
            } else {
                i++;
                j++;
            }
        }
    }

    /** Whether a renaming changes the value, or moves it to another cell. */
    boolean isRenamed(int number) {
        long[] sums = new long[place.length];
        add(number, sums);
        for (int i = 1; i < table.symmetry.size(); i++) {
            if (sums[i] != sums[0]) {
                return true;
            }
        }
        return false;
    }

    private static void add(long[] weights, int number, long[] sums, long factor) {
        int at = number * sums.length;
        for (int renaming = 0; renaming < sums.length; renaming++) {
            sums[renaming] += factor * weights[at + renaming];
        }
    }
}
