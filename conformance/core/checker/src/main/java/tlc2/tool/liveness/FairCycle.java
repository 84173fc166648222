package tlc2.tool.liveness;

/**
 * The conditions that a cycle must satisfy to be a counterexample to a temporal property. TLC derives them from the
 * spec, see {@code Liveness.processLiveness}. This class is in TLC's package, because the data is package-private.
 */
public final class FairCycle {
    private final OrderOfSolution solution;
    private final PossibleErrorModel model;

    public FairCycle(OrderOfSolution solution, PossibleErrorModel model) {
        this.solution = solution;
        this.model = model;
    }

    /** The actions that every step of the cycle must be. */
    public int[] always() {
        return model.EAAction.clone();
    }

    /** State predicates that must each hold somewhere on the cycle. */
    public int[] states() {
        return model.AEState.clone();
    }

    /** Actions that must each occur as a step of the cycle. */
    public int[] steps() {
        return model.AEAction.clone();
    }

    /**
     * The number of promises. A promise is something that the tableau says will happen, so it must happen on the cycle.
     */
    public int promises() {
        return solution.getPromises().length;
    }

    /**
     * Whether a node of the tableau keeps a promise: either the promised formula holds there, or the node does not
     * promise it.
     */
    public boolean isKept(int promise, int node) {
        return solution.getTableau().getNode(node).getPar().isFulfilling(solution.getPromises()[promise]);
    }
}
