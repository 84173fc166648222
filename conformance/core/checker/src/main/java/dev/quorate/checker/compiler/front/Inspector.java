package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.syntax.Configuration.Replacement;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.ArrayList;
import java.util.List;

/** Translates what is needed to follow the {@link Action}s of a spec part by part, instead of running them as a whole. */
public final class Inspector {
    private final Spec spec;
    private final Behaviours behaviours;
    private final Generator formulas;

    /**
     * The use of a recursive action.
     *
     * @param identity is equal for uses that can share one {@link Unfolded}
     * @param arguments those that are no operators
     */
    public record RecursiveUse(Object identity, Definition definition, List<Term> arguments) {}

    /** The body of a recursive action. It reads the values of the arguments from these slots. */
    public record Unfolded(List<Slot> parameters, Action body) {}

    /** Translates the behaviours of a spec. They keep the actions that a constant switches off. */
    public Inspector(Spec spec) {
        this.spec = spec;
        spec.translator.keepsAllArms = true;
        behaviours = new Behaviours(spec);
        formulas = Generator.forExistence(spec.translator);
    }

    public Behaviours behaviours() {
        return behaviours;
    }

    /** Whether a step satisfies an action. All variables of the next state must have values. */
    public Term formula(Action action) {
        return formulas.test(action, Assigned.NOTHING);
    }

    /** Whether a step satisfies the CONSTRAINTs and the ACTION_CONSTRAINTs. */
    public Term constraints() {
        List<Term> all = new ArrayList<>();
        for (String name : spec.configuration.all("CONSTRAINT")) {
            all.add(spec.translator.value(spec.meaning(name, List.of()), spec.afterStep));
        }
        spec.configuration.all("ACTION_CONSTRAINT").forEach(name -> all.add(spec.value(name, List.of())));
        return Term.and(all, Place.NOWHERE);
    }

    /** The name by which the spec knows a definition. If the configuration says {@code A <- B}, that of B is A. */
    public String nameOf(Definition definition) {
        return spec.configuration.replacements().stream()
                .filter(replacement -> replacement.other().equals(definition.name()))
                .map(Replacement::name)
                .findFirst()
                .orElse(definition.name());
    }

    public RecursiveUse use(Action.Recursion recursion) {
        Meaning.Invocation call = recursion.unfolding().call;
        Where where = recursion.unfolding().actions.where();
        return new RecursiveUse(
                Calls.identity(call, where), call.definition, spec.translator.calls.arguments(call, where));
    }

    /** Each call translates the body again, with new slots. */
    public Unfolded unfold(Action.Recursion recursion) {
        Meaning.Invocation call = recursion.unfolding().call;
        Actions actions = recursion.unfolding().actions;
        Calls.Signature signature = Calls.newSignature(call, actions.where());
        return new Unfolded(
                signature
                        .routine
                        .parameters()
                        .subList(0, use(recursion).arguments.size()),
                actions.of(Calls.body(call, signature)));
    }
}
