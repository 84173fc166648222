package dev.quorate.torture.simulation;

import dev.quorate.conformance.value.Failure;

/** Ends a run of a {@link ClusterSimulation}, because a property is violated. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    final transient Failure failure;

    Violation(Failure failure) {
        super(failure.toString(), null, false, false);
        this.failure = failure;
    }

    /** @param property its name, a colon, and what is wrong */
    Violation(String property, String event) {
        this(Failure.of(property).event(event));
    }
}
