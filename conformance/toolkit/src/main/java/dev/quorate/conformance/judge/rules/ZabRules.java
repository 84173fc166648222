package dev.quorate.conformance.judge.rules;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The state and the actions of {@code specs/zab/ZabRules.tla}; read it beside this class. An action throws a
 * {@link Breach}, and changes nothing, if one of its guards does not hold.
 */
class ZabRules {
    /** Names a history: the first {@code index} transactions of the leader of {@code currentEpoch}. */
    record Position(long currentEpoch, int index) {
        boolean isLater(Position other) {
            return currentEpoch > other.currentEpoch || (currentEpoch == other.currentEpoch && index > other.index);
        }

        @Override
        public String toString() {
            return "currentEpoch " + currentEpoch + " with a history of length " + index;
        }
    }

    record Accept(int by, int candidate, long epoch, Position last) {}

    record Commit(long epoch, Log history) {}

    /** A leader of epoch e, with the spec's {@code initial[e]}, {@code led[e]} and {@code acked[n][e]}. */
    static final class Leader {
        final int node;
        final long epoch;
        final Log initial;
        final int[] acked = new int[Traits.MAX_NODES + 1];
        Log history;

        /** The length of its longest commit; -1 if it has made none. */
        int committed = -1;

        private Leader(int node, long epoch, Log initial) {
            this.node = node;
            this.epoch = epoch;
            this.initial = initial;
            history = initial;
            Arrays.fill(acked, -1);
        }
    }

    final Config config;
    final Log empty = new Log();
    final Map<Long, List<Accept>> accepts = new HashMap<>();
    final NavigableMap<Long, Leader> leaders = new TreeMap<>();
    final List<Commit> commits = new ArrayList<>();

    /** For each server, the latest epoch in {@code accepts}; 0 if it has accepted none. */
    final long[] acceptedEpoch = new long[Traits.MAX_NODES + 1];

    ZabRules(Config config) {
        this.config = config;
    }

    Log led(long e) {
        return leaders.containsKey(e) ? leaders.get(e).history : empty;
    }

    Log history(Position position) {
        return led(position.currentEpoch).prefix(position.index);
    }

    // Accept

    /** The latest history that server n has acknowledged. */
    Position lastAcknowledged(int n) {
        for (Leader leader : leaders.descendingMap().values()) {
            if (leader.acked[n] >= 0) {
                return new Position(leader.epoch, leader.acked[n]);
            }
        }
        return new Position(0, 0);
    }

    private boolean isAdopted(Position last, long e) {
        Leader leader = leaders.get(last.currentEpoch);
        return last.currentEpoch < e
                && (leader == null ? last.currentEpoch == 0 : last.index >= leader.initial.length());
    }

    void accept(int n, int c, long e, Position last) {
        if (e <= acceptedEpoch[n]) {
            throw ZabRule.NEW_EPOCH.broken("n%d accepts epoch %d of n%d, after epoch %d", n, e, c, acceptedEpoch[n]);
        } else if (lastAcknowledged(n).isLater(last)) {
            throw ZabRule.HIDES_NOTHING.broken("n%d has acknowledged %s, but reports %s", n, lastAcknowledged(n), last);
        } else if (!isAdopted(last, e)) {
            throw ZabRule.ADOPTED.broken(
                    "n%d reports %s for epoch %d, which lacks the initial history of an earlier leader", n, last, e);
        }
        accepts.computeIfAbsent(e, epoch -> new ArrayList<>()).add(new Accept(n, c, e, last));
        acceptedEpoch[n] = e;
    }

    // Lead

    /** What servers have reported to candidate c when they accepted its epoch e. */
    List<Accept> reports(int c, long e) {
        return accepts.getOrDefault(e, List.of()).stream()
                .filter(a -> a.candidate == c)
                .toList();
    }

    /** The servers that have accepted epoch e of candidate c without reporting a later history. */
    IntPredicate supporters(int c, long e, Position last) {
        List<Accept> reports = reports(c, e);
        return n -> reports.stream().anyMatch(a -> a.by == n && !a.last.isLater(last));
    }

    Leader lead(int c, long e, Position last) {
        if (leaders.containsKey(e) && leaders.get(e).node == c) {
            throw ZabRule.LEADS_ONCE.broken("n%d begins to lead epoch %d again", c, e);
        } else if (!config.isQuorum(supporters(c, e, last))) {
            throw ZabRule.LATEST_OF_QUORUM.broken(
                    "n%d leads epoch %d from %s, but of %s only %s have accepted that epoch without a later history",
                    c, e, last, config, config.those(supporters(c, e, last)));
        }
        Leader leader = new Leader(c, e, history(last));
        // OneLeaderPerEpoch is proved, so this replaces nobody.
        leaders.put(e, leader);
        return leader;
    }

    // Acknowledge

    boolean mayAcknowledge(int n, Leader leader) {
        return acceptedEpoch[n] <= leader.epoch;
    }

    void acknowledge(int n, Leader leader, int i) {
        if (!mayAcknowledge(n, leader)) {
            throw ZabRule.NO_LATER_EPOCH.broken(
                    "n%d has accepted epoch %d, but acknowledges index %d in epoch %d",
                    n, acceptedEpoch[n], i, leader.epoch);
        }
        leader.acked[n] = Math.max(leader.acked[n], i);
    }

    // Commit

    boolean isReplicated(Leader leader, long i) {
        return config.isQuorum(n -> leader.acked[n] >= i);
    }

    /** Throws unless the leader may commit index i. */
    void checkCommit(Leader leader, long i) {
        if (!isReplicated(leader, i)) {
            throw ZabRule.REPLICATED.broken(
                    "index %d counts as committed, but of %s only %s have acknowledged it in epoch %d",
                    i, config, config.those(n -> leader.acked[n] >= i), leader.epoch);
        }
    }

    Log commit(Leader leader, int i) {
        checkCommit(leader, i);
        Log history = leader.history.prefix(i);
        commits.add(new Commit(leader.epoch, history));
        leader.committed = Math.max(leader.committed, i);
        return history;
    }

    // Broadcast

    void broadcast(Leader leader, String command) {
        Entry entry = Entry.of(leader.epoch, command);
        if (leader.committed < leader.initial.length()) {
            throw ZabRule.ESTABLISHED.broken(
                    "n%d broadcasts %s, but of %s only %s have its initial history",
                    leader.node, entry, config, config.those(n -> leader.acked[n] >= leader.initial.length()));
        }
        leader.history = leader.history.append(entry);
    }
}
