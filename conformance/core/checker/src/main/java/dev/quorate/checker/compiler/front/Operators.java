package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.values.Combinations;
import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Order;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The operators of the language and of the standard modules, under SANY's names. */
final class Operators {
    /** The operators whose definitions do not count, by module. Those of Bags can be evaluated as they are. */
    static final Map<String, List<String>> STANDARD = Map.of(
            "Naturals", names("Nat + - * ^ < > \\leq \\geq % \\div .."),
            "Integers", names("Int -."),
            "Sequences", names("Seq Len \\o Append Head Tail SubSeq SelectSeq"),
            "FiniteSets", names("IsFiniteSet Cardinality"),
            "TLC",
                    names(
                            "Print PrintT Assert JavaTime TLCGet TLCSet :> @@ Permutations SortSeq RandomElement Any ToString TLCEval"),
            "Randomization", names("RandomSubset RandomSetOfSubsets RandomSubsetSet"));

    private Operators() {}

    private static List<String> names(String all) {
        return List.of(all.split(" "));
    }

    static Term translate(Use use) {
        Translator translator = use.translator();
        return switch (use.form().name) {
            case "TRUE" -> Term.TRUE;
            case "FALSE" -> Term.FALSE;
            case "BOOLEAN" -> use.of(Primitive.SET, Term.FALSE, Term.TRUE);
            case "STRING" -> use.named(Kind.STRINGS);
            case "$Nop", "TLCEval" -> use.value(0);
            case "$ConjList", "\\land" -> Term.and(use.values(), use.place());
            case "$DisjList", "\\lor" -> Term.or(use.values(), use.place());
            case "\\lnot" -> not(use, use.value(0));
            case "=>" -> Term.ifThenElse(use.value(0), truth(use, 1), Term.TRUE, use.place());
            case "\\equiv" -> use.of(Primitive.EQUAL, truth(use, 0), truth(use, 1));
            case "$IfThenElse" -> Term.ifThenElse(use.value(0), use.value(1), use.value(2), use.place());
            case "$Case" -> cases(use);
            case "=" -> use.all(Primitive.EQUAL);
            case "/=" -> not(use, use.all(Primitive.EQUAL));
            case "$UnboundedChoose", "$UnboundedExists", "$UnboundedForall" ->
                Translator.failure("cannot evaluate a quantifier or a CHOOSE without \\in", use.place());

            case "\\in" -> member(use);
            case "\\notin" -> not(use, member(use));
            case "\\subseteq" -> use.all(Primitive.IS_SUBSET);
            case "$SetEnumerate" -> use.all(Primitive.SET);
            case "\\union" -> withOne(use, Primitive.WITH, Primitive.UNION);
            case "\\" -> withOne(use, Primitive.WITHOUT, Primitive.DIFFERENCE);
            case "\\intersect" -> use.all(Primitive.INTERSECTION);
            case "SUBSET" -> use.all(Primitive.SUBSETS);
            case "UNION" -> union(use);
            case "$SetOfFcns" -> use.all(Primitive.FUNCTIONS);
            case "$SetOfRcds" -> use.of(Primitive.PRODUCT, record(use));
            case "$CartesianProd" -> use.of(Primitive.PRODUCT, translator.tuple(use.values(), use.place()));
            case "Cardinality" -> use.all(Primitive.CARDINALITY);
            case "IsFiniteSet" -> use.host((values, set) -> Values.bool(Descriptions.isFinite(values, set[0])));
            case "Permutations" -> use.host((values, set) -> Combinations.permutations(values, set[0]));

            case "$Tuple" -> translator.tuple(use.values(), use.place());
            case "$RcdConstructor" -> record(use);
            case "$FcnApply", "$RcdSelect" -> apply(use);
            case "DOMAIN" -> domain(use);
            case ":>" -> use.all(Primitive.SINGLE);
            case "@@" -> use.all(Primitive.MERGED);

            case "Nat" -> use.named(Kind.NATURALS);
            case "Int" -> use.named(Kind.INTEGERS);
            case "+" -> use.all(Primitive.PLUS);
            case "-" -> use.all(Primitive.MINUS);
            case "-." -> use.of(Primitive.MINUS, translator.number(0), use.value(0));
            case "*" -> use.all(Primitive.TIMES);
            case "\\div" -> use.all(Primitive.QUOTIENT);
            case "%" -> use.all(Primitive.REMAINDER);
            case "^" -> use.all(Primitive.POWER);
            case "<" -> use.all(Primitive.LESS);
            case "\\leq" -> use.all(Primitive.AT_MOST);
            case ">" -> use.all(Primitive.GREATER);
            case "\\geq" -> use.all(Primitive.AT_LEAST);
            case ".." -> use.all(Primitive.RANGE);

            case "Seq" -> use.all(Primitive.SEQUENCES);
            case "Len" -> use.all(Primitive.LENGTH);
            case "Head" -> use.all(Primitive.HEAD);
            case "Tail" -> use.all(Primitive.TAIL);
            case "Append" -> use.all(Primitive.APPEND);
            case "\\o" -> use.all(Primitive.CONCATENATION);
            case "SubSeq" -> use.all(Primitive.SUBSEQUENCE);
            case "SelectSeq" -> selected(use);

            case "'" -> translator.value(use.form().argument(0), use.where().primed());
            case "UNCHANGED" -> unchanged(use, use.form().argument(0));
            case "$SquareAct" -> square(use);
            case "$AngleAct" -> angle(use);
            case "ENABLED" -> Actions.enabled(use);
            case "\\cdot" -> Actions.composition(use);
            case "[]", "<>", "~>", "-+->", "$WF", "$SF", "$TemporalExists", "$TemporalForall" ->
                Translator.unsupported("a temporal formula in this place", List.of(Slot.TEMPORAL), use.place());
            default -> library(use);
        };
    }

