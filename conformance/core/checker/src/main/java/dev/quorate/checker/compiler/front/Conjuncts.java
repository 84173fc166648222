package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Printer;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.tlc.TimeLimit;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the conjunct that makes a formula false, through definitions, quantifiers, implications and IFs. */
public final class Conjuncts {

    private static final long STACK_BYTES = 16 << 20;

    private final Spec spec;
    private final Translator translator;
    private final int[] now;
    private final int @Nullable [] next;
    private final int level;

    /**
     * A false conjunct.
     *
     * @param within the definitions and bound names around it, from the outside in
     * @param passed how many conjuncts came before it. Of several disjuncts, the one that got furthest is blamed
     * @param hasRivals whether it was chosen among several disjuncts
     */
    public record Culprit(Place place, List<String> within, int passed, boolean hasRivals) {
        @Override
        public String toString() {
            return "this conjunct is false, in " + String.join(" > ", within)
                    + (hasRivals ? ", the closest of several disjuncts" : "");
        }

        Culprit in(String outer) {
            return new Culprit(
                    place, Stream.concat(Stream.of(outer), within.stream()).toList(), passed, hasRivals);
        }
    }

    /** @param next without it, only the conjuncts without primes can be blamed */
    public Conjuncts(Spec spec, int[] now, int @Nullable [] next, int level) {
        this.spec = spec;
        this.now = now;
        this.next = next;
        this.level = level;
        translator = spec.translator;
    }

    /** The culprit in a definition; empty if it is not known to be false. */
    public Optional<Culprit> in(String definition, List<Term> arguments) {
        return inTime(() -> in(spec.meaning(definition, arguments)));
    }

    /** The same for the next-state relation. */
    public Optional<Culprit> inNext() {
        return inTime(() -> new Behaviours(spec).nextFormula().flatMap(this::in));
    }

    /** It evaluates what no search does, such as a conjunct behind a false guard. That need not end. */
    private static Optional<Culprit> inTime(Supplier<Optional<Culprit>> search) {
        return TimeLimit.within(Optional.of(Duration.ofSeconds(10)), STACK_BYTES, search, Optional::empty);
    }

    private Optional<Culprit> in(Meaning formula) {
        Term term = translator.value(formula, spec.step);
        OptionalInt value = valueOf(term);
        if (value.orElse(Values.FALSE) != Values.FALSE) {
            return Optional.empty();
        }
        Place place = placeOf(formula);
        return inside(formula, term)
                .or(() -> Optional.of(new Culprit(place, List.of(), 0, false))
                        .filter(_ -> value.isPresent() && !place.equals(Place.NOWHERE)));
    }

    /** Of a predicate, all disjuncts are equally to blame. Of an action, one was probably meant. */
    private Optional<Culprit> inside(Meaning formula, Term term) {
        boolean isTemporal = term.reads().has(Slot.TEMPORAL);
        boolean isAction = !isTemporal && term.reads().has(Slot.Kind.NEXT);
        if (formula instanceof Invocation call) {
            return call.isRecursive ? Optional.empty() : in(call.body()).map(found -> found.in(nameOf(call)));
        } else if (formula instanceof Closure closure
                && closure.expression instanceof Binder binder
                && Binders.isQuantifier(binder)) {
            return isAction || !isExists(binder)
                    ? instances(binder, Binders.loops(binder), closure.scope)
                    : Optional.empty();
        } else if (!(formula instanceof Form form)) {
            return Optional.ofNullable(translator.unfolder.step(formula, spec.step))
                    .flatMap(this::in);
        } else {
            return switch (form.name) {
                case "$ConjList", "\\land" ->
                    first(form.arguments.stream()
                            // Beside a temporal conjunct, a predicate is only about the initial state.
                            .filter(part -> !isTemporal
                                    || level == 1
                                    || translator.value(part, spec.step).reads().has(Slot.TEMPORAL))
                            .toList());
                case "$DisjList", "\\lor" ->
                    isAction ? furthest(form.arguments.stream().map(this::in)) : Optional.empty();
                case "$Nop", "[]" -> in(form.argument(0));
                case "$SquareAct" -> valueOf(form).isEmpty() ? Optional.empty() : in(form.argument(0));
                case "=>", "$IfThenElse" ->
                    valueOf(form.argument(0)).stream()
                            .map(condition -> condition == Values.TRUE ? 1 : 2)
                            .filter(arm -> arm < form.arguments.size() && !isTemporal)
                            .mapToObj(form::argument)
                            .findFirst()
                            .flatMap(this::in);
                default -> Optional.empty();
            };
        }
    }

