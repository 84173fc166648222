package dev.quorate.checker.compiler.values;

import static java.lang.Double.POSITIVE_INFINITY;

/**
 * Sets that are not built, because they may be huge or infinite: {@code Nat}, {@code SUBSET S}, {@code [S -> T]} and
 * the like. Membership follows the description. {@link Listing} finds the elements if they are needed.
 */
public final class Descriptions {
    /** A filter or a function over a larger set is described, too. */
    private static final int HUGE = 100_000;

    private Descriptions() {}

    /** A set without parts, such as {@link Kind#NATURALS}. */
    public static int named(Values values, Kind kind) {
        return values.of(kind);
    }

    static int of(Values values, Kind kind, int one, int other) {
        return values.of(kind, requireSet(values, one), requireSet(values, other));
    }

    public static int subsets(Values values, int set) {
        return values.of(Kind.SUBSETS, requireSet(values, set));
    }

    public static int sequences(Values values, int set) {
        return set == Values.EMPTY_SET
                ? Sets.with(values, Values.EMPTY_SET, Values.EMPTY_TUPLE)
                : values.of(Kind.SEQUENCES, requireSet(values, set));
    }

    public static int functions(Values values, int domain, int range) {
        return of(values, Kind.FUNCTIONS, domain, range);
    }

    /**
     * A set of records, or a Cartesian product.
     *
     * @param sets a record or a tuple
     */
    public static int product(Values values, int sets) {
        return values.of(Kind.PRODUCT, sets);
    }

    static int requireSet(Values values, int value) {
        if (!Values.isListed(value) && !values.kind(value).isSet()) {
            throw values.expected("a set", value);
        }
        return value;
    }

    /** Whether a set is too large to evaluate something for each of its elements. */
    public static boolean isHuge(Values values, int set) {
        return !Values.isListed(set) && mostElements(values, set) > HUGE;
    }

    public static boolean isFinite(Values values, int set) {
        if (mostElements(values, set) < POSITIVE_INFINITY) {
            return true;
        } else if (!isSurelyInfinite(values, set)) {
            throw values.failure("cannot tell whether %s is finite", set);
        }
        return false;
    }

    /** Only a filter, an intersection or a difference can have fewer elements than it seems. */
    private static boolean isSurelyInfinite(Values values, int value) {
        if (!values.hasDescription(value)) {
            return true;
        }
        Kind kind = values.kind(value);
        boolean isSure = kind != Kind.FILTER
                && kind != Kind.INTERSECTION
                && (kind != Kind.DIFFERENCE || Values.isListed(values.part(value, 1)));
        for (int i = 0; isSure && i < values.size(value); i++) {
            isSure = isSurelyInfinite(values, values.part(value, i));
        }
        return isSure;
    }

    /** An upper bound for the size of a set. It is infinity only if an infinite set is involved. */
    static double mostElements(Values values, int set) {
        Kind kind = values.kind(requireSet(values, set));
        if (kind == Kind.SET || values.size(set) == 0) {
            return kind == Kind.SET ? values.size(set) : POSITIVE_INFINITY;
        }
        int first = values.part(set, 0);
        int last = values.part(set, values.size(set) - 1);
        return switch (kind) {
            case RANGE -> Numbers.intOf(values, last) + 1.0 - Numbers.intOf(values, first);
            case SEQUENCES -> mostElements(values, first) == 0 ? 1 : POSITIVE_INFINITY;
            case SUBSETS -> power(2, mostElements(values, first));
            case FUNCTIONS -> power(mostElements(values, last), mostElements(values, first));
            case PRODUCT -> mostTuples(values, first);
            case UNION -> mostElements(values, first) + mostElements(values, last);
            case INTERSECTION -> Math.min(mostElements(values, first), mostElements(values, last));
            default -> mostElements(values, first);
        };
    }

    private static double power(double base, double exponent) {
        if (exponent == 0 || base <= 1) {
            return exponent == 0 ? 1 : base;
        }
        return Double.isInfinite(base + exponent) ? POSITIVE_INFINITY : capped(Math.pow(base, exponent));
    }

