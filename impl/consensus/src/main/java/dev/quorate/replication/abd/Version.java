package dev.quorate.replication.abd;

import dev.quorate.core.Command;
import java.util.Optional;

/**
 * A value of the register, with the timestamp of its write.
 *
 * @param value the value; empty if nothing was written yet
 */
public record Version(Timestamp timestamp, Optional<Command> value) {
    /** The content of a register that was never written. */
    public static final Version NONE = new Version(Timestamp.NONE, Optional.empty());
}
