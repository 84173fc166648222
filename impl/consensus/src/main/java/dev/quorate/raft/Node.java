package dev.quorate.raft;

import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of one node: the spec's {@code nodes[n]}. {@code currentTerm}, {@code votedFor} and {@code log} are
 * durable: they must be on disk before the messages of a step are sent.
 *
 * @param currentTerm the latest term seen; 0 before the first
 * @param votedFor the node that got this node's vote in the current term
 * @param log the log entries, the first at index 1; a persistent list, so copies are cheap
 * @param role the node's role in the current term
 * @param votesGranted for a candidate: the nodes that have voted for it
 * @param nextIndex for a leader: the index of the next entry to send to each peer
 * @param matchIndex for a leader: the index up to which each peer's log is known to agree
 * @param commitIndex the index of the last entry known to be committed
 */
@RecordBuilder
public record Node(
        int currentTerm,
        Optional<NodeId> votedFor,
        List<Entry> log,
        Role role,
        Set<NodeId> votesGranted,
        Map<NodeId, Integer> nextIndex,
        Map<NodeId, Integer> matchIndex,
        int commitIndex)
        implements NodeBuilder.With {
    public Node {
        log = PersistentList.from(log);
        votesGranted = Set.copyOf(votesGranted);
        nextIndex = Map.copyOf(nextIndex);
        matchIndex = Map.copyOf(matchIndex);
        if (currentTerm < 0 || commitIndex < 0 || commitIndex > log.size()) {
            throw new IllegalArgumentException(
                    "term " + currentTerm + ", commit index " + commitIndex + ", " + log.size() + " entries");
        }
    }
}
