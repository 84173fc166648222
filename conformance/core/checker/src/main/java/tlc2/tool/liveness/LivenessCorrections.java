package tlc2.tool.liveness;

import java.io.IOException;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.corrections.Definitions;
import tlc2.output.EC;
import tlc2.tool.Action;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.BufferedRandomAccessFile;
import tlc2.util.Context;
import tlc2.value.IValue;
import util.Assert;

/**
 * Corrections of bugs in TLC's liveness checker; see {@code TlcPatches}. This class is in TLC's package, because the
 * parts of a temporal formula are package-private.
 */
public final class LivenessCorrections {
    /** Each case needs its own search of the whole state graph. */
    private static final int MOST_CASES = 1 << 16;

    /** How TLC marks a state whose successors are in the graph. */
    private static final long DONE = -3L << 32;

    private LivenessCorrections() {}

    /** Compares two successors that collide in a hash table. One may have a number where the other has a string. */
    public static boolean areEqual(Object state, Object other) {
        try {
            return state.equals(other);
        } catch (Assert.TLCRuntimeException incomparable) {
            return false;
        }
    }

    /** TLC marks its buffer as changed only after the last byte. So it drops the first ones if the buffer ends in between. */
    public static void write(BufferedRandomAccessFile file, byte[] bytes, int offset, int length) throws IOException {
        for (int i = 0; i < length; i++) {
            file.write(bytes[offset + i]);
        }
    }

    /**
     * Issue 742. TLC multiplies a conjunction out into cases, and each SF doubles their number. With 32 of them, it
     * overflows to zero, and no case is checked.
     */
    public static void refuseTooManyCases(LiveExprNode formula) {
        LNConj conjunction = (LNConj) formula;
        long cases = 1;
        for (int i = 0; i < conjunction.getCount(); i++) {
            if (conjunction.getBody(i).toDNF() instanceof LNDisj alternatives) {
                cases *= alternatives.getCount();
            }
            if (cases > MOST_CASES) {
                Assert.fail(
                        EC.TLC_LIVE_CANNOT_HANDLE_FORMULA,
                        ("of this model: its fairness conditions and properties split into more than %,d cases. Each SF"
                                        + " doubles the number; use WF where it is enough, or a smaller model.")
                                .formatted(MOST_CASES));
            }
        }
    }

    /**
     * Makes a formula without temporal operators a part of a temporal one. The parser takes {@code TLCGet("queue")},
     * {@code ToJson(x)} and overridden definitions for constants, and TLC would evaluate them once, before the search.
     */
    public static LiveExprNode atom(ITool tool, ExprNode formula, Context context, int parsed) {
        int level = parsed > LevelConstants.ConstantLevel
                ? parsed
                : ((Tool) tool).getLevelBound(formula, context, tool.getId());
        if (level == LevelConstants.ConstantLevel && Definitions.asksAboutSearch((Tool) tool, formula)) {
            // TLC does not look into a LAMBDA.
            level = LevelConstants.VariableLevel;
        }
        // A quantifier over the empty set is constant, even if its body is temporal.
        if (level == LevelConstants.VariableLevel || level == LevelConstants.ActionLevel) {
            return level == LevelConstants.VariableLevel
                    ? new LNStateAST(formula, context)
                    : new LNAction(formula, context);
        }
        return tool.isValid(new Action(formula, context)) ? LNBool.TRUE : LNBool.FALSE;
    }

    /** Replaces the evaluation of an operator's argument before the search. After an exception, TLC keeps the formula whole. */
    public static IValue argument(ITool tool, SemanticNode argument, Context context, TLCState none, OpApplNode call) {
        if (call.getOperator() instanceof OpDefNode called
                && called.getInRecursive()
                && call.getLevel() < LevelConstants.TemporalLevel) {
            throw new IllegalArgumentException("TLC would unfold both branches of each IF, for ever");
        }
        if (argument instanceof OpArgNode operator && operator.getLevel() > LevelConstants.ConstantLevel) {
            throw new IllegalArgumentException("TLC would bind this operator to the empty state");
        }
        refuseSeemingConstants(tool, context, argument);
        return tool.eval(argument, context, none);
    }

    /** The same for the bounds of a quantifier. */
    public static IContextEnumerator bounds(
            ITool tool, OpApplNode quantifier, Context context, TLCState now, TLCState next, int control) {
        refuseSeemingConstants(tool, context, quantifier.getBdedQuantBounds());
        return tool.contexts(quantifier, context, now, next, control);
    }

    private static void refuseSeemingConstants(ITool tool, Context context, SemanticNode... expressions) {
        for (SemanticNode each : expressions) {
            if (each instanceof ExprNode expression
                    && expression.getLevel() == LevelConstants.ConstantLevel
                    && Definitions.dependsOnState((Tool) tool, each, context)) {
                throw new IllegalArgumentException("this depends on the state");
            }
        }
    }

    /** Brings a formula, or null, into negation normal form. TLC forgets that below {@code []} and {@code <>}, and then raises false alarms. */
    public static LiveExprNode withNegatedAtoms(LiveExprNode formula) {
        return formula == null ? null : formula.pushNeg(false);
    }

    /** Issue 604. TLC ignores constants in a node of the tableau, so that a behavior can satisfy FALSE. */
    public static boolean isConsistent(boolean answer, TBPar formulas) {
        for (int i = 0; i < formulas.size(); i++) {
            if (formulas.exprAt(i) instanceof LNBool constant && !constant.b) {
                return false;
            }
        }
        return answer;
    }

    /**
     * Issue 971. The first node of a state also holds the state's mark. Another worker may have finished the state
     * before it had a node. TLC would then lose the mark, and never add the successors of the state's nodes.
     */
    public static void record(TableauNodePtrTable table, long state, int tableauNode, long undone) {
        table.put(state, tableauNode, table.isDone(state) ? DONE : undone);
    }
}
