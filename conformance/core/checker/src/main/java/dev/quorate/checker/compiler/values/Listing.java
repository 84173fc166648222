package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Values.isListed;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.function.IntSupplier;

/**
 * The elements of described sets, in {@link Order}. A small set is listed once. The elements of a large range, power
 * set or product are computed from their index, so a loop over it needs no memory.
 */
public final class Listing {
    private static final int MOST_LISTED = 100_000;

    private Listing() {}

    /** Ends the work of {@link #sparingly}. It is no {@link Failure}, so that nothing takes it for a result. */
    public static final class TooMany extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooMany() {
            super(null, null, false, false);
        }
    }

    /** Computes a value, unless that needs many elements of described sets. */
    public static int sparingly(Values values, IntSupplier work) {
        values.elementsLeft = MOST_LISTED;
        try {
            return work.getAsInt();
        } finally {
            values.elementsLeft = Long.MAX_VALUE;
        }
    }

    /** The same set in a form that {@link #length} and {@link #element} take. */
    public static int enumerable(Values values, int set) {
        return isListed(set) ? set : described(values, set);
    }

    private static int described(Values values, int set) {
        return hasIndexes(values.kind(set)) && count(values, set) > MOST_LISTED ? set : listed(values, set);
    }

    private static boolean hasIndexes(Kind kind) {
        return kind == Kind.RANGE || kind == Kind.SUBSETS || kind == Kind.FUNCTIONS || kind == Kind.PRODUCT;
    }

    /** The number of elements, but at most {@code Integer.MAX_VALUE}. */
    public static int length(Values values, int enumerable) {
        return isListed(enumerable) ? values.size(enumerable) : count(values, enumerable);
    }

    public static int element(Values values, int enumerable, int index) {
        return isListed(enumerable) ? values.part(enumerable, index) : computed(values, enumerable, index);
    }

    public static int[] elements(Values values, int set) {
        int listed = listed(values, set);
        int first = Values.address(listed) + Heap.HEADER;
        return Arrays.copyOfRange(values.cells, first, first + values.size(listed));
    }

    /** The same set as a {@link Kind#SET}. */
    public static int listed(Values values, int set) {
        if (isListed(set)) {
            return set;
        }
        int note = Values.address(Descriptions.requireSet(values, set)) + Values.NOTE;
        int listed = values.cells[note];
        VarHandle.acquireFence();
        if (listed == 0) {
            listed = list(values, set);
            VarHandle.releaseFence();
            values.cells[note] = listed;
        }
        return listed;
    }

    private static int list(Values values, int set) {
        Kind kind = values.kind(set);
        int first = values.size(set) > 0 ? values.part(set, 0) : 0;
        int second = values.size(set) > 1 ? values.part(set, 1) : 0;
        if (kind == Kind.UNION) {
            return Sets.union(values, listed(values, first), listed(values, second));
        } else if (kind == Kind.DIFFERENCE) {
            return Sets.selected(values, first, second, false);
        } else if (kind == Kind.INTERSECTION) {
            return Descriptions.mostElements(values, first) <= Descriptions.mostElements(values, second)
                    ? Sets.selected(values, first, second, true)
                    : Sets.selected(values, second, first, true);
        } else if (kind == Kind.SEQUENCES && Descriptions.mostElements(values, set) == 1) {
            return Descriptions.sequences(values, Values.EMPTY_SET);
        } else if (kind != Kind.FILTER && !hasIndexes(kind)) {
            throw values.failure("cannot list the elements of %s", set);
        }
        int source = kind == Kind.FILTER ? enumerable(values, first) : set;
        int size = length(values, source);
        requireRoom(values, set, kind == Kind.FILTER ? 0 : size);
        int start = values.height();
        for (int i = 0; i < size; i++) {
            int element = element(values, source, i);
            if (kind != Kind.FILTER || values.isTrue(Descriptions.body(values, set, element))) {
                values.push(element);
            }
        }
        return Sets.ofSorted(values, start);
    }

    static void requireRoom(Values values, int set, int size) {
        if (size > Values.MOST_PARTS) {
            throw values.failure("too many elements to list, from %s", set);
        }
    }

    private static int count(Values values, int set) {
        int first = values.part(set, 0);
        double most = Descriptions.mostElements(values, set);
        if (most == 0 || values.kind(set) == Kind.RANGE) {
            return (int) most;
        } else if (values.kind(set) == Kind.SUBSETS) {
            return (int) Math.pow(2, sizeOf(values, first));
        } else if (values.kind(set) == Kind.FUNCTIONS) {
            int arguments = sizeOf(values, first);
            return arguments == 0 ? 1 : (int) Math.pow(sizeOf(values, values.part(set, 1)), arguments);
        }
        double count = 1;
        for (int i = 1; i < values.size(first); i++) {
            count *= sizeOf(values, values.part(first, i));
        }
        return (int) count;
    }

    private static int sizeOf(Values values, int set) {
        return length(values, enumerable(values, set));
    }

    private static int computed(Values values, int set, int index) {
        if (--values.elementsLeft < 0) {
            throw new TooMany();
        } else if (index == Integer.MAX_VALUE - 1) {
            // The length may have been cut off.
            requireRoom(values, set, index);
        }
        int first = values.part(set, 0);
        Kind kind = values.kind(set);
        if (kind == Kind.RANGE) {
            return Numbers.of(values, (long) Numbers.intOf(values, first) + index);
        } else if (kind == Kind.SUBSETS) {
            return subset(values, listed(values, first), index);
        }
        // The index has one digit for each argument.
        int domain = kind == Kind.FUNCTIONS ? listed(values, first) : values.part(first, 0);
        int[] results = new int[values.size(domain)];
        int rest = index;
        for (int i = results.length - 1; i >= 0; i--) {
            int range = enumerable(values, kind == Kind.FUNCTIONS ? values.part(set, 1) : values.part(first, i + 1));
            int size = length(values, range);
            results[i] = element(values, range, rest % size);
            rest /= size;
        }
        return Functions.of(values, domain, results);
    }

    /** Smaller subsets come first. Among those of one size, those that have an element come before those that lack it. */
    private static int subset(Values values, int set, int index) {
        int size = values.size(set);
        long rest = index;
        int missing = 0;
        while (rest >= binomial(size, missing)) {
            rest -= binomial(size, missing++);
        }
        return subset(values, set, missing, rest);
    }

    /** A subset of a listed set, by its index among those with this many elements. */
    static int subset(Values values, int set, int elements, long index) {
        int size = values.size(set);
        long rest = index;
        int missing = elements;
        int start = values.height();
        for (int i = 0; missing > 0; i++) {
            long with = binomial(size - i - 1, missing - 1);
            if (rest < with) {
                values.push(values.part(set, i));
                missing--;
            } else {
                rest -= with;
            }
        }
        return Sets.ofSorted(values, start);
    }

    /** Exact up to {@code Integer.MAX_VALUE}; beyond, some larger number. */
    public static long binomial(int n, int k) {
        long count = k > n ? 0 : 1;
        for (int i = 0; i < Math.min(k, n - k) && count <= Integer.MAX_VALUE; i++) {
            count = count * (n - i) / (i + 1);
        }
        return count;
    }

    /** The same value without any description in it. In that form, equal values are the same {@code int}. */
    public static int settled(Values values, int value) {
        if (!values.hasDescription(value)) {
            return value;
        }
        int whole = values.kind(value).isSet() ? listed(values, value) : Functions.table(values, value);
        int start = values.height();
        for (int i = 0; i < values.size(whole); i++) {
            values.push(settled(values, values.part(whole, i)));
        }
        return values.make(values.kind(whole), start);
    }
}
