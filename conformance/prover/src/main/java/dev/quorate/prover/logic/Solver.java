package dev.quorate.prover.logic;

import com.microsoft.z3.Context;
import com.microsoft.z3.Model;
import com.microsoft.z3.Params;
import com.microsoft.z3.Status;
import com.microsoft.z3.Version;
import dev.quorate.conformance.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Asks z3. Each query has a context of its own, and a limit on z3's steps. So its answer depends neither on other
 * queries nor on the speed of the machine.
 *
 * @param seed for z3's random choices
 */
public record Solver(int seed) {
    /**
     * No setting of z3 is best for all formulas. The first instantiates quantifiers from candidate models (Y. Ge and L.
     * de Moura, "Complete Instantiation for Quantified Formulas in Satisfiability Modulo Theories", CAV 2009). The others
     * also instantiate them with the terms that occur, up to some depth.
     */
    private static final List<Map<String, Object>> SETTINGS = List.of(
            Map.of("ematching", false, "pull_nested_quantifiers", true),
            Map.of("pull_nested_quantifiers", true, "qi.eager_threshold", 4.0, "qi.lazy_threshold", 4.0),
            Map.of("ematching", false),
            Map.of("qi.eager_threshold", 7.0, "qi.lazy_threshold", 7.0));

    /** Only for a loop in which z3 does not count its steps. No query that ends comes near it. */
    private static final int MOST_MILLISECONDS = 120_000;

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
        Script script = new Script(false);
        Set<String> known = new HashSet<>();
        facts.forEach(fact -> known.add(script.text(fact)));
        return goal.conjuncts().stream()
                .filter(conjunct -> known.add(script.text(conjunct)))
                .filter(conjunct -> !Term.and(opened(conjunct.not())).isFalse())
                .toList();
    }

    /** The conjuncts of a fact, with new constants for what it says to exist. */
    private static List<Term> opened(Term fact) {
        return switch (fact.kind()) {
            case EXISTS -> opened(fact.opened());
            case AND ->
                fact.operands().stream().flatMap(each -> opened(each).stream()).toList();
            default -> fact.conjuncts();
        };
    }

    /**
     * Whether z3 shows that some facts imply a goal. False means "not shown", and says nothing about the goal.
     *
     * @param settings how many settings of z3 to try
     * @param steps the limit for each setting
     */
    public boolean proves(List<Term> facts, Term goal, int settings, int steps) {
        List<Term> all = new ArrayList<>(facts);
        all.addAll(opened(goal.not()));
        String script = new Script(false).asserting(all);
        for (Map<String, Object> setting : SETTINGS.subList(0, Math.min(settings, SETTINGS.size()))) {
            long t0 = System.nanoTime();
            Status status = ask(script, setting, steps, (context, solver) -> solver.check());
            if (System.getProperty("smt") != null) Debug.log(script, SETTINGS.indexOf(setting), steps, status, t0);
            if (status != Status.UNKNOWN) {
                return status == Status.UNSATISFIABLE;
            }
        }
        return false;
    }

    /**
     * Completes a structure so that some formulas hold in it, and returns whether z3 has found a way.
     *
     * @param elements the number of values for each sort that has none yet
     * @param largest the limit for the integers that z3 chooses
     */
    public boolean satisfy(List<Term> formulas, Structure structure, int elements, int largest, int steps) {
        List<Term> ground = new ArrayList<>();
        List<Term> cells = new ArrayList<>();
        List<Symbol> unknowns = structure.unknowns(formulas);
        structure.add(Sort.INT, Value.of(largest));
        unknowns.forEach(symbol -> symbol.parameters().forEach(sort -> structure.populate(sort, elements)));
        for (Symbol symbol : unknowns) {
            List<Term> variables =
                    symbol.parameters().stream().map(Symbol::variable).toList();
            structure
                    .assignments(variables, Map.of())
                    .forEach(values -> cells.add(
                            symbol.of(variables.stream().map(values::get).toList())));
            symbol.axioms().forEach(axiom -> ground.add(structure.evaluate(axiom, Map.of())));
        }
        formulas.forEach(formula -> ground.add(structure.evaluate(formula, Map.of())));
        for (Term cell : cells) {
            ground.add(Term.or(structure.range(cell.sort()).stream()
                    .filter(value -> cell.sort() != Sort.INT || value.number() <= largest)
                    .map(cell::isEqualTo)
                    .toList()));
        }
        Script script = new Script(true);
        // z3 can only be asked for the values of terms that it has parsed. So each cell gets a constant.
        List<Term> constants =
                cells.stream().map(cell -> Symbol.variable(Sort.INT)).toList();
        for (int i = 0; i < cells.size(); i++) {
            ground.add(constants.get(i).isEqualTo(position(cells.get(i), structure)));
        }
        return ask(script.asserting(ground), Map.of(), steps, (context, solver) -> {
            if (solver.check() != Status.SATISFIABLE) {
                return false;
            }
            Model model = solver.getModel();
            List<Term> values = new ArrayList<>();
            for (int i = 0; i < cells.size(); i++) {
                String position = model.eval(context.mkIntConst(script.text(constants.get(i))), true)
                        .toString();
                values.add(structure.range(cells.get(i).sort()).get(Integer.parseInt(position)));
            }
            for (int i = 0; i < cells.size(); i++) {
                structure.fill(cells.get(i), values.get(i));
            }
            return true;
        });
    }

    /** The place of a term's value in the range of its sort. */
    private static Term position(Term cell, Structure structure) {
        List<Term> range = structure.range(cell.sort());
        Term position = Term.of(0);
        for (int i = 1; i < range.size(); i++) {
            position = cell.isEqualTo(range.get(i)).select(Term.of(i), position);
        }
        return position;
    }

    private <T> T ask(
            String script,
            Map<String, Object> setting,
            int steps,
            BiFunction<Context, com.microsoft.z3.Solver, T> read) {
        try (Context context = new Context()) {
            Params parameters = context.mkParams();
            parameters.add("rlimit", steps);
            parameters.add("timeout", MOST_MILLISECONDS);
            parameters.add("random_seed", seed);
            parameters.add("auto_config", false);
            parameters.add("arith.solver", 2);
            // z3 would take Ctrl-C for itself, and only give up this query.
            parameters.add("ctrl_c", false);
            setting.forEach((name, value) -> {
                if (value instanceof Boolean flag) {
                    parameters.add(name, flag);
                } else {
                    parameters.add(name, (Double) value);
                }
            });
            com.microsoft.z3.Solver solver = context.mkSimpleSolver();
            solver.setParameters(parameters);
            solver.fromString(script);
            return read.apply(context, solver);
        }
    }
}
