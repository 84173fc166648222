package dev.quorate.judge.rules;

import static dev.quorate.judge.rules.Mirror.function;
import static dev.quorate.judge.rules.Mirror.range;
import static dev.quorate.judge.rules.Mirror.set;
import static dev.quorate.judge.rules.Mirror.setOf;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.cores.OwnCore;
import dev.quorate.judge.rules.RaftRules.Leader;
import dev.quorate.judge.rules.RaftRules.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Relates {@link RaftRules} to its spec. The first three nodes are the initial voters. */
final class RaftMirror implements Mirror<RaftRules> {
    private static final Config INITIAL = Config.of(3);
    private static final int TERMS = 4;
    private static final int MAX_LOG = 4;

    @Override
    public String folder() {
        return "raft";
    }

    @Override
    public OwnCore core() {
        return OwnCore.RAFT_COMPLETE;
    }

    @Override
    public Size walks() {
        return new Size(3, TERMS);
    }

    @Override
    public Size runs(int terms) {
        return new Size(5, terms);
    }

    @Override
    public String constants(Size size) {
        return "Node = %s Term = %s Index = %s Command = {\"a\"} "
                        .formatted(set(1, size.nodes()), set(1, size.terms()), set(0, MAX_LOG))
                + "Config <- Configs InitialConfig <- FirstThree Quorums <- JointMajorities";
    }

    @Override
    public Set<String> actions() {
        return Set.of("Vote", "Lead", "Extend", "Reconfigure", "Acknowledge", "Commit");
    }

    @Override
    public List<String> situations() {
        return List.of("ThreeLeaders", "Truncated", "JointCommitted", "ElectedByOthers");
    }

    @Override
    public RaftRules start(Size size) {
        return new RaftRules(INITIAL);
    }

    // The state.

    @Override
    public Map<String, Object> state(RaftRules rules, Size size) {
        Map<String, Object> state = new HashMap<>();
        state.put("votes", setOf(rules.votes.values().stream().flatMap(List::stream), RaftMirror::value));
        state.put("leaders", setOf(rules.leaders.values().stream(), RaftMirror::value));
        state.put("led", function(1, size.terms(), t -> value(led(rules, t))));
        state.put("acked", function(1, size.nodes(), n -> function(1, size.terms(), t -> acked(rules, n, t))));
        state.put("commits", setOf(rules.commits.stream(), c -> Map.of("term", c.term(), "log", value(c.log()))));
        return state;
    }

    private static Log led(RaftRules rules, long t) {
        return rules.leaders.containsKey(t) ? rules.leaders.get(t).log : rules.empty;
    }

    private static int acked(RaftRules rules, int n, long t) {
        return rules.leaders.containsKey(t) ? rules.leaders.get(t).acked[n] : 0;
    }

    private static Object value(RaftRules.Vote vote) {
        return Map.of("by", vote.by(), "for", vote.candidate(), "term", vote.term(), "last", value(vote.last()));
    }

    private static Object value(Position position) {
        return Map.of("term", position.term(), "index", position.index());
    }

    private static Object value(Leader leader) {
        return Map.of("node", leader.node, "term", leader.term, "length", leader.initial.length());
    }

    private static Object value(Config config) {
        return Map.of("voters", Set.copyOf(config.voters()), "outgoing", Set.copyOf(config.outgoing()));
    }

    private static Object value(Log log) {
        List<Object> entries = new ArrayList<>();
        Config config = INITIAL;
        int since = 0;
        for (Entry entry : log.after(0)) {
            if (isChange(entry, config)) {
                config = configIn(entry);
                since = entries.size() + 1;
            }
            entries.add(
                    Map.of("term", entry.term(), "command", entry.command(), "config", value(config), "since", since));
        }
        return entries;
    }

    private static Config configIn(Entry entry) {
        return new Config(entry.voters(), entry.outgoing());
    }

    private static boolean isChange(Entry entry, Config config) {
        return !entry.voters().isEmpty() && !configIn(entry).equals(config);
    }

    // The actions.

    private static Move<RaftRules> voting(int n, int c, long t, Position last) {
        return new Move<>("Vote", List.of(n, c, t, value(last)), rules -> rules.vote(n, c, t, last));
    }

    private static Move<RaftRules> leading(int c, long t, Log log) {
        List<Entry> entries = log.after(0);
        return new Move<>(
                "Lead", List.of(c, t, value(log)), rules -> rules.lead(c, t, rules.empty.replacing(1, entries)));
    }

