package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntLinkedOpenHashSet;
import it.unimi.dsi.fastutil.ints.IntSet;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Draws random values. Each element of a set is equally likely, also if the set is far too large to list. */
final class Samples {
    private Samples() {}

    static int element(Values values, RandomGenerator random, int set) {
        int elements = Listing.enumerable(values, set);
        int size = Listing.length(values, elements);
        if (size == 0) {
            throw values.expected("a set with an element", set);
        } else if (size < Integer.MAX_VALUE) {
            return Listing.element(values, elements, random.nextInt(size));
        }
        int first = values.part(set, 0);
        Kind kind = values.kind(set);
        if (kind == Kind.RANGE) {
            long last = Numbers.intOf(values, values.part(set, 1));
            return Numbers.of(values, random.nextLong(Numbers.intOf(values, first), last + 1));
        } else if (kind == Kind.SUBSETS) {
            return some(values, random, first, 0.5);
        }
        int domain = kind == Kind.FUNCTIONS ? Listing.listed(values, first) : values.part(first, 0);
        int[] results = new int[values.size(domain)];
        Arrays.setAll(
                results,
                i -> element(values, random, kind == Kind.FUNCTIONS ? values.part(set, 1) : values.part(first, i + 1)));
        return Functions.of(values, domain, results);
    }

    /** {@code RandomSubset(count, set)}: all of the set if it is smaller. */
    static int subset(Values values, RandomGenerator random, int count, int set) {
        int wanted = Math.max(0, Numbers.intOf(values, count));
        if (wanted > Listing.length(values, Listing.enumerable(values, set)) / 2) {
            int[] all = Listing.elements(values, set);
            for (int i = 0; i < Math.min(wanted, all.length); i++) {
                IntArrays.swap(all, i, random.nextInt(i, all.length));
            }
            return Sets.of(values, Arrays.copyOf(all, Math.min(wanted, all.length)));
        }
        IntSet drawn = new IntLinkedOpenHashSet();
        while (drawn.size() < wanted) {
            drawn.add(element(values, random, set));
        }
        return Sets.of(values, drawn.toIntArray());
    }

    /** {@code RandomSetOfSubsets(count, size, set)}: subsets of this size on average. Some may be equal. */
    static int subsets(Values values, RandomGenerator random, int count, int size, int set) {
        int all = Listing.length(values, Listing.enumerable(values, set));
        int wanted = Numbers.intOf(values, count);
        int average = Numbers.intOf(values, size);
        if (wanted < 0 || wanted > Math.pow(2, all) || average < 0 || average > all) {
            throw values.failure("cannot draw %s subsets of size %s from %s", count, size, set);
        }
        int[] drawn = new int[wanted];
        Arrays.setAll(drawn, _ -> some(values, random, set, (double) average / all));
        return Sets.of(values, drawn);
    }

    private static int some(Values values, RandomGenerator random, int set, double probability) {
        return Sets.of(
                values,
                Arrays.stream(Listing.elements(values, set))
                        .filter(_ -> random.nextDouble() < probability)
                        .toArray());
    }
}
