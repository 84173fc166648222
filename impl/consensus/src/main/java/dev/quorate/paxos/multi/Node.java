package dev.quorate.paxos.multi;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of one node: the spec's {@code nodes[n]}. {@code ballot} and {@code accepted} are durable: they must be on
 * disk before the messages of a step are sent.
 *
 * @param ballot the highest ballot promised; 0 before the first
 * @param accepted the proposal last accepted in each slot
 * @param role the node's role in its ballot
 * @param promises for a candidate: the nodes that have promised its ballot, and what each has accepted
 * @param acks for a leader: the nodes that have accepted its proposal in each open slot
 * @param log the commands known to be chosen, from slot 1 on
 */
@RecordBuilder
public record Node(
        int ballot,
        Map<Integer, Proposal> accepted,
        Role role,
        Map<NodeId, Map<Integer, Proposal>> promises,
        Map<Integer, Set<NodeId>> acks,
        List<Command> log)
        implements NodeBuilder.With {
    public Node {
        accepted = Map.copyOf(accepted);
        promises = Map.copyOf(promises);
        acks = Map.copyOf(acks);
        log = PersistentList.from(log);
    }
}
