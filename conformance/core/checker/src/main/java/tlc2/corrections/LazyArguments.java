package tlc2.corrections;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateMut;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.SharedValues;
import tlc2.value.impl.Value;
import util.Assert;

/**
 * Issue 798. TLC remembers the value of an operator's argument or of a LET if the expression has no primes. But a
 * parameter in it may stand for a primed variable, and TLC also evaluates it in other states. Here a value is remembered
 * together with its two states, and only used in states that agree with them.
 */
public final class LazyArguments {
    /** The values of a {@code TLCStateMut}. Looking them up by their names takes several times as long. */
    private static final VarHandle VALUES;

    static {
        try {
            VALUES = MethodHandles.privateLookupIn(TLCStateMut.class, MethodHandles.lookup())
                    .findVarHandle(TLCStateMut.class, "values", IValue[].class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its states", e);
        }
    }

    private LazyArguments() {}

    /** A value and its states. It is a {@code LazyValue} so that it fits the field in which TLC keeps the value. */
    private static final class Remembered extends LazyValue {
        private static final long serialVersionUID = 1L;

        final transient Value value;
        final transient TLCState now;
        final transient TLCState next;

        @SuppressWarnings("ReferenceEquality")
        Remembered(LazyValue lazy, Value value, TLCState now, TLCState next) {
            super(lazy.expr, lazy.con, lazy.getCostModel());
            setValue(value);
            this.value = value;
            // While TLC assigns the next state, the present one stays as it is.
            this.now = next instanceof TLCStateMut && next != TLCState.Empty ? now : snapshot(now);
            this.next = snapshot(next);
        }
    }

    /** Replaces the test for ENABLED, in which TLC remembers nothing. That makes a recursion take exponential time. */
    public static boolean forgetsIn(int control) {
        return false;
    }

    /** Replaces an expression's level, for the same reason: TLC does not remember one that reads a state while it is assigned. */
    public static int level(LevelNode expression) {
        return LevelConstants.ConstantLevel;
    }

    /** Replaces the look-up of a name, for the same reason: TLC remembers nothing below a prime, where there is no next state. */
    public static Object lookUp(
            Tool tool, SymbolNode name, Context context, TLCState now, boolean cutoff, TLCState next, int control) {
        Object meaning = tool.lookup(name, context, now, cutoff);
        if (next != null || !(meaning instanceof LazyValue lazy) || lazy.isUncachable()) {
            return meaning;
        }
        if (lazy.getValue() instanceof Remembered known && known.next != null) {
            // That value is from outside the prime. It stays, because it may be random.
            return lazy;
        }
        Value value = recall(lazy, tool, now, null);
        if (value == null) {
            value = tool.eval(lazy.expr, lazy.con, now, null, control, lazy.getCostModel());
            remember(lazy, value, tool, now, null);
        }
        return value;
    }

    /** Replaces {@code LazyValue.setValue}. */
    @SuppressWarnings("ReferenceEquality")
    public static void remember(LazyValue lazy, Value value, Tool tool, TLCState now, TLCState next) {
        if (SharedValues.isConstant(lazy)) {
            lazy.setValue(SharedValues.constant(value));
            return;
        }
        // Most arguments are just a bound name, which has the same value in all states.
        boolean isBound = lazy.expr instanceof OpApplNode name
                && name.getOperator() instanceof FormalParamNode
                && lazy.con.lookup(name.getOperator()) == value;
        // In Step(RandomElement(S)), one step must not see two draws.
        lazy.setValue(
                isBound
                        ? value
                        : new Remembered(
                                lazy,
                                SharedValues.storedIn(lazy, value),
                                now,
                                Randoms.isDrawWithoutPrimes(tool, lazy) ? TLCState.Empty : next));
    }

    /** Replaces {@code LazyValue.getValue}. Returns null if TLC must evaluate the expression. */
    public static Value recall(LazyValue lazy, Tool tool, TLCState now, TLCState next) {
        // Only once, because another worker may store one.
        Value stored = lazy.getValue();
        if (stored instanceof Remembered known) {
            int level = ((LevelNode) lazy.expr).getLevel();
            // A draw or a side effect must not be repeated after each assignment of its step.
            return fits(known, now, next, level)
                            || (fits(known, now, next, LevelConstants.ConstantLevel)
                                    && Randoms.isUnrepeatable(tool, lazy, known.value))
                    ? known.value
                    : null;
        }
        return stored;
    }

    private static boolean fits(Remembered known, TLCState now, TLCState next, int level) {
        return agree(known.now, now, next == null || level >= LevelConstants.VariableLevel)
                && agree(known.next, next, level >= LevelConstants.ActionLevel);
    }

    /** The same for an expression that is used as an action. */
    public static Value recallAsAction(LazyValue lazy, Tool tool, TLCState now, TLCState next) {
        return recall(lazy, tool, now, next);
    }

    /** The same in the initial predicate, where there is no next state. */
    public static Value recallInInit(LazyValue lazy, Tool tool, TLCState now) {
        return recall(lazy, tool, now, TLCState.Empty);
    }

    /** Replaces the error for {@code UNCHANGED} of a name that TLC has evaluated already, such as {@code clientVars == <<>>}. */
    public static void failUnlessConstant(String message, Tool tool, SymbolNode name, Context context) {
        if (!(tool.lookup(name, context, false) instanceof Value value) || value instanceof OpValue) {
            Assert.fail(message);
        }
    }

    /** A lazy function reads its own copy of a state later. So that copy must not lack a variable that is assigned by now. */
    private static boolean agree(TLCState then, TLCState now, boolean mayRead) {
        return isPartOf(then, now) && (!mayRead || isPartOf(now, then));
    }

    /** TLC assigns the variables of a {@code TLCStateMut} in place while it looks for states. */
    @SuppressWarnings("ReferenceEquality")
    private static TLCState snapshot(TLCState state) {
        return state instanceof TLCStateMut && state != TLCState.Empty ? state.copy() : state;
    }

    /**
     * Whether each variable with a value in one state has that value in another. Values are compared by identity, which
     * is fast and does not look at hidden values.
     */
    @SuppressWarnings("ReferenceEquality")
    static boolean isPartOf(TLCState part, TLCState whole) {
        if (part == whole || part == TLCState.Empty) {
            return true;
        } else if (!(part instanceof TLCStateMut && whole instanceof TLCStateMut)) {
            return false;
        }
        IValue[] some = (IValue[]) VALUES.get((TLCStateMut) part);
        IValue[] all = (IValue[]) VALUES.get((TLCStateMut) whole);
        for (int i = 0; i < some.length; i++) {
            if (some[i] != null && some[i] != all[i]) {
                return false;
            }
        }
        return true;
    }
}
