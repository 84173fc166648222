package dev.quorate.checker.model;

import java.io.Serial;
import java.util.Collection;

/**
 * Something that the user provided is invalid, such as a file, an option or a jar. The message says what is wrong,
 * where, and what to do. The command line then ends with status 2.
 */
public class BadInputException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    public BadInputException(String message) {
        super(message);
    }

    public BadInputException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Checks the number that an option was given. Without an upper limit, {@code max} is {@link Long#MAX_VALUE}. */
    public static void checkRange(String option, long value, long min, long max) {
        if (value < min || value > max) {
            String limit = max == Long.MAX_VALUE ? " or more" : " to " + max;
            throw new BadInputException(option + " " + value + ": expected " + min + limit);
        }
    }

    /** Checks the name that an option was given. */
    public static void checkOneOf(String option, String value, Collection<String> names) {
        if (!names.contains(value)) {
            throw new BadInputException(option + " " + value + ": expected one of " + String.join(", ", names));
        }
    }
}
