package dev.quorate.server.turns;

import dev.quorate.core.NodeId;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.List;

/**
 * A part of a server that exchanges its own messages with the other servers, beside the protocol. Its methods run in
 * the turns of the replica, so it needs neither a thread nor a clock. It sends its messages through
 * {@link Network}.
 */
public interface Service {
    /** The part of a server that handles a message, named by the message's first byte. */
    enum Kind {
        PROTOCOL,
        SNAPSHOTS,
        MEMBERS,
        DIGESTS,
        CLIENTS,
        ADDRESSES,
        STALLS,
        COMPLAINTS;

        private static final List<Kind> ALL = List.of(values());

        /** Reads the first byte of a message. */
        public static Kind read(Decoder message) {
            return message.oneOf(ALL);
        }

        /** Starts a message of this kind. */
        public Encoder begin(Encoder message) {
            return message.clear().number(ALL.indexOf(this));
        }
    }

    /** The kind of messages that this service handles. Those of the protocol never reach a service. */
    default Kind kind() {
        return Kind.PROTOCOL;
    }

    /**
     * Handles a message from another server. The first byte has been read already. A message that throws a
     * {@link Decoder.MalformedException} is dropped, and logged.
     */
    default void receive(NodeId from, Decoder message) {}

    /**
     * The inputs of this service for the replica. Called once in each turn, after the messages of the turn were
     * received, so that commands in them enter the log in the same turn.
     *
     * @param now a monotonic time, in microseconds
     */
    default List<Input> inputs(long now) {
        return List.of();
    }

    /**
     * Called once in each turn, after the inputs of the turn were handled.
     *
     * @param now a monotonic time, in microseconds
     * @return when the next turn is due if there is no input before; {@link Long#MAX_VALUE} if none is
     */
    default long turn(long now) {
        return Long.MAX_VALUE;
    }

    /** Called first in each turn: for how many microseconds the log has waited for a disk that may still answer. */
    default void waitsForDisk(long micros) {}

    /** Called first in each turn: whether the log cannot go on before a snapshot has arrived. */
    default void fetchesSnapshot(boolean fetches) {}

    /** Called before {@link #turn} if the replica has run out of time while it applied entries. */
    default void overworked(long now) {}

    /** Whether it sends clients away, because no leader answers in time. */
    default boolean lacksALeader() {
        return false;
    }

    /** Whether it sends clients away, because the replica takes too long to reach the state of its leader. */
    default boolean isFarBehind() {
        return false;
    }

    /** Alarms for operators, a sentence each. Shown in the status of the server. */
    default List<String> alarms() {
        return List.of();
    }
}
