package dev.quorate.checker.compiler.syntax;

/** What an expression can refer to. Each declaration has its own symbol, so no name hides another. */
public sealed interface Symbol permits Symbol.Builtin, Symbol.Name, Definition {
    String name();

    /** An operator of the language, under SANY's name for it, such as {@code \in} or {@code $IfThenElse}. */
    record Builtin(String name) implements Symbol {}

    /**
     * A constant, a variable, a parameter or a bound name.
     *
     * @param id unique within the spec
     */
    record Name(String name, int id, int arity, boolean isVariable) implements Symbol {}
}
