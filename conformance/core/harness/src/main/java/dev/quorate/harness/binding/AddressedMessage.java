package dev.quorate.harness.binding;

import java.util.function.Function;

/**
 * A message from one node to another.
 *
 * @param <N> the type of a node
 * @param <M> the type of a message
 * @param opening the connection that sending the message opens
 */
public record AddressedMessage<N, M>(N from, N to, M message, ChannelRules.Opening opening) {
    /** A message that opens nothing. */
    public AddressedMessage(N from, N to, M message) {
        this(from, to, message, ChannelRules.Opening.NOTHING);
    }

    /** The channel that the message travels on. */
    public Channel<N> channel() {
        return new Channel<>(from, to);
    }

    /** Converts the nodes and the message. */
    <O, L> AddressedMessage<O, L> map(Function<N, O> nodes, Function<M, L> messages) {
        return new AddressedMessage<>(nodes.apply(from), nodes.apply(to), messages.apply(message), opening);
    }
}
