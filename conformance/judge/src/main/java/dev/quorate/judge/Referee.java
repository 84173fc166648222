package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Config;
import dev.quorate.judge.rules.Monitor;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Watches one run. It passes the facts to the monitor until that throws a breach. Independently of that, it
 * compares what state machines and clients see, so that it can tell the harm that follows.
 */
final class Referee {
    /**
     * A breach, and when it happened.
     *
     * @param events the number of the run's events up to this one
     * @param trigger the kind of that event; for a stall, the kinds of messages that go on
     */
    record Noted(Breach breach, int events, String trigger) {
        Rule rule() {
            return breach.rule();
        }

        /** The rule, the way in which it is broken, and the trigger. Breaches with one cause are reported once. */
        String cause() {
            return rule().name() + " " + breach.pattern() + " " + trigger;
        }
    }

    /** A read, with the step in which it began and the last command that any node had applied then. */
    private record Read(int step, long newest) {}

    private final Monitor monitor;
    private final int nodes;
    private final List<Noted> noted = new ArrayList<>();
    private boolean isMonitoring = true;
    private boolean isHarmed;

    private final Set<String> proposed = new HashSet<>();
    private final Map<Integer, Read> reads = new HashMap<>();

    /** The first command that was applied at each index. */
    private final NavigableMap<Long, String> applied = new TreeMap<>();

    /** For each node, the index of the last command in its state machine. */
    private final long[] position = new long[Traits.MAX_NODES + 1];

    private final Map<Long, Integer> leaders = new HashMap<>();
    private long latestTerm = Long.MIN_VALUE;
    private int lastAnswered;
    private int answers;
    private int leaseAnswers;
    private int restores;

    private Event cause;
    private int events;

    Referee(Setup setup) {
        nodes = setup.nodes();
        monitor = Monitor.of(Config.of(setup.voters()), this::note);
    }

    /** The next facts follow from this event, which is the run's {@code count}-th. */
    void begin(Event event, int count) {
        cause = event;
        events = count;
    }

    private void note(Breach breach) {
        note(breach, cause == null ? Verb.START.word() : cause.kind());
    }

    /** Keeps the first breach of each rule. */
    void note(Breach breach, String trigger) {
        if (noted.stream().noneMatch(earlier -> earlier.rule() == breach.rule())) {
            noted.add(new Noted(breach, events, trigger));
            isHarmed |= breach.rule().kind() == Rule.Kind.HARM;
        }
    }

    /** A node is about to take a step. */
    void expect(Event event, int step) {
        switch (event.verb()) {
            case PROPOSE -> proposed.add(Verb.Argument.COMMAND.prefix + event.argument());
            case READ -> reads.putIfAbsent(event.argument(), new Read(step, newest()));
            // Its quorum may have answered at any time before.
            case LEASE_READ -> reads.putIfAbsent(event.argument(), new Read(0, newest()));
            case RESTART -> {
                position[event.node()] = 0;
                monitor.restarted(event.node());
            }
            default -> {}
        }
    }

    /**
     * Judges a fact.
     *
     * @throws IllegalArgumentException if it makes no sense
     */
    void saw(int node, Fact fact, int[] clock) {
        if (isMonitoring) {
            int known = monitor.configs().size();
            try {
                checkRules(node, fact, clock);
            } catch (Breach breach) {
                isMonitoring = false;
                note(breach);
            }
            checkVotersExist(known);
        }
        if (fact instanceof Letter letter && letter.summary instanceof Summary.FromLeader message) {
            if (message.term() > latestTerm || !leaders.containsKey(message.term())) {
                leaders.put(message.term(), node);
                latestTerm = Math.max(latestTerm, message.term());
            }
        } else if (fact instanceof Fact.Applied command) {
            checkAgreement(node, command);
            position[node] = command.index();
        } else if (fact instanceof Fact.Restored state) {
            position[node] = state.index();
            restores += state.index() > 0 ? 1 : 0;
        } else if (fact instanceof Fact.Answered answer) {
            checkFresh(node, answer);
            lastAnswered = Math.max(lastAnswered, answer.read());
            answers++;
            leaseAnswers += read(answer).step() == 0 ? 1 : 0;
        }
    }

    private void checkVotersExist(int firstConfig) {
        for (int i = firstConfig; i < monitor.configs().size(); i++) {
            if (monitor.configs().get(i).members().stream().anyMatch(voter -> voter > nodes)) {
                throw new IllegalArgumentException("the nodes are 1 to " + nodes);
            }
        }
    }

    // The rules.

    private void checkRules(int node, Fact fact, int[] clock) {
        if (fact instanceof Letter letter) {
            if (!(letter.summary instanceof Summary.Other)) {
                monitor.sent(node, letter.receiver, letter.summary);
            }
        } else if (fact instanceof Fact.Stored stored) {
            monitor.stored(node, stored.write());
        } else if (fact instanceof Fact.Applied command) {
            checkCommitted(node, command);
        } else if (fact instanceof Fact.Restored state && state.index() > 0) {
            monitor.committed(node, state.index());
        } else if (fact instanceof Fact.Answered answer) {
            if (answer.index() > 0) {
                monitor.committed(node, answer.index());
            }
            checkQuorum(node, answer, clock);
        }
    }

