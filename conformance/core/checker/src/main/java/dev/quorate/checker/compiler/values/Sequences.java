package dev.quorate.checker.compiler.values;

/** The operators on sequences. As in TLC, some of them also take strings. */
public final class Sequences {
    private Sequences() {}

    public static int of(Values values, int... items) {
        return Functions.of(values, Numbers.indexes(values, items.length), items);
    }

    /** The items of a sequence. */
    public static int[] items(Values values, int sequence) {
        int table = require(values, sequence);
        int[] items = new int[values.size(table) - 1];
        for (int i = 0; i < items.length; i++) {
            items[i] = values.part(table, i + 1);
        }
        return items;
    }

    public static boolean isSequence(Values values, int value) {
        if (!Values.isTable(value)) {
            return values.kind(value).isFunction() && isSequence(values, Functions.table(values, value));
        }
        int domain = values.part(value, 0);
        int size = values.size(domain);
        return size == 0
                || (values.part(domain, 0) == Values.small(1) && values.part(domain, size - 1) == Values.small(size));
    }

    /** A sequence as a table. */
    public static int require(Values values, int sequence) {
        if (!isSequence(values, sequence)) {
            throw values.expected("a sequence", sequence);
        }
        return Functions.table(values, sequence);
    }

    private static boolean isString(Values values, int value) {
        return Values.isName(value) && values.kind(value) == Kind.STRING;
    }

    public static int length(Values values, int sequence) {
        return Values.small(values.size(isString(values, sequence) ? sequence : require(values, sequence)) - 1);
    }

    public static int head(Values values, int sequence) {
        int table = require(values, sequence);
        if (values.size(table) == 1) {
            throw Failure.error("Head of the empty sequence");
        }
        return values.part(table, 1);
    }

    public static int tail(Values values, int sequence) {
        int length = length(values, sequence);
        if (length == Values.small(0)) {
            throw Failure.error("Tail of the empty sequence");
        }
        return subsequence(values, sequence, Values.small(2), length);
    }

    public static int append(Values values, int sequence, int item) {
        int table = require(values, sequence);
        int start = values.height();
        values.push(Numbers.indexes(values, values.size(table)));
        values.pushParts(table, 1, values.size(table));
        values.push(item);
        return Functions.fromStack(values, start);
    }

    public static int concatenation(Values values, int first, int second) {
        if (isString(values, first)) {
            if (!isString(values, second)) {
                throw values.expected("a string", second);
            }
            return values.string(values.text(first) + values.text(second));
        }
        int one = require(values, first);
        int other = require(values, second);
        if (other == Values.EMPTY_TUPLE) {
            return one;
        }
        int start = values.height();
        values.push(Numbers.indexes(values, values.size(one) + values.size(other) - 2));
        values.pushParts(one, 1, values.size(one));
        values.pushParts(other, 1, values.size(other));
        return Functions.fromStack(values, start);
    }

    public static int subsequence(Values values, int sequence, int first, int last) {
        int length = length(values, sequence) >> 1;
        int from = Numbers.intOf(values, first);
        int to = Numbers.intOf(values, last);
        if (from > to) {
            return isString(values, sequence) ? values.string("") : Values.EMPTY_TUPLE;
        } else if (from < 1 || to > length) {
            throw values.failure("SubSeq from %s to %s is not within %s", first, last, sequence);
        } else if (isString(values, sequence)) {
            return values.string(values.text(sequence).substring(from - 1, to));
        }
        int start = values.height();
        values.push(Numbers.indexes(values, to - from + 1));
        values.pushParts(require(values, sequence), from, to + 1);
        return Functions.fromStack(values, start);
    }

    /** The results of a function for a set of arguments, in their order. */
    public static int resultsFor(Values values, int function, int set) {
        int arguments = Listing.listed(values, set);
        int start = values.height();
        values.push(Numbers.indexes(values, values.size(arguments)));
        for (int i = 0; i < values.size(arguments); i++) {
            values.push(Functions.apply(values, function, values.part(arguments, i)));
        }
        return Functions.fromStack(values, start);
    }

    /** The elements of a set, in their order. */
    public static int ofSet(Values values, int set) {
        return of(values, Listing.elements(values, set));
    }

    /** Whether a value is a tuple of this length. It fails for what is no tuple at all. */
    public static boolean hasLength(Values values, int tuple, int length) {
        return Values.small(values.size(require(values, tuple)) - 1) == length;
    }
}
