package tlc2.value.impl;

import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.EvalException;
import tlc2.tool.ITool;
import tlc2.util.Context;
import tlc2.value.IValue;
import util.Assert;
import util.WrongInvocationException;

/**
 * Issue 361. TLC sorts a value in place when it first needs the order, and two threads that do so damage it. So a value is sorted
 * before they share it. If it is lazy, so is all that it computes later, before that is stored in it.
 */
public final class SharedValues {
    /** The lazy parts of shared values, by their expression. Most expressions have none, which is found quickly. */
    private static final Map<SemanticNode, WeakIdentitySet> LAZY = new ConcurrentHashMap<>();

    /** The shared values with more than {@link #MANY_PARTS}. One may be an argument of thousands of actions. */
    private static final WeakIdentitySet LARGE = new WeakIdentitySet();

    /** The arguments and LETs that belong to the values of constant definitions. */
    private static final WeakIdentitySet CONSTANT = new WeakIdentitySet();

    private static final int MANY_PARTS = 500;

    /** The classes that can hold a value. Our corrections put records into contexts. */
    private static final List<Class<?>> HOLDERS = List.of(
            IValue.class,
            ValueVec.class,
            ValueExcept.class,
            FcnParams.class,
            UserObj.class,
            Context.class,
            Record.class);

    /** A list by hand would have to cover twenty classes, some with private fields. */
    private static final Map<Class<?>, List<Field>> FIELDS = new ConcurrentHashMap<>();

    private SharedValues() {}

    /** Called for each spec. */
    public static void forget() {
        LAZY.clear();
    }

    /** Shares the arguments and bound values with which TLC has split the formulas of a model. */
    public static void shareContexts(ITool tool) {
        share(Stream.of(tool.getActions(), tool.getInvariants(), tool.getImpliedActions())
                .flatMap(Arrays::stream)
                .map(action -> action.con)
                .toArray());
    }

    /** Prepares a value or a context for several threads. */
    public static void share(Object whole) {
        share(whole, false);
    }

    /** The same for the value of a constant definition. */
    public static void shareDefinition(IValue value) {
        share(value, true);
    }

    /** Whether an argument is known to have the same value in all states. */
    public static boolean isConstant(LazyValue argument) {
        return isShared(argument) && CONSTANT.contains(argument);
    }

    private static void share(Object whole, boolean isConstant) {
        if (LARGE.contains(whole)) {
            return;
        }
        sort(whole);
        long parts = 0;
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Object> todo = new ArrayList<>(Collections.singleton(whole));
        while (!todo.isEmpty()) {
            parts++;
            Object next = todo.removeLast();
            if (next instanceof Object[] array) {
                Collections.addAll(todo, array);
            } else if (next != null && !fieldsOf(next).isEmpty() && isNew(next, seen)) {
                if (isConstant && next instanceof LazyValue) {
                    CONSTANT.add(next);
                }
                for (Field field : fieldsOf(next)) {
                    Object part = read(field, next);
                    if (next instanceof Context && isTable(part)) {
                        // On its own, so that a large one is noted.
                        share(part, isConstant);
                        continue;
                    }
                    // TLC's own sorting stops at these.
                    if (next instanceof Context
                            || next instanceof Record
                            || next instanceof LazyValue
                            || next instanceof UserObj) {
                        sort(part);
                    }
                    todo.add(part);
                }
            }
        }
        VarHandle.releaseFence();
        if (parts > MANY_PARTS) {
            LARGE.add(whole);
        }
    }

    private static boolean isTable(Object value) {
        return value instanceof TupleValue
                || value instanceof RecordValue
                || value instanceof FcnRcdValue
                || value instanceof SetEnumValue;
    }

    /** Shares a value, such as one from a configuration or from Java, and returns it. */
    public static Value constant(Value value) {
        share(value);
        return value;
    }

    /** Called before TLC sorts the parts of a function. It forgets those of the keys. */
    public static void sortKeys(FcnRcdValue function) {
        for (int i = 0; function.domain != null && i < function.domain.length; i++) {
            function.domain[i].deepNormalize();
        }
    }

    /** Small parts are not noted, because a log has millions. */
    private static boolean isNew(Object part, Set<Object> seen) {
        SemanticNode expression = expressionOf(part);
        if (expression != null) {
            return LAZY.computeIfAbsent(expression, any -> new WeakIdentitySet())
                    .add(part);
        }
        return !(part instanceof Context || part instanceof SetEnumValue || part instanceof FcnRcdValue)
                || seen.add(part);
    }

    private static void sort(Object value) {
        try {
            if (value instanceof Value plain && !(value instanceof LazyValue || value instanceof OpValue)) {
                plain.deepNormalize();
            } else if (value instanceof Object[] parts) {
                Stream.of(parts).forEach(SharedValues::sort);
            } else if (value instanceof ValueVec parts) {
                sort(parts.toArray());
            }
        } catch (Assert.TLCRuntimeException | EvalException | WrongInvocationException unsortable) {
            // Each thread that needs this order gets the error, but may need only that of another part.
            fieldsOf(value).forEach(field -> sort(read(field, value)));
        }
    }

    /** Whether several threads may use a lazy value. */
    public static boolean isShared(Value lazy) {
        WeakIdentitySet known = LAZY.isEmpty() ? null : LAZY.get(expressionOf(lazy));
        return known != null && known.contains(lazy);
    }

    /** Returns what a lazy value has computed, and is about to store. */
    public static <V extends Value> V storedIn(Value lazy, V result) {
        if (isShared(lazy)) {
            share(result);
        }
        return result;
    }

    /** Replaces the listing of {@code {x \in S : P}} where TLC stores the list. */
    @SuppressWarnings("ReferenceEquality") // The same object means that it is stored already.
    public static Value list(SetPredValue filter) {
        Value list = filter.toSetEnum();
        return list == filter.inVal ? list : storedIn(filter, list);
    }

    /** Replaces the question whether a set is sorted, after it was listed. It may have been sorted meanwhile, but the list has not. */
    public static boolean wasSorted(Value set) {
        return false;
    }

    private static SemanticNode expressionOf(Object value) {
        if (value instanceof SetPredValue filter) {
            return filter.pred;
        } else if (value instanceof FcnLambdaValue function) {
            return function.body;
        }
        return value instanceof LazyValue argument ? argument.expr : null;
    }

    private static List<Field> fieldsOf(Object holder) {
        return FIELDS.computeIfAbsent(
                holder.getClass(),
                type -> !isHolder(type)
                        ? List.of()
                        : Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                                .filter(field -> isHolder(field.getType()) || field.getType() == Object.class)
                                .filter(Field::trySetAccessible)
                                .toList());
    }

    private static boolean isHolder(Class<?> type) {
        return type.isArray()
                ? isHolder(type.getComponentType())
                : HOLDERS.stream().anyMatch(holder -> holder.isAssignableFrom(type));
    }

    private static Object read(Field field, Object holder) {
        try {
            return field.get(holder);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its values", e);
        }
    }
}
