package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action.Argument;
import dev.quorate.checker.compiler.front.Action.Test;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a formula as an {@link Action}, by the rules of section 14.2.6 of <i>Specifying Systems</i>.
 *
 * @param target the state whose variables it assigns
 */
record Actions(Translator translator, Where where, State target) {
    /** {@code ENABLED A}: the search for a next state stops at the first. */
    static Term enabled(Use use) {
        State now = use.where().now();
        if (now == null) {
            return Translator.failure("ENABLED has no state here", use.place());
        }
        State next = State.fresh(use.translator().variables.names(), now.level, use.form().scope);
        Action action = new Actions(use.translator(), new Where(now, next), next)
                .of(use.form().argument(0));
        return exists(use, next, action, Term.FALSE);
    }

    /** {@code A \cdot B}, for two given states. */
    static Term composition(Use use) {
        Translator translator = use.translator();
        State now = use.where().now();
        if (now == null) {
            return Translator.failure("a composition of actions has no state here", use.place());
        }
        State between = State.fresh(translator.variables.names(), now.level, use.form().scope);
        Action first = new Actions(translator, new Where(now, between), between)
                .of(use.form().argument(0));
        Term second = translator.value(
                use.form().argument(1), new Where(between, use.where().next()));
        return exists(use, between, first, Term.not(second, use.place()));
    }

    private static Term exists(Use use, State state, Action action, Term goesOn) {
        Term search = Generator.forExistence(use.translator()).generate(action, goesOn);
        return Term.not(Term.fresh(List.copyOf(state.slots), search, false), use.place());
    }

    Action of(Meaning meaning) {
        return translator.deeper(() -> switch (meaning) {
            case Form form -> of(form);
            case Invocation call -> of(call);
            case Closure closure
            when closure.expression instanceof Binder binder && Binders.isQuantifier(binder) ->
                quantified(binder, Binders.loops(binder), closure.scope, closure.scope);
            default -> {
                Meaning next = translator.unfolder.step(meaning, where);
                yield next == null ? test(meaning) : of(next);
            }
        });
    }

    private Test test(Meaning formula) {
        return new Test(translator.value(formula, where));
    }

    private Action of(Invocation call) {
        boolean isConstant = call.arguments.isEmpty()
                && !call.definition.free().intersects(translator.modules.allVariables())
                && translator.value(call, where).isLeaf();
        if (isConstant || translator.calls.isRoutine(call)) {
            Term formula = translator.value(call, where);
            if (formula.reads().areAll(slot -> !target.slots.contains(slot))) {
                return new Test(formula);
            } else if (call.isRecursive) {
                return new Action.Recursion(new Action.Unfolding(call, this), formula);
            }
        }
        // Each use of a definition has its own effects. Those of a LET or an argument happen once.
        boolean isShared = call.definition.isLocal() && call.arguments.isEmpty();
        if (isShared
                && !call.definition.isAction()
                && translator.value(call, where).hasEffect()) {
            return test(call);
        }
        Closure body = isShared ? call.body() : call.bodyWith(call.arguments, call.caller.anchor);
        return new Action.Named(call.definition, () -> arguments(call), of(body));
    }

    private List<Argument> arguments(Invocation call) {
        List<Argument> arguments = new ArrayList<>();
        for (int i = 0; i < call.arguments.size(); i++) {
            if (!(call.arguments.get(i) instanceof Meaning.Operator)) {
                String name = call.definition.parameters().get(i).name();
                arguments.add(new Argument(name, translator.value(call.arguments.get(i), where)));
            }
        }
        return arguments;
    }

    private Action of(Form form) {
        Use use = new Use(translator, form, where);
        Place place = form.place;
        return switch (form.name) {
            case "$Nop" -> of(form.argument(0));
            case "$ConjList", "\\land" -> new Action.And(all(form.arguments), place);
            case "$DisjList", "\\lor" -> new Action.Or(all(form.arguments), place);
            case "$IfThenElse" -> choice(use.value(0), form.argument(1), () -> of(form.argument(2)), place);
            case "=>" -> choice(use.value(0), form.argument(1), () -> new Test(Term.TRUE), place);
            case "$Case" -> cases(use, 0);
            case "=" -> {
                Slot x = variable(use.value(0));
                yield x == null ? test(form) : new Action.Assign(x, use.value(1), place);
            }
            case "\\in", "\\subseteq" -> {
                Slot x = variable(use.value(0));
                if (x == null) {
                    yield test(form);
                }
                Term set = form.name.equals("\\in") ? use.value(1) : use.of(Primitive.SUBSETS, use.value(1));
                yield new Action.Pick(x, set, translator.value(form, where), place);
            }
            case "UNCHANGED" -> unchanged(form, form.argument(0));
            case "$SquareAct" -> new Action.Or(List.of(of(form.argument(0)), unchanged(form, form.argument(1))), place);
            case "$AngleAct" -> {
                Term stays = translator.value(form.with("UNCHANGED", form.argument(1)), where);
                yield new Action.And(List.of(of(form.argument(0)), new Test(Term.not(stays, place))), place);
            }
            case "\\cdot" -> composed(form);
            case "$FcnApply" -> applied(use);
            default -> test(form);
        };
    }

