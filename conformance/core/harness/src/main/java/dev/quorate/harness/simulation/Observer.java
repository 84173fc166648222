package dev.quorate.harness.simulation;

import dev.quorate.core.NodeId;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.Outcome;
import java.util.Map;
import java.util.Set;

/**
 * Observes a simulation: the steps of the nodes, and what clients see.
 *
 * @param <S> the state of one node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public interface Observer<S, E, M> {
    /** A new cluster starts. */
    default void started(Map<NodeId, S> initial) {}

    /**
     * A node has taken a step.
     *
     * @param sent the messages of the step, even if the node crashed before sending them
     * @param clock the vector clock of the step, if {@link #wantsClocks}; otherwise empty
     */
    default void stepped(NodeId node, E event, S after, Set<M> sent, Map<NodeId, Long> clock) {}

    /** Whether the simulation must maintain vector clocks. */
    default boolean wantsClocks() {
        return false;
    }

    /** A client sends a request. A process has at most one open request. */
    default void invoked(int process, Operation operation) {}

    /**
     * A client has received an answer.
     *
     * @param version the version of the store that the request created or read
     */
    default void completed(int process, Operation operation, Outcome outcome, long version) {}

    /**
     * A client gives up on its request. The operation may have taken effect, may do so later, or never. The process
     * sends no further requests.
     */
    default void abandoned(int process, Operation operation) {}
}
