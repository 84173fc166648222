package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * Records what a replica does, so that it can be checked against the spec. Called by the replica thread. By
 * default, it records nothing.
 *
 * <p>A step is recorded before its changes reach the disk, and before its messages leave. After a crash, the steps that
 * still waited for the disk are taken back. Nobody has heard of them.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public interface Tracer<S, E, M> {
    /**
     * The replica takes the place of one that has lost its disk. Called before {@link #started}, and again if the replica
     * crashes before that.
     *
     * @param event the event that tells the core so
     * @param position the number of records on disk once they include this step
     */
    default void replaced(S initial, E event, long position) {}

    /**
     * The replica has started, or continues from its disk because that was full.
     *
     * @param state its state, after Restart if it has run before
     * @param position the number of records on disk that lead to this state; steps that await more are taken back
     */
    default void started(S state, long position) {}

    /**
     * A message is about to be received.
     *
     * @param clock how many events of each node its sender had seen
     */
    default void receiving(M message, Map<NodeId, Long> clock) {}

    /**
     * A step was taken.
     *
     * @param position the number of records on disk once they include this step
     * @param awaited the number that must be there before its messages leave
     * @return how many events of each node the replica has seen, including this one
     */
    default Map<NodeId, Long> stepped(E event, S before, S after, Set<M> sent, long position, long awaited) {
        return Map.of();
    }

    /** Writes everything recorded so far to the file. It need not be durable. */
    default void flush() {}
}
