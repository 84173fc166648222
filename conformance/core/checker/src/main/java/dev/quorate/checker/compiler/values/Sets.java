package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Values.isListed;

import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.Arrays;

/** The operators on sets. Each takes listed sets and {@link Descriptions}. */
public final class Sets {
    /** Up to this size, looking at each element is faster than halving. */
    private static final int SHORT = 24;

    private Sets() {}

    public static int of(Values values, int[] elements) {
        int start = values.height();
        for (int element : elements) {
            values.push(element);
        }
        return fromStack(values, start);
    }

    /** The set of the values on the stack, from {@code start} on. */
    public static int fromStack(Values values, int start) {
        int end = values.height();
        if (end - start > SHORT) {
            int[] sorted = Arrays.copyOfRange(values.stack, start, end);
            IntArrays.mergeSort(sorted, (one, other) -> Order.compare(values, one, other));
            System.arraycopy(sorted, 0, values.stack, start, sorted.length);
        }
        // Insertion sort, which drops repetitions.
        int top = start;
        for (int i = start; i < end; i++) {
            int element = values.stack[i];
            int at = top;
            int order = 1;
            while (at > start && (order = Order.compare(values, values.stack[at - 1], element)) > 0) {
                at--;
            }
            if (order != 0) {
                int[] stack = values.stack;
                for (int j = top++; j > at; j--) {
                    stack[j] = stack[j - 1];
                }
                stack[at] = element;
            }
        }
        values.popTo(top);
        return values.make(Kind.SET, start);
    }

    /** The same for values that are in order and different. */
    public static int ofSorted(Values values, int start) {
        return values.make(Kind.SET, start);
    }

    /** The index of a value in a listed set, if it is among the first in this very form; otherwise -1. It never fails. */
    static int scan(Values values, int set, int x) {
        int guess = guess(values, set, x);
        return guess >= 0 && guess < values.size(set) && values.part(set, guess) == x
                ? guess
                : scanFirst(values, set, x);
    }

    /** Most sets of numbers are ranges, and most sets of names have consecutive ranks. */
    private static int guess(Values values, int set, int x) {
        int least = set == Values.EMPTY_SET ? 0 : values.part(set, 0);
        return Values.isName(x) && Values.isName(least) ? values.part(x, 0) - values.part(least, 0) : (x - least) >> 1;
    }

    private static int scanFirst(Values values, int set, int x) {
        int[] cells = values.cells;
        int first = Values.address(set) + Heap.HEADER;
        for (int i = 0, end = Math.min(values.size(set), 2 * SHORT); i < end; i++) {
            if (cells[first + i] == x) {
                return i;
            }
        }
        return -1;
    }

    /** The same for the elements that {@link #scan} leaves out. */
    static int scanRest(Values values, int set, int x) {
        try {
            return values.size(set) > 2 * SHORT ? search(values, set, x) : -1;
        } catch (Failure e) {
            // An element could be compared with all others.
            return -1;
        }
    }

    /**
     * The index of a value in a listed set, or the complement of the index that it would get. A value that is not there
     * is compared with its neighbours, and so is comparable with all elements.
     */
    static int indexOf(Values values, int set, int x) {
        int index = scan(values, set, x);
        return index >= 0 ? index : search(values, set, x);
    }

    private static int search(Values values, int set, int x) {
        int low = 0;
        int high = values.size(set) - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Order.compare(values, values.part(set, middle), x);
            if (order == 0) {
                return middle;
            } else if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return ~low;
    }

    public static boolean contains(Values values, int x, int set) {
        return isListed(set) ? indexOf(values, set, x) >= 0 : Descriptions.contains(values, x, set);
    }

