package dev.quorate.harness.walk;

import static dev.quorate.checker.compiler.syntax.Place.NOWHERE;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.front.Translation.Root;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.evaluation.State;
import java.util.List;
import java.util.stream.Stream;

/** The invariants of a model, and its properties of steps. Unlike a search, this finds all that a step violates. */
final class SafetyChecks {
    private final Translation model;

    /** The set of the numbers of the violated checks, and 0 for the others. */
    private final Evaluator.Formula numbers;

    SafetyChecks(Evaluator spec, Translation model) {
        this.model = model;
        Term[] each = Stream.of(Root.INVARIANTS, Root.STEP_PROPERTIES)
                .flatMap(root -> model.conjuncts(root).stream())
                .map(part -> Term.ifThenElse(part.formula(), number(0), number(part.check()), NOWHERE))
                .toArray(Term[]::new);
        numbers = spec.formula(Term.primitive(Primitive.SET, NOWHERE, each));
    }

    /** The names of the violated ones, in the order of the model. */
    List<String> violated(State from, State to) {
        return ((Value.SetValue) numbers.value(from, to))
                .elements().stream()
                        .map(number -> (int) ((Value.Int) number).value())
                        .filter(number -> number > 0)
                        .map(number -> model.check(Values.small(number)).name())
                        .distinct()
                        .toList();
    }

    private static Term number(int number) {
        return Term.constant(Values.small(number));
    }
}
