package dev.quorate.server.replica;

import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import java.util.Optional;

/** Work that is done in turns by one thread: that of a {@link Replica}, or of a server that is about to have one. */
public interface Turns {
    /**
     * Takes a turn.
     *
     * @param now a monotonic time, in microseconds
     * @return when the next turn is due if there is no input before; {@link Long#MAX_VALUE} if none is
     */
    long turn(long now);

    /** The inputs for the next turns. Any thread may add some. */
    Mailbox<Input> mailbox();

    /** The status after the last turn. Any thread may ask. */
    ReplicaStatus status();

    /**
     * The members after the last turn. Empty if the protocol cannot change its members, or there is no replica yet. Any
     * thread may ask.
     */
    Optional<Configuration> configuration();

    /**
     * Whether the others cannot count on the replica: its disk is full or hangs, it is far behind with applying, or it has
     * replaced another one and does not fully take its place yet. Any thread may ask.
     */
    boolean isImpaired();
}
