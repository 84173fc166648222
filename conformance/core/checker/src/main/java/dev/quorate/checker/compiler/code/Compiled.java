package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Values;

/** The class that {@link Bytecode} makes for a program. */
interface Compiled {
    /** Evaluates the node whose {@link Node#method} this is. */
    int run(Machine machine, Values values, int[] frame, int method);
}
