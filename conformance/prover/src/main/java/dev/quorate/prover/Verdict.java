package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What the solver makes of a proof.
 *
 * @param notes what a reader of "proved" should know
 */
record Verdict(Status status, List<String> problems, List<String> notes) {
    /** The limit on the solver's work in its first attempt at a formula. It is worth about half a second. */
    private static final long FIRST_LIMIT = 4_000_000;

    /** With an unlucky seed, more time does not help. So this many others get a short attempt. */
    private static final int RESTARTS = 2;

    /**
     * Tries a proof. A small counterexample is much cheaper than the last attempt, so the search for one comes before it.
     *
     * @param effort multiplies the limit of the last attempt
     * @throws BadInputException if the ASSUMEs contradict each other or the model
     */
    static Verdict of(Proof proof, Solver solver, int effort, Consumer<String> progress) {
        List<String> sampled = new Witness(proof, solver, FIRST_LIMIT * effort).problems();
        if (!sampled.isEmpty()) {
            return undecided(sampled);
        }
        Examples examples = new Examples(proof, solver);
        List<Obligation> doubtful = attempt(proof.obligations(), solver, FIRST_LIMIT, progress);
        progress.accept("examples");
        Optional<String> counterexample =
                examples.refute(stepsBehind(doubtful, proof, solver, progress)).or(() -> examples.refute(doubtful));
        if (counterexample.isPresent()) {
            return new Verdict(Status.FAILED, List.of(counterexample.get()), List.of());
        }
        List<Obligation> open = doubtful;
        for (int i = 1; i <= RESTARTS; i++) {
            open = attempt(open, new Solver(solver.seed() ^ i), FIRST_LIMIT, progress);
        }
        open = attempt(open, solver, 10 * FIRST_LIMIT * effort, progress);
        if (open.isEmpty()) {
            return unlessVacuous(proof, examples, solver);
        }
        Optional<String> suspicion =
                open.stream().flatMap(each -> examples.suspect(each).stream()).findFirst();
        return undecided(Stream.concat(
                        open.stream()
                                .map(each -> "The solver has neither shown nor refuted that " + each + ".")
                                .distinct(),
                        Stream.of(suspicion.orElse("A lemma or a hint may help. For a plain file, so may --effort.")))
                .toList());
    }

    /** If a planted fault breaks a lemma, this finds the steps that rely on it. They make better counterexamples. */
    private static List<Obligation> stepsBehind(
            List<Obligation> doubtful, Proof proof, Solver solver, Consumer<String> progress) {
        if (proof.spec().replacements().isEmpty() || doubtful.stream().allMatch(Obligation::isOfAStep)) {
            return List.of();
        }
        List<Obligation> withoutLemmas = proof.obligations().stream()
                .filter(Obligation::isOfAStep)
                .map(each -> each.onlyWith(proof.facts(each.given(), each.step())))
                .toList();
        return attempt(withoutLemmas, solver, FIRST_LIMIT / 10, progress);
    }

    /** An action that is never possible is most likely a mistake. One that only needs a larger state is fine. */
    private static Verdict unlessVacuous(Proof proof, Examples examples, Solver solver) {
        List<String> problems = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Proof.Action action : proof.actions()) {
            boolean hasExample = examples.isPossible(action);
            // With Ballot <- Few, an example may rely on a last ballot.
            if (hasExample && proof.spec().overrides().isEmpty()) {
                continue;
            }
            if (action.steps().stream()
                    .allMatch(step -> solver.proves(
                            proof.facts(action.given(), Optional.of(step)),
                            Term.FALSE,
                            hasExample ? Solver.LITTLE_WORK : FIRST_LIMIT))) {
                problems.add("No state allows " + action.name() + ". So the proof may be vacuous.");
            } else if (!hasExample) {
                notes.add("no small state was found that allows " + action.name());
            }
        }
        return new Verdict(problems.isEmpty() ? Status.OK : Status.UNDECIDED, problems, notes);
    }

    static Verdict undecided(List<String> problems) {
        return new Verdict(Status.UNDECIDED, problems, List.of());
    }

    private static List<Obligation> attempt(
            List<Obligation> obligations, Solver solver, long limit, Consumer<String> progress) {
        return obligations.parallelStream()
                .flatMap(obligation -> {
                    progress.accept(obligation.toString());
                    return obligation.attempt(solver, limit).stream();
                })
                .toList();
    }
}