    public static boolean isSubset(Values values, int set, int other) {
        if (isListed(set | other) && isAmong(values, set, other)) {
            return true;
        } else if (values.kind(set) == Kind.SUBSETS && values.kind(other) == Kind.SUBSETS) {
            return isSubset(values, values.part(set, 0), values.part(other, 0));
        }
        int elements = Listing.enumerable(values, set);
        for (int i = 0, size = Listing.length(values, elements); i < size; i++) {
            if (!contains(values, Listing.element(values, elements, i), other)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a listed set has each element of another one, in the same form. It compares nothing but addresses. */
    private static boolean isAmong(Values values, int set, int other) {
        int[] cells = values.cells;
        int at = Values.address(set) + Heap.HEADER;
        int end = at + values.size(set);
        int first = Values.address(other) + Heap.HEADER;
        for (int i = first, last = first + values.size(other); i < last && at < end; i++) {
            at += cells[i] == cells[at] ? 1 : 0;
        }
        return at == end;
    }

    /** {@code set \cup {x}}. */
    public static int with(Values values, int set, int x) {
        if (!isListed(set)) {
            return union(values, set, values.inserted(Values.EMPTY_SET, 0, x));
        }
        int index = indexOf(values, set, x);
        return index >= 0 ? set : values.inserted(set, ~index, x);
    }

    /** {@code set \ {x}}. */
    public static int without(Values values, int set, int x) {
        if (!isListed(set)) {
            return difference(values, set, values.inserted(Values.EMPTY_SET, 0, x));
        }
        int index = indexOf(values, set, x);
        return index < 0 ? set : values.removed(set, index);
    }

    public static int union(Values values, int one, int other) {
        if (!isListed(one | other)) {
            if (one == Values.EMPTY_SET || other == Values.EMPTY_SET) {
                return Descriptions.requireSet(values, one == Values.EMPTY_SET ? other : one);
            }
            // As in TLC, the listed set is asked first.
            return isListed(other)
                    ? Descriptions.of(values, Kind.UNION, other, one)
                    : Descriptions.of(values, Kind.UNION, one, other);
        }
        int size = values.size(one);
        int otherSize = values.size(other);
        if (otherSize == 0 || one == other) {
            return one;
        } else if (size == 0) {
            return other;
        }
        return otherSize == 1 ? with(values, one, values.part(other, 0)) : merged(values, one, other);
    }

    private static int merged(Values values, int one, int other) {
        int start = values.height();
        int size = values.size(one);
        int otherSize = values.size(other);
        int i = 0;
        int j = 0;
        while (i < size && j < otherSize) {
            int order = Order.compare(values, values.part(one, i), values.part(other, j));
            values.push(order <= 0 ? values.part(one, i++) : values.part(other, j));
            j += order >= 0 ? 1 : 0;
        }
        values.pushParts(one, i, size);
        values.pushParts(other, j, otherSize);
        return ofSorted(values, start);
    }

    public static int intersection(Values values, int one, int other) {
        if (isListed(one)) {
            return selected(values, one, other, true);
        }
        return isListed(other)
                ? selected(values, other, one, true)
                : Descriptions.of(values, Kind.INTERSECTION, one, other);
    }

    public static int difference(Values values, int one, int other) {
        return isListed(one)
                ? selected(values, one, other, false)
                : Descriptions.of(values, Kind.DIFFERENCE, one, other);
    }

    /** The elements of a set that are inside another one, or those that are not. */
    static int selected(Values values, int set, int other, boolean inside) {
        int start = values.height();
        int elements = Listing.enumerable(values, set);
        for (int i = 0, size = Listing.length(values, elements); i < size; i++) {
            int element = Listing.element(values, elements, i);
            if (contains(values, element, other) == inside) {
                values.push(element);
            }
        }
        return ofSorted(values, start);
    }

    /** {@code UNION sets}. */
    public static int flattened(Values values, int sets) {
        int start = values.height();
        int listed = Listing.listed(values, sets);
        values.pushParts(listed, 0, values.size(listed));
        return unionOf(values, start);
    }

    /** The union of the sets on the stack, from {@code start} on. */
    public static int unionOf(Values values, int start) {
        int union = unionOf(values, start, values.height());
        values.popTo(start);
        return union;
    }

    private static int unionOf(Values values, int from, int to) {
        if (to - from <= 1) {
            return to == from ? Values.EMPTY_SET : Descriptions.requireSet(values, values.stack[from]);
        }
        int middle = (from + to) >>> 1;
        return union(values, unionOf(values, from, middle), unionOf(values, middle, to));
    }

    public static int cardinality(Values values, int set) {
        if (isListed(set)) {
            return Values.small(values.size(set));
        }
        int size = Listing.length(values, Listing.enumerable(values, set));
        if (size == Integer.MAX_VALUE) {
            throw values.failure("overflow: the size of %s does not fit into 32 bits", set);
        }
        return Numbers.of(values, size);
    }
}
