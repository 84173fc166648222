package dev.quorate.harness.binding;

import java.util.List;
import java.util.function.Function;

/**
 * An immutable state of the network: the messages in transit.
 *
 * @param <N> the type of a node
 * @param <M> the type of a message
 */
public sealed interface Network<N, M> permits UnorderedNetwork, FifoNetwork {
    /** The initial network of a cluster. */
    static <N, M> Network<N, M> initial(Binding<?, ?, ?> binding) {
        return binding.connections().isPresent() ? FifoNetwork.closed() : UnorderedNetwork.empty();
    }

    /** The messages that may be received next. If the network keeps an order, the latest ones are at the end. */
    List<M> arriving();

    /** Whether a message may be received next. */
    boolean delivers(AddressedMessage<N, M> letter);

    /**
     * The network after a node has taken a step.
     *
     * @throws IllegalArgumentException if the step receives a message that the network cannot deliver now
     */
    Network<N, M> after(NetworkEffect<N, M> step);

    /** The faults that may happen next. */
    List<Incident<N, M>> incidents();

    /** The network after a fault. */
    Network<N, M> after(Incident<N, M> incident);

    /** Converts the nodes and the messages. */
    <O, L> Network<O, L> map(Function<N, O> nodes, Function<M, L> messages);

    /** A fault in the network. */
    sealed interface Incident<N, M> {}

    /** A message is lost. */
    record Loss<N, M>(M message) implements Incident<N, M> {}

    /** The connection between two nodes breaks. This closes the channels in both directions. */
    record Break<N, M>(N one, N other) implements Incident<N, M> {}
}
