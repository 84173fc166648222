package dev.quorate.conformance.judge.rules;

import static dev.quorate.conformance.judge.rules.Mirror.function;
import static dev.quorate.conformance.judge.rules.Mirror.range;
import static dev.quorate.conformance.judge.rules.Mirror.set;
import static dev.quorate.conformance.judge.rules.Mirror.setOf;

import dev.quorate.conformance.judge.rules.ZabRules.Leader;
import dev.quorate.conformance.judge.rules.ZabRules.Position;
import dev.quorate.suite.adapters.OwnCore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Relates {@link ZabRules} to its spec. */
final class ZabMirror implements Mirror<ZabRules> {
    private static final int NODES = 3;
    private static final int EPOCHS = 4;
    private static final int MAX_HISTORY = 5;

    @Override
    public String folder() {
        return "zab";
    }

    @Override
    public OwnCore core() {
        return OwnCore.ZOOKEEPER;
    }

    @Override
    public Size walks() {
        return new Size(NODES, EPOCHS);
    }

    @Override
    public String constants(Size size) {
        return "Node = %s Epoch = %s Command = {\"a\"}".formatted(set(1, size.nodes()), set(0, size.terms()));
    }

    @Override
    public Set<String> actions() {
        return Set.of("Accept", "Lead", "Acknowledge", "Commit", "Broadcast");
    }

    @Override
    public List<String> situations() {
        return List.of("ThreeLeaders", "Truncated", "Inherited");
    }

    @Override
    public ZabRules start(Size size) {
        return new ZabRules(Config.of(size.nodes()));
    }

    // The state.

    @Override
    public Map<String, Object> state(ZabRules rules, Size size) {
        Map<String, Object> state = new HashMap<>();
        state.put("accepts", setOf(rules.accepts.values().stream().flatMap(List::stream), ZabMirror::value));
        state.put("leaders", setOf(rules.leaders.values().stream(), l -> Map.of("node", l.node, "epoch", l.epoch)));
        state.put("led", function(0, size.terms(), e -> value(rules.led(e))));
        state.put("initial", byEpoch(rules, size, leader -> leader.initial.length(), 0));
        state.put("acked", function(1, size.nodes(), n -> byEpoch(rules, size, leader -> leader.acked[n], -1)));
        state.put(
                "commits",
                setOf(rules.commits.stream(), c -> Map.of("epoch", c.epoch(), "history", value(c.history()))));
        return state;
    }

    private static Object byEpoch(ZabRules rules, Size size, Function<Leader, Integer> number, int withoutLeader) {
        return function(
                0,
                size.terms(),
                e -> Optional.ofNullable(rules.leaders.get((long) e))
                        .map(number)
                        .orElse(withoutLeader));
    }

    private static Object value(ZabRules.Accept a) {
        return Map.of("by", a.by(), "for", a.candidate(), "epoch", a.epoch(), "last", value(a.last()));
    }

    private static Object value(Position position) {
        return Map.of("currentEpoch", position.currentEpoch(), "index", position.index());
    }

    private static Object value(Log history) {
        return history.after(0).stream()
                .map(entry -> Map.of("epoch", entry.term(), "command", entry.command()))
                .toList();
    }

    // The actions.

    private static Move<ZabRules> accepting(int n, int c, long e, Position last) {
        return new Move<>("Accept", List.of(n, c, e, value(last)), rules -> rules.accept(n, c, e, last));
    }

    private static Move<ZabRules> leading(int c, long e, Position last) {
        return new Move<>("Lead", List.of(c, e, value(last)), rules -> rules.lead(c, e, last));
    }

    private static Move<ZabRules> acknowledging(int n, long e, int i) {
        return new Move<>("Acknowledge", List.of(n, e, i), rules -> rules.acknowledge(n, rules.leaders.get(e), i));
    }

    private static Move<ZabRules> committing(long e, int i) {
        return new Move<>("Commit", List.of(e, i), rules -> rules.commit(rules.leaders.get(e), i));
    }

    private static Move<ZabRules> broadcasting(long e, String command) {
        return new Move<>("Broadcast", List.of(e, command), rules -> rules.broadcast(rules.leaders.get(e), command));
    }

    @Override
    public void moves(ZabRules rules, int due, BiConsumer<Move<ZabRules>, Boolean> offer) {
        List<Position> positions = range(0, EPOCHS).stream()
                .flatMap(u -> range(0, rules.led(u).length()).stream().map(i -> new Position(u, i)))
                .toList();
        for (int e : range(0, EPOCHS)) {
            for (int c : range(1, NODES)) {
                boolean campaigns = e == due && c == e % NODES + 1;
                for (Position last : positions) {
                    range(1, NODES).forEach(n -> offer.accept(accepting(n, c, e, last), campaigns));
                }
                rules.reports(c, e).forEach(a -> offer.accept(leading(c, e, a.last()), true));
            }
        }
        for (Leader leader : rules.leaders.values()) {
            offer.accept(broadcasting(leader.epoch, "a"), leader.history.length() < MAX_HISTORY);
            for (int i : range(0, leader.history.length())) {
                boolean isWhole = i >= leader.initial.length();
                offer.accept(committing(leader.epoch, i), isWhole);
                // Followers are slow, or every transaction would be committed.
                boolean isEarly = i <= leader.initial.length() + 1;
                for (int n : range(1, NODES)) {
                    offer.accept(acknowledging(n, leader.epoch, i), isWhole && (isEarly || n == leader.node));
                }
            }
        }
    }

    @Override
    public ZabRules watched(Consumer<Move<ZabRules>> steps) {
        return new ZabRules(Config.of(3)) {
            @Override
            void accept(int n, int c, long e, Position last) {
                super.accept(n, c, e, last);
                steps.accept(accepting(n, c, e, last));
            }

            @Override
            Leader lead(int c, long e, Position last) {
                Leader leader = super.lead(c, e, last);
                steps.accept(leading(c, e, last));
                return leader;
            }

            @Override
            void acknowledge(int n, Leader leader, int i) {
                super.acknowledge(n, leader, i);
                steps.accept(acknowledging(n, leader.epoch, i));
            }

            @Override
            Log commit(Leader leader, int i) {
                Log history = super.commit(leader, i);
                steps.accept(committing(leader.epoch, i));
                return history;
            }

            @Override
            void broadcast(Leader leader, String command) {
                super.broadcast(leader, command);
                steps.accept(broadcasting(leader.epoch, command));
            }
        };
    }

    @Override
    public Monitor monitor(ZabRules rules) {
        return new ZabMonitor(rules, breach -> {});
    }
}
