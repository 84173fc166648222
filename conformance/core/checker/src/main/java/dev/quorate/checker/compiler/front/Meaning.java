package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Routine;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.syntax.Symbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an expression or a name stands for, before it is translated. TLA+ passes arguments by name: one may be primed,
 * be an action, or be an infinite set that is only asked for an element. So each use looks at the meaning itself.
 */
abstract sealed class Meaning {
    /** Its translations so far. All uses share them. */
    final Map<Where, Term> terms = new HashMap<>(2);

    /** A value, such as that of a bound name. */
    static final class Known extends Meaning {
        final Term term;

        Known(Term term) {
            this.term = term;
        }
    }

    /** An expression in its scope. */
    static final class Closure extends Meaning {
        final Expression expression;
        final Scope scope;

        /** If it is a recursive function. */
        final Map<Where, Routine> routines = new HashMap<>(0);

        /** What one step of the {@link Unfolder} leads to, once that is known. */
        @Nullable
        Meaning unfolded;

        Closure(Expression expression, Scope scope) {
            this.expression = expression;
            this.scope = scope;
        }
    }

    /** A variable of the root module. */
    static final class Variable extends Meaning {
        final int index;
        final Place place;

        Variable(int index, Place place) {
            this.index = index;
            this.place = place;
        }
    }

    /** A variable of an instantiated module. An ENABLED in that module primes the variable, and not its replacement. */
    static final class InstanceVariable extends Meaning {
        final Symbol.Name name;
        final Meaning replacement;

        InstanceVariable(Symbol.Name name, Meaning replacement) {
            this.name = name;
            this.replacement = replacement;
        }
    }

    /** A parameter of a routine, which gets a value. */
    static final class Parameter extends Meaning {
        final Slot slot;
        final Calls.Signature signature;

        Parameter(Slot slot, Calls.Signature signature) {
            this.slot = slot;
            this.signature = signature;
        }
    }

    /** An operator that is passed as an argument. */
    static final class Operator extends Meaning {
        final Symbol symbol;
        final Scope scope;

        Operator(Symbol symbol, Scope scope) {
            this.symbol = symbol;
            this.scope = scope;
        }
    }

    /** An application of an operator of the language, or of one that we have in Java. */
    static final class Form extends Meaning {
        final String name;
        final List<Meaning> arguments;
        final Place place;

        /** Where it is written. */
        final Scope scope;

        Form(String name, List<Meaning> arguments, Place place, Scope scope) {
            this.name = name;
            this.arguments = arguments;
            this.place = place;
            this.scope = scope;
        }

        Meaning argument(int index) {
            return arguments.get(index);
        }

        /** Another form in the same place. */
        Form with(String other, Meaning... others) {
            return new Form(other, List.of(others), place, scope);
        }
    }

    /** An application of a definition. */
    static final class Invocation extends Meaning {
        final Definition definition;
        final boolean isRecursive;

        /** The scope that binds the free names of the definition. */
        final Scope home;

        final List<Meaning> arguments;
        final Place place;
        final Scope caller;
        private @Nullable Closure body;

        Invocation(
                Definition definition,
                boolean isRecursive,
                Scope home,
                List<Meaning> arguments,
                Place place,
                Scope caller) {
            this.definition = definition;
            this.isRecursive = isRecursive;
            this.home = home;
            this.arguments = arguments;
            this.place = place;
            this.caller = caller;
        }

        /** The inlined body. All uses of a definition without parameters share it. */
        Closure body() {
            if (body == null) {
                body = arguments.isEmpty() ? home.bodyOf(definition) : bodyWith(arguments, caller.anchor);
            }
            return body;
        }

        Closure bodyWith(List<Meaning> meanings, @Nullable Slot anchor) {
            Scope scope = home.anchoredAt(anchor);
            for (int i = 0; i < meanings.size(); i++) {
                scope = scope.with(definition.parameters().get(i), meanings.get(i));
            }
            return new Closure(definition.body(), scope);
        }
    }
}
