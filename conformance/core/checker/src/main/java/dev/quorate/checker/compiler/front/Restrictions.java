package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.List;
import java.util.Optional;

/**
 * The temporal conjuncts of a SPECIFICATION that are more than fairness, such as {@code []P}. A check of safety ignores
 * them, although they may rule out a finite behaviour.
 */
public final class Restrictions {
    private final Spec spec;
    private final Temporal temporal;
    private final List<Meaning> conjuncts;

    /** The first states of a behaviour. */
    public interface Prefix {
        /** Whether a formula without temporal operators is false for the first step, or else for any step. */
        boolean violates(Term formula, boolean isAnyStep);
    }

    public Restrictions(Spec spec) {
        this.spec = spec;
        temporal = new Temporal(spec.translator, spec.step);
        conjuncts = new Behaviours(spec)
                .temporal().stream().filter(this::isMoreThanFairness).toList();
    }

    /** The place of the first. */
    public Optional<Place> first() {
        return conjuncts.stream().findFirst().map(conjunct -> value(conjunct).place());
    }

    /** The place of the first that no behaviour with this prefix satisfies, as far as that is easy to see. */
    public Optional<Place> firstBrokenBy(Prefix prefix) {
        return conjuncts.stream()
                .filter(conjunct -> isBroken(conjunct, prefix, false))
                .findFirst()
                .map(conjunct -> value(conjunct).place());
    }

    private boolean isMoreThanFairness(Meaning formula) {
        if (!temporal.isTemporal(formula)) {
            return false;
        }
        return switch (temporal.shape(formula)) {
            case Form form when form.name.equals("$WF") || form.name.equals("$SF") -> false;
            case Form form ->
                List.of("[]", "<>", "~>", "-+->").contains(form.name)
                        || form.arguments.stream().anyMatch(this::isMoreThanFairness);
            case Closure closure
            when closure.expression instanceof Binder binder -> {
                Scope scope = closure.scope;
                for (Bound bound : Binders.loops(binder)) {
                    scope = spec.translator.binders.bind(
                            bound, Term.read(Binders.slotFor(bound)), scope, binder.place());
                }
                yield isMoreThanFairness(new Closure(binder.body(), scope));
            }
            case Meaning other -> temporal.isTemporal(other);
        };
    }

    private boolean isBroken(Meaning formula, Prefix prefix, boolean isAlways) {
        if (!temporal.isTemporal(formula)) {
            return prefix.violates(value(formula), isAlways);
        }
        List<Meaning> parts = temporal.conjuncts(formula);
        if (parts.size() != 1 || !temporal.isTemporal(parts.getFirst())) {
            return parts.stream().anyMatch(part -> isBroken(part, prefix, isAlways));
        } else if (!(parts.getFirst() instanceof Form form)) {
            return false;
        } else if (form.name.equals("[]")) {
            return isBroken(form.argument(0), prefix, true);
        } else if ((form.name.equals("=>") || form.name.equals("$IfThenElse"))
                && temporal.isPredicate(form.argument(0))) {
            int chosen = prefix.violates(value(form.argument(0)), false) ? 2 : 1;
            return chosen < form.arguments.size() && isBroken(form.argument(chosen), prefix, false);
        }
        return false;
    }

    private Term value(Meaning formula) {
        return spec.translator.value(formula, spec.step);
    }
}
