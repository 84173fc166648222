package dev.quorate.core;

/**
 * A protocol as a deterministic state machine; one instance serves a whole cluster. States, events and messages are
 * immutable records with the same shape as the spec's. {@link #step} is a pure function: it uses no clock, thread,
 * randomness or I/O, and equal arguments give equal results.
 *
 * @param <S> the state of one node: the spec's {@code nodes[n]}
 * @param <E> the events at a node: the spec's actions that name a node
 * @param <M> the messages between nodes
 */
public interface Protocol<S, E, M> {
    /** The state of {@code node} before any event: the spec's {@code Init}. */
    S initial(NodeId node);

    /**
     * Handles {@code event} in {@code state}, and returns the new state and the messages to send. An event that the
     * spec does not enable in this state changes nothing and sends nothing.
     *
     * <p>A protocol that needs messages in order relies on the network for that and does not check it.
     */
    Step<S, M> step(S state, E event);
}
