package dev.quorate.prover.logic;

import com.microsoft.z3.Version;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Proves formulas, and finds small structures for them. All limits count steps, so no answer depends on the machine.
 *
 * @param seed for z3's random choices, and for the order in which it gets the facts
 */
public record Solver(int seed) {
    /** A limit on the work for what is either plain or not worth the time. */
    public static final long LITTLE_WORK = 50_000;

    /** The limit on the terms that are written out for a structure. It is worth some seconds. */
    private static final long WRITTEN_OUT = 20_000_000;

    /** The name and version of the solver; empty if its native library does not load on this machine. */
    public static Optional<String> version() {
        try {
            return Optional.of("z3 %d.%d.%d".formatted(Version.getMajor(), Version.getMinor(), Version.getBuild()));
        } catch (LinkageError e) {
            return Optional.empty();
        }
    }

    /** The conjuncts of a goal that are not plainly among some facts. */
    public static List<Term> open(List<Term> facts, Term goal) {
        Set<Object> known = new HashSet<>();
        facts.forEach(fact -> known.add(fact.form()));
        return goal.conjuncts().stream()
                .filter(conjunct -> known.add(conjunct.form()))
                .toList();
    }

    /**
     * Whether some facts are shown to imply a goal. False means "not shown", and says nothing about the goal.
     *
     * @param work the limit on the search for instances, in evaluated terms
     */
    public boolean proves(List<Term> facts, Term goal, long work) {
        List<Term> shuffled = new ArrayList<>(facts);
        Collections.shuffle(shuffled, new Random(seed));
        try (Z3 z3 = new Z3(false, seed)) {
            Refutation refutation = new Refutation(z3);
            refutation.assume(goal.not());
            shuffled.forEach(refutation::assume);
            return refutation.succeeds(work);
        }
    }

    /**
     * Completes a structure so that some formulas hold in it, and returns whether z3 has found a way.
     *
     * @param elements the number of values for each sort that has none yet
     * @param largest the limit for the integers that z3 chooses
     */
    public boolean satisfy(List<Term> formulas, Structure structure, int elements, int largest) {
        return withinLimit(structure, () -> complete(formulas, structure, elements, largest));
    }

    /** Whether a formula is shown to hold in a structure when its quantifiers range over all integers. */
    public boolean holdsForAllIntegers(Term formula, Structure structure) {
        return !structure.isPartial(formula)
                && withinLimit(structure, () -> {
                    try (Z3 z3 = new Z3(true, seed)) {
                        z3.add(structure.strengthened(formula, Map.of()).not());
                        return z3.check() == Z3.Answer.UNSATISFIABLE;
                    }
                });
    }

    private static boolean withinLimit(Structure structure, Supplier<Boolean> search) {
        structure.limit(WRITTEN_OUT);
        try {
            return search.get();
        } catch (Structure.TooLarge e) {
            return false;
        } finally {
            structure.limit(Long.MAX_VALUE);
        }
    }

    private boolean complete(List<Term> formulas, Structure structure, int elements, int largest) {
        List<Symbol> unknowns = structure.unknowns(formulas);
        structure.add(Sort.INT, Value.of(largest));
        unknowns.forEach(symbol -> symbol.parameters().forEach(sort -> structure.populate(sort, elements)));
        unknowns.forEach(symbol -> structure.populate(symbol.result(), elements));
        try (Z3 z3 = new Z3(true, seed)) {
            List<Term> cells = new ArrayList<>();
            for (Symbol symbol : unknowns) {
                List<Term> variables =
                        symbol.parameters().stream().map(Symbol::variable).toList();
                structure
                        .assignments(variables, Map.of())
                        .forEach(values -> cells.add(
                                symbol.of(variables.stream().map(values::get).toList())));
                symbol.axioms().forEach(axiom -> z3.add(structure.evaluate(axiom, Map.of())));
            }
            formulas.forEach(formula -> z3.add(structure.evaluate(formula, Map.of())));
            for (Term cell : cells) {
                z3.add(Term.or(structure.range(cell.sort()).stream()
                        .filter(value -> cell.sort() != Sort.INT || value.number() <= largest)
                        .map(cell::isEqualTo)
                        .toList()));
            }
            if (z3.check() != Z3.Answer.SATISFIABLE) {
                return false;
            }
            cells.forEach(cell -> structure.range(cell.sort()).stream()
                    .filter(value -> z3.value(value) == z3.value(cell))
                    .findFirst()
                    .ifPresent(value -> structure.fill(cell, value)));
            return true;
        }
    }
}
