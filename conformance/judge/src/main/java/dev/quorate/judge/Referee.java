package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.adapter.Write;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Config;
import dev.quorate.judge.rules.Monitor;
import dev.quorate.judge.rules.RaftRule;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Watches one run. It passes the facts to the monitor until that throws a breach. Independently of that, it looks for the {@link Harms} that follow.
 */
final class Referee {
    /**
     * A breach, and when it happened.
     *
     * @param events the number of the run's events up to this one
     * @param trigger the kind of that event; for a stall, the kinds of messages that go on
     * @param after an earlier breach in this run, of which this one may be a consequence
     */
    record Noted(Breach breach, int events, String trigger, Optional<Rule> after) {
        /** Says what has happened, and marks a consequence. */
        String what() {
            return breach.getMessage()
                    + after.map(rule -> " (perhaps a consequence of " + rule.title() + ")")
                            .orElse("");
        }

        Rule rule() {
            return breach.rule();
        }

        /** The rule, the way in which it is broken, and the trigger. Breaches with one cause are reported once. */
        String cause() {
            return rule().name() + " " + breach.pattern() + " " + trigger;
        }
    }

    /**
     * A read, with the step in which it began and the index that it must see.
     *
     * @param obsolete how many of the committed configurations were replaced by then
     * @param terms the term that each node had stored by then
     */
    private record Read(int step, long visible, int obsolete, List<Long> terms) {}

    private final Traits traits;
    private Monitor monitor;

    /** Takes the place of the monitor as soon as the design is outside the rules. */
    private final Monitor trusting;

    private final Harms harms = new Harms();
    private final int nodes;
    private final List<Noted> noted = new ArrayList<>();
    private boolean isMonitoring = true;
    private boolean isHarmed;

    private boolean isStarting;

    /** The number of events up to the latest restart. */
    private int lastRestart;

    private boolean mayHaveLost;

    /** A success that breaks its rule. It is noted at the end of the step, whose later facts may show the cause. */
    private Optional<Breach> wrongSuccess = Optional.empty();

    /** The nodes that have applied a command since their last start. */
    private int applying;

    private final Map<Integer, Read> reads = new HashMap<>();

    /** For each term, the highest commit index that its leader has sent. */
    private final Map<Long, Long> announced = new HashMap<>();

    private final Map<Long, Integer> leaders = new HashMap<>();
    private long latestTerm = Long.MIN_VALUE;
    private int lastAnswered;
    private int answers;
    private int leaseAnswers;
    private int restores;

    /** Whether any node has stored a snapshot. Before that, a restored state has only survived a restart. */
    private boolean hasSnapshot;

    /** The configurations that were committed, in order. */
    private final List<Config> committedConfigs = new ArrayList<>();

    private Event cause;
    private int events;

    Referee(Setup setup, Traits traits) {
        this.traits = traits;
        nodes = setup.nodes();
        Config initial = Config.of(setup.voters());
        committedConfigs.add(initial);
        trusting = Monitor.trusting(initial);
        monitor = traits.has(Design.OTHER_QUORUMS) ? trusting : Monitor.of(initial, traits, this::note);
    }

    /** The next facts follow from this event, which is the run's {@code count}-th. */
    void begin(Event event, int count) {
        cause = event;
        events = count;
    }

    private void note(Breach breach) {
        note(breach, cause == null ? Verb.START.word() : cause.kind());
    }

    /** Keeps the first breach of each rule. A lost write says more than that replicas diverge. */
    @SuppressWarnings("ReferenceEquality")
    void note(Breach breach, String trigger) {
        boolean isHarm = breach.rule().kind() == Rule.Kind.HARM;
        if (noted.stream().noneMatch(earlier -> earlier.rule() == breach.rule())) {
            noted.removeIf(earlier -> earlier.rule() == CommonRule.AGREEMENT && breach.rule() == CommonRule.DURABILITY);

            Optional<Rule> after = noted.stream()
                    .filter(earlier -> !isHarm && mayLeadTo(earlier, breach.rule()))
                    .map(Noted::rule)
                    .findFirst();
            noted.add(new Noted(breach, events, trigger, after));
            isHarmed |= isHarm;
        }
    }

