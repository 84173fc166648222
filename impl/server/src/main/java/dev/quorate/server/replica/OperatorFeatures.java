package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Configuration;
import java.util.Optional;

/**
 * The features for operators that only some protocols have. Each result is empty if the protocol lacks the feature.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 */
public interface OperatorFeatures<S, E> {
    /** The event that a leader transfers the leadership to a peer. */
    default Optional<E> transfer(NodeId node, NodeId peer) {
        return Optional.empty();
    }

    /** The event that a leader gives a member another role. */
    default Optional<E> configure(NodeId node, NodeId member, Configuration.Role role) {
        return Optional.empty();
    }

    /** The members as a node knows them, after the last change. */
    default Optional<Configuration> configuration(S state) {
        return Optional.empty();
    }

    /** Whether a node lacks an entry after its snapshot, although it has later ones. */
    default boolean isHole(S state, long index) {
        return false;
    }

    /** A warning about a step. Empty for almost all steps. */
    default Optional<String> warning(S before, E event, S after) {
        return Optional.empty();
    }
}
