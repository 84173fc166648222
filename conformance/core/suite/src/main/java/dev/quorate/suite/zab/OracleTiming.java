package dev.quorate.suite.zab;

import static dev.quorate.zab.complete.Phase.BROADCAST;
import static dev.quorate.zab.complete.Phase.ELECTION;

import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.zab.Zxid;
import dev.quorate.zab.complete.Event;
import dev.quorate.zab.complete.Message;
import dev.quorate.zab.complete.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The timers of Zab without Fast Leader Election and without heartbeats. No server runs Zab like this; servers and
 * {@code simulate --replicas} use {@link dev.quorate.zab.zookeeper.ZabTiming}.
 *
 * <p>The election is random: a server that looks for a leader has a timer for each server, and the
 * first one that ends names the leader. A follower gives up if it hears nothing for 300 to 600 ms. A leader gives up if
 * no quorum accepts its epoch, or if it delivers none of its open transactions, for the same time. Leaders only send
 * pings for reads, so the servers of an idle cluster give up as well.
 */
final class OracleTiming implements Timing<Node, Event> {
    private static final int TIMEOUT = 0;
    private static final int COMPACTION = 1;
    private static final int ORACLE = 2;

    private static final long TIMEOUT_MIN = 300_000;
    private static final long TIMEOUT_MAX = 600_000;
    private static final long ORACLE_MAX = 50_000;

    /** A server compacts its history when it has delivered this many transactions since its last snapshot. */
    private static final int MANY = 20;

    private static final long COMPACTION_MAX = 10_000;

    private final List<NodeId> candidates;
    private final Map<NodeId, End> histories = new HashMap<>();

    /** Timers for a cluster in which these servers may lead. */
    OracleTiming(List<NodeId> candidates) {
        this.candidates = candidates;
    }

    @Override
    public int timers() {
        return ORACLE + candidates.size();
    }

    @Override
    public void started(Timers timers) {
        ask(timers);
    }

    /**
     * Earlier servers have much shorter timers, so that most servers choose the same leader. Servers with a late
     * history come first, because others cannot lead.
     */
    private void ask(Timers timers) {
        timers.stop(TIMEOUT);
        List<NodeId> ranking = new ArrayList<>(candidates);
        ranking.sort(Comparator.comparing(n -> histories.getOrDefault(n, End.NONE), Comparator.reverseOrder()));
        for (int i = 0; i < ranking.size(); i++) {
            timers.start(ORACLE + candidates.indexOf(ranking.get(i)), 0, ORACLE_MAX << Math.min(2 * i, 32));
        }
    }

    @Override
    public void stepped(Node before, Event event, Node after, Timers timers) {
        histories.put(
                event.node(), new End(after.currentEpoch(), after.history().lastZxid()));
        if (isCompactionDue(after) && !isCompactionDue(before)) {
            timers.start(COMPACTION, 0, COMPACTION_MAX);
        }
        if (after.phase() == ELECTION) {
            if (before.phase() != ELECTION || event instanceof Event.Restart || event instanceof Event.Replace) {
                ask(timers);
            }
            return;
        }
        if (before.phase() == ELECTION) {
            for (int i = 0; i < candidates.size(); i++) {
                timers.stop(ORACLE + i);
            }
        }
        if (restartsTimer(before, event, after)) {
            timers.start(TIMEOUT, TIMEOUT_MIN, TIMEOUT_MAX);
        }
    }

    /** Whether a server restarts its timer, because it sees progress. */
    private static boolean restartsTimer(Node before, Event event, Node after) {
        if (before.phase() != after.phase() || before.acceptedEpoch() != after.acceptedEpoch()) {
            return true;
        }
        boolean leads = after.leader().equals(Optional.of(event.node()));
        return leads
                ? after.lastCommitted() > before.lastCommitted() || hasDelivered(before)
                : event instanceof Event.Receive receive && isFromLeader(receive.message(), after);
    }

    /** CEpoch does not come from a leader, but from a server that wants to follow. */
    private static boolean isFromLeader(Message message, Node follower) {
        return follower.leader().equals(Optional.of(message.from())) && !(message instanceof Message.CEpoch);
    }

    private static boolean hasDelivered(Node s) {
        return s.phase() == BROADCAST && s.lastCommitted() == s.history().length();
    }

    private static boolean isCompactionDue(Node s) {
        return s.lastCommitted() - s.history().snapshot().lastIndex() >= MANY;
    }

    @Override
    public List<Event> due(NodeId node, int timer, Node state) {
        if (timer == COMPACTION) {
            return isCompactionDue(state) ? List.of(new Event.Compact(node, state.lastCommitted())) : List.of();
        } else if (timer != TIMEOUT) {
            return List.of(new Event.Elect(node, candidates.get(timer - ORACLE)));
        }
        boolean idles = state.leader().equals(Optional.of(node)) && hasDelivered(state);
        return idles ? List.of() : List.of(new Event.Timeout(node));
    }

    /** How late a server's history is. */
    private record End(long currentEpoch, Zxid last) implements Comparable<End> {
        static final End NONE = new End(0, Zxid.NONE);

        @Override
        public int compareTo(End o) {
            return Comparator.comparingLong(End::currentEpoch)
                    .thenComparing(End::last)
                    .compare(this, o);
        }
    }
}
