package dev.quorate.checker.compiler.front;

import static dev.quorate.checker.compiler.code.Primitive.APPLY;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Routine;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Known;
import dev.quorate.checker.compiler.syntax.Expression.Application;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.syntax.Symbol.Name;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates quantifiers, CHOOSE, and the constructors of sets and functions. */
final class Binders {
    private final Translator translator;

    /** For a recursive function, its result for its own argument. */
    private final Map<Routine, Meaning> ownResults = new HashMap<>();

    Binders(Translator translator) {
        this.translator = translator;
    }

    static boolean isFunction(Binder binder) {
        return binder.form().contains("Fcn");
    }

    static boolean isQuantifier(Binder binder) {
        return binder.form().equals("$BoundedExists") || binder.form().equals("$BoundedForall");
    }

    /** The bounds from the outermost loop to the innermost. In TLC, the first name changes fastest. */
    static List<Bound> loops(Binder binder) {
        return binder.bounds().reversed();
    }

    Term value(Closure closure, Binder binder, Where where) {
        if (!isFunction(binder)) {
            return nested(binder, loops(binder), closure.scope, closure.scope, where);
        }
        Slot x = slotFor(binder.bounds().getFirst());
        Term result = binder.self() == null
                ? result(binder, Term.read(x), closure.scope.anchoredAt(x), where)
                : applied(closure, binder, Term.read(x), where, binder.place());
        return Term.function(x, domain(binder, closure.scope, where), result, binder.place());
    }

    private Term nested(Binder binder, List<Bound> bounds, Scope outside, Scope inside, Where where) {
        if (bounds.isEmpty()) {
            return translator.value(binder.body(), inside, where);
        }
        Place place = binder.place();
        Bound bound = bounds.getFirst();
        Term set = translator.value(bound.set(), outside, where);
        if (set.is(Values.EMPTY_SET) && isQuantifier(binder)) {
            return binder.form().equals("$BoundedForall") ? Term.TRUE : Term.FALSE;
        }
        Slot slot = slotFor(bound);
        Term x = Term.read(slot);
        Scope scope = bind(bound, x, inside.anchoredAt(slot), place);
        Term body = nested(binder, bounds.subList(1, bounds.size()), outside, scope, where);
        if (binder.form().equals("$SubsetOf")) {
            // A tuple of another length is just not selected.
            return Term.filter(slot, set, Term.and(List.of(fits(bound, x, place), body), place), place);
        }
        Term checked = checked(bound, x, body, place);
        return switch (binder.form()) {
            case "$BoundedForall" -> Term.all(slot, set, checked, place);
            case "$BoundedExists" -> Term.some(slot, set, checked, false, place);
            case "$BoundedChoose" -> Term.choose(slot, set, checked, place);
            default -> Term.map(bounds.size() > 1 ? Primitive.UNION_OF : Primitive.SET, slot, set, checked, place);
        };
    }

    /** {@code UNION {e : x \in S}}, without the set of sets. */
    Term union(Closure closure, Binder binder, Where where) {
        Bound bound = binder.bounds().getFirst();
        Place place = binder.place();
        Term set = translator.value(bound.set(), closure.scope, where);
        Slot slot = slotFor(bound);
        Scope scope = bind(bound, Term.read(slot), closure.scope.anchoredAt(slot), place);
        Term body = checked(bound, Term.read(slot), translator.value(binder.body(), scope, where), place);
        return Term.map(Primitive.UNION_OF, slot, set, body, place);
    }

    static Slot slotFor(Bound bound) {
        return new Slot(Slot.Kind.BOUND, bound.names().getFirst().name());
    }

    /** The scope in which the names of a bound stand for an element, or for its items. */
    Scope bind(Bound bound, Term x, Scope outer, Place place) {
        Scope scope = outer;
        for (int i = 0; i < bound.names().size(); i++) {
            Term part = bound.isTuple() ? translator.primitive(APPLY, place, x, translator.number(i + 1)) : x;
            scope = scope.with(bound.names().get(i), new Known(part));
        }
        return scope;
    }

    /** Whether an element has as many items as the bound has names. */
    Term fits(Bound bound, Term x, Place place) {
        return bound.isTuple()
                ? translator.primitive(
                        Primitive.HAS_LENGTH,
                        place,
                        x,
                        translator.number(bound.names().size()))
                : Term.TRUE;
    }

