package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;

/** A temporal formula in which only atoms are negated. An atom is about a state, or about the step from there. */
public sealed interface Formula {
    record Atom(Term term, boolean isTrue) implements Formula {}

    record And(List<Formula> parts) implements Formula {
        static final Formula TRUE = new And(List.of());
    }

    record Or(List<Formula> parts) implements Formula {
        static final Formula FALSE = new Or(List.of());
    }

    record Always(Formula part) implements Formula {}

    record Eventually(Formula part) implements Formula {}

    static Formula of(Term term) {
        return term.is(Values.TRUE) ? And.TRUE : term.is(Values.FALSE) ? Or.FALSE : new Atom(term, true);
    }

    static Formula and(List<Formula> parts) {
        List<Formula> all = new ArrayList<>();
        parts.forEach(part -> all.addAll(part.conjuncts()));
        return all.contains(Or.FALSE) ? Or.FALSE : all.size() == 1 ? all.getFirst() : new And(all);
    }

    static Formula or(List<Formula> parts) {
        List<Formula> all = new ArrayList<>();
        parts.forEach(part -> all.addAll(part.disjuncts()));
        return all.contains(And.TRUE) ? And.TRUE : all.size() == 1 ? all.getFirst() : new Or(all);
    }

    default Formula always() {
        if (this instanceof And(List<Formula> parts) && isTemporal()) {
            return and(parts.stream().map(Formula::always).toList());
        }
        return isConstant() || this instanceof Always || isAboutTheEnd() ? this : new Always(this);
    }

    default Formula eventually() {
        return isConstant() || this instanceof Eventually || isAboutTheEnd() ? this : new Eventually(this);
    }

    private boolean isConstant() {
        return equals(And.TRUE) || equals(Or.FALSE);
    }

    /** Whether no finite beginning of a behaviour matters, as for fairness. */
    private boolean isAboutTheEnd() {
        return this instanceof Always(Eventually _)
                || this instanceof Eventually(Always _)
                || ((this instanceof And || this instanceof Or)
                        && parts().stream().allMatch(Formula::isAboutTheEnd));
    }

    default Formula negated() {
        List<Formula> negated = parts().stream().map(Formula::negated).toList();
        return switch (this) {
            case Atom(Term term, boolean isTrue) -> new Atom(term, !isTrue);
            case And _ -> or(negated);
            case Or _ -> and(negated);
            case Always _ -> negated.getFirst().eventually();
            case Eventually _ -> negated.getFirst().always();
        };
    }

    default List<Formula> parts() {
        return switch (this) {
            case Always(Formula part) -> List.of(part);
            case Eventually(Formula part) -> List.of(part);
            default -> List.of();
        };
    }

    default List<Formula> conjuncts() {
        return this instanceof And ? parts() : List.of(this);
    }

    default List<Formula> disjuncts() {
        return this instanceof Or ? parts() : List.of(this);
    }

    default boolean isTemporal() {
        return this instanceof Always
                || this instanceof Eventually
                || parts().stream().anyMatch(Formula::isTemporal);
    }

    default void addAtoms(List<Term> terms) {
        if (this instanceof Atom atom) {
            terms.add(atom.term);
        }
        parts().forEach(part -> part.addAtoms(terms));
    }
}
