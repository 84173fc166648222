package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Routine;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Action.And;
import dev.quorate.checker.compiler.front.Action.Assign;
import dev.quorate.checker.compiler.front.Action.Composition;
import dev.quorate.checker.compiler.front.Action.If;
import dev.quorate.checker.compiler.front.Action.Named;
import dev.quorate.checker.compiler.front.Action.Or;
import dev.quorate.checker.compiler.front.Action.Pick;
import dev.quorate.checker.compiler.front.Action.Quantifier;
import dev.quorate.checker.compiler.front.Action.Recursion;
import dev.quorate.checker.compiler.front.Action.Test;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns an {@link Action} into a term that runs a continuation for each way to satisfy it. The continuation is put in
 * at compile time: {@code x' = 1 /\ B} sets x', runs B, and takes x' back. A term is TRUE to say "go on".
 *
 * <p>A part that assigns nothing is a test, and continues at most once. But like TLC, it evaluates all disjuncts as
 * long as a variable has no value. So {@code q = <<>> \/ Head(q) = 1} fails as a guard, here as there.
 */
final class Generator {
    private static final int DEEPEST_RECURSION = 20;

    private final Translator translator;

    /** All variables; null if disjunctions are never strict. */
    private final @Nullable List<Slot> variables;

    private final @Nullable Coverage coverage;
    private final IdentityHashMap<Action, Assigned> effects = new IdentityHashMap<>();
    private final Map<List<Object>, Routine> recursions = new HashMap<>();
    private int depth;

    private Generator(Translator translator, @Nullable List<Slot> variables, @Nullable Coverage coverage) {
        this.translator = translator;
        this.variables = variables;
        this.coverage = coverage;
    }

    /** For all successors, or all initial states. */
    static Generator forStates(Translator translator, @Nullable Coverage coverage) {
        return new Generator(translator, translator.variables.open(), coverage);
    }

    /** For ENABLED, which stops at the first. */
    static Generator forExistence(Translator translator) {
        return new Generator(translator, null, null);
    }

    Term generate(Action action, Term then) {
        return generate(action, then, Assigned.NOTHING);
    }

    private Term generate(Action action, Term then, Assigned before) {
        if (isTest(action, before)) {
            return guarded(test(action, before), covered(action, then), Place.NOWHERE);
        }
        return switch (action) {
            case Assign(Slot x, Term value, Place place) ->
                unlessAssigned(x, Term.assign(x, value, then, place), action, then, before);
            case Pick(Slot x, Term set, Term _, Place place) -> {
                Slot element = new Slot(Slot.Kind.BOUND, x.name());
                Term each = Term.all(element, set, Term.assign(x, Term.read(element), then, place), place);
                yield unlessAssigned(x, each, action, then, before);
            }
            case And and -> conjunction(and.conjuncts(), then, before, and.place());
            case Or or -> {
                List<Term> ways = new ArrayList<>();
                or.disjuncts().forEach(disjunct -> ways.add(generate(disjunct, then, before)));
                yield Term.and(ways, or.place());
            }
            case If(Term condition, Action one, Action other, Place place) ->
                Term.ifThenElse(condition, generate(one, then, before), generate(other, then, before), place);
            case Quantifier each
            when each.isExists() ->
                Term.all(each.slot(), each.set(), generate(each.body(), then, before), each.place());
            case Quantifier all -> forAll(all, then, before);
            case Named named ->
                coverage == null
                        ? generate(named.body(), then, before)
                        : coverage.noting(named, generate(named.body(), coverage.disjuncts.after(named, then), before));
            case Recursion recursion -> recursion(recursion, then, before);
            case Composition(List<Slot> between, Action first, Action second) ->
                Term.fresh(between, generate(first, generate(second, then, before), Assigned.NOTHING), true);
            case Test _ -> throw new IllegalStateException("a test assigns nothing");
        };
    }

    private static Term guarded(Term test, Term then, Place place) {
        return Term.ifThenElse(test, then, Term.TRUE, place);
    }

    private Term unlessAssigned(Slot x, Term assignment, Action action, Term then, Assigned before) {
        return before.perhaps().contains(x)
                ? Term.ifThenElse(
                        Term.isEmpty(x), assignment, guarded(test(action, before), then, Place.NOWHERE), Place.NOWHERE)
                : assignment;
    }

    /** Tests that follow each other become one term, so that they can share a memo. */
    private Term conjunction(List<Action> conjuncts, Term then, Assigned before, Place place) {
        int tests = 0;
        while (tests < conjuncts.size() && isTest(conjuncts.get(tests), before)) {
            tests++;
        }
        if (conjuncts.isEmpty()) {
            return then;
        }
        int size = Math.max(1, tests);
        Action first = size == 1 ? conjuncts.getFirst() : new And(conjuncts.subList(0, size), place);
        Term rest = conjunction(conjuncts.subList(size, conjuncts.size()), then, before.then(effectOf(first)), place);
        return generate(first, rest, before);
    }

    /** A conjunction whose length is not known: a routine satisfies one conjunct, and then calls itself for the next. */
    private Term forAll(Quantifier all, Term then, Assigned before) {
        Place place = all.place();
        Slot index = new Slot(Slot.Kind.BOUND, "index");
        Routine routine = new Routine("\\A", List.of(index));
        Term elements = translator.primitive(Primitive.SEQUENCE_OF, place, all.set());
        Term length = translator.primitive(Primitive.LENGTH, place, elements);
        Term following = translator.primitive(Primitive.PLUS, place, Term.read(index), translator.number(1));
        Term conjunct = Term.let(
                all.slot(),
                translator.primitive(Primitive.APPLY, place, elements, Term.read(index)),
                generate(all.body(), Term.strictCall(routine, List.of(following), place), before.then(effectOf(all))));
        Term isLeft = translator.primitive(Primitive.AT_MOST, place, Term.read(index), length);
        routine.finish(Term.ifThenElse(isLeft, conjunct, then, place));
        return Term.strictCall(routine, List.of(translator.number(1)), place);
    }

    /** There is one routine for each continuation, so the recursive use must be the last conjunct that is left. */
    private Term recursion(Recursion recursion, Term then, Assigned before) {
        Meaning.Invocation call = recursion.unfolding().call;
        Actions actions = recursion.unfolding().actions;
        List<Object> key = Calls.identity(call, actions.where());
        key.add(then);
        Routine routine = recursions.get(key);
        if (routine == null) {
            if (++depth > DEEPEST_RECURSION) {
                throw Failure.unsupported("a recursive action with a conjunct after its use of itself")
                        .at(call.place);
            }
            Calls.Signature signature = Calls.newSignature(call, actions.where());
            routine = signature.routine;
            recursions.put(key, routine);
            Assigned any =
                    new Assigned(Set.of(), before.then(effectOf(recursion)).perhaps());
            routine.finish(generate(actions.of(Calls.body(call, signature)), then, any));
            depth--;
        }
        return Term.call(routine, translator.calls.arguments(call, actions.where()), call.place);
    }

    private boolean isTest(Action action, Assigned before) {
        boolean repeats =
                translator.repeatsSteps && variables != null && !before.surely().containsAll(variables);
        return before.surely().containsAll(effectOf(action).perhaps()) && !(repeats && hasAlternatives(action));
    }

    private static boolean hasAlternatives(Action action) {
        return action instanceof Or
                || (action instanceof Quantifier each && each.isExists())
                || action.parts().stream().anyMatch(Generator::hasAlternatives);
    }

    /** What an action assigns if nothing has a value yet. */
    private Assigned effectOf(Action action) {
        Assigned known = effects.get(action);
        if (known != null) {
            return known;
        }
        List<Assigned> parts = action.parts().stream().map(this::effectOf).toList();
        Assigned effect = switch (action) {
            case Assign assign -> new Assigned(Set.of(assign.variable()), Set.of(assign.variable()));
            case Pick pick -> new Assigned(Set.of(pick.variable()), Set.of(pick.variable()));
            case Or _, If _ -> parts.stream().reduce(Assigned::or).orElse(Assigned.NOTHING);
            case Quantifier all when !all.isExists() -> parts.getFirst().or(Assigned.NOTHING);
            case Recursion recursion ->
                new Assigned(Set.of(), Set.copyOf(recursion.unfolding().actions.target().slots));
            default -> parts.stream().reduce(Assigned.NOTHING, Assigned::then);
        };
        effects.put(action, effect);
        return effect;
    }

    /** An action that assigns nothing new, as a formula. */
    Term test(Action action, Assigned before) {
        boolean isStrict = variables != null && !before.perhaps().containsAll(variables);
        List<Term> parts = new ArrayList<>();
        action.parts().forEach(part -> parts.add(test(part, before)));
        return switch (action) {
            case Test(Term formula) -> formula;
            case Assign(Slot x, Term value, Place place) ->
                translator.primitive(Primitive.EQUAL, place, Term.read(x, place), value);
            case Pick pick -> pick.test();
            case And and -> Term.and(parts, and.place());
            case Or or -> isStrict ? strictOr(parts, or.place()) : Term.or(parts, or.place());
            case If choice -> Term.ifThenElse(choice.condition(), parts.get(0), parts.get(1), choice.place());
            case Quantifier each ->
                each.isExists()
                        ? Term.some(each.slot(), each.set(), parts.getFirst(), isStrict, each.place())
                        : Term.all(each.slot(), each.set(), parts.getFirst(), each.place());
            case Named _ -> parts.getFirst();
            case Recursion recursion -> recursion.test();
            case Composition _ ->
                Translator.unsupported("a composition that assigns nothing", List.of(), Place.NOWHERE);
        };
    }

    private Term strictOr(List<Term> disjuncts, Place place) {
        if (disjuncts.size() == 1) {
            return Term.or(disjuncts, place);
        }
        int middle = disjuncts.size() / 2;
        return translator.primitive(
                Primitive.EITHER,
                place,
                strictOr(disjuncts.subList(0, middle), place),
                strictOr(disjuncts.subList(middle, disjuncts.size()), place));
    }

    /** If a test holds, all actions in it take part in the step. */
    private Term covered(Action test, Term then) {
        Term term = then;
        for (Action part : coverage == null ? List.<Action>of() : test.parts()) {
            term = covered(part, term);
        }
        return coverage != null && test instanceof Named named ? coverage.noting(named, term) : term;
    }
}
