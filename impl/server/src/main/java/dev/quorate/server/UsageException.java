package dev.quorate.server;

import static java.util.Objects.requireNonNullElse;

import java.io.Serial;

/**
 * An option, a file or a data folder cannot be used. The message says which, why, and what to do. A command exits with
 * status 2.
 */
public final class UsageException extends IllegalArgumentException {
    @Serial
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }

    public UsageException(String message, Throwable cause) {
        super(message, cause);
    }

    /** For a cause whose own message says what is wrong. */
    public UsageException(Throwable cause) {
        this(requireNonNullElse(cause.getMessage(), cause.toString()), cause);
    }

    /** Throws this exception if the value of an option is out of range. */
    public static void checkRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new UsageException("%s %d: expected %d to %d".formatted(option, value, min, max));
        }
    }
}
