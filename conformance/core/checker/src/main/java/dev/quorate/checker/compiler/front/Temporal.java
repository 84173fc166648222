package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.liveness.Formula;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * Takes temporal formulas apart.
 *
 * @param step two complete states
 */
record Temporal(Translator translator, Where step) {
    boolean isTemporal(Meaning formula) {
        return translator.value(formula, step).reads().has(Slot.TEMPORAL);
    }

    /** Whether a formula has neither primes nor temporal operators. */
    boolean isPredicate(Meaning formula) {
        return !isTemporal(formula) && !translator.value(formula, step).reads().has(Slot.Kind.NEXT);
    }

    /** A temporal recursion is unfolded, too. It must end at compile time. */
    Meaning shape(Meaning formula) {
        Meaning shape = translator.unfolder.unfold(formula, step);
        if (shape instanceof Invocation call) {
            return translator.deeper(() -> shape(call.body()));
        } else if (shape instanceof Form form && form.name.equals("$IfThenElse")) {
            OptionalInt condition = translator.constant(translator.value(form.argument(0), step));
            if (condition.isPresent()) {
                return shape(form.argument(translator.values.isTrue(condition.getAsInt()) ? 1 : 2));
            }
        }
        return shape;
    }

    /** The conjuncts of a formula. Only temporal ones are split further. */
    List<Meaning> conjuncts(Meaning formula) {
        if (!isTemporal(formula)) {
            return List.of(formula);
        }
        Meaning shape = shape(formula);
        List<Meaning> parts;
        if (shape instanceof Form form && (form.name.equals("$ConjList") || form.name.equals("\\land"))) {
            parts = form.arguments;
        } else if (shape instanceof Closure closure
                && closure.expression instanceof Binder all
                && all.form().equals("$BoundedForall")) {
            parts = instances(all, closure.scope);
        } else {
            return List.of(shape);
        }
        List<Meaning> all = new ArrayList<>();
        parts.forEach(part -> all.addAll(translator.deeper(() -> conjuncts(part))));
        return List.copyOf(all);
    }

    /** The body of a quantifier, for each choice of values. */
    private List<Meaning> instances(Binder quantifier, Scope outside) {
        List<Scope> scopes = List.of(outside);
        for (Bound bound : Binders.loops(quantifier)) {
            int set = translator
                    .constant(translator.value(bound.set(), outside, step))
                    .orElseThrow(
                            () -> Failure.unsupported("a temporal formula under a quantifier whose set is not constant")
                                    .at(quantifier.place()));
            List<Scope> inner = new ArrayList<>();
            for (Scope scope : scopes) {
                for (int element : Listing.elements(translator.values, set)) {
                    Term x = Term.constant(element);
                    if (!translator.binders.fits(bound, x, quantifier.place()).is(Values.TRUE)) {
                        throw translator
                                .values
                                .expected("a tuple of another length", element)
                                .at(quantifier.place());
                    }
                    inner.add(translator.binders.bind(bound, x, scope, quantifier.place()));
                }
            }
            scopes = inner;
        }
        return scopes.stream()
                .<Meaning>map(scope -> new Closure(quantifier.body(), scope))
                .toList();
    }

    Formula formula(Meaning meaning) {
        if (!isTemporal(meaning)) {
            // Next to a constant, the rest of a formula may not matter, and then it need not have a value.
            Term atom = translator.value(meaning, step);
            OptionalInt constant = atom.hasEffect() ? OptionalInt.empty() : translator.constant(atom);
            return Formula.of(constant.isPresent() ? Term.constant(constant.getAsInt()) : atom);
        }
        return translator.deeper(() -> switch (shape(meaning)) {
            case Form form when isTemporal(form) -> formula(form);
            case Closure closure
            when closure.expression instanceof Binder each && each.form().equals("$BoundedForall") ->
                Formula.and(formulas(instances(each, closure.scope)));
            case Closure closure
            when closure.expression instanceof Binder each && each.form().equals("$BoundedExists") ->
                Formula.or(formulas(instances(each, closure.scope)));
            case Meaning other when !isTemporal(other) -> formula(other);
            default ->
                throw Failure.unsupported("this temporal formula")
                        .at(translator.value(meaning, step).place());
        });
    }

    private List<Formula> formulas(List<Meaning> meanings) {
        List<Formula> formulas = new ArrayList<>();
        meanings.forEach(meaning -> formulas.add(formula(meaning)));
        return formulas;
    }

    private Formula formula(Form form) {
        if (form.name.equals("$WF") || form.name.equals("$SF")) {
            Form angle = form.with("$AngleAct", form.argument(1), form.argument(0));
            Formula disabled = formula((Meaning) form.with("ENABLED", angle)).negated();
            Formula taken = formula((Meaning) angle);
            return form.name.equals("$WF")
                    ? Formula.or(List.of(disabled, taken)).eventually().always()
                    : Formula.or(List.of(
                            disabled.always().eventually(), taken.eventually().always()));
        } else if (form.name.equals("$FcnApply")
                && translator.unfolder.unfold(form.argument(0), step) instanceof Closure closure
                && closure.expression instanceof Binder function
                && function.bounds().size() == 1
                && function.self() == null) {
            Term x = translator.value(form.argument(1), step);
            Term isDefined = Membership.of(
                    translator, x, new Closure(function.bounds().getFirst().set(), closure.scope), step, form.place);
            if (translator.constant(x).isPresent()
                    && translator.constant(isDefined).orElse(0) == Values.TRUE) {
                return formula(new Closure(
                        function.body(),
                        translator.binders.bind(function.bounds().getFirst(), x, closure.scope, form.place)));
            }
        }
        List<Formula> parts = formulas(form.arguments);
        return switch (form.name) {
            case "$ConjList", "\\land" -> Formula.and(parts);
            case "$DisjList", "\\lor" -> Formula.or(parts);
            case "\\lnot" -> parts.getFirst().negated();
            case "=>" -> Formula.or(List.of(parts.get(0).negated(), parts.get(1)));
            case "\\equiv" -> choice(parts.get(0), parts.get(1), parts.get(1).negated());
            case "$IfThenElse" -> choice(parts.get(0), parts.get(1), parts.get(2));
            case "[]" -> parts.getFirst().always();
            case "<>" -> parts.getFirst().eventually();
            case "~>" ->
                Formula.or(List.of(parts.get(0).negated(), parts.get(1).eventually()))
                        .always();
            default -> throw Failure.unsupported("this temporal formula").at(form.place);
        };
    }

    private static Formula choice(Formula condition, Formula then, Formula otherwise) {
        return Formula.or(
                List.of(Formula.and(List.of(condition, then)), Formula.and(List.of(condition.negated(), otherwise))));
    }
}
