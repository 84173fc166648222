package dev.quorate.conformance.server.replicas;

/** Thrown when the process that uses a {@link FaultyDisk} has crashed. The code under test must not catch it. */
public final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1;

    Crash(String message) {
        super(message);
    }
}
