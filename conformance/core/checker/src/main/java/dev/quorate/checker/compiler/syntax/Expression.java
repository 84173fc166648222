package dev.quorate.checker.compiler.syntax;

import dev.quorate.checker.compiler.syntax.Symbol.Name;
import dev.quorate.checker.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An expression of TLA+. */
public sealed interface Expression {
    record Literal(Value value) implements Expression {}

    /** An operator with its arguments. A record has its names and values in turn, a CASE its conditions and results. */
    record Application(Symbol operator, List<Expression> arguments, Place place) implements Expression {}

    /** An operator that is passed to another one. A LAMBDA is a definition, too. */
    record OperatorArgument(Symbol operator) implements Expression {}

    /**
     * A quantifier, a CHOOSE, or the constructor of a set or a function.
     *
     * @param form SANY's name for it, such as {@code $BoundedExists}
     * @param self the name by which a recursive function calls itself
     */
    record Binder(
            String form,
            List<Bound> bounds,
            Expression body,
            @Nullable Name self,
            Place place) implements Expression {}

    /** {@code x \in S}, or {@code <<x, y>> \in S}. */
    record Bound(List<Name> names, boolean isTuple, Expression set) {}

    /**
     * A LET.
     *
     * @param mark is free in the definitions of this LET, which are found through their uses
     */
    record Let(Name mark, Expression body) implements Expression {}

    /** An expression of an instantiated module. All definitions of one instance share their list. */
    record Instance(List<Substitution> substitutions, Expression body) implements Expression {}

    record Substitution(Name name, Expression replacement) {}

    /** {@code [base EXCEPT !path = value]}, in which {@code old} is {@code @}. */
    record Except(Expression base, List<Expression> path, Name old, Expression value, Place place)
            implements Expression {}

    /** Something that no model checker can evaluate, such as a real number. */
    record Unusable(String what, Place place) implements Expression {}
}
