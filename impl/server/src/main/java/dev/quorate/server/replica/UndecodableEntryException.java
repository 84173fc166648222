package dev.quorate.server.replica;

import dev.quorate.server.wire.Decoder.MalformedException;

/** A committed command cannot be decoded. A server that skipped it would lose an acknowledged write, so it must stop. */
public final class UndecodableEntryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UndecodableEntryException(long index, MalformedException cause) {
        super(
                "entry " + index + " of its log cannot be decoded (" + cause.getMessage()
                        + "). The entry stays in the data folder. Start the release that wrote it. If that is this"
                        + " release, report the bug, and restore a backup or the entries before this one with"
                        + " `quorate admin snapshot restore`",
                cause);
    }
}
