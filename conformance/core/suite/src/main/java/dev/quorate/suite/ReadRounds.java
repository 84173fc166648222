package dev.quorate.suite;

import dev.quorate.core.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * What a leader knows of its rounds of reads, in any of the complete protocols.
 *
 * @param acked the last round that each other node has answered
 * @param confirmed the last round that a quorum has answered
 */
public record ReadRounds(Map<NodeId, Long> acked, long confirmed) {
    /**
     * The specs' ReadsAskAQuorum, for a step of a leader from these rounds to others.
     *
     * @param answer the sender and the round of the answer that has arrived in this step; empty for any other step
     */
    public boolean askAQuorum(NodeId leader, Map<NodeId, Long> answer, ReadRounds after, Set<NodeId> voters) {
        boolean countsOnlyAnswers = after.acked.entrySet().stream()
                .allMatch(each -> each.getValue() <= acked.getOrDefault(each.getKey(), 0L)
                        || each.getValue().equals(answer.get(each.getKey())));
        long supporters = voters.stream()
                .filter(p -> p.equals(leader) || after.acked.getOrDefault(p, 0L) >= after.confirmed)
                .count();
        return countsOnlyAnswers && (after.confirmed <= confirmed || 2 * supporters > voters.size());
    }
}