    /** If all that they say about the next state holds, these conjuncts are far more likely to be meant than others. */
    private Optional<Culprit> first(List<Meaning> conjuncts) {
        List<Term> effects = conjuncts.stream()
                .map(part -> translator.value(part, spec.step))
                .filter(term -> term.reads().has(Slot.Kind.NEXT))
                .toList();
        int bonus = !effects.isEmpty()
                        && effects.stream().allMatch(effect -> valueOf(effect).equals(OptionalInt.of(Values.TRUE)))
                ? 1000
                : 0;
        return IntStream.range(0, conjuncts.size())
                .boxed()
                .flatMap(i -> in(conjuncts.get(i))
                        .map(found -> new Culprit(found.place, found.within, found.passed + i + bonus, found.hasRivals))
                        .stream())
                .findFirst();
    }

    /** Empty if one of the alternatives may hold. */
    private static Optional<Culprit> furthest(Stream<Optional<Culprit>> alternatives) {
        List<Optional<Culprit>> all = alternatives.toList();
        return all.contains(Optional.empty())
                ? Optional.empty()
                : all.stream()
                        .flatMap(Optional::stream)
                        .max(Comparator.comparingInt(Culprit::passed))
                        .map(best ->
                                new Culprit(best.place, best.within, best.passed, best.hasRivals || all.size() > 1));
    }

    private Optional<Culprit> instances(Binder binder, List<Bound> bounds, Scope scope) {
        if (bounds.isEmpty()) {
            return in(new Closure(binder.body(), scope));
        }
        Bound bound = bounds.getFirst();
        String names =
                String.join(", ", bound.names().stream().map(Symbol.Name::name).toList());
        Stream<Optional<Culprit>> all = valueOf(new Closure(bound.set(), scope)).stream()
                .flatMap(set -> Arrays.stream(Listing.elements(spec.values(), set)))
                .mapToObj(element -> instances(
                                binder,
                                bounds.subList(1, bounds.size()),
                                translator.binders.bind(bound, Term.constant(element), scope, binder.place()))
                        .map(found -> isExists(binder)
                                ? found
                                : found.in(names + " = " + Printer.briefly(spec.values(), element))));
        return isExists(binder) ? furthest(all) : all.flatMap(Optional::stream).findFirst();
    }

    private static boolean isExists(Binder quantifier) {
        return quantifier.form().equals("$BoundedExists");
    }

    private String nameOf(Invocation call) {
        List<String> arguments = call.arguments.stream()
                .map(argument -> argument instanceof Meaning.Operator ? OptionalInt.empty() : valueOf(argument))
                .map(value -> value.isPresent() ? Printer.briefly(spec.values(), value.getAsInt()) : "…")
                .toList();
        return call.definition.name() + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")");
    }

    private static Place placeOf(Meaning formula) {
        return switch (formula) {
            case Form form -> form.place;
            case Invocation call -> call.place;
            case Meaning.Variable variable -> variable.place;
            case Closure closure when closure.expression instanceof Binder binder -> binder.place();
            default -> Place.NOWHERE;
        };
    }

    private OptionalInt valueOf(Meaning expression) {
        return valueOf(translator.value(expression, spec.step));
    }

    /** Empty if it is temporal, needs a next state that is not known, or has no value. */
    private OptionalInt valueOf(Term term) {
        TimeLimit.check();
        if (term.reads().has(Slot.TEMPORAL) || (next == null && term.reads().has(Slot.Kind.NEXT))) {
            return OptionalInt.empty();
        }
        try {
            Machine machine = spec.program(List.of(term), Program.Mode.TIERED).newMachine(spec.values());
            machine.setState(now, 0, level);
            machine.setNext(next == null ? now : next, 0, Variables.ALL);
            return OptionalInt.of(machine.run(0));
        } catch (Failure | StackOverflowError e) {
            spec.values().popTo(0);
            return OptionalInt.empty();
        }
    }
}
