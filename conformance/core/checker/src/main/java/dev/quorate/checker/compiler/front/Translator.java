package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Program;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.InstanceVariable;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.front.Meaning.Known;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Expression.Except;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Translates an expression for its value. It never fails for a wrong expression, which may be one that is never
 * evaluated; the term fails when it runs.
 */
final class Translator {
    private static final int DEEPEST = 5000;

    final Values values;
    final Variables variables;
    final Modules modules;
    final Unfolder unfolder;
    final Surroundings surroundings;
    final Map<String, Host> extensions;
    final Binders binders = new Binders(this);
    final Calls calls = new Calls(this);

    /** The number of expressions that were translated. */
    int work;

    /** Whether an action keeps the arm of an IF that a constant condition rules out. */
    boolean keepsAllArms;

    /** Whether a guard that holds in several ways repeats its step. That changes only the number of generated states. */
    boolean repeatsSteps;

    private int depth;

    Translator(
            Modules modules,
            Bindings bindings,
            Values values,
            Surroundings surroundings,
            Map<String, Host> extensions) {
        this.modules = modules;
        this.values = values;
        this.surroundings = surroundings;
        this.extensions = extensions;
        variables = new Variables(
                modules.variables().stream().map(name -> name.name()).toList());
        unfolder = new Unfolder(bindings, modules.variables(), values);
    }

    Term value(Meaning meaning, Where where) {
        Term term = meaning instanceof Known known ? known.term : meaning.terms.get(where);
        if (term == null) {
            work++;
            term = deeper(() -> translate(meaning, where));
            meaning.terms.put(where, term);
        }
        return term;
    }

    /** Ends an expansion that would go on for ever. */
    <T> T deeper(Supplier<T> part) {
        try {
            if (++depth > DEEPEST) {
                throw Unfolder.endless();
            }
            return part.get();
        } finally {
            depth--;
        }
    }

    private Term translate(Meaning meaning, Where where) {
        State now = where.now();
        return switch (meaning) {
            case Known known -> known.term;
            case Closure closure -> once(closure(closure, where), closure.scope, where, false);
            case Meaning.Variable variable ->
                now == null
                        ? failure(
                                variables.names().get(variable.index) + " has no value here: it is primed"
                                        + " outside an action, or stands where a constant is expected",
                                variable.place)
                        : Term.read(now.slots.get(variable.index), variable.place);
            case InstanceVariable variable ->
                now != null && now.quantifies(variable)
                        ? Term.read(now.slotOf(variable))
                        : value(variable.replacement, where);
            case Meaning.Parameter parameter -> parameter.signature.read(parameter.slot, where);
            case Meaning.Operator operator -> failure(operator.symbol.name() + " lacks its arguments", Place.NOWHERE);
            case Form form -> Operators.translate(new Use(this, form, where));
            case Invocation invocation -> calls.value(invocation, where);
        };
    }

    private Term closure(Closure closure, Where where) {
        return switch (closure.expression) {
            case Expression.Literal literal -> Term.constant(Trees.valueOf(values, literal.value()));
            case Expression.Binder binder -> binders.value(closure, binder, where);
            case Except except -> except(except, closure.scope, where, 0, value(except.base(), closure.scope, where));
            case Expression.Unusable(String what, Place place) -> failure("cannot evaluate " + what, place);
            case Expression.OperatorArgument _ -> failure("an operator is no value", Place.NOWHERE);
            default -> {
                Meaning next = Objects.requireNonNull(unfolder.step(closure, where));
                Term term = value(next, where);
                // An argument is evaluated once, however often it is used.
                boolean isArgument = closure.expression instanceof Expression.Application && next instanceof Closure;
                yield isArgument ? once(term, ((Closure) next).scope, where, true) : term;
            }
        };
    }

    Term value(Expression expression, Scope scope, Where where) {
        return value(new Closure(expression, scope), where);
    }

    Term once(Term term, Scope scope, Where where, boolean isNamed) {
        if (!term.hasEffect()) {
            return term;
        }
        boolean isAfterStep = where.now() != null && where.now().level.kind() == Slot.Kind.NEXT;
        return Term.once(scope.anchor != null ? scope.anchor : isAfterStep ? Slot.STEP : Slot.STATE, term, isNamed);
    }

    /** Outside the domain, the function stays as it is, and the new value is not evaluated. */
    private Term except(Except except, Scope scope, Where where, int index, Term function) {
        Place place = except.place();
        Term x = value(except.path().get(index), scope, where);
        Term old = primitive(Primitive.APPLY, place, function, x);
        Term result = index + 1 < except.path().size()
                ? except(except, scope, where, index + 1, old)
                : value(except.value(), scope.with(except.old(), new Known(old)), where);
        Term changed = primitive(Primitive.EXCEPT, place, function, x, result);
        return result.mayFail()
                ? Term.ifThenElse(primitive(Primitive.CAN_CHANGE, place, function, x), changed, function, place)
                : changed;
    }

    /** Computes it at once if the operands are constants, unless that lists a huge set, which a search may never need. */
    Term primitive(Primitive primitive, Place place, Term... operands) {
        int[] constants = new int[operands.length];
        for (int i = 0; i < operands.length; i++) {
            if (!operands[i].isConstant()) {
                return Term.primitive(primitive, place, operands);
            }
            constants[i] = operands[i].value();
        }
        int height = values.height();
        try {
            return Term.constant(Listing.sparingly(values, () -> primitive.apply(values, constants)));
        } catch (Failure | Listing.TooMany e) {
            values.popTo(height);
            return Term.primitive(primitive, place, operands);
        }
    }

    /** The value of a term that reads no slot; empty if it does, or if it fails. */
    OptionalInt constant(Term term) {
        if (!term.reads()
                .areAll(slot -> slot.kind() == Slot.Kind.MARK && slot != Slot.STATEFUL && slot != Slot.TEMPORAL)) {
            return OptionalInt.empty();
        }
        int height = values.height();
        try {
            return OptionalInt.of(Program.evaluate(values, variables, term, Program.Mode.TIERED));
        } catch (Failure | StackOverflowError e) {
            values.popTo(height);
            return OptionalInt.empty();
        }
    }

    Term number(int number) {
        return Term.constant(Numbers.of(values, number));
    }

    Term tuple(List<Term> items, Place place) {
        return table(Numbers.indexes(values, items.size()), items, place);
    }

    Term table(int domain, List<Term> results, Place place) {
        List<Term> operands = new ArrayList<>(List.of(Term.constant(domain)));
        operands.addAll(results);
        return primitive(Primitive.TABLE, place, operands.toArray(Term[]::new));
    }

    /** A term that fails, with the values of these terms in place of {@code %s}. */
    static Term failure(String message, Place place, Term... shown) {
        Host fail = (values, arguments) -> {
            throw arguments.length == 0 ? Failure.error(message) : values.failure(message, arguments);
        };
        return Term.host(fail, List.of(), List.of(shown), place);
    }

    static Term unsupported(String what, List<Slot> marks, Place place) {
        Host fail = (_, _) -> {
            throw Failure.unsupported(what);
        };
        return Term.host(fail, marks, List.of(), place);
    }
}
