package dev.quorate.suite.zab;

import dev.quorate.core.PersistentList;
import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.suite.zab.ZabGhost.Broadcast;
import dev.quorate.zab.Event;
import dev.quorate.zab.Node;
import dev.quorate.zab.Phase;
import dev.quorate.zab.Transaction;
import dev.quorate.zab.Zxid;
import java.util.List;
import java.util.Optional;

/**
 * The safety properties of {@code Zab.tla}, by name. All of them held before the step, so only the change is checked. One
 * check covers both total order and agreement: every server delivers a prefix of the same sequence.
 */
final class ZabProperties {
    /** The properties that {@link #broken} checks. */
    static final List<String> NAMES = List.of(
            "TypeOK",
            "OneLeaderPerEpoch",
            "TotalOrder",
            "Integrity",
            "GlobalPrimaryOrder",
            "LocalPrimaryOrder",
            "PrimaryIntegrity");

    private ZabProperties() {}

    @SuppressWarnings("ReferenceEquality") // What a step does not change stays the same object.
    static Optional<String> broken(ClusterStep<Node, Event, ZabGhost> m) {
        List<Transaction> committed = m.ghost().committed();
        int known = m.ghostBefore().committed().size();
        if (m.after().lastCommitted() > m.after().history().size()) {
            return Optional.of("TypeOK");
        } else if (!oneLeaderPerEpoch(m)) {
            return Optional.of("OneLeaderPerEpoch");
        } else if (!deliversTheSequence(m, committed)) {
            return Optional.of("TotalOrder");
        }
        for (int i = known; i < committed.size(); i++) {
            Transaction t = committed.get(i);
            Zxid last = i == 0 ? Zxid.NONE : committed.get(i - 1).zxid();
            if (m.ghost().broadcast().stream().noneMatch(b -> b.transaction().equals(t))) {
                return Optional.of("Integrity");
            } else if (t.zxid().epoch() < last.epoch()) {
                return Optional.of("GlobalPrimaryOrder");
            } else if (t.zxid().counter() != (t.zxid().epoch() == last.epoch() ? last.counter() + 1 : 1)) {
                return Optional.of("LocalPrimaryOrder");
            }
        }
        boolean broadcasts = m.ghost().broadcast() != m.ghostBefore().broadcast();
        boolean keeps = (!broadcasts
                        || keepsIntegrity(
                                committed, m.before().lastCommitted(), m.after().currentEpoch()))
                && (committed.size() == known || primaryIntegrity(m.ghost(), known));
        return keeps ? Optional.empty() : Optional.of("PrimaryIntegrity");
    }

    private static boolean oneLeaderPerEpoch(ClusterStep<Node, Event, ZabGhost> m) {
        Node s = m.after();
        if (!isPrimary(s)) {
            return true;
        }
        return m.nodes().stream()
                        .filter(other -> isPrimary(other) && other.currentEpoch() == s.currentEpoch())
                        .count()
                == 1;
    }

    /** Only a leader has promises. */
    private static boolean isPrimary(Node s) {
        return s.phase() == Phase.BROADCAST && !s.promises().isEmpty();
    }

    private static boolean deliversTheSequence(ClusterStep<Node, Event, ZabGhost> m, List<Transaction> committed) {
        Node s = m.after();
        int same = PersistentList.from(s.history())
                .shared(PersistentList.from(m.before().history()));
        int from = Math.min(same, Math.min(m.before().lastCommitted(), s.lastCommitted()));
        for (int i = from; i < s.lastCommitted(); i++) {
            if (!s.history().get(i).equals(committed.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean primaryIntegrity(ZabGhost ghost, int known) {
        for (Broadcast b : ghost.broadcast()) {
            if (b.delivered() >= known
                    && !keepsIntegrity(
                            ghost.committed(),
                            b.delivered(),
                            b.transaction().zxid().epoch())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a primary had delivered everything from earlier epochs when it broadcast. The epochs in the sequence never
     * decrease, so its next transaction decides.
     */
    private static boolean keepsIntegrity(List<Transaction> committed, int delivered, long epoch) {
        return delivered >= committed.size() || committed.get(delivered).zxid().epoch() >= epoch;
    }
}
