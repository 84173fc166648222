package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Values;
import java.util.List;

/** Translates {@code x \in S}. Where the form of S allows it, S is not built. */
record Membership(Translator translator, Term x, Where where, Place place) {
    static Term of(Translator translator, Term x, Meaning set, Where where, Place place) {
        return new Membership(translator, x, where, place).in(set);
    }

    private Term in(Meaning set) {
        Term whole = translator.value(set, where);
        Meaning shape = whole.hasEffect() ? set : translator.unfolder.unfold(set, where);
        if (shape instanceof Form form && form.name.equals("..") && !whole.hasEffect()) {
            return translator.primitive(Primitive.BETWEEN, place, x, value(form, 0), value(form, 1));
        } else if (whole.isConstant() || whole.hasEffect()) {
            return contains(whole);
        } else if (shape instanceof Closure closure
                && closure.expression instanceof Binder filter
                && filter.form().equals("$SubsetOf")) {
            return inFilter(filter, closure.scope, whole);
        } else if (!(shape instanceof Form form)) {
            return contains(whole);
        } else {
            return inForm(form, whole);
        }
    }

    private Term inForm(Form form, Term whole) {
        return switch (form.name) {
            case "$SetEnumerate" ->
                form.arguments.isEmpty()
                        ? contains(whole)
                        : Term.or(form.arguments.stream().map(this::equalTo).toList(), place);
            case "\\intersect" -> Term.and(List.of(in(form.argument(0)), in(form.argument(1))), place);
            case "\\" -> Term.and(List.of(in(form.argument(0)), Term.not(in(form.argument(1)), place)), place);
            case "\\union" -> {
                // As in TLC, a listed set is asked first. So x may be a string that is in Nat \cup {"none"}.
                int first = !isListed(form.argument(0)) && isListed(form.argument(1)) ? 1 : 0;
                boolean isKnown = isListed(form.argument(first));
                yield isKnown
                        ? Term.or(List.of(in(form.argument(first)), in(form.argument(1 - first))), place)
                        : contains(whole);
            }
            case "SUBSET" -> translator.primitive(Primitive.IS_SUBSET, place, x, value(form, 0));
            default -> contains(whole);
        };
    }

    /** TLC filters a listed set at once. Of any other, it only asks the one element. */
    private Term inFilter(Binder filter, Scope scope, Term whole) {
        Bound bound = filter.bounds().getFirst();
        Closure base = new Closure(bound.set(), scope);
        if (isListed(base)) {
            return contains(whole);
        }
        Term holds = translator.value(filter.body(), translator.binders.bind(bound, x, scope, place), where);
        return Term.and(List.of(in(base), translator.binders.fits(bound, x, place), holds), place);
    }

    /** Whether a set is known to list its elements. */
    private boolean isListed(Meaning set) {
        Term term = translator.value(set, where);
        Meaning shape = translator.unfolder.unfold(set, where);
        return term.isConstant()
                ? Values.isListed(term.value())
                : shape instanceof Meaning.Variable
                        || (shape instanceof Form form && form.name.equals("$SetEnumerate"));
    }

    private Term equalTo(Meaning element) {
        return translator.primitive(Primitive.EQUAL, place, x, translator.value(element, where));
    }

    private Term contains(Term set) {
        return translator.primitive(Primitive.CONTAINS, place, x, set);
    }

    private Term value(Form form, int index) {
        return translator.value(form.argument(index), where);
    }
}