    /** A wrong disk matters only after a restart, unless the node has also forgotten its vote. A reply changes no node. */
    private boolean mayLeadTo(Noted earlier, Rule later) {
        Rule first = earlier.rule();
        return (first.kind() == Rule.Kind.GUARD
                        && first != CommonRule.SUCCESS_AFTER_COMMIT
                        && later != RaftRule.VOTE_ON_DISK)
                || (first.kind() == Rule.Kind.DISK && lastRestart >= earlier.events())
                || (first == RaftRule.VOTE_ON_DISK && later == RaftRule.ONE_VOTE);
    }

    /** A node is about to take a step. */
    void expect(Event event, int step) {
        isStarting = event.verb() == Verb.START;
        switch (event.verb()) {
            case PROPOSE -> harms.proposed(Verb.Argument.COMMAND.prefix + event.argument());
            case READ -> beginRead(event.argument(), step);
            // Its quorum may have answered at any time before.
            case LEASE_READ -> beginRead(event.argument(), 0);
            case RESTART -> {
                lastRestart = events;
                applying &= ~NodeSet.of(event.node());
                harms.restores(event.node(), 0);
                trusting.restarted(event.node());
                monitor.restarted(event.node());
            }
            default -> {}
        }
    }

    private void beginRead(int number, int step) {
        int obsolete = committedConfigs.size() - 1;
        List<Long> terms = IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> trusting.storedAt(node).term())
                .toList();
        reads.putIfAbsent(number, new Read(step, harms.visible(traits.has(Traits.Feature.REPLIES)), obsolete, terms));
    }

    /**
     * Judges a fact.
     *
     * @throws IllegalArgumentException if it makes no sense
     */
    void saw(int node, Fact fact, int[] clock) {
        if (!traits.has(Traits.Feature.REPLIES) && (fact instanceof Fact.Succeeded || fact instanceof Fact.Refused)) {
            return;
        }
        int known = trusting.configs().size();
        tell(trusting, node, fact, isStarting);
        checkVotersExist(known);
        if (isStarting) {
            checkFirstEntries(node);
        }
        if (traits.has(Design.APPLIED_CONFIGURATIONS) && trusting.configs().size() > 1) {
            monitor = trusting;
        }
        if (isMonitoring && !isOutsideTheRules()) {
            try {
                checkRules(node, fact, clock);
            } catch (Breach breach) {
                // A false acknowledgement earlier in this step comes first.
                monitor.stepEnded(node);
                stopRules(breach);
            }
        }
        checkHarm(node, fact).ifPresent(this::note);
        mayHaveLost |= fact instanceof Fact.Applied || fact instanceof Fact.Succeeded;
        count(node, fact);
    }

    private void stopRules(Breach breach) {
        if (breach.pattern().equals(Monitor.EARLY_JOINT_CHANGE)) {
            monitor = trusting;
        } else {
            isMonitoring = false;
            note(breach);
        }
    }

    /** A node has reported all facts of its step. */
    void stepEnded(int node) {
        monitor.stepEnded(node);
        wrongSuccess.ifPresent(this::note);
        wrongSuccess = Optional.empty();
        if (mayHaveLost) {
            mayHaveLost = false;
            harms.loss(leader(), () -> trusting.storedAt(leader()).log()).ifPresent(this::note);
        }
    }

    /** Passes on what a fact says about messages, disks and commits. */
    static void tell(Monitor monitor, int node, Fact fact, boolean isStarting) {
        if (fact instanceof Letter letter && !(letter.summary instanceof Summary.Other)) {
            monitor.sent(node, letter.receiver, letter.summary);
        } else if (fact instanceof Fact.Stored stored && isStarting) {
            monitor.storedAtStart(node, stored.write());
        } else if (fact instanceof Fact.Stored stored) {
            monitor.stored(node, stored.write());
        } else if (fact instanceof Fact.Applied command) {
            monitor.committed(node, command.index());
        } else if (fact instanceof Fact.Restored state && state.index() > 0) {
            monitor.committed(node, state.index());
        } else if (fact instanceof Fact.Answered answer && answer.index() > 0) {
            monitor.committed(node, answer.index());
        }
    }

    private void count(int node, Fact fact) {
        if (fact instanceof Letter letter && letter.summary instanceof Summary.FromLeader message) {
            leads(node, message.term());
            long commit = message instanceof RaftFacts.AppendEntries append
                    ? append.leaderCommit()
                    : message instanceof RaftFacts.Heartbeat beat ? beat.leaderCommit() : 0;
            announced.merge(message.term(), commit, Math::max);
        } else if (fact instanceof Fact.Stored stored
                && stored.write() instanceof Write.OfEntries write
                && !isStarting) {
            // An only voter sends nothing. But the first node to store an entry of a term is its leader.
            write.entries().stream()
                    .filter(entry -> entry.term() > latestTerm)
                    .forEach(entry -> leads(node, entry.term()));
        } else if (fact instanceof Fact.Stored stored && stored.write() instanceof RaftFacts.StoreSnapshot) {
            hasSnapshot |= !isStarting;
        } else if (fact instanceof Fact.Applied) {
            applying |= NodeSet.of(node);
        } else if (fact instanceof Fact.Restored state) {
            restores += state.index() > 0 ? 1 : 0;
        } else if (fact instanceof Fact.Answered answer) {
            lastAnswered = Math.max(lastAnswered, answer.read());
            answers++;
            leaseAnswers += read(answer).step() == 0 ? 1 : 0;
        }
    }

    private void leads(int node, long term) {
        leaders.putIfAbsent(term, node);
        latestTerm = Math.max(latestTerm, term);
    }

    private void checkVotersExist(int firstConfig) {
        for (int i = firstConfig; i < trusting.configs().size(); i++) {
            if (trusting.configs().get(i).members().stream().anyMatch(voter -> voter > nodes)) {
                throw new IllegalArgumentException("the nodes are 1 to " + nodes);
            }
        }
    }

    private void checkFirstEntries(int node) {
        List<Entry> log = trusting.storedAt(node).log();
        if (!log.isEmpty() && !traits.has(Design.FIRST_ENTRIES)) {
            throw new IllegalArgumentException("to store entries at the start, declare the design first_entries");
        } else if (log.stream().anyMatch(entry -> !entry.command().isEmpty())) {
            throw new IllegalArgumentException("the first entries must be no-ops or configurations, from index 1 on");
        }
    }

    // The rules.

    private void checkRules(int node, Fact fact, int[] clock) {
        tell(monitor, node, fact, isStarting);
        if (!monitor.config().equals(committedConfigs.getLast())) {
            committedConfigs.add(monitor.config());
        }
        if (fact instanceof Fact.Applied command) {
            checkCommitted(node, command);
        } else if (fact instanceof Fact.Succeeded success) {
            wrongSuccess = wrongSuccess.or(() -> checkSuccess(node, success));
        } else if (fact instanceof Fact.Answered answer) {
            checkQuorum(node, answer, clock);
        }
    }

    private Optional<Breach> checkSuccess(int node, Fact.Succeeded fact) {
        if (!monitor.isCommitted(fact.index())) {
            return Optional.of(
                    CommonRule.SUCCESS_AFTER_COMMIT.broken("n%d %s, which is not committed yet", node, fact));
        }
        return Optional.of(monitor.committed(node, fact.index()))
                .filter(committed -> !committed.equals(fact.command()))
                .map(committed -> CommonRule.SUCCESS_AFTER_COMMIT.broken(
                        "n%d %s, where %s is committed", node, fact, committed.isEmpty() ? "no command" : committed));
    }

    private void checkCommitted(int node, Fact.Applied fact) {
        String committed = monitor.committed(node, fact.index());
        if (!committed.equals(fact.command())) {
            throw CommonRule.APPLIES_COMMITTED.broken(
                    "n%d %s, where %s is committed", node, fact, committed.isEmpty() ? "no command" : committed);
        } else if (fact.index() <= position(node)) {
            throw CommonRule.APPLIES_COMMITTED.broken("n%d %s, after index %d", node, fact, position(node));
        }
        for (long index = position(node) + 1; index < fact.index(); index++) {
            String skipped = monitor.committed(node, index);
            if (!skipped.isEmpty()) {
                throw CommonRule.APPLIES_COMMITTED.broken(
                        "n%d %s, but has skipped %s at index %d", node, fact, skipped, index);
            }
        }
    }

    /**
     * If the nodes that it has not heard from are a quorum, they may have chosen a leader and committed more. So may
     * nodes that had left a leader's term: their answers are refusals, whatever that leader makes of them.
     */
    private void checkQuorum(int node, Fact.Answered answer, int[] clock) {
        Read read = read(answer);
        if (read.step() == 0) {
            return;
        }
        IntPredicate isSilent = other -> other >= clock.length || clock[other] < read.step();
        IntPredicate hadLeft = other -> read.terms().get(other - 1) > latestTerm;
        if (mayHaveElected(isSilent, read)) {
            note(CommonRule.READ_QUORUM.broken(
                    "n%d answers r%d, but has heard nothing that %s did after the read began",
                    node, answer.read(), names(isSilent)));
        } else if (node == leader() && !hadLeft.test(node) && mayHaveElected(isSilent.or(hadLeft), read)) {
            note(CommonRule.READ_QUORUM.broken(
                    "n%d answers r%d as the leader of term %d, but %s had a later term when the read began",
                    node, answer.read(), latestTerm, names(hadLeft)));
        }
    }

    private boolean mayHaveElected(IntPredicate voters, Read read) {
        return committedConfigs.stream().skip(read.obsolete()).allMatch(config -> config.isQuorum(voters));
    }

    private String names(IntPredicate isNamed) {
        return Entry.names(
                IntStream.rangeClosed(1, nodes).filter(isNamed).boxed().toList());
    }

    private Read read(Fact.Answered answer) {
        return Optional.ofNullable(reads.get(answer.read()))
                .orElseThrow(() -> new IllegalArgumentException("nobody has asked for this read"));
    }

    // The harm.

    private Optional<Breach> checkHarm(int node, Fact fact) {
        if (fact instanceof Fact.Applied command) {
            return harms.applies(node, command, node == leader());
        } else if (fact instanceof Fact.Succeeded success) {
            harms.succeeds(success);
        } else if (fact instanceof Fact.Refused refusal) {
            return harms.refuses(refusal.command());
        } else if (fact instanceof Fact.Restored state) {
            harms.restores(node, state.index());
        } else if (fact instanceof Fact.Answered answer) {
            long visible = read(answer).visible();
            if (answer.index() < 0 || (answer.index() > newest() && noted.isEmpty())) {
                // A commit index in place of the state's own would hide a state machine that lags.
                // After a breach, the library may be to blame for such a state.
                throw new IllegalArgumentException(
                        "no state has come to this index; report that of the last command in the state, or 0");
            }
            return harms.answers(node, answer, visible);
        }
        return Optional.empty();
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

    /** Whether only harm and progress are judged, because the rules do not cover the design. */
    boolean isOutsideTheRules() {
        return monitor.equals(trusting);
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
        return harms.newest();
    }

    NavigableMap<Long, String> applied() {
        return harms.applied();
    }

    List<Fact.Succeeded> succeeded() {
        return harms.succeeded();
    }

    long position(int node) {
        return harms.position(node);
    }

    /** The index of the last command whose commit the latest leader has announced. */
    long lastAnnounced() {
        return Objects.requireNonNullElse(applied().floorKey(announced.getOrDefault(latestTerm, 0L)), 0L);
    }

    /** A lower bound of a node's commit index. After a restart it is 0, even if the state machine has survived. */
    long knownCommit(int node) {
        return NodeSet.has(applying, node) ? position(node) : 0;
    }

    /** The configurations that the nodes outside a {@link NodeSet} may still follow. */
    List<Config> configsWithout(int minority) {
        Config latest = monitor.config();
        boolean isSettled = monitor.configs().size() > 1
                && latest.equals(monitor.leadersConfig())
                && latest.members().stream().allMatch(node -> NodeSet.has(minority, node) || hasApplied(node, latest));
        return isSettled ? List.of(latest) : monitor.configs();
    }

    /** Whether this is the last configuration in a node's log, and it has applied a later command. */
    private boolean hasApplied(int node, Config config) {
        List<Entry> log = monitor.storedAt(node).log();
        int index = log.size();
        while (index > 0 && log.get(index - 1).voters().isEmpty()) {
            index--;
        }
        return index > 0
                && index < knownCommit(node)
                && Config.in(log.get(index - 1)).equals(Optional.of(config));
    }

    /** The highest number of a read that was answered. */
    int lastAnswered() {
        return lastAnswered;
    }

    /** How often a feature has had an effect; 0 if that does not show. */
    int uses(Traits.Feature feature) {
        return switch (feature) {
            case REPLIES -> succeeded().size();
            case READS -> answers - leaseAnswers;
            case LEASES -> leaseAnswers;
            case SNAPSHOTS -> hasSnapshot ? restores : 0;
            case MEMBERSHIP -> monitor.configs().size() - 1;
            case RESTARTS, TRANSFERS, SICK_MINORITY -> 0;
        };
    }
}
