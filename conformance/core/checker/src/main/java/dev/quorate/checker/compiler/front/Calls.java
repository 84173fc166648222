package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Routine;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.front.Meaning.Operator;
import dev.quorate.checker.compiler.syntax.Definition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Translates the use of a definition. A constant is computed once. A recursive operator becomes a routine, and so does
 * a large one from its second use on. All others are inlined.
 */
final class Calls {
    /** The number of expressions above which an inlined operator is large. */
    private static final int LARGE = 600;

    private final Translator translator;
    private final Set<Definition> large = new HashSet<>();
    private final Map<List<Object>, Signature> routines = new HashMap<>();

    /** The bodies of constant definitions. Empty if one cannot be computed; that is only an error if it is needed. */
    private final Map<Closure, OptionalInt> constants = new HashMap<>();

    /** A routine. It gets the values of its arguments in one state, which is wrong if it reads them in another. */
    static final class Signature {
        final Routine routine;
        final Where where;
        final Set<Where> others = new HashSet<>();

        Signature(Routine routine, Where where) {
            this.routine = routine;
            this.where = where;
        }

        Term read(Slot parameter, Where at) {
            if (!at.equals(where)) {
                others.add(at);
            }
            return Term.read(parameter);
        }
    }

    Calls(Translator translator) {
        this.translator = translator;
    }

    /** Whether uses of its definition should not be inlined any more. */
    boolean isRoutine(Invocation call) {
        return call.isRecursive || large.contains(call.definition);
    }

    Term value(Invocation call, Where where) {
        Definition definition = call.definition;
        if (call.arguments.isEmpty() && !call.isRecursive) {
            return withoutArguments(call, where);
        } else if (isRoutine(call)) {
            Signature signature = signature(call, where);
            List<Term> arguments = arguments(call, where);
            if (call.isRecursive) {
                return takesValues(call, signature)
                        ? Term.call(signature.routine, arguments, call.place)
                        : Translator.unsupported("a recursion that primes its argument", List.of(), call.place);
            } else if (signature.others.isEmpty() && arguments.stream().noneMatch(Calls::needsItsName)) {
                return Term.call(signature.routine, arguments, call.place);
            }
        }
        int before = translator.work;
        Term inlined = translator.value(call.body(), where);
        if (translator.work - before > LARGE && call.arguments.stream().noneMatch(Operator.class::isInstance)) {
            large.add(definition);
        }
        return inlined;
    }

    private static boolean needsItsName(Term argument) {
        return argument.reads().has(Slot.Kind.MARK);
    }

    private Term withoutArguments(Invocation call, Where where) {
        Closure body = call.body();
        OptionalInt constant = constants.get(body);
        if (constant != null && constant.isPresent()) {
            return Term.constant(constant.getAsInt());
        }
        Term term = translator.value(body, where);
        Definition definition = call.definition;
        if (definition.isLocal()) {
            return translator.once(term, body.scope, where, true);
        } else if (constant == null && !definition.free().intersects(translator.modules.allVariables())) {
            constants.put(body, translator.constant(term));
            return withoutArguments(call, where);
        }
        // Each use has its own effect.
        return term.hasEffect() ? translator.value(call.bodyWith(List.of(), call.caller.anchor), where) : term;
    }

    /** Whether each argument has the same value wherever the routine reads it. */
    private boolean takesValues(Invocation call, Signature signature) {
        for (Where other : List.copyOf(signature.others)) {
            List<Term> here = arguments(call, signature.where);
            List<Term> there = arguments(call, other);
            for (int i = 0; i < here.size(); i++) {
                if (!here.get(i).reads().slots().equals(there.get(i).reads().slots())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** The arguments that are no operators. */
    List<Term> arguments(Invocation call, Where where) {
        List<Term> terms = new ArrayList<>();
        for (Meaning argument : call.arguments) {
            if (!(argument instanceof Operator)) {
                terms.add(translator.value(argument, where));
            }
        }
        return terms;
    }

    /** A definition has one routine for each choice of operator arguments. */
    static List<Object> identity(Invocation call, Where where) {
        List<Object> key = new ArrayList<>(List.of(call.definition, call.home, where));
        for (Meaning argument : call.arguments) {
            if (argument instanceof Operator operator) {
                key.addAll(List.of(operator.symbol, operator.scope));
            }
        }
        return key;
    }

    private Signature signature(Invocation call, Where where) {
        List<Object> key = identity(call, where);
        Signature signature = routines.get(key);
        if (signature == null) {
            signature = newSignature(call, where);
            routines.put(key, signature);
            signature.routine.finish(translator.value(body(call, signature), where));
        }
        return signature;
    }

    static Signature newSignature(Invocation call, Where where) {
        List<Slot> parameters = new ArrayList<>();
        for (int i = 0; i < call.arguments.size(); i++) {
            if (!(call.arguments.get(i) instanceof Operator)) {
                parameters.add(new Slot(
                        Slot.Kind.ARGUMENT, call.definition.parameters().get(i).name()));
            }
        }
        // Each call must bind something, so that effects happen again.
        if (parameters.isEmpty()) {
            parameters.add(new Slot(Slot.Kind.ARGUMENT, call.definition.name()));
        }
        return new Signature(new Routine(call.definition.name(), parameters), where);
    }

    /** The body of a definition, with the parameters of a routine. */
    static Closure body(Invocation call, Signature signature) {
        List<Slot> parameters = signature.routine.parameters();
        List<Meaning> meanings = new ArrayList<>();
        int next = 0;
        for (Meaning argument : call.arguments) {
            meanings.add(
                    argument instanceof Operator ? argument : new Meaning.Parameter(parameters.get(next++), signature));
        }
        return call.bodyWith(meanings, parameters.getFirst());
    }
}
