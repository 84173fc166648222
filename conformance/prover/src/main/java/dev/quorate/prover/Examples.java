package dev.quorate.prover;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.spec.Theorem;
import dev.quorate.prover.translation.Steps.Step;
import dev.quorate.prover.translation.Symbolic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks for small concrete states, with the constants of the proof's model. The solver proposes them from the translated
 * formulas. A state counts only if TLC's evaluator confirms it on the original ones.
 */
record Examples(Proof proof, Solver solver) {
    /** Bounds for an example: the maximum size of a set of records, and the largest number or length. */
    record Size(int elements, int largest) {}

    private static final List<Size> SIZES = List.of(new Size(1, 1), new Size(2, 2), new Size(3, 3), new Size(5, 4));
    private static final Optional<Value> TRUE = Optional.of(Value.of(true));

    /** Whether a small state allows an action, and the action changes it unless it never does. */
    boolean isPossible(Proof.Action action) {
        boolean isInit = action.given().isEmpty();
        boolean isIdle =
                isInit || action.steps().stream().allMatch(step -> changes(step).isFalse());
        Function<Step, Term> isTaken =
                step -> isIdle ? step.guard() : step.guard().and(changes(step));
        List<Term> formulas = proof.facts(action.given(), Optional.empty());
        formulas.add(Term.or(action.steps().stream().map(isTaken).toList()));
        return SIZES.stream()
                .anyMatch(size -> find(formulas, size, proof.signature().structure())
                        .filter(found ->
                                valuesOf(action.given(), found).noneMatch(Optional.of(Value.of(false))::equals))
                        .filter(found -> action.steps().stream()
                                .anyMatch(step -> found.valueOf(isTaken.apply(step), Map.of())
                                                .equals(TRUE.get())
                                        && isStep(isInit, step, found)))
                        .isPresent());
    }

    private Term changes(Step step) {
        return Term.and(proof.state().keySet().stream()
                        .map(name ->
                                proof.state().get(name).isEqualTo(step.next().get(name)))
                        .toList())
                .not();
    }

    /** The report on a smallest state that refutes one of some obligations. */
    Optional<String> refute(List<Obligation> open) {
        for (Size size : SIZES) {
            Optional<String> report = open.stream()
                    .filter(each -> each.kind() != Obligation.Kind.DEFINED)
                    .flatMap(each -> refute(each, size).stream())
                    .findFirst();
            if (report.isPresent()) {
                return report;
            }
        }
        return Optional.empty();
    }

    private Optional<String> refute(Obligation obligation, Size size) {
        return find(against(obligation), size, proof.signature().structure())
                .filter(found -> holds(obligation.given(), found) && isRefuted(obligation, found))
                .filter(found -> spec().overrides().isEmpty() || isRefutedAsWritten(obligation, found))
                .map(found -> headline(obligation, found) + "\n" + report(obligation, found));
    }

    /**
     * With {@code Ballot <- Few}, TLC would confirm that there is a last ballot. So the translation has to confirm it, too. That
     * knows a CHOOSE by its axiom, and nothing of a spec's further conjuncts.
     */
    private boolean isRefutedAsWritten(Obligation obligation, Structure found) {
        List<Term> formulas = against(obligation);

        return (obligation.step().isEmpty() || proof.isCanonical())
                && holdsWithoutBounds(obligation.goal().not(), found)
                && formulas.stream().allMatch(each -> holdsAsFarAsKnown(each, found))
                && proof.signature().structure().unknowns(formulas).stream()
                        .flatMap(symbol -> symbol.axioms().stream())
                        .allMatch(axiom -> solver.holdsForAllIntegers(axiom, found));
    }

    /** TLC is asked about all actions at once, and the example knows an action only for small integers. */
    private String headline(Obligation obligation, Structure found) {
        // Init counts as an action.
        boolean isActionKnown = proof.actions().size() <= 2
                || obligation.step().stream()
                        .allMatch(step -> holdsAsFarAsKnown(step.guard(), found)
                                && holdsAsFarAsKnown(obligation.goal().not(), found));
        String claim = isActionKnown
                ? "It is false that " + obligation + ", and TLC's evaluator confirms it."
                : "It seems false that " + obligation
                        + ". TLC's evaluator confirms this step, but another action may take it.";
        return spec().overrides().isEmpty()
                ? claim
                : claim + "\nTLC has used the model's " + String.join(", ", spec().overrides()) + ".";
    }

    /** The report on a state that seems to refute an obligation, although TLC does not confirm it. It may have other constants. */
    Optional<String> suspect(Obligation obligation) {
        return seemingly(obligation, proof.signature()::structure)
                .map(found -> "It seems false that " + obligation
                        + ", but TLC does not confirm it. Is a function applied outside its domain?\n"
                        + "Does an Assert or a CASE fail? Does another conjunct of the spec forbid the step?\n"
                        + "Is a majority no subset? Or does TLC fail on a quantifier over an infinite set?\n"
                        + report(obligation, found))
                .or(() -> seemingly(obligation, proof.signature()::anyStructure).map(found -> {
                    List<String> lines = new ArrayList<>(
                            List.of(
                                    "It seems false that " + obligation
                                            + ", with other constants than the model's. Is the model too small? Is an ASSUME missing?"));
                    values(proof.signature().constants(), found)
                            .forEach((name, value) -> show(name, value, Optional.empty(), lines));
                    return String.join("\n", lines) + "\n" + report(obligation, found);
                }));
    }

