package tlc2.additions;

import java.math.BigInteger;
import tlc2.tool.EvalControl;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/**
 * The CommunityModules' operators on numbers whose definitions are too slow, or overflow. Where their Java code and
 * their definition give different bits, we refuse: a spec may be meant for either.
 *
 * <p>All are pure functions.
 */
public final class NumberOperators {
    private NumberOperators() {}

    /** The operator {@code &}. Only the recursive definition needs the last two arguments. */
    @Replaces(operator = "Bitwise!And", definition = "0f875265")
    public static Value and(IntValue x, IntValue y, Value bit, Value rest) {
        requireNatural(Math.max(x.val, y.val));
        return IntValue.gen(x.val & y.val);
    }

    /** The same for {@code |}. */
    @Replaces(operator = "Bitwise!Or", definition = "1a5b8ea0")
    public static Value or(IntValue x, IntValue y, Value bit, Value rest) {
        requireNatural(Math.min(x.val, y.val));
        return IntValue.gen(x.val | y.val);
    }

    /** The same for {@code ^^}. */
    @Replaces(operator = "Bitwise!Xor", definition = "b0e21f1e")
    public static Value xor(IntValue x, IntValue y, Value bit, Value rest) {
        requireNatural(Math.min(x.val, y.val));
        return IntValue.gen(x.val ^ y.val);
    }

    /** A shift by 0 to 31 bits. */
    @Replaces(operator = "Bitwise!shiftR", definition = "ce28f112")
    public static Value shiftRight(IntValue number, IntValue distance) {
        requireNatural(number.val);
        if (distance.val < 0 || distance.val >= Integer.SIZE) {
            throw Overrides.unsupported("a shift by " + distance + " bits");
        }
        return IntValue.gen(number.val >>> distance.val);
    }

    private static void requireNatural(int number) {
        if (number < 0) {
            throw Overrides.unsupported("the bits of the negative number " + number);
        }
    }

    /** The binomial coefficient. */
    @Replaces(operator = "Combinatorics!choose", definition = "e8a42d8f")
    public static Value binomial(IntValue n, IntValue k) {
        if (n.val < 0 || k.val < 0) {
            throw CollectionOperators.expected("natural numbers", n + " and " + k);
        }
        int count = k.val > n.val ? 0 : 1;
        for (int i = 0; i < Math.min(k.val, n.val - k.val); i++) {
            count = Math.toIntExact((long) count * (n.val - i) / (i + 1));
        }
        return IntValue.gen(count);
    }

    /** A fraction in its lowest terms. */
    @Replaces(operator = "DyadicRationals!Reduce", definition = "21485572")
    public static Value reduce(Applicable fraction) {
        UniqueString[] names = {UniqueString.uniqueStringOf("num"), UniqueString.uniqueStringOf("den")};
        int numerator = field(fraction, names[0]);
        int denominator = field(fraction, names[1]);
        int divisor = BigInteger.valueOf(numerator)
                .gcd(BigInteger.valueOf(denominator))
                .intValueExact();
        return new RecordValue(
                names, new Value[] {IntValue.gen(numerator / divisor), IntValue.gen(denominator / divisor)}, false);
    }

    private static int field(Applicable record, UniqueString name) {
        return ((IntValue) record.apply(new StringValue(name), EvalControl.Clear)).val;
    }
}
