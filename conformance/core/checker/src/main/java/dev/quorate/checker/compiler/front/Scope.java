package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.front.Meaning.Closure;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression.Substitution;
import dev.quorate.checker.compiler.syntax.Symbol.Name;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The meanings of parameters, of bound names, and of the constants and variables of instances. Each link has one. */
final class Scope {
    /** The innermost bound slot. An effect happens again when that is bound again. */
    final @Nullable Slot anchor;

    private final @Nullable Scope outer;
    private final @Nullable Name name;
    private final @Nullable Meaning meaning;
    private @Nullable Map<Definition, Closure> bodies;
    private @Nullable IdentityHashMap<List<Substitution>, Scope> instances;

    /** The scope of the root module. */
    Scope() {
        this(null, null, null, null);
    }

    private Scope(@Nullable Scope outer, @Nullable Name name, @Nullable Meaning meaning, @Nullable Slot anchor) {
        this.outer = outer;
        this.name = name;
        this.meaning = meaning;
        this.anchor = anchor;
    }

    /** @param its null for the mark of a LET */
    Scope with(Name another, @Nullable Meaning its) {
        return new Scope(this, another, its, anchor);
    }

    Scope anchoredAt(@Nullable Slot slot) {
        return slot == anchor ? this : new Scope(this, null, null, slot);
    }

    @Nullable
    Meaning find(Name wanted) {
        for (Scope scope = this; scope != null; scope = scope.outer) {
            if (scope.name != null && scope.name.id() == wanted.id()) {
                return scope.meaning;
            }
        }
        return null;
    }

    /** The outermost scope that gives these names their present meanings. Translating there lets uses share a term. */
    Scope home(BitSet names) {
        Scope scope = this;
        while (scope.outer != null && (scope.name == null || !isAmong(scope.name, names))) {
            scope = scope.outer;
        }
        return scope;
    }

    /** An ENABLED binds all variables of its module, also those that only an argument has. */
    private static boolean isAmong(Name name, BitSet names) {
        return names.get(name.id()) || (name.isVariable() && names.get(Definition.BINDS_A_STATE));
    }

    /** This scope, and what some names mean in another one. */
    Scope withAll(BitSet names, Scope other) {
        if (other.outer == null) {
            return this;
        }
        Scope result = withAll(names, other.outer);
        return other.name != null && names.get(other.name.id()) ? result.with(other.name, other.meaning) : result;
    }

    Closure bodyOf(Definition definition) {
        if (bodies == null) {
            bodies = new HashMap<>();
        }
        return bodies.computeIfAbsent(definition, _ -> new Closure(definition.body(), this));
    }

    /** The scope inside an instance whose substitutions belong here. */
    Scope instance(List<Substitution> substitutions, Supplier<Scope> made) {
        if (instances == null) {
            instances = new IdentityHashMap<>();
        }
        return instances.computeIfAbsent(substitutions, _ -> made.get());
    }
}