    private List<Action> all(List<Meaning> formulas) {
        List<Action> actions = new ArrayList<>();
        formulas.forEach(formula -> actions.add(of(formula)));
        return actions;
    }

    private Action choice(Term condition, Meaning then, Supplier<Action> otherwise, Place place) {
        if (!translator.keepsAllArms && (condition.is(Values.TRUE) || condition.is(Values.FALSE))) {
            return condition.is(Values.TRUE) ? of(then) : otherwise.get();
        }
        return new Action.If(condition, of(then), otherwise.get(), place);
    }

    private Action cases(Use use, int first) {
        return first == use.form().arguments.size()
                ? new Test(Operators.noCase(use.form()))
                : choice(use.value(first), use.form().argument(first + 1), () -> cases(use, first + 2), use.place());
    }

    /** The slot of a term that is just a variable of the target. */
    private @Nullable Slot variable(Term term) {
        Slot slot = term.isLeaf() && !term.isConstant() ? term.reads().slots().getFirst() : null;
        return target.slots.contains(slot) ? slot : null;
    }

    private Action unchanged(Form form, Meaning expression) {
        List<Action> parts = new ArrayList<>();
        for (Meaning item : Operators.items(translator, expression, where.primed())) {
            Slot x = variable(translator.value(item, where.primed()));
            parts.add(
                    x != null
                            ? new Action.Assign(x, translator.value(item, where), form.place)
                            : test(form.with("UNCHANGED", item)));
        }
        return new Action.And(parts, form.place);
    }

    private Action composed(Form form) {
        State now = Objects.requireNonNull(where.now());
        State between = State.fresh(translator.variables.names(), now.level, form.scope);
        Action first = new Actions(translator, new Where(now, between), between).of(form.argument(0));
        Action second = new Actions(translator, new Where(between, where.next()), target).of(form.argument(1));
        return new Action.Composition(List.copyOf(between.slots), first, second);
    }

    /** A function whose results are actions. */
    private Action applied(Use use) {
        Test whole = test(use.form());
        if (whole.formula().reads().areAll(slot -> !target.slots.contains(slot))
                || !(use.shape(0) instanceof Closure closure && closure.expression instanceof Binder function)
                || !Binders.isFunction(function)
                || function.self() != null
                || function.bounds().size() != 1) {
            return whole;
        }
        Term x = use.value(1);
        Term isDefined = use.of(Primitive.CONTAINS, x, translator.binders.domain(function, closure.scope, where));
        Scope scope = translator.binders.bind(function.bounds().getFirst(), x, closure.scope, use.place());
        return choice(isDefined, new Closure(function.body(), scope), () -> whole, use.place());
    }

    private Action quantified(Binder binder, List<Bound> bounds, Scope outside, Scope inside) {
        if (bounds.isEmpty()) {
            return of(new Closure(binder.body(), inside));
        }
        Place place = binder.place();
        Bound bound = bounds.getFirst();
        Term set = translator.value(bound.set(), outside, where);
        Slot slot = Binders.slotFor(bound);
        Scope scope = translator.binders.bind(bound, Term.read(slot), inside.anchoredAt(slot), place);
        Action body = quantified(binder, bounds.subList(1, bounds.size()), outside, scope);
        if (bound.isTuple()) {
            Test fits = new Test(translator.binders.checked(bound, Term.read(slot), Term.TRUE, place));
            body = new Action.And(List.of(fits, body), place);
        }
        List<Argument> names = bound.names().stream()
                .map(name ->
                        new Argument(name.name(), translator.value(Objects.requireNonNull(scope.find(name)), where)))
                .toList();
        return new Action.Quantifier(binder.form().equals("$BoundedExists"), slot, names, set, body, place);
    }
}