    private Optional<Structure> seemingly(Obligation obligation, Supplier<Structure> constants) {
        // With other constants, only the sizes say what a majority is.
        List<Term> formulas = against(obligation);
        formulas.addAll(proof.signature().sizes());
        return SIZES.stream()
                .limit(3)
                .flatMap(size -> find(formulas, size, constants.get()).stream())
                .filter(found -> holdsWithoutBounds(obligation.goal().not(), found))
                .findFirst();
    }

    /** What a formula says about an operator can only be sampled. */
    private boolean holdsAsFarAsKnown(Term formula, Structure found) {
        return found.isPartial(formula)
                ? !found.evaluate(formula, Map.of()).isFalse()
                : holdsWithoutBounds(formula, found);
    }

    private boolean holdsWithoutBounds(Term formula, Structure found) {
        return solver.holdsForAllIntegers(formula, found) || solver.proves(List.of(), formula, Solver.LITTLE_WORK);
    }

    private List<Term> against(Obligation obligation) {
        List<Term> formulas = proof.facts(obligation.given(), obligation.step());
        formulas.add(obligation.goal().not());
        return formulas;
    }

    private Optional<Structure> find(List<Term> formulas, Size size, Structure structure) {
        return Optional.of(structure)
                .filter(any -> solver.satisfy(formulas, structure, size.elements(), size.largest()));
    }

    private boolean holds(List<String> names, Structure found) {
        return valuesOf(names, found).allMatch(TRUE::equals);
    }

    private Stream<Optional<Value>> valuesOf(List<String> names, Structure found) {
        Map<String, Value> state = names.isEmpty() ? Map.of() : values(proof.state(), found);
        return names.stream().map(name -> spec().value(name, List.of(), state));
    }

    private boolean isStep(boolean isInit, Step step, Structure found) {
        Theorem theorem = proof.theorem();
        return spec().allows(
                        isInit ? theorem.init() : theorem.next(),
                        isInit ? Map.of() : values(proof.state(), found),
                        values(step.next(), found))
                .orElse(false);
    }

    /** An error of TLC confirms nothing: it cannot go through an infinite set, either. */
    private boolean isRefuted(Obligation obligation, Structure found) {
        Map<String, Value> before =
                obligation.kind() == Obligation.Kind.ALLOWED ? values(proof.state(), found) : Map.of();
        Map<String, Value> after = values(obligation.step().map(Step::next).orElse(proof.state()), found);
        return spec().definition(obligation.claim()).isPresent()
                && obligation.step().stream()
                        .allMatch(step -> isStep(obligation.kind() == Obligation.Kind.INITIAL, step, found))
                && !spec().allows(obligation.claim(), before, after).orElse(true);
    }

    private String report(Obligation obligation, Structure found) {
        List<String> lines = new ArrayList<>();
        Map<String, Value> before = obligation.given().isEmpty() ? Map.of() : values(proof.state(), found);
        if (!before.isEmpty()) {
            lines.add("In this state, which need not be reachable, "
                    + switch (obligation.kind()) {
                        case DEFINED -> "it has no value:";
                        case IMPLIED -> "the invariant holds, but " + obligation.claim() + " does not:";
                        case INITIAL, KEPT, ALLOWED -> "the invariant holds:";
                    });
            before.forEach((name, value) -> show(name, value, Optional.empty(), lines));
        }
        obligation.step().ifPresent(step -> {
            lines.add(step.action() + (step.parameters().isEmpty() ? "" : " with"));
            step.parameters()
                    .forEach(each -> show(each.getKey(), each.getValue().in(found, Map.of()), Optional.empty(), lines));
            lines.add(
                    obligation.kind() == Obligation.Kind.ALLOWED
                            ? "takes a step that " + obligation.claim() + " does not allow:"
                            : "leads to a state in which " + obligation.claim() + " does not hold:");
            values(step.next(), found)
                    .forEach((name, value) -> show(name, value, Optional.ofNullable(before.get(name)), lines));
        });
        return String.join("\n", lines);
    }

    /** Shows what is not as before. A long value gets a line for each part. */
    private static void show(String name, Value value, Optional<Value> before, List<String> lines) {
        String line = "    " + name + " = " + value;
        if (before.equals(Optional.of(value))) {
            return;
        } else if (line.length() > Failure.WIDTH && value instanceof Value.SetValue set) {
            lines.add("    " + name + " = {");
            set.elements().stream().map(each -> "        " + each).sorted().forEach(lines::add);
            lines.add("    }");
        } else if (line.length() > Failure.WIDTH && value.isFunction()) {
            Map<Value, Value> old = before.map(Value::asMappings).orElse(Map.of());
            value.asMappings().entrySet().stream()
                    .sorted(Map.Entry.comparingByKey(Comparator.comparing(Value::toString)))
                    .forEach(part -> show(
                            name
                                    + (part.getKey() instanceof Value.Str field
                                            ? "." + field.value()
                                            : "[" + part.getKey() + "]"),
                            part.getValue(),
                            Optional.ofNullable(old.get(part.getKey()))
                                    .filter(any ->
                                            old.size() == value.asMappings().size()),
                            lines));
        } else {
            lines.add(line);
        }
    }

    private static Map<String, Value> values(Map<String, Symbolic> state, Structure structure) {
        Map<String, Value> values = new TreeMap<>();
        state.forEach((name, value) -> values.put(name, value.in(structure, Map.of())));
        return values;
    }

    private Spec spec() {
        return proof.spec();
    }
}
