package tlc2.corrections;

import java.util.Arrays;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.UserValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;

/**
 * Issue 1407. TLC judges a set of functions, records, tuples or sequences by its parts, and forgets that an empty part
 * makes the others irrelevant. Its answer "true" is always right, so the parts are only examined after a "false".
 */
public final class EmptySets {
    private EmptySets() {}

    /** {@code [{} -> T]} holds just the empty function, and {@code [S -> {}]} is otherwise empty. */
    public static boolean areEqual(boolean answer, SetOfFcnsValue one, Object value) {
        if (answer || !(value instanceof SetOfFcnsValue other)) {
            return answer;
        } else if (isEmpty(one.domain)) {
            return isEmpty(other.domain);
        }
        return isEmpty(one.range) && isEmpty(other);
    }

    /** With a single result, there is a single function, even on an infinite domain. */
    public static boolean areFunctionsFinite(boolean answer, SetOfFcnsValue set) {
        return answer || isEmpty(set.domain) || isEmpty(set.range) || (set.range.isFinite() && set.range.size() == 1);
    }

    /** A set of records or tuples with one empty part is empty. */
    public static boolean isProductFinite(boolean answer, Value set) {
        return answer || isEmpty(set);
    }

    /** {@code Seq({})} holds just the empty sequence. */
    public static boolean areSequencesFinite(boolean answer, Value elements) {
        return answer || isEmpty(elements);
    }

    /** TLC shares one enumerator of {@code SUBSET {}}. So a quantifier with two variables over it finds no element. */
    public static ValueEnumeration subsets(ValueEnumeration answer, SubsetValue all) {
        return all.set.size() == 0 ? new SetEnumValue(new Value[] {SetEnumValue.EmptySet}, true).elements() : answer;
    }

    /** Also works for the usual infinite sets, which TLC's own method rejects. It fails if it cannot tell. */
    private static boolean isEmpty(Value set) {
        if (set instanceof SetOfFcnsValue functions) {
            return isEmpty(functions.range) && !isEmpty(functions.domain);
        } else if (set instanceof SetOfRcdsValue records) {
            return Arrays.stream(records.values).anyMatch(EmptySets::isEmpty);
        } else if (set instanceof SetOfTuplesValue tuples) {
            return Arrays.stream(tuples.sets).anyMatch(EmptySets::isEmpty);
        } else if (set instanceof SetCupValue union) {
            return isEmpty(union.set1) && isEmpty(union.set2);
        } else if (set instanceof SetDiffValue rest && rest.set1 instanceof UserValue && !rest.isFinite()) {
            return false;
        }
        // Nat, Int, STRING and Seq(S) are user values.
        return !(set instanceof UserValue) && set.isEmpty();
    }
}
