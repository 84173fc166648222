package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Translates what is checked after each step. Invariants and constraints held before it, so a conjunct is skipped if
 * none of its variables has changed. So is {@code [A]_v} if none of those in v has.
 */
record Predicates(Translator translator, Where where) {
    /** @param mask the variables that it reads; 0 if it must never be skipped */
    private record Conjunct(Term formula, int mask) {}

    /** A predicate, with its conjuncts in their order. */
    Term of(Meaning formula) {
        List<Conjunct> all = conjuncts(formula);
        List<Term> runs = new ArrayList<>();
        for (int from = 0, to = 0; from < all.size(); from = to) {
            while (to < all.size() && all.get(to).mask == all.get(from).mask) {
                to++;
            }
            runs.add(skipping(
                    all.get(from).mask,
                    all.subList(from, to).stream().map(Conjunct::formula).toList()));
        }
        return Term.and(runs, Place.NOWHERE);
    }

    /**
     * A quick test, which is TRUE only if all these predicates are. Conjuncts that read the same variables stand
     * together, and so share one memo. In that order they may fail, and then the test is FALSE.
     */
    Term allHold(List<Meaning> formulas) {
        List<Conjunct> all = new ArrayList<>();
        formulas.forEach(formula -> all.addAll(conjuncts(formula)));
        return allHold(all, this::skipping);
    }

    private static Term allHold(List<Conjunct> all, BiFunction<Integer, List<Term>, Term> group) {
        if (all.stream().anyMatch(conjunct -> conjunct.formula.hasEffect())) {
            return Term.FALSE;
        }
        all.sort(Comparator.comparingInt(conjunct -> -Integer.bitCount(conjunct.mask)));
        return Term.succeeds(Term.and(grouped(all, group), Place.NOWHERE));
    }

    /**
     * The same test for formulas {@code [A]_v}. Where v is just variables, and the same as in all others, a step that is
     * not skipped must satisfy A. That often reads fewer variables.
     */
    Term allStepsHold(List<Form> squares, Where step) {
        List<Integer> masks = squares.stream()
                .map(square -> maskOf(translator.value(square.argument(1), where)))
                .toList();
        int any = masks.contains(0) ? 0 : masks.stream().reduce(0, (one, other) -> one | other);
        List<Conjunct> all = new ArrayList<>();
        for (int i = 0; i < squares.size(); i++) {
            Form square = squares.get(i);
            boolean moves = masks.get(i) == any
                    && Operators.items(translator, square.argument(1), where).stream()
                            .allMatch(item -> translator.value(item, where).isLeaf());
            Term formula = translator.value(moves ? square.argument(0) : square, step);
            all.add(new Conjunct(formula, maskOf(formula)));
        }
        return skipping(any, List.of(allHold(all, (_, parts) -> Term.and(parts, Place.NOWHERE))));
    }

    /** Each group is for a largest set of variables. Inside are the groups for its subsets. */
    private static List<Term> grouped(List<Conjunct> sorted, BiFunction<Integer, List<Term>, Term> group) {
        List<Term> groups = new ArrayList<>();
        for (List<Conjunct> rest = sorted; !rest.isEmpty(); ) {
            int mask = rest.getFirst().mask;
            List<Term> parts = new ArrayList<>();
            List<Conjunct> inside = new ArrayList<>();
            List<Conjunct> outside = new ArrayList<>();
            for (Conjunct each : rest) {
                if (each.mask == mask) {
                    parts.add(each.formula);
                } else {
                    (each.mask != 0 && (each.mask & ~mask) == 0 ? inside : outside).add(each);
                }
            }
            parts.addAll(grouped(inside, group));
            groups.add(group.apply(mask, parts));
            rest = outside;
        }
        return groups;
    }

    private Term skipping(int mask, List<Term> formulas) {
        Term all = Term.and(formulas, formulas.getFirst().place());
        if (mask == 0) {
            return all;
        }
        Term changed = Term.read(translator.variables.changed());
        Term isTouched = Term.primitive(Primitive.SHARE_A_BIT, Place.NOWHERE, changed, translator.number(mask));
        return Term.ifThenElse(isTouched, all, Term.TRUE, Place.NOWHERE);
    }

    private List<Conjunct> conjuncts(Meaning formula) {
        Term whole = translator.value(formula, where);
        if (whole.isConstant() || whole.reads().has(Slot.Kind.MARK)) {
            return List.of(new Conjunct(whole, 0));
        } else if (translator.unfolder.unfold(formula, where) instanceof Form form
                && (form.name.equals("$ConjList") || form.name.equals("\\land"))) {
            return form.arguments.stream()
                    .flatMap(part -> conjuncts(part).stream())
                    .toList();
        }
        return List.of(new Conjunct(whole, maskOf(whole)));
    }

    private int maskOf(Term term) {
        Variables variables = translator.variables;
        int mask = 0;
        for (int i = 0; i < variables.size(); i++) {
            mask |= term.reads().has(variables.next().get(i)) ? Variables.bit(i) : 0;
        }
        return term.reads().has(variables.nextLevel()) || term.reads().has(Slot.Kind.MARK) ? 0 : mask;
    }
}
