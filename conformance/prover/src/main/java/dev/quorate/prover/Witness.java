package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.logic.Sort;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.translation.Definedness;
import dev.quorate.prover.translation.Scope;
import dev.quorate.prover.translation.SymbolicSet.Generator;
import dev.quorate.prover.translation.Translator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows that the ASSUMEs can hold, because contradictory ones would prove anything. The witness is the constants of the
 * model. They must satisfy each ASSUME as it is written: neither a bound nor a sample of an infinite set counts.
 *
 * @param limit on the solver's work for each formula
 */
record Witness(Proof proof, Solver solver, long limit) {
    private static final String ADVICE = """
            So the proof may be vacuous. To complete it, give the model constants that satisfy each ASSUME for all values, \
            without bounds such as Nat <- Few.
            Define each operator (Op <- Definition) in the prover's subset of TLA+, or let the ASSUME range over a finite set.""";

    /**
     * Why the ASSUMEs are not known to hold; empty if they are.
     *
     * @throws BadInputException if they contradict each other or the model
     */
    List<String> problems() {
        Spec spec = proof.spec();
        if (spec.breaksAssumption()) {
            throw new BadInputException("an ASSUME of " + spec.name() + " does not hold in the model");
        } else if (solver.proves(proof.assumptions(), Term.FALSE, Solver.LITTLE_WORK)) {
            throw new BadInputException("the ASSUMEs of " + spec.name() + " imply FALSE, and so would prove anything");
        }
        List<String> open = spec.assumptionsInModel().stream()
                .flatMap(each -> problem(each).stream())
                .toList();
        return open.isEmpty() || holdWithExtendedFunctions()
                ? List.of()
                : Stream.concat(open.stream(), Stream.of(ADVICE)).toList();
    }

    private Optional<String> problem(Spec.Assumption assumption) {
        String problem = "%s: the model's constants are not shown to satisfy ASSUME %s"
                .formatted(assumption.formula().place(), assumption.text());
        try {
            return !assumption.formula().uses(Operator.CONSTANT)
                            && holds(
                                    claim(assumption.formula(), new Translator(proof.spec()), new Scope(Map.of())),
                                    new Structure())
                    ? Optional.empty()
                    : Optional.of(problem);
        } catch (Refusal e) {
            return Optional.of(problem + "\n" + e.getMessage());
        }
    }

    /** That a formula has a meaning and is true. Its outer names become parameters, so that a CHOOSE may depend on them. */
    private static Term claim(Expr formula, Translator translator, Scope scope) {
        Expr body = formula.body();
        Definedness defined = new Definedness(translator, false);
        if (body.is(Operator.AND)) {
            return Term.and(body.operands().stream()
                    .map(each -> claim(each, translator, scope))
                    .toList());
        } else if (body.is(Operator.FORALL) && body.uses(Operator.CHOOSE)) {
            List<Generator> all =
                    translator.value(body.operand(1), scope).asSet().elements();
            if (all.stream().flatMap(each -> each.variables().stream()).allMatch(each -> each.sort() == Sort.INT)) {
                Stream<Term> cases = all.stream()
                        .map(each -> each.guard()
                                .implies(claim(
                                        body.operand(2),
                                        translator,
                                        scope.withParameter(body.operand(0), each.element()))));
                return defined.of(body.operand(1), scope).and(Term.and(cases.toList()));
            }
        }
        return defined.of(body, scope).and(translator.formula(body, scope));
    }

    /** A model can give a function only a finite domain. With a default value elsewhere, it may be a witness, too. */
    private boolean holdWithExtendedFunctions() {
        Structure constants = proof.signature().structure();
        return proof.unused().isEmpty() && holds(Term.and(proof.assumptions()), constants) && !constants.hasGuessed();
    }

    private boolean holds(Term formula, Structure constants) {
        // A "there is" tries the small numbers, and the formula's strings and negative numbers.
        constants.add(Sort.INT, Value.of(20));
        constants.unknowns(List.of(formula));
        return formula.conjuncts().stream()
                .allMatch(each -> solver.holdsForAllIntegers(each, constants) || solver.proves(List.of(), each, limit));
    }
}
