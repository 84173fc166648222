package dev.quorate.core;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The timers of a protocol: which of them run in which state, and which events are due when one expires. A protocol
 * core has no notion of time, so a runtime uses this interface to drive it.
 *
 * @param <S> the state of a node
 * @param <E> the events at a node
 */
public interface Timing<S, E> {
    /** The number of timers of a node. They are numbered from 0. */
    int timers();

    /** Sets the timers of a node that has just started. */
    void started(Timers timers);

    /** Sets the timers of a node that has just taken a step. All other timers keep running. */
    void stepped(S before, E event, S after, Timers timers);

    /** Called when a timer has expired, before the events that are due. It may start the timer again. */
    default void ended(int timer, Timers timers) {}

    /** The events that are due at a node when a timer expires. Each of them is a separate step. */
    List<E> due(NodeId node, int timer, S state);

    /**
     * The events with which a leader tells some peers what is committed, without waiting for its next command or heartbeat.
     * None if the protocol does so by itself.
     */
    default List<E> announce(NodeId leader, S state, Predicate<NodeId> peers) {
        return List.of();
    }

    /**
     * Tells a node which others are fetching its snapshot. They are alive, so a node that needs them must not give up.
     * They cannot use later entries yet. Called often while there are any, and once when there are none any more.
     */
    default void fetching(NodeId node, Set<NodeId> others) {}

    /**
     * Whether a node handles the event of a message that has arrived. If not, the message is lost. This protects against
     * requests that are repeated often and take long to answer.
     *
     * @param now a monotonic time, in microseconds
     */
    default boolean takes(E receipt, long now) {
        return true;
    }

    /**
     * Whether the messages of a timer's step are not worth sending. A server then loses them, as any network may, and gives
     * the same event to the node again. So this must not hold for a step that changes nothing.
     */
    default boolean skips(S before, E event, S after) {
        return false;
    }

    /** The timers of one node. */
    interface Timers {
        /**
         * Starts or restarts a timer. It expires after a random time between {@code min} and {@code max}, in
         * microseconds of the node's own clock.
         */
        void start(int timer, long min, long max);

        /** Stops a timer if it is running. */
        void stop(int timer);
    }
}
