package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An expression of the core language; {@link Op} lists the forms. Terms never change, and share their parts: an
 * argument that is used twice is one term. It is the {@link Plan} that keeps it from being evaluated twice.
 */
public final class Term {
    public static final Term TRUE = constant(Values.TRUE);
    public static final Term FALSE = constant(Values.FALSE);
    public static final Term EMIT = emit(0);

    /** A longer conjunction or disjunction is nested, so that it can be split into methods. */
    private static final int WIDEST = 12;

    final Op op;

    /** The value of a constant, or the number of an action. */
    final int number;

    /** A {@link Primitive}, a {@link Host} or a {@link Routine}. */
    final @Nullable Object target;

    /** Those that it binds, or else those that it reads itself. */
    final List<Slot> slots;

    final List<Term> operands;
    final Place place;
    private Reads reads;

    Term(Op op, int number, @Nullable Object target, List<Slot> slots, List<Term> operands, Place place) {
        this.op = op;
        this.number = number;
        this.target = target;
        this.slots = slots;
        this.operands = operands;
        this.place = place;
        Reads all = target instanceof Routine routine ? Reads.of(routine.self) : Reads.NOTHING;
        for (int i = 0; i < operands.size(); i++) {
            Reads part = operands.get(i).reads();
            all = all.with(op.binds() && i == operands.size() - 1 ? part.without(slots) : part);
        }
        for (Slot slot : op.binds() ? List.<Slot>of() : slots) {
            all = all.with(Reads.of(slot));
        }
        // Below an ENABLED, what is assigned stays inside.
        reads = op == Op.FRESH && number == 0 ? all.without(List.of(Slot.ASSIGNS)) : all;
    }

    private static Term of(Op op, List<Slot> slots, Place place, Term... operands) {
        return new Term(op, 0, null, slots, List.of(operands), place);
    }

    public Reads reads() {
        reads = reads.resolved();
        return reads;
    }

    public boolean isConstant() {
        return op == Op.CONSTANT;
    }

    public boolean is(int value) {
        return isConstant() && number == value;
    }

    /** The value of a constant. */
    public int value() {
        return number;
    }

    /** Whether it is a constant or a slot. */
    public boolean isLeaf() {
        return op == Op.CONSTANT || op == Op.READ;
    }

    /** Whether it does more than compute a value. */
    public boolean hasEffect() {
        Reads all = reads();
        return all.has(Slot.PRINTS) || all.has(Slot.RANDOM) || all.has(Slot.FOREIGN) || all.has(Slot.STATEFUL);
    }

    public Place place() {
        return place;
    }

    public static Term constant(int value) {
        return new Term(Op.CONSTANT, value, null, List.of(), List.of(), Place.NOWHERE);
    }

    public static Term read(Slot slot) {
        return read(slot, Place.NOWHERE);
    }

    public static Term read(Slot slot, Place place) {
        return of(Op.READ, List.of(slot), place);
    }

    public static Term isEmpty(Slot slot) {
        return of(Op.IS_EMPTY, List.of(slot), Place.NOWHERE);
    }

    public static Term primitive(Primitive primitive, Place place, Term... operands) {
        return new Term(Op.PRIMITIVE, 0, primitive, List.of(), List.of(operands), place);
    }

    /**
     * A call of Java code.
     *
     * @param marks what it does besides computing a value from its operands
     */
    public static Term host(Host host, List<Slot> marks, List<Term> operands, Place place) {
        return new Term(Op.HOST, 0, host, marks, operands, place);
    }

    public static Term ifThenElse(Term condition, Term then, Term otherwise, Place place) {
        if (condition.is(Values.TRUE) || condition.is(Values.FALSE)) {
            return condition.is(Values.TRUE) ? then : otherwise;
        }
        return of(Op.IF, List.of(), place, condition, then, otherwise);
    }

    public static Term not(Term formula, Place place) {
        return ifThenElse(formula, FALSE, TRUE, place);
    }

    public static Term and(List<Term> conjuncts, Place place) {
        return junction(Op.AND, conjuncts, TRUE, FALSE, place);
    }

    public static Term or(List<Term> disjuncts, Place place) {
        return junction(Op.OR, disjuncts, FALSE, TRUE, place);
    }

    private static Term junction(Op op, List<Term> parts, Term neutral, Term decisive, Place place) {
        List<Term> needed = new ArrayList<>();
        for (Term part : parts) {
            if (!part.is(neutral.number)
                    && (needed.isEmpty() || !needed.getLast().is(decisive.number))) {
                needed.add(part);
            }
        }
        if (needed.isEmpty() || needed.getFirst().is(decisive.number)) {
            return needed.isEmpty() ? neutral : decisive;
        } else if (needed.size() == 1 && needed.getFirst().isBoolean()) {
            return needed.getFirst();
        } else if (needed.size() > WIDEST) {
            int middle = needed.size() / 2;
            needed = List.of(
                    junction(op, needed.subList(0, middle), neutral, decisive, place),
                    junction(op, needed.subList(middle, needed.size()), neutral, decisive, place));
        }
        return new Term(op, 0, null, List.of(), needed, place);
    }

