package dev.quorate.harness.binding;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells how the nodes of a protocol are connected by FIFO channels instead of an unreliable network.
 *
 * <p>Each pair of nodes has a channel in each direction. It delivers messages in order and exactly once, as long as the
 * connection lasts. {@link FifoNetwork} defines the details. Each message has exactly one receiver.
 *
 * @param connects the type of message with which a node opens a connection
 * @param accepts the type of message with which the other node answers, and so opens the return channel
 * @param restarts the types of events in which a node starts again. It closes all its channels before it sends the step's
 *     messages
 * @param alone the state in which a node has no connections, if there is one. When a node enters it, in any event, it
 *     also closes all its channels
 * @param <S> the state of one node
 * @param <M> the messages
 */
public record ChannelRules<S, M>(
        Class<? extends M> connects, Class<? extends M> accepts, Set<String> restarts, Optional<Alone<S>> alone) {
    /**
     * The state in which a node has no connections: one of the fields has this value.
     *
     * @param name the name of the field
     */
    public record Alone<S>(String name, Function<S, Enum<?>> field, Enum<?> value) {
        /** Whether a node is in this state. */
        public boolean holds(S state) {
            return field.apply(state).equals(value);
        }

        private boolean isEntered(S before, S after) {
            return !holds(before) && holds(after);
        }
    }

    /** The channels that a message opens when it is sent. */
    public enum Opening {
        /** Nothing. If the channel is closed, the message is lost. */
        NOTHING,

        /**
         * The return channel of a connection that the receiver opened. The message becomes the first one on that
         * channel. If the connection is gone, the message is lost.
         */
        CHANNEL,

        /**
         * A new connection. The message becomes the first one to the receiver. The return channel stays closed until
         * the receiver opens it.
         */
        CONNECTION
    }

    Opening opening(M message) {
        return connects.isInstance(message)
                ? Opening.CONNECTION
                : accepts.isInstance(message) ? Opening.CHANNEL : Opening.NOTHING;
    }

    /** Whether a node closes its channels in this step. */
    boolean hangsUp(S before, Object event, S after) {
        return restarts.contains(event.getClass().getSimpleName())
                || (alone.isPresent() && alone.get().isEntered(before, after));
    }
}
