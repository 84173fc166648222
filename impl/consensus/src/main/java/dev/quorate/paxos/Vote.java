package dev.quorate.paxos;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import java.util.Optional;

/**
 * An acceptor's vote for a value in a ballot, or the statement that it has not voted yet.
 *
 * @param acceptor the acceptor
 * @param ballot the ballot; 0 if the acceptor has not voted
 * @param value the value; empty if the acceptor has not voted
 */
public record Vote(NodeId acceptor, int ballot, Optional<Command> value) {
    public Vote {
        if (ballot < 0 || (ballot == 0) != value.isEmpty()) {
            throw new IllegalArgumentException("a vote in ballot " + ballot + " for " + value);
        }
    }

    /** A vote for a value. */
    public static Vote of(NodeId acceptor, int ballot, Command value) {
        return new Vote(acceptor, ballot, Optional.of(value));
    }
}
