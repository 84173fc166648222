package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.List;
import java.util.function.Supplier;

/** An action or an initial predicate, as far as its form says how to find the states that satisfy it. */
public sealed interface Action {
    /** Any other formula. */
    record Test(Term formula) implements Action {}

    /** {@code x' = value}. It is a test if x' already has a value. */
    record Assign(Slot variable, Term value, Place place) implements Action {}

    /** {@code x' \in set}, which is this test if x' already has a value. */
    record Pick(Slot variable, Term set, Term test, Place place) implements Action {}

    record And(List<Action> conjuncts, Place place) implements Action {}

    record Or(List<Action> disjuncts, Place place) implements Action {}

    /** Also an implication, and each arm of a CASE. */
    record If(Term condition, Action then, Action otherwise, Place place) implements Action {}

    /** {@code \E} or {@code \A}, for one bound. */
    record Quantifier(boolean isExists, Slot slot, List<Argument> names, Term set, Action body, Place place)
            implements Action {}

    /** The use of a definition. Its arguments are only translated on demand, and leave out operators. */
    record Named(Definition definition, Supplier<List<Argument>> arguments, Action body) implements Action {}

    record Argument(String name, Term value) {}

    /** The use of a recursive definition that has primes. It is this test if all variables already have values. */
    record Recursion(Unfolding unfolding, Term test) implements Action {}

    /** {@code first \cdot second}, with the variables of the state between them. */
    record Composition(List<Slot> between, Action first, Action second) implements Action {}

    /** What only the front end needs of a {@link Recursion}. */
    final class Unfolding {
        final Meaning.Invocation call;
        final Actions actions;

        Unfolding(Meaning.Invocation call, Actions actions) {
            this.call = call;
            this.actions = actions;
        }
    }

    /** The actions directly inside. */
    default List<Action> parts() {
        return switch (this) {
            case And and -> and.conjuncts;
            case Or or -> or.disjuncts;
            case If choice -> List.of(choice.then, choice.otherwise);
            case Quantifier quantifier -> List.of(quantifier.body);
            case Named named -> List.of(named.body);
            case Composition composition -> List.of(composition.first, composition.second);
            case Test _, Assign _, Pick _, Recursion _ -> List.of();
        };
    }
}