    /** Whether its value can only be TRUE or FALSE. */
    boolean isBoolean() {
        return switch (op) {
            case IS_EMPTY, AND, OR, ALL, SOME, ANY, ASSIGN, FRESH, EMIT, COVER -> true;
            case PRIMITIVE -> primitive().isTest();
            default -> is(Values.TRUE) || is(Values.FALSE);
        };
    }

    Primitive primitive() {
        return (Primitive) Objects.requireNonNull(target);
    }

    public static Term let(Slot slot, Term value, Term body) {
        return of(Op.LET, List.of(slot), Place.NOWHERE, value, body);
    }

    public static Term all(Slot slot, Term set, Term body, Place place) {
        return of(Op.ALL, List.of(slot), place, set, body);
    }

    /**
     * Whether the body holds for some element of the set.
     *
     * @param isStrict whether it evaluates the body for all elements
     */
    public static Term some(Slot slot, Term set, Term body, boolean isStrict, Place place) {
        return of(isStrict ? Op.ANY : Op.SOME, List.of(slot), place, set, body);
    }

    public static Term choose(Slot slot, Term set, Term body, Place place) {
        return of(Op.CHOOSE, List.of(slot), place, set, body);
    }

    public static Term filter(Slot slot, Term set, Term body, Place place) {
        return of(Op.FILTER, List.of(slot), place, set, body);
    }

    /**
     * One value from the results of the body for all elements.
     *
     * @param collector takes the results from the stack
     */
    public static Term map(Primitive collector, Slot slot, Term set, Term body, Place place) {
        return new Term(Op.MAP, 0, collector, List.of(slot), List.of(set, body), place);
    }

    public static Term function(Slot slot, Term domain, Term body, Place place) {
        return of(Op.FUNCTION, List.of(slot), place, domain, body);
    }

    public static Term fold(Slot item, Slot result, Term sequence, Term base, Term body, Place place) {
        return of(Op.FOLD, List.of(item, result), place, sequence, base, body);
    }

    /** A call that fails only if an argument does that the routine uses. */
    public static Term call(Routine routine, List<Term> arguments, Place place) {
        List<Term> tried = arguments.stream()
                .map(argument -> argument.mayFail() ? of(Op.TRY, List.of(), Place.NOWHERE, argument) : argument)
                .toList();
        return strictCall(routine, tried, place);
    }

    /** Whether a formula is TRUE. It is not if it fails. */
    public static Term succeeds(Term formula) {
        return primitive(Primitive.IS_SAME, Place.NOWHERE, of(Op.TRY, List.of(), Place.NOWHERE, formula), TRUE);
    }

    /** A call that fails if an argument does. */
    public static Term strictCall(Routine routine, List<Term> arguments, Place place) {
        return new Term(Op.CALL, 0, routine, List.of(), arguments, place);
    }

    /** Whether it is more than a constant, or a slot that always has a value. */
    public boolean mayFail() {
        return !isLeaf() || (op == Op.READ && slots.getFirst().mayBeEmpty());
    }

    /**
     * An effect that happens once for each value of the anchor.
     *
     * @param isNamed whether it is an argument or a LET. Then it is not repeated in a loop, either
     */
    public static Term once(Slot anchor, Term effect, boolean isNamed) {
        if (effect.reads().has(Slot.Kind.OPEN) && (effect.op == Op.IF || effect.op == Op.PRIMITIVE)) {
            // Its value changes with the variables that are being assigned, so only its parts can be kept.
            List<Term> parts = effect.operands.stream()
                    .map(part -> part.hasEffect() ? once(anchor, part, isNamed) : part)
                    .toList();
            return new Term(effect.op, effect.number, effect.target, effect.slots, parts, effect.place);
        }
        return effect.op == Op.ONCE && (!isNamed || effect.number == 1)
                ? effect
                : new Term(Op.ONCE, isNamed ? 1 : 0, null, List.of(anchor), List.of(effect), Place.NOWHERE);
    }

    public static Term assign(Slot variable, Term value, Term then, Place place) {
        return of(Op.ASSIGN, List.of(variable, Slot.ASSIGNS), place, value, then);
    }

    /**
     * An action for which these variables have no values yet.
     *
     * @param assignsOthers whether the action also assigns variables that are not among these
     */
    public static Term fresh(List<Slot> variables, Term action, boolean assignsOthers) {
        return new Term(Op.FRESH, assignsOthers ? 1 : 0, null, variables, List.of(action), Place.NOWHERE);
    }

    /** Reports a successor, as one of the action with this number. */
    public static Term emit(int action) {
        return new Term(Op.EMIT, action, null, List.of(Slot.EMITS), List.of(), Place.NOWHERE);
    }

    public static Term cover(int action, Term body) {
        return new Term(Op.COVER, action, null, List.of(Slot.EMITS), List.of(body), Place.NOWHERE);
    }
}
