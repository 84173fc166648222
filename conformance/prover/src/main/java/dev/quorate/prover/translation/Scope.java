package dev.quorate.prover.translation;

import dev.quorate.prover.logic.Refusal;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The values of the variables and of the bound names. It remembers what was evaluated, because definitions share their
 * parts.
 */
public final class Scope {
    private final Map<String, Symbolic> state;
    private final Scope outer;
    private final Expr name;
    private final Symbolic value;
    private final boolean isParameter;
    private final Map<Expr, Symbolic> values = new HashMap<>();
    private final Map<Expr, Term> conditions = new HashMap<>();

    /** Where primed expressions are evaluated; null until that is needed, and outside a step. */
    private Scope primed;

    /** A scope in which these variables have values. */
    public Scope(Map<String, Symbolic> state) {
        this(state, null, null, null, true);
    }

    private Scope(Map<String, Symbolic> state, Scope outer, Expr name, Symbolic value, boolean isParameter) {
        this.state = state;
        this.outer = outer;
        this.name = name;
        this.value = value;
        this.isParameter = isParameter;
    }

    /** The same names, in a step from one state to another. */
    public Scope inStep(Map<String, Symbolic> before, Map<String, Symbolic> after) {
        if (outer != null) {
            return new Scope(before, outer.inStep(before, after), name, value, isParameter);
        }
        Scope step = new Scope(before);
        step.primed = new Scope(after);
        return step;
    }

    Scope primed() {
        if (primed == null && outer == null) {
            throw new Refusal("the prover knows a prime only in an action");
        } else if (primed == null) {
            primed = new Scope(outer.primed().state, outer.primed(), name, value, isParameter);
        }
        return primed;
    }

    /** With a name that ranges over a set. */
    Scope with(Expr bound, Symbolic element) {
        return new Scope(state, this, bound, element, false);
    }

    /** With a name that has one value in a whole step. */
    public Scope withParameter(Expr bound, Symbolic element) {
        return new Scope(state, this, bound, element, true);
    }

    Symbolic variable(String variable) {
        if (!state.containsKey(variable)) {
            throw new Refusal("this depends on the variable " + variable + ", which has no value here");
        }
        return state.get(variable);
    }

    Symbolic bound(Expr bound) {
        if (home(bound).value == null) {
            throw new Refusal("the prover needs a constant here, but this depends on " + bound.name());
        }
        return home(bound).value;
    }

    /** Whether an expression has one value in a whole step. */
    boolean isFixed(Expr expr) {
        return outer == null || ((isParameter || !expr.dependsOn(name)) && outer.isFixed(expr));
    }

    Symbolic value(Expr expr, Function<Scope, Symbolic> evaluate) {
        return remembered(home(expr).values, expr, evaluate);
    }

    Term definedness(Expr expr, Function<Scope, Term> evaluate) {
        return remembered(home(expr).conditions, expr, evaluate);
    }

    private <T> T remembered(Map<Expr, T> known, Expr expr, Function<Scope, T> evaluate) {
        if (!known.containsKey(expr)) {
            try {
                known.put(expr, evaluate.apply(home(expr)));
            } catch (Refusal e) {
                throw e.at(expr.place());
            }
        }
        return known.get(expr);
    }

    /** The outermost scope that binds all names of an expression. */
    private Scope home(Expr expr) {
        return outer == null || expr.dependsOn(name) ? this : outer.home(expr);
    }
}
