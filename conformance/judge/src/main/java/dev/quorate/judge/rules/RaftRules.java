package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state and the actions of {@code specs/raft/RaftRules.tla}; read it beside this class. An action throws a
 * {@link Breach}, and changes nothing, if one of its guards does not hold.
 */
class RaftRules {
    /** The end of a log. */
    record Position(long term, long index) {
        static Position end(Log log) {
            return new Position(log.last().term(), log.length());
        }

        boolean reaches(Position other) {
            return term > other.term || (term == other.term && index >= other.index);
        }

        @Override
        public String toString() {
            return index == 0 ? "no entry" : "entry " + index + " of term " + term;
        }
    }

    record Vote(int by, int candidate, long term, Position last) {}

    record Commit(long term, Log log) {}

    /** A leader of term t, with the spec's {@code led[t]} and {@code acked[n][t]}. */
    static final class Leader {
        final int node;
        final long term;
        final Log initial;
        final int[] acked = new int[Traits.MAX_NODES + 1];
        Log log;

        /** The latest configuration in the log, and the index of the entry that brought it in. */
        Config config;

        int since;

        /** The length of its longest commit; 0 if it has made none. */
        int committed;

        private Leader(int node, long term, Log initial) {
            this.node = node;
            this.term = term;
            this.initial = initial;
            log = initial;
        }
    }

    final Log empty = new Log();
    final Map<Long, List<Vote>> votes = new HashMap<>();
    final NavigableMap<Long, Leader> leaders = new TreeMap<>();
    final List<Commit> commits = new ArrayList<>();

    private final Config initialConfig;
    private final long[] lastVote = new long[Traits.MAX_NODES + 1];

    RaftRules(Config initialConfig) {
        this.initialConfig = initialConfig;
    }

    /** The configuration in force at the end of a log. */
    Config latest(Log log) {
        return Config.in(changed(log).last()).orElse(initialConfig);
    }

    /** The log up to the entry that brought in its latest configuration. Later entries may repeat that one. */
    private Log changed(Log log) {
        Log change = empty;
        Config config = initialConfig;
        Log prefix = empty;
        for (Entry entry : log.after(0)) {
            prefix = prefix.append(entry);
            if (isChange(entry, config)) {
                change = prefix;
                config = Config.in(entry).orElseThrow();
            }
        }
        return change;
    }

    private static boolean isChange(Entry entry, Config config) {
        return Config.in(entry).filter(next -> !next.equals(config)).isPresent();
    }

    /** The log up to the last entry that node n must hold in term t. All others that it must hold come before. */
    Log mustHold(int n, long t) {
        for (Leader earlier : leaders.headMap(t, false).descendingMap().values()) {
            if (earlier.acked[n] > earlier.initial.length()) {
                Log held = earlier.log.prefix(earlier.acked[n]);
                for (Leader later : leaders.subMap(earlier.term, false, t, true).values()) {
                    held = held.shared(later.initial);
                }
                if (held.length() > earlier.initial.length()) {
                    return held;
                }
            }
        }
        return empty;
    }

    // Vote

    List<Vote> votesIn(long t) {
        return votes.getOrDefault(t, List.of());
    }

    /** The candidate other than c that node n has voted for in term t. */
    Optional<Vote> otherVote(int n, int c, long t) {
        return votesIn(t).stream().filter(v -> v.by == n && v.candidate != c).findFirst();
    }

    boolean isUpToDate(Position last, int n, long t) {
        return last.reaches(Position.end(mustHold(n, t)));
    }

    void checkOneVote(int n, int c, long t) {
        otherVote(n, c, t).ifPresent(other -> {
            throw RaftRule.ONE_VOTE.broken(
                    "n%d votes for n%d in term %d, after its vote for n%d", n, c, t, other.candidate);
        });
    }

    void vote(int n, int c, long t, Position last) {
        checkOneVote(n, c, t);
        if (!isUpToDate(last, n, t)) {
            throw RaftRule.UP_TO_DATE.broken(
                    "n%d has acknowledged %s, but votes in term %d for n%d, whose log ends with %s",
                    n, mustHold(n, t), t, c, last);
        }
        Vote vote = new Vote(n, c, t, last);
        if (!votesIn(t).contains(vote)) {
            votes.computeIfAbsent(t, term -> new ArrayList<>()).add(vote);
        }
        lastVote[n] = Math.max(lastVote[n], t);
    }

    // Lead

