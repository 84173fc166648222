package tlc2.tool.liveness;

import tlc2.output.EC;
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
