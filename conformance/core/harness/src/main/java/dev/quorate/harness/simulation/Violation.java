package dev.quorate.harness.simulation;

import dev.quorate.checker.verdict.Failure;

/** Ends a simulated run, because a property is violated. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String property;
    private final transient Failure failure;

    /**
     * A violation with its whole story.
     *
     * @param property the name of the property in the spec; Liveness; or NoException, if the code throws one
     */
    public Violation(String property, Failure failure) {
        super(failure.toString(), null, false, false);
        this.property = property;
        this.failure = failure;
    }

    /**
     * A violation that one event explains.
     *
     * @param meaning what is wrong, in general words
     */
    public Violation(String property, String meaning, String event) {
        this(property, Failure.of(property + ": " + meaning).event(event));
    }

    public String property() {
        return property;
    }

    /** What happened. */
    public Failure failure() {
        return failure;
    }
}
