package dev.quorate.prover.logic;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A function, a constant or a variable. Symbols are compared by identity. */
public final class Symbol {
    private final List<Sort> parameters;
    private final Sort result;
    private final List<Term> axioms = new ArrayList<>();

    public Symbol(List<Sort> parameters, Sort result) {
        this.parameters = List.copyOf(parameters);
        this.result = result;
    }

    /** A new variable. Where no quantifier binds it, it is a constant. */
    public static Term variable(Sort sort) {
        return new Symbol(List.of(), sort).of(List.of());
    }

    /** This function, applied to arguments. */
    public Term of(List<Term> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            arguments.get(i).expect(parameters.get(i));
        }
        return Term.application(this, arguments);
    }

    /** Adds a fact that the solver gets whenever this symbol occurs. It is not proved, so it must be true by design. */
    public void assume(Term axiom) {
        axioms.add(axiom);
    }

    /** The facts that were {@linkplain #assume added}. */
    public List<Term> axioms() {
        return Collections.unmodifiableList(axioms);
    }

    public List<Sort> parameters() {
        return parameters;
    }

    public Sort result() {
        return result;
    }
}