    private static Term library(Use use) {
        Host extension = use.translator().extensions.get(use.form().name);
        if (extension != null) {
            return extension instanceof Host.Pure ? use.host(extension) : use.host(extension, Slot.FOREIGN);
        }
        return use.form().name.contains("!") ? Published.translate(use) : TlcOperators.translate(use);
    }

    private static Term not(Use use, Term formula) {
        return Term.not(formula, use.place());
    }

    /** An argument that must be TRUE or FALSE. */
    private static Term truth(Use use, int index) {
        return Term.and(List.of(use.value(index)), use.place());
    }

    private static Term member(Use use) {
        return Membership.of(use.translator(), use.value(0), use.form().argument(1), use.where(), use.place());
    }

    static Term noCase(Form form) {
        return Translator.failure("no condition of a CASE is true", form.place);
    }

    private static Term cases(Use use) {
        Term rest = noCase(use.form());
        for (int i = use.form().arguments.size() - 2; i >= 0; i -= 2) {
            rest = Term.ifThenElse(use.value(i), use.value(i + 1), rest, use.place());
        }
        return rest;
    }

    /** Sets mostly change by one element, whose set need not be built. */
    private static Term withOne(Use use, Primitive one, Primitive many) {
        if (use.shape(1) instanceof Form set
                && set.name.equals("$SetEnumerate")
                && set.arguments.size() == 1
                && !use.value(1).hasEffect()) {
            return use.of(one, use.value(0), use.translator().value(set.argument(0), use.where()));
        }
        return use.all(many);
    }

    /** The sets of a UNION need not be comparable, so their set is not built. */
    private static Term union(Use use) {
        Meaning sets = use.value(0).hasEffect() || use.value(0).isConstant() ? use.form() : use.shape(0);
        if (sets instanceof Form listed && listed.name.equals("$SetEnumerate")) {
            return new Use(use.translator(), listed, use.where()).all(Primitive.UNION_OF);
        } else if (sets instanceof Closure closure
                && closure.expression instanceof Binder map
                && map.form().equals("$SetOfAll")
                && map.bounds().size() == 1) {
            return use.translator().binders.union(closure, map, use.where());
        }
        return use.all(Primitive.FLATTENED);
    }

