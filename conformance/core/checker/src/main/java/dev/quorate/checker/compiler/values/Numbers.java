package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Values.isSmall;

/** Arithmetic. As in TLC, a result must fit into 32 bits. */
public final class Numbers {
    /** A longer range is only described. */
    private static final int LONGEST_LISTED = 1000;

    private Numbers() {}

    public static int of(Values values, long number) {
        return number << 33 >> 33 == number ? Values.small((int) number) : wide(values, number);
    }

    private static int wide(Values values, long number) {
        if (number != (int) number) {
            throw Failure.error("overflow: " + number + " does not fit into 32 bits");
        }
        return values.of(Kind.NUMBER, (int) number);
    }

    public static int intOf(Values values, int value) {
        return isSmall(value) ? value >> 1 : wideIntOf(values, value);
    }

    private static int wideIntOf(Values values, int value) {
        if (values.kind(value) != Kind.NUMBER) {
            throw values.expected("a number", value);
        }
        return values.part(value, 0);
    }

    public static int plus(Values values, int a, int b) {
        return of(values, (long) intOf(values, a) + intOf(values, b));
    }

    public static int minus(Values values, int a, int b) {
        return of(values, (long) intOf(values, a) - intOf(values, b));
    }

    public static int times(Values values, int a, int b) {
        return of(values, (long) intOf(values, a) * intOf(values, b));
    }

    public static int quotient(Values values, int a, int b) {
        return of(values, Math.floorDiv(intOf(values, a), divisor(values, b)));
    }

    public static int remainder(Values values, int a, int b) {
        return of(values, Math.floorMod(intOf(values, a), divisor(values, b)));
    }

    private static int divisor(Values values, int value) {
        if (intOf(values, value) <= 0) {
            throw values.expected("a positive divisor", value);
        }
        return intOf(values, value);
    }

    public static int power(Values values, int a, int b) {
        int base = intOf(values, a);
        int exponent = intOf(values, b);
        if (exponent < 0 || (exponent == 0 && base == 0)) {
            throw values.failure("%s^%s is not defined", a, b);
        }
        // Exact wherever the result fits.
        double power = Math.pow(base, exponent);
        if (power != (int) power) {
            throw values.failure("overflow: %s^%s does not fit into 32 bits", a, b);
        }
        return of(values, (int) power);
    }

    public static boolean less(Values values, int a, int b) {
        return isSmall(a & b) ? a < b : intOf(values, a) < intOf(values, b);
    }

    public static boolean atMost(Values values, int a, int b) {
        return isSmall(a & b) ? a <= b : intOf(values, a) <= intOf(values, b);
    }

    public static boolean greater(Values values, int a, int b) {
        return !atMost(values, a, b);
    }

    public static boolean atLeast(Values values, int a, int b) {
        return !less(values, a, b);
    }

    /** Whether two small numbers have a 1 in the same place. */
    public static boolean shareABit(Values values, int a, int b) {
        return (intOf(values, a) & intOf(values, b)) != 0;
    }

    /** {@code x \in a..b}. */
    public static boolean between(Values values, int x, int a, int b) {
        if (isSmall(x & a & b)) {
            return a <= x && x <= b;
        }
        return atMost(values, a, b) && !Order.isUntyped(values, x) && atMost(values, a, x) && atMost(values, x, b);
    }

    public static int range(Values values, int a, int b) {
        int from = intOf(values, a);
        long size = (long) intOf(values, b) - from + 1;
        if (size > LONGEST_LISTED) {
            return values.of(Kind.RANGE, a, b);
        }
        return from == 1 ? indexes(values, (int) Math.max(0, size)) : listedRange(values, from, size);
    }

    /** The listed set {@code 1..size}. */
    public static int indexes(Values values, int size) {
        if (size >= values.indexes.length) {
            return listedRange(values, 1, size);
        } else if (values.indexes[size] == 0) {
            values.indexes[size] = listedRange(values, 1, size);
        }
        return values.indexes[size];
    }

    private static int listedRange(Values values, int from, long size) {
        int start = values.height();
        for (int i = 0; i < size; i++) {
            values.push(of(values, (long) from + i));
        }
        return values.make(Kind.SET, start);
    }
}
