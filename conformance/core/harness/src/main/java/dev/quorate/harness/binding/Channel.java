package dev.quorate.harness.binding;

/**
 * The connection from one node to another, in one direction.
 *
 * @param <N> the type of a node
 */
public record Channel<N>(N from, N to) {
    /** The channel in the opposite direction. */
    public Channel<N> back() {
        return new Channel<>(to, from);
    }

    /** Whether a node is at either end. */
    public boolean touches(N node) {
        return from.equals(node) || to.equals(node);
    }
}
