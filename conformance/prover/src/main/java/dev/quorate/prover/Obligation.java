package dev.quorate.prover;

import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.translation.Steps.Step;
import java.util.List;
import java.util.Optional;

/**
 * One formula that the solver must show.
 *
 * @param claim the name of the formula or action that it is about
 * @param given the names of the formulas that hold in the state
 * @param step the step after which the claim must hold, if it is not about the state itself
 * @param facts what may be used: first few, then more. The last are all that is known.
 */
record Obligation(Kind kind, String claim, List<String> given, Optional<Step> step, List<List<Term>> facts, Term goal) {
    /** The limit on z3's steps for a first attempt, and for the last. */
    private static final int FEW = Integer.getInteger("few", 50_000);

    private static final int MANY = Integer.getInteger("many", 3_000_000);
    private static final int MOST = Integer.getInteger("most", 30_000_000);

    enum Kind {
        /** TLA+ fixes the value of the claim. */
        DEFINED,
        /** The claim holds in the initial states. */
        INITIAL,
        /** The claim holds after a step. */
        KEPT,
        /** The claim follows from the invariant. */
        IMPLIED
    }

    List<Term> allFacts() {
        return facts.get(facts.size() - 1);
    }

    /** The parts of the goal that the solver does not show with a moderate effort. */
    List<Term> attempt(Solver solver) {
        dev.quorate.prover.logic.Debug.CURRENT.set(toString());
        List<Term> open = Solver.open(allFacts(), goal);
        if (open.isEmpty() || Boolean.getBoolean("whole") && solver.proves(facts.get(0), Term.and(open), MANY)) {
            return List.of();
        }
        return open.stream().filter(part -> !proves(solver, part, MANY)).toList();
    }

    boolean isEasy(Solver solver) {
        dev.quorate.prover.logic.Debug.CURRENT.set(toString());
        return solver.proves(facts.get(0), goal, FEW);
    }

    /** Whether the solver shows the remaining parts with the greatest effort. */
    boolean insist(Solver solver, List<Term> parts) {
        dev.quorate.prover.logic.Debug.CURRENT.set(toString());
        return parts.stream().allMatch(part -> proves(solver, part, MOST));
    }

    private boolean proves(Solver solver, Term part, int steps) {
        return facts.stream().anyMatch(some -> solver.proves(some, part, steps));
    }

    @Override
    public String toString() {
        return switch (kind) {
            case DEFINED -> "TLA+ fixes the value of " + claim;
            case INITIAL -> "Init implies " + claim;
            case KEPT -> step.orElseThrow().action() + " keeps " + claim;
            case IMPLIED -> "the invariant implies " + claim;
        };
    }
}
