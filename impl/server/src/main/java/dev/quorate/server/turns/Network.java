package dev.quorate.server.turns;

import dev.quorate.core.NodeId;

/** Sends messages to other replicas. */
public interface Network {
    /** Sends a message. May lose it, but must not block. */
    void send(NodeId to, byte[] payload);

    /** Messages may wait until this is called. A replica calls it at the end of each turn, at the latest. */
    default void flush() {}
}
