package dev.quorate.paxos.multi.complete;

import static dev.quorate.core.Sets.except;
import static dev.quorate.core.Sets.function;

import dev.quorate.core.NodeId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import java.util.Set;

/**
 * A leader's linearizable reads, which a quorum confirms in numbered rounds.
 *
 * @param round the last round that the leader has started; 0 before the first
 * @param acked the last round that each peer has answered
 * @param confirmed the last round that is confirmed, so that its reads may be answered
 */
@RecordBuilder
public record Reading(long round, Map<NodeId, Long> acked, long confirmed) implements ReadingBuilder.With {
    /** No read has started. */
    public static final Reading NONE = new Reading(0, Map.of(), 0);

    public Reading {
        acked = Map.copyOf(acked);
        if (confirmed < 0 || confirmed > round) {
            throw new IllegalArgumentException("round " + round + ", confirmed " + confirmed);
        }
    }

    /** The first round of a leader. */
    static Reading first(Set<NodeId> peers) {
        return new Reading(1, function(peers, p -> 0L), 0);
    }

    Reading withAcked(NodeId peer, long value) {
        return withAcked(except(acked, peer, value));
    }
}
