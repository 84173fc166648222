package dev.quorate.checker.compiler.values;

import static dev.quorate.checker.compiler.values.Values.isTable;

/** The operators on functions, which include records and tuples. */
public final class Functions {
    private Functions() {}

    /** The function whose listed domain and results are on the stack, from {@code start} on. */
    public static int fromStack(Values values, int start) {
        return values.make(Kind.FUNCTION, start);
    }

    /** The function with these results for the elements of a listed set. */
    public static int of(Values values, int domain, int[] results) {
        int start = values.height();
        values.push(domain);
        for (int result : results) {
            values.push(result);
        }
        return fromStack(values, start);
    }

    /** The function that maps each key to the result with the same index. The keys must differ. */
    public static int ofPairs(Values values, int[] keys, int[] results) {
        int domain = Sets.of(values, keys);
        int[] sorted = new int[results.length];
        for (int i = 0; i < keys.length; i++) {
            sorted[Sets.indexOf(values, domain, keys[i])] = results[i];
        }
        return of(values, domain, sorted);
    }

    public static int domain(Values values, int function) {
        return isTable(function) ? values.part(function, 0) : describedDomain(values, function);
    }

    private static int describedDomain(Values values, int function) {
        return switch (values.kind(function)) {
            case LAMBDA -> values.part(function, 0);
            case EXCEPT -> domain(values, values.part(function, 0));
            default -> throw values.expected("a function", function);
        };
    }

    public static int apply(Values values, int function, int x) {
        int index = indexOf(values, function, x);
        return index >= 0 ? values.part(function, index + 1) : lookUp(values, function, x);
    }

    /** The same for a function that is probably a table with this domain, in which the argument has this index. */
    public static int applyAt(Values values, int function, int x, int domain, int index) {
        return isTable(function) && values.part(function, 0) == domain
                ? values.part(function, index + 1)
                : apply(values, function, x);
    }

    /** The same for {@link #peek}. */
    public static int peekAt(Values values, int function, int x, int domain, int index) {
        return isTable(function) && values.part(function, 0) == domain
                ? values.part(function, index + 1)
                : peek(values, function, x);
    }

    /** The index of an argument in the domain of a table, if it is quickly found; otherwise -1. */
    public static int indexOf(Values values, int function, int x) {
        return isTable(function) ? Sets.scan(values, values.part(function, 0), x) : -1;
    }

    /**
     * A key for what {@link #apply} would do: its result, or 0 if it would fail. Either argument may be 0. It never
     * fails, and evaluates no described function.
     */
    public static int peek(Values values, int function, int x) {
        int index = indexOf(values, function, x);
        return index >= 0 ? values.part(function, index + 1) : peekFurther(values, function, x);
    }

    private static int peekFurther(Values values, int function, int x) {
        if (x == 0 || !values.kind(function).isFunction()) {
            return 0;
        } else if (values.hasDescription(function) || values.hasDescription(x)) {
            // No other value has this form.
            return values.of(Kind.PRODUCT, function, x);
        }
        int index = Sets.scanRest(values, values.part(function, 0), x);
        return index < 0 ? 0 : values.part(function, index + 1);
    }

    private static int lookUp(Values values, int function, int x) {
        int domain = domain(values, function);
        int index = isTable(function) ? Sets.indexOf(values, domain, x) : -1;
        if (index >= 0) {
            return values.part(function, index + 1);
        } else if (isTable(function) || !Sets.contains(values, x, domain)) {
            throw values.failure("%s is not in the domain of %s", x, function);
        } else if (values.kind(function) == Kind.LAMBDA) {
            return Descriptions.body(values, function, x);
        }
        return Order.equal(values, x, values.part(function, 1))
                ? values.part(function, 2)
                : apply(values, values.part(function, 0), x);
    }

    /** {@code x \in DOMAIN function}. */
    public static boolean isDefined(Values values, int function, int x) {
        return Sets.contains(values, x, domain(values, function));
    }

    /** Whether an EXCEPT at {@code x} can change the function. If not, that is usually a mistake, and the heap notes it. */
    public static boolean canChange(Values values, int function, int x) {
        return isDefined(values, function, x) || missed(values, x);
    }

    private static boolean missed(Values values, int x) {
        if (values.heap.missedKey == null) {
            values.heap.missedKey = Printer.briefly(values, x);
        }
        return false;
    }

    /** {@code [function EXCEPT ![x] = result]}. */
    public static int except(Values values, int function, int x, int result) {
        if (!isTable(function)) {
            return canChange(values, function, x) ? values.of(Kind.EXCEPT, function, x, result) : function;
        }
        int index = Sets.indexOf(values, values.part(function, 0), x);
        boolean changes = index < 0 ? missed(values, x) : values.part(function, index + 1) != result;
        return changes ? values.replaced(function, index + 1, result) : function;
    }

    /** The same function as a {@link Kind#FUNCTION}. */
    public static int table(Values values, int function) {
        if (isTable(function)) {
            return function;
        }
        int domain = Listing.listed(values, domain(values, function));
        int start = values.height();
        values.push(domain);
        for (int i = 0; i < values.size(domain); i++) {
            values.push(apply(values, function, values.part(domain, i)));
        }
        return fromStack(values, start);
    }

    /** {@code x :> result}. */
    public static int single(Values values, int x, int result) {
        return values.of(Kind.FUNCTION, values.inserted(Values.EMPTY_SET, 0, x), result);
    }

    /** {@code first @@ second}. */
    public static int merged(Values values, int first, int second) {
        int one = table(values, first);
        int other = table(values, second);
        int mine = values.part(one, 0);
        int theirs = values.part(other, 0);
        int domain = Sets.union(values, mine, theirs);
        int start = values.height();
        values.push(domain);
        int i = 0;
        int j = 0;
        for (int k = 0; k < values.size(domain); k++) {
            int x = values.part(domain, k);
            boolean isMine = hasAt(values, mine, i, x);
            boolean isTheirs = !isMine || hasAt(values, theirs, j, x);
            i += isMine ? 1 : 0;
            j += isTheirs ? 1 : 0;
            values.push(isMine ? values.part(one, i) : values.part(other, j));
        }
        return fromStack(values, start);
    }

    private static boolean hasAt(Values values, int set, int index, int x) {
        boolean mayDifferInForm = values.hasDescription(x) || values.hasDescription(set);
        return index < values.size(set)
                && (values.part(set, index) == x
                        || (mayDifferInForm && Order.equal(values, values.part(set, index), x)));
    }
}
