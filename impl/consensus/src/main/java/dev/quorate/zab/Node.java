package dev.quorate.zab;

import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of one server: the spec's {@code nodes[n]}. {@code acceptedEpoch}, {@code currentEpoch} and {@code history}
 * are durable: they must be on disk before the messages of a step are sent.
 *
 * @param acceptedEpoch the last epoch that the server has promised to follow; the paper's {@code f.p}
 * @param currentEpoch the last epoch whose initial history it has taken over; the paper's {@code f.a}
 * @param history its transactions; a persistent list, so copies are cheap
 * @param lastCommitted the number of transactions that it has delivered
 * @param phase the phase of the protocol
 * @param leader the leader that it follows; the server itself if it leads; empty during an election
 * @param promises for a leader: the accepted epoch of each server that it works with; the paper's {@code Q}
 * @param histories for a leader in discovery: the history of each server that has accepted its epoch
 * @param acks for a leader: the last zxid that each server has acknowledged
 */
@RecordBuilder
public record Node(
        int acceptedEpoch,
        int currentEpoch,
        List<Transaction> history,
        int lastCommitted,
        Phase phase,
        Optional<NodeId> leader,
        Map<NodeId, Integer> promises,
        Map<NodeId, History> histories,
        Map<NodeId, Zxid> acks)
        implements NodeBuilder.With {
    public Node {
        history = PersistentList.from(history);
        promises = Map.copyOf(promises);
        histories = Map.copyOf(histories);
        acks = Map.copyOf(acks);
    }
}
