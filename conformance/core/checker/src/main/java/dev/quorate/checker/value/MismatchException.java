package dev.quorate.checker.value;

import java.io.Serial;

/** A TLA+ value does not fit a Java type. The message names the path to the value, the expected type, and the value. */
public final class MismatchException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param path the path from the root, such as {@code Node.log[2].term}
     * @param wanted the expected type
     * @param found the value, or what is wrong with it
     */
    public MismatchException(String path, String wanted, Object found) {
        super(path + ": expected " + wanted + ", found " + found);
    }

    /** Adds the position within a larger object to an exception. */
    public MismatchException(String place, MismatchException cause) {
        super(place + ": " + cause.getMessage(), cause);
    }
}
