package tlc2.corrections;

import tlc2.util.FP64;
import tlc2.value.ValueConstants;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.Reducible;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueVec;

/** Issue 1433. TLC counts through an interval with an {@code int}, which wraps around after the largest integer. */
public final class Intervals {
    private Intervals() {}

    /** The elements of an interval, given TLC's own enumeration. */
    public static ValueEnumeration elements(ValueEnumeration answer, IntervalValue interval) {
        if (interval.high < Integer.MAX_VALUE) {
            return answer;
        }
        return new ValueEnumeration() {
            private long next = interval.low;

            @Override
            public void reset() {
                next = interval.low;
            }

            @Override
            public Value nextElement() {
                return next <= interval.high ? IntValue.gen((int) next++) : null;
            }
        };
    }

    public static Value difference(IntervalValue interval, Value set) {
        return filter(interval, set, false);
    }

    public static Value intersection(IntervalValue interval, Value set) {
        return filter(interval, set, true);
    }

    private static Value filter(IntervalValue interval, Value set, boolean isMember) {
        ValueVec kept = new ValueVec();
        for (long i = interval.low; i <= interval.high; i++) {
            Value element = IntValue.gen((int) i);
            if (set.member(element) == isMember) {
                kept.addElement(element);
            }
        }
        return new SetEnumValue(kept, true);
    }

    public static Value union(IntervalValue interval, Value set) {
        if (interval.size() == 0) {
            return set;
        } else if (!(set instanceof Reducible)) {
            return new SetCupValue(interval, set);
        }
        ValueVec all = new ValueVec();
        interval.elements().forEach(all::addElement);
        ((Enumerable) set).elements().forEach(element -> {
            if (!interval.member(element)) {
                all.addElement(element);
            }
        });
        return new SetEnumValue(all, false);
    }

    /** The same fingerprint as that of the enumerated set. */
    public static long fingerprint(IntervalValue interval, long seed) {
        long fingerprint = FP64.Extend(FP64.Extend(seed, ValueConstants.SETENUMVALUE), interval.size());
        for (long i = interval.low; i <= interval.high; i++) {
            fingerprint = IntValue.gen((int) i).fingerPrint(fingerprint);
        }
        return fingerprint;
    }

    /**
     * TLC orders a sequence and a sorted function of the same size by subtracting their keys. That overflows for keys
     * near the smallest integer, and a set that is sorted in this way equals no other.
     */
    public static int compareDomains(int answer, FcnRcdValue one, FcnRcdValue other) {
        if (other.intv != null && hasNegativeKey(one)) {
            return -1;
        }
        return one.intv != null && hasNegativeKey(other) ? 1 : answer;
    }

    private static boolean hasNegativeKey(FcnRcdValue sorted) {
        return sorted.intv == null
                && sorted.domain.length > 0
                && sorted.domain[0] instanceof IntValue key
                && key.val < 0;
    }
}
