package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.front.Meaning.Form;
import dev.quorate.checker.compiler.front.Meaning.InstanceVariable;
import dev.quorate.checker.compiler.front.Meaning.Invocation;
import dev.quorate.checker.compiler.front.Meaning.Known;
import dev.quorate.checker.compiler.front.Meaning.Operator;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Expression.Application;
import dev.quorate.checker.compiler.syntax.Expression.Instance;
import dev.quorate.checker.compiler.syntax.Expression.Substitution;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.compiler.syntax.Symbol.Name;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Looks through names, definitions, LET and INSTANCE, to what an expression is made of. */
final class Unfolder {
    /** Only a configuration can make a definition stand for itself. */
    private static final int MOST_STEPS = 10_000;

    final Scope root = new Scope();
    private final Bindings bindings;
    private final List<Name> variables;
    private final Values values;

    Unfolder(Bindings bindings, List<Name> variables, Values values) {
        this.bindings = bindings;
        this.variables = variables;
        this.values = values;
    }

    /** Takes all steps, but for those into a recursive operator. */
    Meaning unfold(Meaning meaning, Where where) {
        Meaning last = meaning;
        for (int steps = 0; steps < MOST_STEPS; steps++) {
            Meaning next = last instanceof Invocation call && call.isRecursive ? null : step(last, where);
            if (next == null) {
                return last;
            }
            last = next;
        }
        throw endless();
    }

    static Failure endless() {
        return Failure.unsupported("an operator whose expansion does not end. A replacement may use what it replaces,"
                + " or a recursion may pass ever new operators or actions");
    }

    /** Unfolds a meaning by one level. Returns null if it cannot be unfolded. */
    @Nullable
    Meaning step(Meaning meaning, Where where) {
        return switch (meaning) {
            case Closure closure -> {
                if (closure.unfolded == null) {
                    closure.unfolded = step(closure.expression, closure.scope);
                }
                yield closure.unfolded;
            }
            case Invocation invocation -> invocation.body();
            case InstanceVariable variable ->
                where.now() != null && where.now().quantifies(variable) ? null : variable.replacement;
            case Form form when form.name.equals("$Nop") -> form.argument(0);
            default -> null;
        };
    }

    private @Nullable Meaning step(Expression expression, Scope scope) {
        return switch (expression) {
            case Expression.Let(Name mark, Expression body) -> new Closure(body, scope.with(mark, null));
            case Instance instance -> new Closure(instance.body(), inside(instance, scope));
            case Application(Symbol operator, List<Expression> arguments, Place place) -> {
                List<Meaning> meanings = new ArrayList<>(arguments.size());
                for (Expression argument : arguments) {
                    meanings.add(meaningOf(argument, scope));
                }
                yield apply(operator, scope, meanings, place, scope);
            }
            default -> null;
        };
    }

    private Meaning meaningOf(Expression argument, Scope scope) {
        if (!(argument instanceof Expression.OperatorArgument(Symbol symbol))) {
            return new Closure(argument, scope);
        }
        Meaning passed = symbol instanceof Name name ? scope.find(name) : null;
        if (passed != null) {
            return passed;
        }
        return new Operator(symbol, symbol instanceof Definition definition ? scope.home(definition.free()) : root);
    }

    /** All definitions of an instance share one scope, and so the translations of what they use. */
    private Scope inside(Instance instance, Scope scope) {
        BitSet used = new BitSet();
        BitSet others = Definition.freeIn(instance.body());
        for (Substitution substitution : instance.substitutions()) {
            used.or(Definition.freeIn(substitution.replacement()));
            others.clear(substitution.name().id());
        }
        if (others.get(Definition.BINDS_A_STATE)) {
            used.set(Definition.BINDS_A_STATE);
        }
        Scope home = scope.home(used);
        Supplier<Scope> substituted = () -> {
            Scope made = home;
            for (Substitution each : instance.substitutions()) {
                Meaning replacement = meaningOf(each.replacement(), home);
                Name name = each.name();
                made = made.with(name, name.isVariable() ? new InstanceVariable(name, replacement) : replacement);
            }
            return made;
        };
        // In I!Can(I!A), an ENABLED in Can must not take the variables of the argument for its own.
        boolean isPrivate = others.get(Definition.BINDS_A_STATE) && others.cardinality() > 1;
        Scope inside = isPrivate ? substituted.get() : home.instance(instance.substitutions(), substituted);
        return inside.withAll(others, scope).anchoredAt(scope.anchor);
    }

    /** Applies an operator that was passed as an argument. */
    Meaning apply(Meaning operator, List<Meaning> arguments, Place place, Scope caller) {
        return operator instanceof Operator passed
                ? apply(passed.symbol, passed.scope, arguments, place, caller)
                : operator;
    }

    /** Applies a constant, a variable or a definition of the root module. */
    Meaning apply(Symbol symbol, List<Meaning> arguments) {
        return apply(symbol, root, arguments, symbol instanceof Definition it ? it.place() : Place.NOWHERE, root);
    }

    private Meaning apply(Symbol symbol, Scope scope, List<Meaning> arguments, Place place, Scope caller) {
        Meaning meaning = symbol instanceof Name name ? scope.find(name) : null;
        if (meaning != null) {
            return apply(meaning, arguments, place, caller);
        }
        return switch (bindings.of(symbol)) {
            case Bindings.Other(Symbol other) -> {
                // The parameters of an instance come first.
                List<Meaning> own = arguments.subList(arguments.size() - Bindings.arity(other), arguments.size());
                yield other instanceof Definition definition && bindings.of(other) instanceof Bindings.Other
                        ? invocation(definition, root, own, place, caller)
                        : apply(other, root, own, place, caller);
            }
            case Bindings.Native(String name, int arity) ->
                new Form(name, arguments.subList(arguments.size() - arity, arguments.size()), place, caller);
            case Bindings.Table table -> lookUp(table.results(), arguments, place, caller);
            case null ->
                switch (symbol) {
                    case Symbol.Builtin(String name) -> new Form(name, arguments, place, caller);
                    case Definition definition ->
                        invocation(definition, scope.home(definition.free()), arguments, place, caller);
                    case Name name
                    when variables.contains(name) -> new Meaning.Variable(variables.indexOf(name), place);
                    case Name name ->
                        new Closure(new Expression.Unusable(name.name() + " outside its scope", place), root);
                };
        };
    }

    private Invocation invocation(
            Definition definition, Scope home, List<Meaning> arguments, Place place, Scope caller) {
        return new Invocation(definition, bindings.isRecursive(definition), home, arguments, place, caller);
    }

    private Meaning lookUp(Map<List<Value>, Value> results, List<Meaning> arguments, Place place, Scope caller) {
        Value plain = results.get(List.of());
        if (plain != null) {
            return new Known(Term.constant(Trees.valueOf(values, plain)));
        }
        Map<Value, Value> table = new HashMap<>();
        results.forEach((key, result) -> table.put(Value.sequence(key), result));
        Meaning function = new Known(Term.constant(Trees.valueOf(values, Value.function(table))));
        return new Form("$FcnApply", List.of(function, new Form("$Tuple", arguments, place, caller)), place, caller);
    }
}
