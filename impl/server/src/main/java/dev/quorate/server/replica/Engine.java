package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.HeadStart;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ProtocolStep;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A consensus protocol in the form that a {@link Replica} can run. An engine says which event to use when, who leads,
 * which entries are committed, and how states and messages are encoded. It makes no decisions; those belong to the
 * protocol's core.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public interface Engine<S, E, M> {
    /**
     * Maximum number of commands in a message to a replica that lags behind or wants to lead. The longest command of a
     * client has 1.75 MiB. So the longest message has 56 MiB, and the network takes it.
     */
    int MAX_BATCH = 32;

    /** The protocol's name. All servers of a cluster must run the same one. */
    String name();

    Protocol<S, E, M> protocol();

    /** The name of the TLA+ spec that the protocol's steps are checked against. If there are several, the first. */
    String spec();

    /** The numeric constants of that spec, as this engine uses them. */
    default Map<String, Integer> constants() {
        return Map.of();
    }

    /** Translates a state into the terms of each spec, by the spec's name. */
    default Map<String, Object> states(S state) {
        return Map.of(spec(), state);
    }

    /**
     * Splits a step into the steps of the specs in {@link #states}, in order. There is one, unless the protocol is
     * composed of others. The steps are computed again here, so that only tracing pays for them.
     */
    default List<ProtocolStep> inner(S before, E event) {
        Step<S, M> step = protocol().step(before, event);
        return List.of(new ProtocolStep(spec(), event, step.state(), step.messages()));
    }

    /** The name of the spec that a message belongs to, if any. */
    default Optional<String> spec(M message) {
        return Optional.of(spec());
    }

    /** When a node acts without input, such as after an election timeout. */
    Timing<S, E> timing();

    LinearizableReads<S, E> reads();

    HeadStart<S, E> headStart();

    ProtocolCodec<S, E, M> codec();

    /** The event that a client sends a command to a node. A node that does not lead ignores it. */
    E request(NodeId node, Command command);

    /** Whether a leader takes another command now. If not, the command has to wait until others are committed. */
    default boolean hasRoom(S leader) {
        return true;
    }

    E receive(NodeId node, M message);

    /** The event that a node replaces its log up to an index by a snapshot. */
    E compact(NodeId node, long index);

    E restart(NodeId node);

    /** The event that a leader transfers the leadership to a peer. Empty if the protocol does not support this. */
    default Optional<E> transfer(NodeId node, NodeId peer) {
        return Optional.empty();
    }

    /** The members as a node knows them, after the last change. Empty if this protocol cannot change its members. */
    default Optional<Configuration> configuration(S state) {
        return Optional.empty();
    }

    /** The event that a leader gives a member another role. Empty if this protocol cannot change its members. */
    default Optional<E> configure(NodeId node, NodeId member, Configuration.Role role) {
        return Optional.empty();
    }

    /**
     * The event that a node begins with an empty disk, in place of one that has lost its data. A protocol that can change
     * its members must have removed that one before.
     *
     * @param term the highest term, ballot or epoch that the other nodes have seen since the disk was lost. If the node
     *     was removed, the term of a leader that has committed the removal is enough. A node that begins in an earlier
     *     term obeys deposed leaders, and together they may commit something else
     */
    E replace(NodeId node, long term);

    /** A warning for operators about a step. Empty for almost all steps. */
    default Optional<String> warning(S before, E event, S after) {
        return Optional.empty();
    }

    /** Whether a node has not learned yet what it must know in place of the one that it has replaced. */
    default boolean isRecovering(S state) {
        return false;
    }

    Set<NodeId> to(M message);

    /** The leader, as far as a node knows. The node itself, if it leads and accepts requests. */
    Optional<NodeId> leader(NodeId node, S state);

    /** The current term, ballot or epoch of a node. */
    long term(S state);

    /** The index of the last entry of a node's log. */
    long lastIndex(S state);

    /** The index up to which a node knows all entries to be committed. */
    long commitIndex(S state);

    /** The index of the last entry that a node's snapshot covers; 0 if it has none. */
    long snapshotIndex(S state);

    /** Commands that lead to the state of the node's snapshot. A replica keeps only a reference there. */
    List<Command> snapshot(S state);

    /** All snapshots that a state contains, as in {@link #snapshot}. A protocol may keep one that it has not adopted. */
    default List<List<Command>> snapshots(S state) {
        return List.of(snapshot(state));
    }

    /**
     * Whether a message must not overtake an earlier one from the same sender, which waits until its snapshot has
     * arrived.
     */
    default boolean isOrdered(M earlier, M later) {
        return false;
    }

    /** The command of a committed entry after the snapshot. Empty if the entry is not a client's command. */
    Optional<Command> command(S state, long index);
}
