package dev.quorate.prover.logic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The constants that a state leaves open: the parameters of a step, and the results of CHOOSE.
 *
 * @param demand what their values must satisfy
 */
public record Choices(List<Term> constants, Term demand) {
    /** The constants of a condition and of other terms that a structure lacks. They satisfy it, and their axioms. */
    public static Choices of(Term condition, List<Term> others, Structure structure) {
        List<Symbol> symbols = structure.unknowns(
                Stream.concat(others.stream(), Stream.of(condition)).toList());
        Term axioms = Term.and(
                symbols.stream().flatMap(symbol -> symbol.axioms().stream()).toList());
        return new Choices(symbols.stream().map(symbol -> symbol.of(List.of())).toList(), condition.and(axioms));
    }

    /** The first solutions. It tries each value, and does not ask the solver. */
    public List<Map<Term, Term>> in(Structure structure, int most) {
        return extend(Map.of(), demand, structure, most);
    }

    private List<Map<Term, Term>> extend(Map<Term, Term> chosen, Term before, Structure structure, int most) {
        Term rest = structure.evaluate(before, chosen);
        if (rest.isFalse() || chosen.size() == constants.size()) {
            return rest.isTrue() ? List.of(chosen) : List.of();
        }
        Term next = constants.get(chosen.size());
        List<Map<Term, Term>> found = new ArrayList<>();
        for (Term value : structure.range(next.sort())) {
            if (found.size() < most) {
                Map<Term, Term> more = new HashMap<>(chosen);
                more.put(next, value);
                found.addAll(extend(more, rest, structure, most - found.size()));
            }
        }
        return found;
    }
}
