package dev.quorate.harness.validation;

import dev.quorate.core.Command;
import java.util.List;

/**
 * Computes what a replica has put in the place of the commands that it has compacted. Logs do not contain states, so this
 * executes the commands again. A {@link java.util.ServiceLoader} finds the one for a server's own state machine.
 */
public interface SnapshotReplay {
    /**
     * The command that refers to the state after some commands.
     *
     * @param machine the number of the state machine, which is the constant {@code Snapshots} in the header of the log
     * @param commands all commands since the beginning, or an earlier result and the commands after it
     */
    Command reference(int machine, List<Command> commands);
}
