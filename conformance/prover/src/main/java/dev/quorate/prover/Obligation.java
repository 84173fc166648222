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
 * @param given the names of the invariants that hold in the state
 * @param step the step after which the claim must hold, if it is not about the state itself
 * @param facts what may be used: perhaps first a selection, then all that is known
 * @param guess implies the goal, and may be easier to show; often false
 */
record Obligation(
        Kind kind,
        String claim,
        List<String> given,
        Optional<Step> step,
        List<List<Term>> facts,
        Term goal,
        Term guess) {
    enum Kind {
        /** TLA+ fixes the value of the claim. */
        DEFINED,
        /** The claim holds in the initial states. */
        INITIAL,
        /** The claim holds after a step. */
        KEPT,
        /** A step is one that the claim allows. */
        ALLOWED,
        /** The claim follows from the invariant. */
        IMPLIED
    }

    Obligation guessing(Term stronger) {
        return new Obligation(kind, claim, given, step, facts, goal, stronger);
    }

    boolean isOfAStep() {
        return kind == Kind.KEPT || kind == Kind.ALLOWED;
    }

    Obligation onlyWith(List<Term> allowed) {
        return new Obligation(
                kind,
                claim,
                given,
                step,
                List.of(facts.get(0).stream().filter(allowed::contains).toList()),
                goal,
                guess);
    }

    List<Term> allFacts() {
        return facts.getLast();
    }

    /**
     * What is left of this obligation after the solver has tried each conjunct of the goal.
     *
     * @param limit on the work for each attempt
     */
    Optional<Obligation> attempt(Solver solver, long limit) {
        if (!guess.isFalse()
                && Solver.open(allFacts(), guess).stream().allMatch(part -> solver.proves(facts.get(0), part, limit))) {
            return Optional.empty();
        }
        List<Term> open = Solver.open(allFacts(), goal).stream()
                .filter(part -> facts.stream().noneMatch(some -> solver.proves(some, part, limit)))
                .toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(new Obligation(kind, claim, given, step, facts, Term.and(open), guess));
    }

    @Override
    public String toString() {
        return switch (kind) {
            case DEFINED -> "TLA+ fixes the value of " + claim;
            case INITIAL -> "Init implies " + claim;
            case KEPT, ALLOWED -> step.orElseThrow().action() + " keeps " + claim;
            case IMPLIED -> "the invariant implies " + claim;
        };
    }
}
