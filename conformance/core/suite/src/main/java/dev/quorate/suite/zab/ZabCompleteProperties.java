package dev.quorate.suite.zab;

import dev.quorate.harness.binding.ClusterStep;
import dev.quorate.harness.binding.LogView.Committed;
import dev.quorate.harness.binding.LogView.Ghost;
import dev.quorate.suite.zab.ZabCompleteGhost.Primary;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Snapshot;
import dev.quorate.zab.complete.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The safety properties of {@code ZabCompleteProperties.tla}. They are about whole histories, which are long in a simulation. So
 * {@link #isEasilySafe} first tests something quick that implies all of them, if they held before the step: servers
 * deliver one sequence; its zxids grow and leave no gap within an epoch; its transactions were broadcast, and all later
 * leaders began with them. Only if that fails, the properties are evaluated as the spec has them.
 */
final class ZabCompleteProperties {
    /** The properties that {@link #broken} checks. */
    static final List<String> NAMES = List.of(
            "OneLeaderPerEpoch",
            "Integrity",
            "TotalOrder",
            "Agreement",
            "LocalPrimaryOrder",
            "GlobalPrimaryOrder",
            "PrimaryIntegrity",
            "DeliveredSurvives");

    private ZabCompleteProperties() {}

    /** A new snapshot has the state after the delivered transactions. */
    @SuppressWarnings("ReferenceEquality")
    static boolean snapshotsDelivered(ClusterStep<Node, Event, ZabCompleteGhost> m) {
        Snapshot snapshot = m.after().history().snapshot();
        Ghost<Transaction> log = m.ghost().log();
        int last = log.count(snapshot.lastIndex());
        return snapshot.state() == m.before().history().snapshot().state()
                || (last <= log.committed().size()
                        && snapshot.state().size() == last
                        && snapshot.lastZxid().equals(snapshot.lastIndex() == 0 ? Zxid.NONE : zxid(log, last))
                        && IntStream.range(0, last)
                                .allMatch(i -> snapshot.state()
                                        .get(i)
                                        .equals(log.committed().get(i).entry().command())));
    }

    private static Zxid zxid(Ghost<Transaction> log, long index) {
        return index == 0
                ? new Zxid(log.origin(), log.origin())
                : log.at(log.origin() + index).zxid();
    }

    /** A leader never asks a server to drop transactions in its snapshot. */
    static boolean snapshotsKept(Node before, Event event, Node after) {
        Zxid snapshot = before.history().snapshot().lastZxid();
        if (!(event instanceof Event.Receive receive)) {
            return true;
        } else if (receive.message() instanceof Message.Trunc trunc) {
            return !trunc.zxid().precedes(snapshot);
        }
        return !(receive.message() instanceof Message.Snap snap)
                || !snap.snapshot().lastZxid().precedes(snapshot);
    }

    static Optional<String> broken(ClusterStep<Node, Event, ZabCompleteGhost> m) {
        return isEasilySafe(m) ? Optional.empty() : broken(m.nodes(), m.ghost());
    }

    private static boolean isEasilySafe(ClusterStep<Node, Event, ZabCompleteGhost> m) {
        Ghost<Transaction> log = m.ghost().log();
        List<Primary> primaries = m.ghost().primaries();
        boolean hasNewLeader = primaries.size() > m.ghostBefore().primaries().size();
        return ZabCompleteBinding.LOG.stateMachineSafety(m, log)
                && IntStream.range(
                                m.ghostBefore().log().committed().size(),
                                log.committed().size())
                        .allMatch(i -> isNext(log, i + 1)
                                && primaries.stream()
                                        .anyMatch(e -> isBroadcast(
                                                e, i, log.committed().get(i).entry()))
                                && primaries.stream()
                                        .allMatch(e -> survives(
                                                e, i, log.committed().get(i).entry())))
                && (!hasNewLeader || hasAll(primaries, log));
    }

    private static boolean isNext(Ghost<Transaction> log, long index) {
        Zxid zxid = zxid(log, index);
        Zxid last = zxid(log, index - 1);
        return last.precedes(zxid) && zxid.counter() == (last.epoch() == zxid.epoch() ? last.counter() + 1 : 1);
    }

    private static boolean isBroadcast(Primary e, int i, Transaction t) {
        return e.epoch() == t.zxid().epoch() && i >= e.initial() && e.holds(i, t);
    }

    /** Whether a leader of a later epoch began with a transaction. */
    private static boolean survives(Primary e, int i, Transaction t) {
        return e.epoch() <= t.zxid().epoch() || (i < e.initial() && e.holds(i, t));
    }

    /** Whether the newest leader is the only one of its epoch, and began with all that was delivered. */
    private static boolean hasAll(List<Primary> primaries, Ghost<Transaction> log) {
        Primary newest = primaries.getLast();
        return primaries.stream().filter(e -> e.epoch() == newest.epoch()).count() == 1
                && IntStream.range(0, log.committed().size())
                        .allMatch(
                                i -> survives(newest, i, log.committed().get(i).entry()));
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The properties as the spec has them.

    private static Optional<String> broken(List<Node> nodes, ZabCompleteGhost ghost) {
        List<Transaction> committed =
                ghost.log().committed().stream().map(Committed::entry).toList();
        Set<List<Transaction>> deliveries = new HashSet<>(Set.of(committed));
        for (Node s : nodes) {
            // A server that has dropped what it had delivered violates TypeOK. A puzzle goes on after that.
            long held = Math.min(s.lastCommitted(), s.history().length());
            deliveries.add(IntStream.range(0, ghost.log().count(held))
                    .mapToObj(i -> ghost.whole(s.history(), i))
                    .toList());
        }
        List<Primary> primaries = ghost.primaries();
        if (primaries.stream().map(Primary::epoch).distinct().count() < primaries.size()) {
            return Optional.of("OneLeaderPerEpoch");
        } else if (!integrity(primaries, deliveries)) {
            return Optional.of("Integrity");
        } else if (!deliveries.stream().allMatch(d -> deliveries.stream().allMatch(o -> keepsOrder(d, o)))) {
            return Optional.of("TotalOrder");
        } else if (!agreement(deliveries)) {
            return Optional.of("Agreement");
        } else if (!primaries.stream().allMatch(e -> deliveries.stream().allMatch(d -> keepsOrder(e.broadcast(), d)))) {
            return Optional.of("LocalPrimaryOrder");
        }
        for (Primary e : primaries) {
            for (Primary f : primaries) {
                if (e.epoch() < f.epoch() && !globalPrimaryOrder(e, f, deliveries)) {
                    return Optional.of("GlobalPrimaryOrder");
                }
            }
        }
        for (Primary e : primaries) {
            for (Primary f : primaries) {
                if (e.epoch() < f.epoch() && !primaryIntegrity(e, f, deliveries)) {
                    return Optional.of("PrimaryIntegrity");
                }
            }
        }
        return primaries.stream().allMatch(e -> deliveredSurvives(e, committed))
                ? Optional.empty()
                : Optional.of("DeliveredSurvives");
    }

    private static boolean integrity(List<Primary> primaries, Set<List<Transaction>> deliveries) {
        Set<Transaction> broadcast = new HashSet<>();
        primaries.forEach(e -> broadcast.addAll(e.broadcast()));
        return deliveries.stream().allMatch(broadcast::containsAll);
    }

    /** Whether t comes before u in a sequence that has both. */
    private static boolean inOrder(List<Transaction> sequence, Transaction t, Transaction u) {
        int first = sequence.indexOf(t);
        return first >= 0 && first < sequence.lastIndexOf(u);
    }

    /** Whether o has, before each element of d, all that comes before it in d. */
    private static boolean keepsOrder(List<Transaction> d, List<Transaction> o) {
        return IntStream.range(1, d.size())
                .filter(j -> o.contains(d.get(j)))
                .allMatch(j -> IntStream.range(0, j).allMatch(i -> inOrder(o, d.get(i), d.get(j))));
    }

    private static boolean agreement(Set<List<Transaction>> deliveries) {
        return deliveries.stream()
                .allMatch(d -> deliveries.stream()
                        .allMatch(o -> new HashSet<>(o).containsAll(d) || new HashSet<>(d).containsAll(o)));
    }

    private static boolean globalPrimaryOrder(Primary e, Primary f, Set<List<Transaction>> deliveries) {
        return deliveries.stream()
                .allMatch(d -> e.broadcast().stream()
                        .filter(d::contains)
                        .allMatch(
                                t -> f.broadcast().stream().filter(d::contains).allMatch(u -> inOrder(d, t, u))));
    }

    private static boolean primaryIntegrity(Primary e, Primary f, Set<List<Transaction>> deliveries) {
        Set<Transaction> missing = new HashSet<>(e.broadcast());
        f.history().first(f.initial()).forEach(missing::remove);
        return f.broadcast().isEmpty()
                || deliveries.stream().flatMap(List::stream).noneMatch(missing::contains);
    }

    private static boolean deliveredSurvives(Primary e, List<Transaction> committed) {
        return IntStream.range(0, committed.size())
                .filter(i -> committed.get(i).zxid().epoch() < e.epoch())
                .allMatch(i -> e.holds(i, committed.get(i)));
    }
}
