package dev.quorate.suite.cli;

import java.util.function.Consumer;

/** A command that can decide whether a claim from a textbook or paper is true. */
public interface ClaimDecider {
    /**
     * Runs the command without printing anything. Returns the result in a few words, which are the same in every run.
     */
    String find(Consumer<String> progress);

    /** How much was checked before this result, such as "143 states". Empty if the result says it. */
    default String extent() {
        return "";
    }

    /** Whether the command can run here. If not, the claim is undecided, and {@link #find} says why. */
    default boolean canRun() {
        return true;
    }
}
