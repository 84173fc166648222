package dev.quorate.server.storage;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;

/**
 * A replica's storage cannot be opened, or has failed for good. The message says what is wrong, where, and what to do.
 *
 * <p>A failed fsync is final, too. After it, nobody knows what is on the disk, and a later fsync that succeeds does not
 * change that (A. Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020).
 */
public final class DiskException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The advice wherever a server may be the last one with data. */
    public static final String LOST_MAJORITY =
            "If a majority has lost its data, see \"Recover from one data folder\" in docs/operations.md";

    private static final String RESTORE =
            ". Nothing was changed. To recover, move the folder away, start this server with an empty one,"
                    + " and run `quorate admin replace ID`. " + LOST_MAJORITY;

    /** For data that is intact but cannot be used, and for tests. */
    public DiskException(String message) {
        super(message);
    }

    public DiskException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A file is damaged. */
    static DiskException damaged(Path file, long offset, String what) {
        return new DiskException(file + " is corrupt at byte " + offset + ": " + what);
    }

    /** Acknowledged data is missing or damaged. */
    static DiskException corrupt(Path file, long offset, String what) {
        return damaged(file, offset, what).inDataFolder();
    }

    /** This exception with the advice for a file in a data folder. */
    public DiskException inDataFolder() {
        return new DiskException(getMessage() + RESTORE);
    }

    /** The message without that advice. */
    public String finding() {
        return requireNonNull(getMessage()).replace(RESTORE, "");
    }

    /** A file of the data folder is missing. */
    public static DiskException missing(Path folder, String what) {
        return new DiskException("data folder " + folder + " is incomplete: " + what + RESTORE);
    }

    /** A file was written by another release. */
    static DiskException unknownFormat(Path file, long found, int known) {
        return new DiskException(file + " has format " + found + ", but this release reads format " + known
                + "; start the release that wrote it");
    }
}
