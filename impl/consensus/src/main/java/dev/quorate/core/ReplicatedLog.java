package dev.quorate.core;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells a runtime how a {@link Protocol} keeps a log of commands: which event to use for what, who leads, and what is
 * committed. It only translates. All decisions are made by the protocol's steps and its {@link Timing}.
 *
 * @param <S> the state of a node
 * @param <E> the events at a node
 * @param <M> the messages between nodes
 */
public interface ReplicatedLog<S, E, M> extends LinearizableReads<S, E> {
    /**
     * What a node knows about the log. Indexes count from 1, and {@code snapshotIndex <= commitIndex <= lastIndex}.
     *
     * @param term its current term, ballot or epoch
     * @param leader the leader, as far as it knows; the node itself only if it leads
     * @param snapshotIndex the last entry that its snapshot covers; 0 if it has none
     * @param commitIndex the last entry that it knows to be committed
     * @param lastIndex the last entry that it has
     * @param recovering whether its disk was replaced, and it has not yet learned what the lost one held
     */
    record Status(
            long term,
            Optional<NodeId> leader,
            long snapshotIndex,
            long commitIndex,
            long lastIndex,
            boolean recovering) {}

    // The events.

    /** A client sends a command to a node. A node that does not lead ignores it. */
    E submit(NodeId node, Command command);

    /** A message arrives at one of its {@link #receivers}. */
    E receive(NodeId node, M message);

    /** A node replaces its log up to a committed index by a snapshot. */
    E compact(NodeId node, long index);

    /** A node restarts with what it has on disk. */
    E restart(NodeId node);

    /** A leader steps down, although it has a quorum. */
    default E resign(NodeId node) {
        return restart(node);
    }

    /**
     * A node begins with an empty disk, in place of one that has lost its data. Only for a protocol with fixed
     * members. If they can change, a new disk is a new node.
     *
     * @param term the highest ballot or epoch that the other nodes have seen since the disk was lost. A node that begins in
     *     an earlier one obeys deposed leaders, and together they may commit something else
     */
    default E replace(NodeId node, long term) {
        throw new UnsupportedOperationException("in this protocol, a new disk is a new node");
    }

    // The state of a node.

    /** Who leads and how far the log is committed, as far as a node knows. */
    Status status(NodeId node, S state);

    /** Whether a node has won its election, and has entries that no quorum has acknowledged yet. */
    default boolean awaitsQuorum(NodeId node, S state) {
        Status status = status(node, state);
        return status.leader().equals(Optional.of(node)) && status.commitIndex() < status.lastIndex();
    }

    /** An index that moves while a follower catches up or learns of commits, but not when it accepts a new proposal. */
    default long catchUpIndex(NodeId node, S state) {
        return status(node, state).commitIndex();
    }

    /** The command of a committed entry after the snapshot. Empty if the entry only concerns the protocol. */
    Optional<Command> command(S state, long index);

    /** Commands that lead to the state of the node's snapshot. */
    List<Command> snapshot(S state);

    /** All snapshots in a state. A protocol may keep one that it has received, but not adopted yet. */
    default List<List<Command>> snapshots(S state) {
        return List.of(snapshot(state));
    }

    /** Whether a leader takes this command now. If not, it has to wait until others are committed. */
    default boolean hasRoom(S leader, Command command) {
        return true;
    }

    // The messages.

    /** The nodes to which a message is sent. */
    Set<NodeId> receivers(M message);

    /** Whether a message must not overtake an earlier one from the same sender. */
    default boolean isOrdered(M earlier, M later) {
        return false;
    }
}
