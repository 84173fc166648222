package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.translation.Translator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Proves that the invariants of a spec hold for any size. The README of this module explains how to write a proof.
 *
 * @param seed for the solver's random choices. It can change whether a proof is found, but not what is true.
 */
public record Prover(Catalog catalog, int seed) {
    /** The name of the model that a spec with a proof has. */
    public static final String MODEL = "proof";

    /** What every proof trusts, besides the solver. */
    public static final String TRUSTED = "TLC's parser, and Quorate's translation of TLA+ into first-order logic";

    /** The limit on the solver's work in its first attempt at a formula. It is worth about half a second. */
    private static final long FIRST_LIMIT = 4_000_000;

    private static final Pattern COMMENT = Pattern.compile("\\\\\\*.*|(?s:\\(\\*.*?\\*\\))");
    private static final Pattern REPLACEMENT = Pattern.compile("(\\w+)\\s*<-\\s*(\\w+)");

    /** The name and version of the solver; empty if its native library does not load on this machine. */
    public static Optional<String> solver() {
        return Solver.version();
    }

    /** Those of some models that belong to a proof, one for each. */
    public static List<Model> proofsAmong(List<Model> models) {
        return models.stream().filter(model -> model.name().equals(MODEL)).toList();
    }

    /**
     * Tries the proof that belongs to a model. The model's constants serve only to find concrete states. But if it has a
     * planted fault, the proof is tried with this fault.
     *
     * @param progress receives what the solver is working on, from several threads
     * @return ok if all is proved; failed if there is a concrete counterexample to a step of the proof; else undecided.
     *     The fact {@code found} says it in words, and {@code trusted} lists what this proof assumes.
     * @throws BadInputException if the model has no proof module, or that is outside the part of TLA+ that is known
     */
    public Result prove(Model model, Consumer<String> progress) {
        Map<String, String> faults = faults(model);
        if (faults.isEmpty() && !model.name().equals(MODEL)) {
            throw new BadInputException(model + " has no fault of the form Name <- Other, and the prover sees no other"
                    + " kind. For the proof itself, name only " + model.spec());
        }
        try {
            return prove(model, faults, progress);
        } catch (StackOverflowError e) {
            throw new BadInputException(
                    model + ": a formula is nested too deeply, or a replacement uses the definition that it replaces");
        }
    }

    private Result prove(Model model, Map<String, String> faults, Consumer<String> progress) {
        long start = System.nanoTime();
        return Spec.with(model, catalog.library(), faults, spec -> {
            if (!spec.assumptionsHold()) {
                throw new BadInputException(model + ": an ASSUME of " + spec.name() + " does not hold in this model");
            }
            Proof proof = new Proof(spec, new Translator(spec));
            Verdict verdict = decide(proof, progress);
            return new Result(
                    Result.Kind.PROOF,
                    model.spec(),
                    model.name(),
                    verdict.status(),
                    (System.nanoTime() - start) / 1e9,
                    Map.of(
                            "obligations",
                            (long) proof.obligations().size(),
                            "actions",
                            proof.actions().size() - 1L),
                    Map.of(
                            "module",
                            spec.name(),
                            "found",
                            found(verdict.status(), proof, faults),
                            "trusted",
                            proof.trusted()),
                    verdict.problems());
        });
    }

    private static String found(Status status, Proof proof, Map<String, String> faults) {
        String with = faults.entrySet().stream()
                .map(fault -> fault.getKey() + " <- " + fault.getValue())
                .collect(Collectors.joining(", "));
        return (status == Status.OK
                        ? "proved " + String.join(", ", proof.theorems())
                        : status == Status.FAILED ? "the proof fails" : "the proof is incomplete")
                + (faults.isEmpty() ? "" : " with " + with);
    }

    /** What a model replaces, beyond the bounds that the model of the proof sets in the same way. */
    Map<String, String> faults(Model model) {
        Model plain = proofsAmong(catalog.models()).stream()
                .filter(each -> each.spec().equals(model.spec()))
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        model.spec() + " has no proof; a spec with a proof has a model called " + MODEL));
        Map<String, String> faults = replacements(model);
        faults.entrySet().removeAll(replacements(plain).entrySet());
        return faults;
    }

    private static Map<String, String> replacements(Model model) {
        Map<String, String> all = new TreeMap<>();
        REPLACEMENT
                .matcher(COMMENT.matcher(model.text()).replaceAll(""))
                .results()
                .forEach(found -> all.put(found.group(1), found.group(2)));
        return all;
    }

    private record Verdict(Status status, List<String> problems) {}

    /** A small counterexample is much cheaper than the last attempt, so the search for one comes before it. */
    private Verdict decide(Proof proof, Consumer<String> progress) {
        Examples examples = new Examples(proof, new Solver(seed));
        List<Obligation> open = attempt(proof.obligations(), FIRST_LIMIT, progress);
        Optional<String> counterexample = examples.refute(open);
        if (counterexample.isPresent()) {
            return new Verdict(Status.FAILED, List.of(counterexample.get()));
        }
        List<String> problems = attempt(open, 10 * FIRST_LIMIT, progress).stream()
                .map(each -> "The solver has neither shown nor refuted that " + each + ". A lemma or a hint may help.")
                .distinct()
                .toList();
        if (problems.isEmpty()) {
            problems = proof.actions().keySet().stream()
                    .filter(action -> !examples.isPossible(action))
                    .map(action -> "No small state was found that allows " + action + ". So the proof may be vacuous.")
                    .toList();
        }
        return new Verdict(problems.isEmpty() ? Status.OK : Status.UNDECIDED, problems);
    }

    private List<Obligation> attempt(List<Obligation> obligations, long limit, Consumer<String> progress) {
        return obligations.parallelStream()
                .flatMap(obligation -> {
                    progress.accept(obligation.toString());
                    return obligation.attempt(new Solver(seed), limit).stream();
                })
                .toList();
    }
}