    List<Integer> voters(int c, long t, Log log) {
        Position last = Position.end(log);
        return votesIn(t).stream()
                .filter(v -> v.candidate == c && v.last.equals(last))
                .map(Vote::by)
                .toList();
    }

    boolean isElected(int c, long t, Log log) {
        return latest(log).isQuorum(voters(c, t, log)::contains);
    }

    Leader lead(int c, long t, Log log) {
        if (leaders.containsKey(t) && leaders.get(t).node == c) {
            throw RaftRule.LEADS_ONCE.broken("n%d begins to lead term %d again", c, t);
        } else if (log.last().term() >= t) {
            throw RaftRule.OLDER_ENTRIES.broken("n%d begins to lead term %d with %s", c, t, log);
        } else if (!isElected(c, t, log)) {
            boolean hasOtherLog =
                    votesIn(t).stream().anyMatch(v -> v.candidate == c && !v.last.equals(Position.end(log)));
            throw RaftRule.ELECTED.broken(
                    "n%d leads term %d without a quorum of %s: %s voted for it" + (hasOtherLog ? " with this log" : ""),
                    c,
                    t,
                    latest(log),
                    voters(c, t, log).isEmpty() ? "nobody has" : "only " + Entry.names(voters(c, t, log)) + " have");
        }
        Leader leader = new Leader(c, t, log);
        leader.config = latest(log);
        leader.since = changed(log).length();
        // ElectionSafety is proved, so this replaces nobody.
        leaders.put(t, leader);
        return leader;
    }

    // Extend and Reconfigure

    void extend(Leader leader, Entry entry) {
        if (isChange(entry, leader.config)) {
            reconfigure(leader, Config.in(entry).orElseThrow());
        }
        leader.log = leader.log.append(entry);
    }

    private void reconfigure(Leader leader, Config config) {
        if (!leader.config.overlaps(config)) {
            throw RaftRule.SMALL_CHANGE.broken(
                    "n%d changes the voters from %s to %s", leader.node, leader.config, config);
        } else if (leader.since > 0
                && commits.stream().noneMatch(c -> leader.since <= c.log.length() && leader.log.startsWith(c.log))) {
            throw RaftRule.ONE_AT_A_TIME.broken(
                    "n%d changes the voters to %s, but the change at index %d is not committed",
                    leader.node, config, leader.since);
        } else if (leader.committed == 0
                && !(config.outgoing().isEmpty() && leader.config.outgoing().isEmpty())) {
            throw RaftRule.ESTABLISHED.broken(Monitor.EARLY_JOINT_CHANGE);
        } else if (leader.committed == 0) {
            throw RaftRule.ESTABLISHED.broken(
                    "n%d changes the voters to %s, but has committed nothing in term %d",
                    leader.node, config, leader.term);
        }
        leader.config = config;
        leader.since = leader.log.length() + 1;
    }

    // Acknowledge

    /** The latest term in which node n has voted; 0 if it never has. */
    long lastVote(int n) {
        return lastVote[n];
    }

    void acknowledge(int n, Leader leader, int i) {
        if (lastVote[n] > leader.term) {
            throw RaftRule.NO_LATER_VOTE.broken(
                    "n%d has voted in term %d, but acknowledges index %d in term %d", n, lastVote[n], i, leader.term);
        }
        leader.acked[n] = Math.max(leader.acked[n], i);
    }

    // Commit

    static boolean isOwnTerm(Leader leader, long i) {
        return leader.initial.length() < i && i <= leader.log.length();
    }

    static boolean isReplicated(Leader leader, long i) {
        return leader.config.isQuorum(n -> leader.acked[n] >= i);
    }

    /** Throws unless the leader may commit index i. */
    static void checkCommit(Leader leader, long i) {
        if (!isReplicated(leader, i)) {
            throw RaftRule.REPLICATED.broken(
                    "index %d counts as committed, but of %s only %s have acknowledged it in term %d",
                    i, leader.config, leader.config.those(n -> leader.acked[n] >= i), leader.term);
        } else if (!isOwnTerm(leader, i)) {
            throw RaftRule.OWN_TERM.broken(
                    "%s counts as committed, but no quorum has an entry of the leader's term %d",
                    leader.log.prefix(i), leader.term);
        }
    }

    Log commit(Leader leader, int i) {
        checkCommit(leader, i);
        Log log = leader.log.prefix(i);
        commits.add(new Commit(leader.term, log));
        leader.committed = Math.max(leader.committed, i);
        return log;
    }
}