    private static Term record(Use use) {
        Values values = use.translator().values;
        SortedMap<Integer, Term> fields = new TreeMap<>((one, other) -> Order.compare(values, one, other));
        for (int i = 0; i < use.form().arguments.size(); i += 2) {
            fields.put(use.value(i).value(), use.value(i + 1));
        }
        int start = values.height();
        fields.keySet().forEach(values::push);
        return use.translator().table(Sets.ofSorted(values, start), List.copyOf(fields.values()), use.place());
    }

    /** As in TLC, a function that is written out is not built to be applied. */
    private static Term apply(Use use) {
        Meaning item = new Selections(use.translator(), use.where()).item(use.form());
        if (item != null) {
            return use.translator().value(item, use.where());
        }
        Term function = use.value(0);
        boolean isBuilt = function.isConstant() ? Values.isTable(function.value()) : function.hasEffect();
        if (use.shape(0) instanceof Closure closure
                && closure.expression instanceof Binder binder
                && Binders.isFunction(binder)
                && (!isBuilt || (binder.self() != null && !function.isConstant()))) {
            return use.translator().binders.applied(closure, binder, use.value(1), use.where(), use.place());
        }
        return use.translator().surroundings.logs().noting(use, use.all(Primitive.APPLY));
    }

    private static Term domain(Use use) {
        if (!use.value(0).hasEffect()
                && use.shape(0) instanceof Closure closure
                && closure.expression instanceof Binder binder
                && Binders.isFunction(binder)) {
            return use.translator().binders.domain(binder, closure.scope, use.where());
        }
        return use.all(Primitive.DOMAIN);
    }

    private static Term selected(Use use) {
        Term sequence = use.of(Primitive.AS_SEQUENCE, use.value(0));
        Term indexes = use.filter(
                use.of(Primitive.DOMAIN, sequence), index -> use.apply(1, use.of(Primitive.APPLY, sequence, index)));
        return use.of(Primitive.RESULTS_FOR, sequence, indexes);
    }

    /** The parts of nested tuples. */
    static List<Meaning> items(Translator translator, Meaning tuple, Where where) {
        if (!(translator.unfolder.unfold(tuple, where) instanceof Form form && form.name.equals("$Tuple"))) {
            return List.of(tuple);
        }
        return form.arguments.stream()
                .flatMap(item -> items(translator, item, where).stream())
                .toList();
    }

    /** {@code [A]_v}. Most steps leave v as it is, so that is tried first. But as in TLC, v can only fail after A. */
    private static Term square(Use use) {
        Term stays = unchanged(use, use.form().argument(1));
        return Term.or(List.of(surelyStays(use, stays), use.value(0), stays), use.place());
    }

    /** The same for {@code <<A>>_v}. */
    private static Term angle(Use use) {
        Term stays = unchanged(use, use.form().argument(1));
        return Term.and(List.of(not(use, surelyStays(use, stays)), use.value(0), not(use, stays)), use.place());
    }

    /** It is FALSE if the subscript has no value, or two that cannot be compared, such as "none" and a record. */
    private static Term surelyStays(Use use, Term stays) {
        Where primed = use.where().primed();
        List<Term> tests = new ArrayList<>();
        for (Meaning item : items(use.translator(), use.form().argument(1), primed)) {
            Term before = use.translator().value(item, use.where());
            Term after = use.translator().value(item, primed);
            if (before.mayFail() || after.mayFail()) {
                return Term.succeeds(stays);
            }
            tests.add(use.of(Primitive.IS_SAME, after, before));
        }
        return Term.and(tests, use.place());
    }

    private static Term unchanged(Use use, Meaning expression) {
        Translator translator = use.translator();
        Where primed = use.where().primed();
        List<Term> tests = new ArrayList<>();
        for (Meaning item : items(translator, expression, primed)) {
            tests.add(use.of(Primitive.EQUAL, translator.value(item, primed), translator.value(item, use.where())));
        }
        return Term.and(tests, use.place());
    }
}