    /** The body, or a failure if the element does not fit. */
    Term checked(Bound bound, Term x, Term body, Place place) {
        if (!bound.isTuple()) {
            return body;
        }
        String message = "expected a tuple of " + bound.names().size() + " items, but found %s";
        return Term.ifThenElse(fits(bound, x, place), body, Translator.failure(message, place, x), place);
    }

    Term domain(Binder function, Scope scope, Where where) {
        List<Term> sets = new ArrayList<>();
        function.bounds().forEach(bound -> sets.add(translator.value(bound.set(), scope, where)));
        return sets.size() == 1
                ? sets.getFirst()
                : translator.primitive(Primitive.PRODUCT, function.place(), translator.tuple(sets, function.place()));
    }

    /** One result of a function, without building the others. */
    Term applied(Closure closure, Binder function, Term x, Where where, Place place) {
        Name self = function.self();
        if (self == null && !ownResults.containsValue(closure)) {
            return resultInDomain(function, x, closure.scope, where, place);
        }
        Routine routine = closure.routines.get(where);
        if (routine == null) {
            Slot parameter = slotFor(function.bounds().getFirst());
            routine = new Routine(self == null ? parameter.name() : self.name(), List.of(parameter));
            closure.routines.put(where, routine);
            Scope scope = inside(closure, function, parameter);
            routine.finish(resultInDomain(function, Term.read(parameter), scope, where, function.place()));
        }
        return Term.strictCall(routine, List.of(x), place);
    }

    private static Scope inside(Closure closure, Binder function, Slot parameter) {
        Scope scope = closure.scope.anchoredAt(parameter);
        return function.self() == null ? scope : scope.with(function.self(), closure);
    }

    /**
     * What {@code f[i]} is made of in {@code f[i \in S] == [j \in T |-> ... f[i][j - 1] ...]}. Building it would not end,
     * so the inner function is recursive, too. Null for any other application.
     */
    @Nullable
    Meaning ownResult(Closure closure, Meaning argument, Where where) {
        Routine routine = closure.routines.get(where);
        if (routine == null || !(closure.expression instanceof Binder function)) {
            return null;
        }
        Slot parameter = routine.parameters().getFirst();
        List<Meaning> items = Operators.items(translator, argument, where);
        List<Bound> bounds = function.bounds();
        if (items.size() != bounds.size()) {
            return null;
        }
        Scope scope = inside(closure, function, parameter);
        for (int i = 0; i < items.size(); i++) {
            Name name = bounds.get(i).names().getFirst();
            if (bounds.get(i).isTuple()
                    || !(items.get(i) instanceof Closure item
                            && item.expression instanceof Application use
                            && use.operator().equals(name)
                            && translator.value(item, where).reads().has(parameter))) {
                return null;
            }
            scope = scope.with(name, item.scope.find(name));
        }
        Closure result = new Closure(function.body(), scope);
        return ownResults.computeIfAbsent(routine, _ -> translator.unfolder.unfold(result, where));
    }

    private Term resultInDomain(Binder function, Term x, Scope scope, Where where, Place place) {
        Term isDefined = function.bounds().size() == 1
                ? Membership.of(
                        translator, x, new Closure(function.bounds().getFirst().set(), scope), where, place)
                : translator.primitive(Primitive.CONTAINS, place, x, domain(function, scope, where));
        Term outside = Translator.failure("%s is not in the domain of the function", place, x);
        return Term.ifThenElse(isDefined, result(function, x, scope, where), outside, place);
    }

    private Term result(Binder function, Term x, Scope outer, Where where) {
        Place place = function.place();
        List<Bound> bounds = function.bounds();
        List<Term> parts = new ArrayList<>();
        Scope scope = outer;
        for (int i = 0; i < bounds.size(); i++) {
            parts.add(bounds.size() == 1 ? x : translator.primitive(APPLY, place, x, translator.number(i + 1)));
            scope = bind(bounds.get(i), parts.getLast(), scope, place);
        }
        Term result = translator.value(function.body(), scope, where);
        for (int i = 0; i < bounds.size(); i++) {
            result = checked(bounds.get(i), parts.get(i), result, place);
        }
        return result;
    }
}
