package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.values.Values;

/** An operator in Java that is not needed often enough to be a {@link Primitive}. */
public interface Host {
    int call(Values values, int[] arguments);

    /** One whose result depends only on its arguments, and so may be remembered. */
    interface Pure extends Host {}
}
