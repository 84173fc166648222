package dev.quorate.checker.compiler.values;

/**
 * Equality, and TLC's order of values, which decides {@code CHOOSE} and the order of a search.
 *
 * <p>TLA+ does not say whether {@code 0 = "a"}. As in TLC, such a comparison fails, also deep inside two values if they
 * agree up to there. Only a model value without a type can be compared with anything.
 */
public final class Order {
    private Order() {}

    public static boolean equal(Values values, int one, int other) {
        if (one == other) {
            return true;
        }
        boolean arePlain = Values.isSmall(one & other) || (Values.isName(one) && Values.isName(other));
        return !arePlain && compare(values, one, other) == 0;
    }

    public static int compare(Values values, int one, int other) {
        if (one == other) {
            return 0;
        } else if (Values.isSmall(one & other)) {
            return one < other ? -1 : 1;
        }
        int tag = one & Values.TAG;
        if (tag != (other & Values.TAG) || tag > Values.NAME_TAG) {
            return compareOthers(values, one, other);
        }
        return tag == Values.NAME_TAG ? compareNames(values, one, other) : compareParts(values, one, other);
    }

    /** The smaller set or table comes first. Otherwise the first difference decides; a table's domain is its first part. */
    private static int compareParts(Values values, int one, int other) {
        int size = values.size(one);
        int order = size - values.size(other);
        for (int i = 0; order == 0 && i < size; i++) {
            int mine = values.part(one, i);
            int theirs = values.part(other, i);
            if (mine != theirs) {
                order = compare(values, mine, theirs);
            }
        }
        return order;
    }

    private static int compareNames(Values values, int one, int other) {
        if (values.kind(one) != values.kind(other)) {
            return values.kind(one) == Kind.MODEL_VALUE ? -1 : 1;
        }
        int order = Integer.compare(values.part(one, 0), values.part(other, 0));
        return order != 0 ? order : values.text(one).compareTo(values.text(other));
    }

    private static int compareOthers(Values values, int one, int other) {
        Kind kind = values.kind(one);
        Kind otherKind = values.kind(other);
        if (kind == Kind.MODEL_VALUE && otherKind == Kind.MODEL_VALUE) {
            int type = typeOf(values, one);
            if (type == 0 || typeOf(values, other) == 0 || typeOf(values, other) == type) {
                return compareNames(values, one, other);
            }
        } else if (isUntyped(values, one)) {
            return -1;
        } else if (isUntyped(values, other)) {
            return 1;
        } else if (kind == Kind.BOOLEAN && otherKind == Kind.BOOLEAN) {
            return one == Values.FALSE ? -1 : 1;
        } else if (kind == Kind.NUMBER && otherKind == Kind.NUMBER) {
            return Integer.compare(Numbers.intOf(values, one), Numbers.intOf(values, other));
        } else if (isAllNumbers(kind) && isAllNumbers(otherKind)) {
            return kind.compareTo(otherKind);
        } else if (kind == otherKind && showsItsParts(values, one) && showsItsParts(values, other)) {
            return compareParts(values, one, other);
        } else if (kind.isSet() && otherKind.isSet()) {
            int order = Integer.compare(
                    Listing.length(values, Listing.enumerable(values, one)),
                    Listing.length(values, Listing.enumerable(values, other)));
            return order != 0 ? order : compare(values, Listing.listed(values, one), Listing.listed(values, other));
        } else if (kind.isFunction() && otherKind.isFunction()) {
            return compare(values, Functions.table(values, one), Functions.table(values, other));
        }
        throw values.failure("cannot compare %s with %s", one, other);
    }

    /** Whether this is an infinite set whose elements determine the sets that it is made of. */
    private static boolean showsItsParts(Values values, int value) {
        return switch (values.kind(value)) {
            case FUNCTIONS, PRODUCT, SUBSETS, SEQUENCES -> !Descriptions.isFinite(values, value);
            default -> false;
        };
    }

    private static boolean isAllNumbers(Kind kind) {
        return kind == Kind.NATURALS || kind == Kind.INTEGERS;
    }

    /** Whether this is a model value that differs from every other value. */
    static boolean isUntyped(Values values, int value) {
        return Values.isName(value) && values.kind(value) == Kind.MODEL_VALUE;
    }

    /** The model value {@code A_x} has the type {@code A}. 0 stands for none. */
    private static int typeOf(Values values, int modelValue) {
        return Values.isName(modelValue) ? 0 : values.part(modelValue, 1);
    }
}
