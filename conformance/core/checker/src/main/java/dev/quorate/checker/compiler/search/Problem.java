package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.front.Translation.Check;
import dev.quorate.checker.compiler.values.Failure;
import java.util.List;

/** What ends a search before all states are found. */
public sealed interface Problem {
    record Violation(Check check) implements Problem {}

    record Deadlock() implements Problem {}

    /** An evaluation has failed. */
    record Failed(Failure failure) implements Problem {}

    /**
     * A fair cycle that violates a property.
     *
     * @param loop the index of the state that follows the last one
     */
    record Cycle(String property, int loop) implements Problem {}

    /**
     * A problem, with the behaviour that shows it.
     *
     * @param isInStep whether it was found in the step to the last state, and not in the steps from there
     */
    record Found(Problem problem, List<int[]> trace, boolean isInStep) {}

    /**
     * The problem of an evaluation that has not ended.
     *
     * @param thrown a failure, or an overflow of the stack
     */
    static Failed of(Throwable thrown) {
        return new Failed(thrown instanceof Failure failure ? failure : Machine.tooDeep());
    }
}
