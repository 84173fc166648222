package dev.quorate.prover;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.translation.Steps.Step;
import dev.quorate.prover.translation.Symbolic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Looks for small concrete states, with the constants of the proof's model. The solver proposes them from the translated
 * formulas. A state counts only if TLC's evaluator confirms it on the original ones.
 */
record Examples(Proof proof, Solver solver) {
    /** Bounds for an example: the maximum size of a set of records, and the largest number or length. */
    record Size(int elements, int largest) {}

    private static final List<Size> SIZES = List.of(new Size(1, 1), new Size(2, 2), new Size(3, 3), new Size(5, 4));
    private static final Optional<Value> TRUE = Optional.of(Value.of(true));

    /** Whether some state allows an action to change it. For Init: whether there is an initial state. */
    boolean isPossible(String action) {
        List<Step> steps = proof.actions().get(action);
        boolean isInit = action.equals("Init");
        Function<Step, Term> isTaken =
                step -> isInit ? step.guard() : step.guard().and(changes(step));
        List<Term> formulas = new ArrayList<>(proof.before(action));
        formulas.add(Term.or(steps.stream().map(isTaken).toList()));
        return SIZES.stream()
                .anyMatch(size -> find(formulas, size)
                        .filter(found -> isInit || holds(List.of("Inductive"), found))
                        .filter(found -> steps.stream()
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
        return SIZES.stream()
                .flatMap(size -> open.stream().flatMap(obligation -> refute(obligation, size).stream()))
                .findFirst();
    }

    private Optional<String> refute(Obligation obligation, Size size) {
        List<Term> formulas = new ArrayList<>(obligation.allFacts());
        formulas.add(obligation.goal().not());
        return find(formulas, size)
                .filter(found -> holds(obligation.given(), found) && isRefuted(obligation, found))
                .map(found -> report(obligation, found));
    }

    private Optional<Structure> find(List<Term> formulas, Size size) {
        Structure structure = proof.signature().structure();
        boolean isFound = solver.satisfy(formulas, structure, size.elements(), size.largest());
        return isFound ? Optional.of(structure) : Optional.empty();
    }

    private boolean holds(List<String> names, Structure found) {
        Map<String, Value> state = values(proof.state(), found);
        return names.stream()
                .allMatch(name -> spec().value(name, List.of(), state).equals(TRUE));
    }

    private boolean isStep(boolean isInit, Step step, Structure found) {
        return (isInit ? spec().initialStates() : spec().successors(values(proof.state(), found)))
                .orElse(List.of())
                .contains(values(step.next(), found));
    }

    private boolean isRefuted(Obligation obligation, Structure found) {
        Map<String, Value> state = values(obligation.step().map(Step::next).orElse(proof.state()), found);
        String claim = obligation.claim();
        return switch (obligation.kind()) {
            case INITIAL, KEPT ->
                isStep(
                                obligation.kind() == Obligation.Kind.INITIAL,
                                obligation.step().orElseThrow(),
                                found)
                        && !spec().value(claim, List.of(), state).equals(TRUE);
            case IMPLIED -> !spec().value(claim, List.of(), state).equals(TRUE);
            case DEFINED ->
                proof.actions().containsKey(claim)
                        ? (claim.equals("Init") ? spec().initialStates() : spec().successors(state)).isEmpty()
                        : spec().definition(claim).isPresent()
                                && spec().value(claim, List.of(), state).isEmpty();
        };
    }

    private String report(Obligation obligation, Structure found) {
        List<String> lines = new ArrayList<>();
        lines.add("It is false that " + obligation + ", and TLC's evaluator confirms it.");
        Map<String, Value> before = obligation.given().isEmpty() ? Map.of() : values(proof.state(), found);
        if (!before.isEmpty()) {
            lines.add("In this state, which need not be reachable, "
                    + switch (obligation.kind()) {
                        case DEFINED -> "TLC cannot evaluate it:";
                        case IMPLIED -> "the invariant holds, but " + obligation.claim() + " does not:";
                        case INITIAL, KEPT -> "the invariant holds:";
                    });
            before.forEach((name, value) -> show(name, value, Optional.empty(), lines));
        }
        obligation.step().ifPresent(step -> {
            lines.add(step.action() + (step.parameters().isEmpty() ? "" : " with"));
            step.parameters()
                    .forEach(each -> show(each.getKey(), each.getValue().in(found, Map.of()), Optional.empty(), lines));
            lines.add("leads to a state in which " + obligation.claim() + " does not hold:");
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
