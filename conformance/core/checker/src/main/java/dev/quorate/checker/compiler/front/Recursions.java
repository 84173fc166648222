package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Symbol;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Finds out whether a replacement uses itself. {@code F <- G} makes G recursive if G uses F, and SANY cannot know. */
final class Recursions {
    private final Bindings bindings;
    private final Definition replacement;
    private final Set<Symbol> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private Recursions(Bindings bindings, Definition replacement) {
        this.bindings = bindings;
        this.replacement = replacement;
    }

    static boolean usesItself(Definition replacement, Bindings bindings) {
        return new Recursions(bindings, replacement).isUsedIn(replacement.body());
    }

    private boolean isUsedIn(Expression expression) {
        return switch (expression) {
            case Expression.Application use ->
                isUsedBy(use.operator()) || use.arguments().stream().anyMatch(this::isUsedIn);
            case Expression.OperatorArgument(Symbol operator) -> isUsedBy(operator);
            case Expression.Binder binder ->
                isUsedIn(binder.body()) || binder.bounds().stream().anyMatch(bound -> isUsedIn(bound.set()));
            case Expression.Let let -> isUsedIn(let.body());
            case Expression.Instance instance ->
                isUsedIn(instance.body())
                        || instance.substitutions().stream().anyMatch(each -> isUsedIn(each.replacement()));
            case Expression.Except except ->
                isUsedIn(except.base())
                        || isUsedIn(except.value())
                        || except.path().stream().anyMatch(this::isUsedIn);
            case Expression.Literal _, Expression.Unusable _ -> false;
        };
    }

    private boolean isUsedBy(Symbol symbol) {
        if (!seen.add(symbol)) {
            return false;
        }
        return switch (bindings.of(symbol)) {
            case Bindings.Other(Symbol other) -> other.equals(replacement) || isUsedBy(other);
            case null -> symbol instanceof Definition definition && isUsedIn(definition.body());
            default -> false;
        };
    }
}
