package dev.quorate.server.storage;

/**
 * The disk was full, and nothing was changed. Either the records appended since the last {@code sync} were dropped, or
 * the checkpoint was not saved. The storage can still be used.
 */
public final class DiskFullException extends RuntimeException {
    /** Begins each message, so that a program can find it in a server's log. */
    public static final String PREFIX = "disk full: ";

    private static final long serialVersionUID = 1;

    /** The message says what could not be saved. */
    public DiskFullException(String message, NoSpaceException cause) {
        super(PREFIX + message, cause);
    }
}
