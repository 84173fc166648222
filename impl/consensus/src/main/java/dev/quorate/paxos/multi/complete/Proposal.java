package dev.quorate.paxos.multi.complete;

import dev.quorate.core.Command;
import java.util.Optional;

/**
 * A proposal in a slot of the log: a command, and the ballot in which a leader proposed it there. An empty slot
 * contains {@link #HOLE}, the only proposal without a command.
 */
public record Proposal(long ballot, Optional<Command> command) {
    /** An empty slot. Its ballot is lower than all others. */
    public static final Proposal HOLE = new Proposal(0, Optional.empty());

    public Proposal {
        if (ballot < 0 || (ballot == 0) != command.isEmpty()) {
            throw new IllegalArgumentException("ballot " + ballot + ", command " + command);
        }
    }

    public Proposal(long ballot, Command command) {
        this(ballot, Optional.of(command));
    }
}