    private static double mostTuples(Values values, int sets) {
        double most = 1;
        for (int i = 1; i < values.size(sets); i++) {
            double size = mostElements(values, values.part(sets, i));
            if (size == 0) {
                return 0;
            }
            most = Double.isInfinite(most + size) ? POSITIVE_INFINITY : capped(most * size);
        }
        return most;
    }

    /** Keeps a finite size from overflowing. */
    private static double capped(double size) {
        return Math.min(size, 1e100);
    }

    static boolean contains(Values values, int x, int set) {
        Kind kind = values.kind(set);
        if (kind == Kind.NATURALS && Values.isSmall(x)) {
            return x > 0;
        }
        // Types are checked in every state, and most parts of a state are not new.
        long key = Hashes.key(Hashes.key(1, x), set);
        int known = Hashes.get(values.memberships, key);
        if (known == 0) {
            known = Hashes.put(values.memberships, key, Values.bool(fits(values, x, set, kind)));
        }
        return known == Values.TRUE;
    }

    private static boolean fits(Values values, int x, int set, Kind kind) {
        requireSet(values, set);
        int first = values.size(set) > 0 ? values.part(set, 0) : 0;
        int second = values.size(set) > 1 ? values.part(set, 1) : 0;
        return switch (kind) {
            case EVERYTHING -> true;
            case UNION -> Sets.contains(values, x, first) || Sets.contains(values, x, second);
            case INTERSECTION -> Sets.contains(values, x, first) && Sets.contains(values, x, second);
            case DIFFERENCE -> Sets.contains(values, x, first) && !Sets.contains(values, x, second);
            case FILTER -> Sets.contains(values, x, first) && values.isTrue(body(values, set, x));
            case RANGE -> Numbers.between(values, x, first, second);
            case SUBSETS -> Sets.isSubset(values, x, first);
            case NATURALS -> is(values.kind(x) == Kind.NUMBER, values, x, set) && Numbers.intOf(values, x) >= 0;
            case INTEGERS -> is(values.kind(x) == Kind.NUMBER, values, x, set);
            case STRINGS -> is(values.kind(x) == Kind.STRING, values, x, set) && !Json.isForeign(values.text(x));
            case SEQUENCES -> is(Sequences.isSequence(values, x), values, x, set) && resultsAreIn(values, x, first);
            case FUNCTIONS ->
                is(values.kind(x).isFunction(), values, x, set)
                        && Order.equal(values, Functions.domain(values, x), first)
                        && resultsAreIn(values, x, second);
            default -> is(values.kind(x).isFunction(), values, x, set) && isInProduct(values, x, set);
        };
    }

    /** A value of another kind than the set's elements is an error, unless it is a model value. */
    private static boolean is(boolean isOfKind, Values values, int x, int set) {
        if (!isOfKind && !Order.isUntyped(values, x)) {
            throw values.failure("cannot tell whether %s is an element of %s", x, set);
        }
        return isOfKind;
    }

    private static boolean resultsAreIn(Values values, int function, int set) {
        int table = Functions.table(values, function);
        for (int i = 1; i < values.size(table); i++) {
            if (!Sets.contains(values, values.part(table, i), set)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isInProduct(Values values, int function, int product) {
        int table = Functions.table(values, function);
        int sets = values.part(product, 0);
        int domain = values.part(table, 0);
        if (domain != values.part(sets, 0)) {
            // A record is no tuple, but TLA+ does not say so.
            Kind key = values.kind(values.part(values.part(sets, 0), 0));
            is(values.size(domain) == 0 || values.kind(values.part(domain, 0)) == key, values, table, product);
            return false;
        }
        for (int i = 1; i < values.size(table); i++) {
            if (!Sets.contains(values, values.part(table, i), values.part(sets, i))) {
                return false;
            }
        }
        return true;
    }

    /** The body of a {@link Kind#FILTER} or a {@link Kind#LAMBDA}, for one element. */
    static int body(Values values, int description, int x) {
        return values.heap.deferred.get(values.part(description, 1) >> 1).at(values, description, x);
    }
}
