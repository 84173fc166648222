package dev.quorate.paxos.multi;

import dev.quorate.core.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A leader's linearizable reads, which a quorum confirms in numbered rounds.
 *
 * @param round the last round that the leader has started; 0 before the first
 * @param acked the last round that each peer has answered
 * @param confirmed the last round that is confirmed, so that its reads may be answered
 */
public record Reading(long round, Map<NodeId, Long> acked, long confirmed) {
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
        return new Reading(1, peers.stream().collect(Collectors.toMap(p -> p, p -> 0L)), 0);
    }

    Reading withRound(long value) {
        return new Reading(value, acked, confirmed);
    }

    Reading withAcked(NodeId peer, long value) {
        Map<NodeId, Long> changed = new HashMap<>(acked);
        changed.put(peer, value);
        return new Reading(round, changed, confirmed);
    }

    Reading withConfirmed(long value) {
        return new Reading(round, acked, value);
    }
}
