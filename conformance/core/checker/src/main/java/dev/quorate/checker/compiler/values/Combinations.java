package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.IntArrays;

/** Sets of selections from a set. */
public final class Combinations {
    private Combinations() {}

    /** All bijections of a set onto itself. */
    public static int permutations(Values values, int set) {
        return bijections(values, Listing.listed(values, set), set);
    }

    /** All sequences that have each element once. */
    public static int orders(Values values, int set) {
        return bijections(values, Numbers.indexes(values, values.size(Listing.listed(values, set))), set);
    }

    private static int bijections(Values values, int domain, int set) {
        int start = values.height();
        pushBijections(values, domain, Listing.elements(values, set), 0, start);
        return Sets.fromStack(values, start);
    }

    private static void pushBijections(Values values, int domain, int[] results, int fixed, int start) {
        if (fixed == results.length) {
            Listing.requireRoom(values, domain, values.height() - start);
            values.push(Functions.of(values, domain, results));
        }
        for (int i = fixed; i < results.length; i++) {
            IntArrays.swap(results, fixed, i);
            pushBijections(values, domain, results, fixed + 1, start);
            IntArrays.swap(results, fixed, i);
        }
    }

    /** The subsets of one size, without listing all others. */
    public static int subsets(Values values, int size, int set) {
        int listed = Listing.listed(values, set);
        long count = size < 0 ? 0 : Listing.binomial(values.size(listed), size);
        Listing.requireRoom(values, set, (int) Math.min(count, Integer.MAX_VALUE));
        int start = values.height();
        for (int i = 0; i < count; i++) {
            values.push(Listing.subset(values, listed, size, i));
        }
        return Sets.ofSorted(values, start);
    }
}