    private void checkCommitted(int node, Fact.Applied fact) {
        String committed = monitor.committed(node, fact.index());
        if (!committed.equals(fact.command())) {
            throw CommonRule.APPLIES_COMMITTED.broken(
                    "n%d %s, where %s is committed", node, fact, committed.isEmpty() ? "no command" : committed);
        } else if (fact.index() <= position[node]) {
            throw CommonRule.APPLIES_COMMITTED.broken("n%d %s, after index %d", node, fact, position[node]);
        }
        for (long index = position[node] + 1; index < fact.index(); index++) {
            String skipped = monitor.committed(node, index);
            if (!skipped.isEmpty()) {
                throw CommonRule.APPLIES_COMMITTED.broken(
                        "n%d %s, but has skipped %s at index %d", node, fact, skipped, index);
            }
        }
    }

    /** If the nodes that it has not heard from are a quorum, they may have chosen a leader and committed more. */
    private void checkQuorum(int node, Fact.Answered answer, int[] clock) {
        int began = read(answer).step();
        IntPredicate isSilent = other -> other >= clock.length || clock[other] < began;
        if (began > 0 && monitor.configs().stream().allMatch(config -> config.isQuorum(isSilent))) {
            List<Integer> silent =
                    IntStream.range(1, clock.length).filter(isSilent).boxed().toList();
            note(CommonRule.READ_QUORUM.broken(
                    "n%d answers r%d, but has heard nothing that %s did after the read began",
                    node, answer.read(), Entry.names(silent)));
        }
    }

    private Read read(Fact.Answered answer) {
        return Optional.ofNullable(reads.get(answer.read()))
                .orElseThrow(() -> new IllegalArgumentException("nobody has asked for this read"));
    }

    // The harm.

    private void checkAgreement(int node, Fact.Applied fact) {
        if (!proposed.contains(fact.command())) {
            throw new IllegalArgumentException("nobody has proposed this command");
        }
        long index = fact.index();
        String before = applied.get(index);
        Map.Entry<Long, String> next = applied.higherEntry(position[node]);
        if (before != null && !before.equals(fact.command())) {
            note(CommonRule.AGREEMENT.broken(
                    "%s is lost: it was applied at index %d, where n%d applies %s",
                    before, index, node, fact.command()));
        } else if (index <= position[node]) {
            note(CommonRule.AGREEMENT.broken(
                    "n%d %s, although its state has come to index %d", node, fact, position[node]));
        } else if (next != null && next.getKey() < index) {
            note(CommonRule.AGREEMENT.broken(
                    "%s is lost: it was applied at index %d, but n%d skips it and %s",
                    next.getValue(), next.getKey(), node, fact));
        } else if (before == null && index < newest()) {
            note(CommonRule.AGREEMENT.broken("n%d %s, which others have passed without it", node, fact));
        }
        applied.putIfAbsent(index, fact.command());
    }

    private void checkFresh(int node, Fact.Answered answer) {
        long newest = read(answer).newest();
        if (answer.index() < 0 || (answer.index() > newest() && noted.isEmpty())) {
            // A commit index in place of the state's own would hide a state machine that lags.
            // After a breach, the library may be to blame for such a state.
            throw new IllegalArgumentException(
                    "no state has come to this index; report that of the last command in the state, or 0");
        } else if (answer.index() < newest) {
            note(CommonRule.FRESH_READS.broken(
                    "r%d is stale: %s was applied at index %d before it began, but n%d reads the state at index %d",
                    answer.read(), applied.get(newest), newest, node, answer.index()));
        }
    }

    // What the run has shown so far.

    List<Noted> noted() {
        return noted;
    }

    Monitor monitor() {
        return monitor;
    }

    /** Whether the monitor still follows the run. */
    boolean isMonitoring() {
        return isMonitoring;
    }

    boolean isHarmed() {
        return isHarmed;
    }

    /** The node that has led the highest term; at first, node 1. */
    int leader() {
        return leaders.getOrDefault(latestTerm, 1);
    }

    /** The term of that leader. */
    long latestTerm() {
        return latestTerm;
    }

    /** The number of terms that have had a leader. */
    int leaders() {
        return leaders.size();
    }

    /** The index of the last command that any node has applied. */
    long newest() {
        return applied.isEmpty() ? 0 : applied.lastKey();
    }

    NavigableMap<Long, String> applied() {
        return applied;
    }

    long position(int node) {
        return position[node];
    }

    /** The highest number of a read that was answered. */
    int lastAnswered() {
        return lastAnswered;
    }

    /** How often a feature has had an effect; 0 if that does not show. */
    int uses(Traits.Feature feature) {
        return switch (feature) {
            case READS -> answers - leaseAnswers;
            case LEASES -> leaseAnswers;
            case SNAPSHOTS -> restores;
            case MEMBERSHIP -> monitor.configs().size() - 1;
            case RESTARTS, TRANSFERS, SICK_MINORITY -> 0;
        };
    }
}
