package dev.quorate.harness.evaluation;

import java.util.Arrays;

/** A state of an {@link Evaluator}'s spec. It is valid until {@link Evaluator#keepOnly} is called without it. */
public final class State {
    /** One for each variable. They are settled, so equal values are equal numbers. */
    final int[] values;

    /** {@code TLCGet("level")}. */
    final int level;

    State(int[] values, int level) {
        this.values = values;
        this.level = level;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof State state && Arrays.equals(values, state.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }
}
