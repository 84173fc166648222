package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Configuration;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The behaviours of a model: its SPECIFICATION, or its INIT and NEXT, taken apart. */
public final class Behaviours {
    private final Spec spec;
    private final Temporal formulas;
    private final List<Action> init = new ArrayList<>();
    private Optional<Meaning> nextFormula;
    private final Action next;
    private final List<Meaning> temporal = new ArrayList<>();

    /** @throws dev.quorate.checker.model.BadInputException if the configuration does not say what they are */
    public Behaviours(Spec spec) {
        this.spec = spec;
        formulas = new Temporal(spec.translator, spec.step);
        Configuration configuration = spec.configuration;
        configuration.one("INIT").ifPresent(name -> init.add(spec.predicate(name)));
        nextFormula = configuration.one("NEXT").map(name -> spec.meaning(name, List.of()));
        if (specification().isPresent() && (!init.isEmpty() || hasNext())) {
            throw configuration.error("it has both a SPECIFICATION and an INIT or a NEXT");
        }
        specification().ifPresent(formula -> formulas.conjuncts(formula).forEach(this::add));
        next = nextFormula.map(spec.actions::of).orElse(new Action.Test(Term.FALSE));
        if (init.isEmpty() && (spec.variables().size() > 0 || hasNext())) {
            throw configuration.error(
                    "there is no initial predicate: it needs INIT and NEXT, or a SPECIFICATION such as Init /\\ [][Next]_vars");
        }
    }

    private Optional<Meaning> specification() {
        return spec.configuration.one("SPECIFICATION").map(name -> spec.meaning(name, List.of()));
    }

    private void add(Meaning conjunct) {
        if (formulas.isPredicate(conjunct)) {
            init.add(spec.initial.of(conjunct));
        } else if (conjunct instanceof Form always
                && always.name.equals("[]")
                && spec.translator.unfolder.unfold(always.argument(0), spec.step) instanceof Form square
                && square.name.equals("$SquareAct")) {
            if (hasNext()) {
                throw spec.configuration.error(
                        "the SPECIFICATION has two conjuncts [][A]_v; as for TLC, combine their actions into one");
            }
            nextFormula = Optional.of(square.argument(0));
        } else if (formulas.isTemporal(conjunct)) {
            temporal.add(conjunct);
        } else {
            throw spec.configuration.error("a conjunct of the SPECIFICATION is an action; write [][A]_v for it");
        }
    }

    /** Without an initial predicate, there are no states, and only the assumptions are checked. */
    public Action init() {
        return init.isEmpty() ? new Action.Test(Term.FALSE) : new Action.And(init, Place.NOWHERE);
    }

    public boolean hasNext() {
        return nextFormula.isPresent();
    }

    public Action next() {
        return next;
    }

    Optional<Meaning> nextFormula() {
        return nextFormula;
    }

    /** The other conjuncts, which are usually fairness. */
    List<Meaning> temporal() {
        return temporal;
    }

    boolean isSpecification(Meaning formula) {
        return specification()
                .filter(whole -> formulas.isTemporal(formula) && formulas.shape(whole) == formulas.shape(formula))
                .isPresent();
    }
}
