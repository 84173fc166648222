package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Order;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * The operators that both back ends call directly. Each is a static method that takes the {@link Values} and its
 * operands. A cost of 1 is about a nanosecond.
 */
public enum Primitive {
    EQUAL(Order.class, "equal", Form.TEST_2, 1),
    EITHER(Values.class, "either", Form.TEST_2, 0),
    IS_SAME(Values.class, "isSame", Form.TEST_2, 0),
    PLUS(Numbers.class, "plus", Form.VALUE_2, 1),
    MINUS(Numbers.class, "minus", Form.VALUE_2, 1),
    TIMES(Numbers.class, "times", Form.VALUE_2, 1),
    QUOTIENT(Numbers.class, "quotient", Form.VALUE_2, 3),
    REMAINDER(Numbers.class, "remainder", Form.VALUE_2, 3),
    POWER(Numbers.class, "power", Form.VALUE_2, 20),
    LESS(Numbers.class, "less", Form.TEST_2, 1),
    AT_MOST(Numbers.class, "atMost", Form.TEST_2, 1),
    GREATER(Numbers.class, "greater", Form.TEST_2, 1),
    AT_LEAST(Numbers.class, "atLeast", Form.TEST_2, 1),
    BETWEEN(Numbers.class, "between", Form.TEST_3, 1),
    RANGE(Numbers.class, "range", Form.VALUE_2, 8),
    SHARE_A_BIT(Numbers.class, "shareABit", Form.TEST_2, 0),

    SET(Sets.class, "fromStack", Form.STACK, 25),
    UNION_OF(Sets.class, "unionOf", Form.STACK, 60),
    CONTAINS(Sets.class, "contains", Form.TEST_2, 6),
    IS_SUBSET(Sets.class, "isSubset", Form.TEST_2, 15),
    WITH(Sets.class, "with", Form.VALUE_2, 35),
    WITHOUT(Sets.class, "without", Form.VALUE_2, 25),
    UNION(Sets.class, "union", Form.VALUE_2, 40),
    INTERSECTION(Sets.class, "intersection", Form.VALUE_2, 40),
    DIFFERENCE(Sets.class, "difference", Form.VALUE_2, 40),
    FLATTENED(Sets.class, "flattened", Form.VALUE_1, 80),
    CARDINALITY(Sets.class, "cardinality", Form.VALUE_1, 1),
    SUBSETS(Descriptions.class, "subsets", Form.VALUE_1, 15),
    SEQUENCES(Descriptions.class, "sequences", Form.VALUE_1, 15),
    FUNCTIONS(Descriptions.class, "functions", Form.VALUE_2, 15),
    PRODUCT(Descriptions.class, "product", Form.VALUE_1, 15),

    TABLE(Functions.class, "fromStack", Form.STACK, 25),
    DOMAIN(Functions.class, "domain", Form.VALUE_1, 1),
    APPLY(Functions.class, "apply", Form.VALUE_2, 3),
    PEEK(Functions.class, "peek", Form.VALUE_2, 3),
    CAN_CHANGE(Functions.class, "canChange", Form.TEST_2, 3),
    EXCEPT(Functions.class, "except", Form.VALUE_3, 25),
    SINGLE(Functions.class, "single", Form.VALUE_2, 35),
    MERGED(Functions.class, "merged", Form.VALUE_2, 70),

    AS_SEQUENCE(Sequences.class, "require", Form.VALUE_1, 2),
    LENGTH(Sequences.class, "length", Form.VALUE_1, 2),
    HAS_LENGTH(Sequences.class, "hasLength", Form.TEST_2, 2),
    HEAD(Sequences.class, "head", Form.VALUE_1, 2),
    TAIL(Sequences.class, "tail", Form.VALUE_1, 25),
    APPEND(Sequences.class, "append", Form.VALUE_2, 30),
    CONCATENATION(Sequences.class, "concatenation", Form.VALUE_2, 25),
    SUBSEQUENCE(Sequences.class, "subsequence", Form.VALUE_3, 25),
    RESULTS_FOR(Sequences.class, "resultsFor", Form.VALUE_2, 40),
    SEQUENCE_OF(Sequences.class, "ofSet", Form.VALUE_1, 30);

    /** How a method takes its operands, and whether it returns a value or a {@code boolean}. */
    enum Form {
        VALUE_1(1, int.class),
        VALUE_2(2, int.class),
        VALUE_3(3, int.class),
        TEST_2(2, boolean.class),
        TEST_3(3, boolean.class),
        /** The operands are pushed, and the method gets the height of the stack before them. */
        STACK(1, int.class);

        @SuppressWarnings("ImmutableEnumChecker") // It is immutable.
        final MethodType type;

        Form(int operands, Class<?> result) {
            type = MethodType.methodType(result, Values.class)
                    .appendParameterTypes(Collections.nCopies(operands, int.class));
        }
    }

    final Class<?> owner;
    final String method;
    final Form form;
    final int cost;

    @SuppressWarnings("ImmutableEnumChecker") // Only a cache.
    private @Nullable MethodHandle handle;

    Primitive(Class<?> owner, String method, Form form, int cost) {
        this.owner = owner;
        this.method = method;
        this.form = form;
        this.cost = cost;
    }

    boolean isTest() {
        return form == Form.TEST_2 || form == Form.TEST_3;
    }

    /** Calls the method. It ignores the operands that it does not take. */
    int call(Values values, int a, int b, int c) {
        try {
            if (handle == null) {
                handle = MethodHandles.publicLookup().findStatic(owner, method, form.type);
            }
            return switch (form) {
                case VALUE_1, STACK -> (int) handle.invokeExact(values, a);
                case VALUE_2 -> (int) handle.invokeExact(values, a, b);
                case VALUE_3 -> (int) handle.invokeExact(values, a, b, c);
                case TEST_2 -> Values.bool((boolean) handle.invokeExact(values, a, b));
                case TEST_3 -> Values.bool((boolean) handle.invokeExact(values, a, b, c));
            };
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("no method for " + this, e);
        }
    }

    /** The same for any number of operands. */
    public int apply(Values values, int[] operands) {
        if (form != Form.STACK) {
            return call(values, operands[0], operands[Math.min(1, operands.length - 1)], operands[operands.length - 1]);
        }
        int start = values.height();
        for (int operand : operands) {
            values.push(operand);
        }
        return call(values, start, 0, 0);
    }
}
