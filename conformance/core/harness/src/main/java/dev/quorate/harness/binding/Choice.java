package dev.quorate.harness.binding;

import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Network.Incident;
import java.util.Optional;
import java.util.Set;

/**
 * Something that can happen next in a {@link Cluster}.
 *
 * @param <E> the events at a node
 * @param <M> the messages
 */
public sealed interface Choice<E, M> {
    /**
     * An event at a node.
     *
     * @param message the message that arrives, if there is one
     */
    record AtNode<E, M>(NodeId node, E event, Optional<M> message) implements Choice<E, M> {
        /** An event that is not the arrival of a message: a timeout, a client's request or a restart. */
        public AtNode(NodeId node, E event) {
            this(node, event, Optional.empty());
        }
    }

    /** A fault in the network. */
    record InNetwork<E, M>(Incident<NodeId, M> incident) implements Choice<E, M> {}

    /** A node stops. It forgets what is not on disk when it starts again, as the spec's {@code Restart} says. */
    record Crash<E, M>(NodeId node) implements Choice<E, M> {}

    /**
     * From now on, exactly these links are cut. Each is a pair of nodes, and loses the messages in both directions.
     *
     * @param cut the links; none if the network heals
     */
    record Partition<E, M>(Set<Set<NodeId>> cut) implements Choice<E, M> {}

    /** A message is late: it lets all others go first. */
    record Delay<E, M>(AddressedMessage<NodeId, M> letter) implements Choice<E, M> {}

    /** A message is lost on its way to one receiver. Connections do not do this. */
    record Drop<E, M>(AddressedMessage<NodeId, M> letter) implements Choice<E, M> {}

    /** The network copies a message, so that it arrives once more. Connections do not do this. */
    record Duplicate<E, M>(AddressedMessage<NodeId, M> letter) implements Choice<E, M> {}
}