    private static Move<RaftRules> extending(long t, Entry entry, Config before) {
        Consumer<RaftRules> java = rules -> rules.extend(leader(rules, t), entry);
        return isChange(entry, before)
                ? new Move<>("Reconfigure", List.of(t, entry.command(), value(configIn(entry))), java)
                : new Move<>("Extend", List.of(t, entry.command()), java);
    }

    private static Move<RaftRules> acknowledging(int n, long t, int i) {
        return new Move<>("Acknowledge", List.of(n, t, i), rules -> rules.acknowledge(n, leader(rules, t), i));
    }

    private static Move<RaftRules> committing(long t, int i) {
        return new Move<>("Commit", List.of(t, i), rules -> rules.commit(leader(rules, t), i));
    }

    /** In Java, the guard HasLeader is in the signatures: without a leader, the action cannot be called. */
    private static Leader leader(RaftRules rules, long t) {
        return Optional.ofNullable(rules.leaders.get(t))
                .orElseThrow(() -> RaftRule.HAS_LEADER.broken("term %d has no leader", t));
    }

    @Override
    public void moves(RaftRules rules, int due, BiConsumer<Move<RaftRules>, Boolean> offer) {
        Set<Log> logs = new LinkedHashSet<>();
        for (int t : range(1, TERMS)) {
            range(0, led(rules, t).length()).forEach(i -> logs.add(led(rules, t).prefix(i)));
        }
        List<Position> ends = logs.stream().map(Position::end).toList();
        for (int t : range(1, TERMS)) {
            for (int c : range(1, 3)) {
                boolean campaigns = t == due && c == t % 3 + 1 && !rules.leaders.containsKey((long) t);
                for (Position last : positions()) {
                    range(1, 3).forEach(n -> offer.accept(voting(n, c, t, last), campaigns && ends.contains(last)));
                }
                logs.forEach(log -> offer.accept(leading(c, t, log), true));
            }
            replication(rules, t, offer);
        }
    }

    private static void replication(RaftRules rules, int t, BiConsumer<Move<RaftRules>, Boolean> offer) {
        Log log = led(rules, t);
        boolean hasRoom = log.length() < MAX_LOG;
        Config config = rules.leaders.containsKey((long) t) ? leader(rules, t).config : INITIAL;
        offer.accept(extending(t, Entry.of(t, "a"), config), hasRoom);
        for (int voters : range(1, 7)) {
            for (int outgoing : range(0, 7)) {
                offer.accept(extending(t, new Entry(t, "a", nodes(voters), nodes(outgoing)), config), hasRoom);
            }
        }
        for (int i : range(1, log.length())) {
            offer.accept(committing(t, i), true);
            range(1, 3)
                    .forEach(n -> offer.accept(
                            acknowledging(n, t, i), Position.end(log.prefix(i)).term() == t));
        }
    }

    private static List<Position> positions() {
        return range(0, TERMS).stream()
                .flatMap(term -> range(0, MAX_LOG).stream().map(index -> new Position(term, index)))
                .toList();
    }

    private static List<Integer> nodes(int bits) {
        return range(1, 3).stream().filter(n -> ((bits >> (n - 1)) & 1) == 1).toList();
    }

    @Override
    public RaftRules watched(Consumer<Move<RaftRules>> steps) {
        return new RaftRules(INITIAL) {
            @Override
            void vote(int n, int c, long t, Position last) {
                super.vote(n, c, t, last);
                steps.accept(voting(n, c, t, last));
            }

            @Override
            Leader lead(int c, long t, Log log) {
                Leader leader = super.lead(c, t, log);
                steps.accept(leading(c, t, log));
                return leader;
            }

            @Override
            void extend(Leader leader, Entry entry) {
                Config before = leader.config;
                super.extend(leader, entry);
                steps.accept(extending(leader.term, entry, before));
            }

            @Override
            void acknowledge(int n, Leader leader, int i) {
                super.acknowledge(n, leader, i);
                // Acknowledging no entry changes nothing, and is no step of Next.
                if (i > 0) {
                    steps.accept(acknowledging(n, leader.term, i));
                }
            }

            @Override
            Log commit(Leader leader, int i) {
                Log log = super.commit(leader, i);
                steps.accept(committing(leader.term, i));
                return log;
            }
        };
    }

    @Override
    public Monitor monitor(RaftRules rules) {
        return new RaftMonitor(rules, true, breach -> {});
    }
}
