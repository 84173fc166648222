package dev.quorate.zab.broadcast;

import dev.quorate.core.NodeId;
import java.util.Map;
import java.util.Optional;

/**
 * The state of one server: the spec's {@code nodes[n]}. {@code acceptedEpoch}, {@code currentEpoch}, {@code history}
 * and {@code replaced} are durable: they must be on disk before the messages of a step are sent.
 *
 * @param acceptedEpoch the last epoch that the server has accepted
 * @param currentEpoch the last epoch whose initial history it has taken over
 * @param history the transactions, in the order of their zxids; the first ones may be compacted
 * @param replaced whether the server's disk was replaced, and it has not taken over an initial history since
 * @param lastCommitted the number of transactions that it has delivered
 * @param phase the phase of the protocol
 * @param leader the leader that it follows; the server itself if it leads; empty during an election
 * @param initialHistory for a follower in synchronization: what it has received of the initial history so far
 * @param newEpoch for a leader: its epoch, which is final once the leader has accepted it itself
 * @param learners for a leader: its followers and their progress
 * @param round for a leader: the last round of reads that it has started in its epoch
 * @param acked for a leader: the last round that each follower has answered
 * @param confirmed for a leader: the last round that a quorum has answered
 */
public record Node(
        long acceptedEpoch,
        long currentEpoch,
        History history,
        boolean replaced,
        long lastCommitted,
        Phase phase,
        Optional<NodeId> leader,
        History initialHistory,
        long newEpoch,
        Map<NodeId, Learner> learners,
        long round,
        Map<NodeId, Long> acked,
        long confirmed) {
    public Node {
        learners = Map.copyOf(learners);
        acked = Map.copyOf(acked);
    }

    /** A server that has just started, with this on its disk. The transactions of its snapshot have been delivered. */
    public static Node onDisk(long acceptedEpoch, long currentEpoch, History history, boolean replaced) {
        return new Node(
                acceptedEpoch,
                currentEpoch,
                history,
                replaced,
                history.snapshot().lastIndex(),
                Phase.ELECTION,
                Optional.empty(),
                History.EMPTY,
                0,
                Map.of(),
                0,
                Map.of(),
                0);
    }

    public Node withEpochs(long accepted, long current) {
        return withDurable(accepted, current, history, replaced);
    }

    public Node withHistory(History value) {
        return withDurable(acceptedEpoch, currentEpoch, value, replaced);
    }

    Node withReplaced(boolean value) {
        return withDurable(acceptedEpoch, currentEpoch, history, value);
    }

    public Node withLastCommitted(long value) {
        return withProgress(value, phase, leader, initialHistory);
    }

    public Node withPhase(Phase value) {
        return withProgress(lastCommitted, value, leader, initialHistory);
    }

    Node withLeader(NodeId value) {
        return withProgress(lastCommitted, phase, Optional.of(value), initialHistory);
    }

    public Node withInitialHistory(History value) {
        return withProgress(lastCommitted, phase, leader, value);
    }

    Node withNewEpoch(long value) {
        return withLeading(value, learners, round, acked, confirmed);
    }

    Node withLearners(Map<NodeId, Learner> value) {
        return withLeading(newEpoch, value, round, acked, confirmed);
    }

    Node withRound(long value) {
        return withLeading(newEpoch, learners, value, acked, confirmed);
    }

    Node withAcked(Map<NodeId, Long> value) {
        return withLeading(newEpoch, learners, round, value, confirmed);
    }

    public Node withConfirmed(long value) {
        return withLeading(newEpoch, learners, round, acked, value);
    }

    /** The node with another durable state. */
    private Node withDurable(long newAcceptedEpoch, long newCurrentEpoch, History newHistory, boolean newReplaced) {
        return new Node(
                newAcceptedEpoch,
                newCurrentEpoch,
                newHistory,
                newReplaced,
                lastCommitted,
                phase,
                leader,
                initialHistory,
                newEpoch,
                learners,
                round,
                acked,
                confirmed);
    }

    /** The node in another phase, or further in its phase. */
    private Node withProgress(
            long newLastCommitted, Phase newPhase, Optional<NodeId> newLeader, History newInitialHistory) {
        return new Node(
                acceptedEpoch,
                currentEpoch,
                history,
                replaced,
                newLastCommitted,
                newPhase,
                newLeader,
                newInitialHistory,
                newEpoch,
                learners,
                round,
                acked,
                confirmed);
    }

    /** The node with another view of its followers. */
    private Node withLeading(
            long leadEpoch,
            Map<NodeId, Learner> newLearners,
            long newRound,
            Map<NodeId, Long> newAcked,
            long newConfirmed) {
        return new Node(
                acceptedEpoch,
                currentEpoch,
                history,
                replaced,
                lastCommitted,
                phase,
                leader,
                initialHistory,
                leadEpoch,
                newLearners,
                newRound,
                newAcked,
                newConfirmed);
    }
}
