package dev.quorate.core;

import java.util.Optional;

/**
 * Lets a leader answer linearizable reads from its own state, without a log entry. After a read arrives, the leader
 * asks a quorum whether it still leads (Ongaro's thesis, §6.4).
 *
 * @param <S> the state of a node
 * @param <E> the events at a node
 */
public interface LinearizableReads<S, E> {
    /**
     * A read that a leader has started.
     *
     * @param reign the term, ballot or epoch in which the node leads
     * @param round the round of messages with which a quorum confirms the read; counts from 1 in each reign
     */
    record Ticket(long reign, long round) {}

    /** The status of a read. */
    enum Fate {
        /** A quorum has not answered yet. */
        WAITING,
        /** The node may answer the read from the state that it has applied. */
        DONE,
        /** The node no longer leads in the term, ballot or epoch in which the read started. */
        LOST
    }

    /** The event of a client asking {@code node} to read. A node that cannot serve reads ignores it. */
    E read(NodeId node);

    /** The read that a step has started, if any. */
    Optional<Ticket> begun(S before, E event, S after);

    /**
     * The status of a read that the node has started. Callers must check it after every step: the result is only valid
     * if it was {@link Fate#WAITING} in all states since the read started.
     */
    Fate fate(S state, Ticket ticket);

    /** Whether the node may answer a read at once because it holds a lease, during which no other node can lead. */
    default boolean holdsLease(S state) {
        return false;
    }
}
