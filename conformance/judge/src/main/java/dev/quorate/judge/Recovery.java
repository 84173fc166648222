package dev.quorate.judge;

import dev.quorate.judge.Ending.Fault;
import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.Breach;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Config;
import dev.quorate.judge.rules.Monitor;
import dev.quorate.judge.rules.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A phase at the end of a run: the nodes tick in turn, and messages arrive in order, until the cluster has done what a rule
 * of progress demands.
 */
final class Recovery {
    /** Time for 40 of the longest election timeouts that an adapter should have. */
    static final int TICKS = 400;

    /** A leader stays if no election begins for this long. */
    private static final int STABLE_TICKS = 30;

    /** The messages in this many last ticks of a stall tell one kind of stall from another. */
    private static final int LAST_TICKS = 12;

    /** Some nodes answer every message at once, for ever. They must not keep the others from ticking. */
    private static final int MAX_DELIVERIES = 100;

    /** With more messages in transit, they multiply faster than they arrive, and waiting only fills the memory. */
    private static final int STORM = 3_000;

    /** The number of unapplied commands above which clients slow down; see {@link #isOverloaded}. */
    private static final int BACKLOG = 16;

    private final JudgedRun run;
    private final Referee referee;
    private final Rule rule;

    /** The fault that lasts during this phase. */
    private final Ending lasting;

    /** Commands and reads with higher numbers are new. */
    private int old;

    private final int rounds;

    /** Where in its log a leader has tried to continue with a follower. */
    private record Probe(int follower, long term, long index) {}

    private final Set<Probe> probes = new HashSet<>();

    /**
     * How many new probes may postpone a tick: enough to go back through each log, and forward again. Without a limit,
     * a cluster that keeps making new terms or entries would hardly ever tick.
     */
    private final int maxProbes;

    private int round;
    private int running;
    private int firstOfLastLetters;

    /** The highest term of a healthy voter, and for how many ticks it has been so. */
    private long term;

    private int termTicks;

    /** Whether the clients send no further commands. */
    private boolean isWaiting;

    private Recovery(JudgedRun run, Rule rule, Ending lasting, int rounds) {
        this.run = run;
        this.rule = rule;
        this.lasting = lasting;
        this.rounds = rounds;

        referee = run.referee();
        old = run.lastNumber();
        running = nodesUp();
        maxProbes = run.setup().nodes() * (rounds + 2 * longestLog());
    }

    private int nodesUp() {
        return NodeSet.all(run.setup().nodes()) & ~(lasting.fault() == Fault.DOWN ? lasting.minority() : 0);
    }

    /**
     * Ends the random faults, and notes a breach if the cluster does not recover. First it must serve clients without the
     * minority. The clients may then pause, before and after it returns. At last, all must serve clients.
     */
    static void demand(JudgedRun run, Ending ending) {
        run.heals(ending);
        boolean idlesWhileDown = ending.isIdle() && ending.minority() != 0 && ending.fault() == Fault.DOWN;
        boolean isWell = (ending.minority() == 0 || keeps(run, CommonRule.AVAILABILITY, ending))
                && (!idlesWhileDown || keeps(run, CommonRule.IDLE, ending))
                && (!ending.isIdle() || keeps(run, CommonRule.IDLE, Ending.PLAIN));
        if (isWell) {
            keeps(run, CommonRule.PROGRESS, Ending.PLAIN);
        }
    }

    private static boolean keeps(JudgedRun run, Rule rule, Ending lasting) {
        Recovery phase = new Recovery(run, rule, lasting, run.subject().recoveryTicks());
        // With each heartbeat, a leader may go back by only one entry, or send only one.
        Optional<Breach> stall = phase.play(phase.rounds + 2 * phase.longestLog())
                .filter(any -> run.referee().isMonitoring());
        stall.ifPresent(breach -> run.referee().note(breach, phase.lastMessages()));
        return stall.isEmpty();
    }

    /** Ends the faults for a short while, so that differences between the nodes show. */
    static void allow(JudgedRun run) {
        run.heals(Ending.PLAIN);
        new Recovery(run, CommonRule.PROGRESS, Ending.PLAIN, TICKS / 16).play(TICKS / 16);
    }

    /** Whether the other nodes are a quorum, whichever configuration each of them believes in. */
    static boolean isMinority(JudgedRun run, int nodes) {
        if (run.traits().has(Design.OTHER_QUORUMS)) {
            return nodes == 0;
        }
        // A removed node may stop when it has applied that, while others still follow an older configuration.
        Monitor monitor = run.referee().monitor();
        int staying = nodes != 0 && run.traits().has(Design.APPLIED_CONFIGURATIONS)
                ? NodeSet.of(monitor.config().members())
                : NodeSet.all(run.setup().nodes());
        return run.referee().configsWithout(nodes).stream()
                .allMatch(config -> config.isQuorum(node -> NodeSet.has(staying & ~nodes, node)));
    }

    private Optional<Breach> play(int deadline) {
        if (run.delivery() == Delivery.VIEWS) {
            run.execute(Verb.PARTITION, Event.ALL, lasting.minority());
        } else {
            run.lose(letter -> true);
        }
        // A scenario must say "tick *" if it has leases, or shrinking could pull the clocks apart.
        boolean together = run.events().stream().anyMatch(event -> event.verb() == Verb.LEASE_READ);
        int leaders = referee.leaders();
        for (; round < deadline && missing().isPresent(); round++) {
            if (round >= rounds / 2) {
                stopRemovedNodes();
            }
            if (run.delivery() != Delivery.VIEWS) {
                run.lose(letter -> !arrives(letter));
            }
            if (run.inTransit().stream().filter(this::arrives).count() > STORM) {
                return Optional.of(
                        rule.broken("%s, messages multiply until more than %d are in transit", condition(), STORM));
            }
            if (referee.leaders() - leaders > 2 * TICKS + round) {
                return Optional.of(rule.broken("%s, leaders follow each other faster than ticks", condition()));
            }
            if (round == 0 || round == deadline - LAST_TICKS) {
                firstOfLastLetters = run.letters().size();
            }
            tick(together ? List.of(Event.ALL) : NodeSet.list(running));
            // A leader may stay silent until it gets a command, so the others are asked now and then.
            for (int node : round % 8 == 7 ? NodeSet.list(running) : List.of(referee.leader())) {
                ask(node);
            }
            watchTerm();
        }
        return missing();
    }

    private void tick(List<Integer> nodes) {
        // Votes split only if several nodes time out before they hear from each other (§5.2).
        boolean isInStep = rule == CommonRule.AVAILABILITY && run.setup().seed() % 2 == 0;
        for (int node : nodes) {
            run.execute(Verb.TICK, node, 0);
            if (!isInStep) {
                deliver();
            }
        }
        for (int i = 0; isInStep && i < nodes.size(); i++) {
            deliver();
        }
    }

    private boolean arrives(Letter letter) {
        return isAmong(letter, running) && lasting.carries(letter);
    }

    private String lastMessages() {
        List<String> kinds = run
                .letters()
                .subList(firstOfLastLetters, run.letters().size())
                .stream()
                .map(letter -> Letter.kindOf(letter.text()))
                .distinct()
                .sorted()
                .toList();
        return (kinds.isEmpty() ? "silence" : String.join(", ", kinds))
                + (lasting.fault() == Fault.DOWN ? "" : "; " + lasting.fault().word());
    }

    /** Removed nodes may disturb the others for ever, so an operator shuts them down (thesis, section 4.2.3). */
    private void stopRemovedNodes() {
        running = nodesUp() & members(referee.monitor());
    }

    private static int members(Monitor monitor) {
        return NodeSet.of(monitor.config().members())
                | NodeSet.of(monitor.leadersConfig().members());
    }

    private void ask(int node) {
        if (rule != CommonRule.IDLE && round % 2 == 1 && NodeSet.has(running, node) && !isOverloaded()) {
            // Under a leader that stays, the answer to an applied command must not need another command.
            // Only if all have applied it at once, because a client may time out behind a backlog.
            isWaiting = (isWaiting || round <= 5)
                    && rule == CommonRule.PROGRESS
                    && run.ending().isIdle()
                    && termTicks == round - 1
                    && referee.monitor().configs().size() == 1
                    && newCommand().filter(index -> behind(index).isEmpty()).isPresent();
            if (!isWaiting) {
                // A new leader may need a command of its own term before it answers reads.
                run.request(Verb.PROPOSE, node);
            }
            if (newCommand().isPresent() && lacksRead()) {
                run.request(Verb.READ, node);
            }
            deliver();
        }
    }

    /** Behind a backlog, clients ask rarely. A leader may send only one entry with each heartbeat. */
    private boolean isOverloaded() {
        long waiting = referee.monitor().storedAt(referee.leader()).log().stream()
                .skip(referee.newest())
                .filter(entry -> !entry.command().isEmpty())
                .count();
        return waiting > BACKLOG && round > 8 && round % 64 != 63;
    }

    /** Delivers the messages between some nodes, oldest first, and those that follow from them. */
    static void deliverAmong(JudgedRun run, int nodes) {
        deliver(run, letter -> isAmong(letter, nodes), letter -> false);
    }

    private static boolean isAmong(Letter letter, int nodes) {
        return NodeSet.has(nodes, letter.receiver) && NodeSet.has(nodes, letter.sender);
    }

    /** As long as a leader gets on with repairing a log, no time passes. */
    private void deliver() {
        deliver(
                run,
                this::arrives,
                letter -> letter.summary instanceof RaftFacts.AppendEntries m
                        && probes.size() < maxProbes
                        && probes.add(new Probe(letter.receiver, m.term(), m.prevLogIndex())));
    }

    private static void deliver(JudgedRun run, Predicate<Letter> arrives, Predicate<Letter> isNews) {
        int sinceNews = 0;
        for (int count = 0; sinceNews < MAX_DELIVERIES && count < 200 * MAX_DELIVERIES; count++) {
            Optional<Letter> next = run.inTransit().stream().filter(arrives).findFirst();
            if (next.isEmpty()) {
                return;
            }
            sinceNews = isNews.test(next.get()) ? 0 : sinceNews + 1;
            run.deliver(next.get());
        }
    }

    private List<Integer> healthyVoters() {
        return NodeSet.list(NodeSet.of(referee.monitor().config().voters()) & ~lasting.minority());
    }

    private void watchTerm() {
        long highest = healthyVoters().stream()
                .mapToLong(node -> referee.monitor().storedAt(node).term())
                .reduce(referee.latestTerm(), Math::max);
        termTicks = highest == term ? termTicks + 1 : 0;
        term = highest;
        if (rule == CommonRule.AVAILABILITY && termTicks == STABLE_TICKS) {
            // The leader must still serve, whatever has piled up for the minority.
            old = run.lastNumber();
        }
    }

    private int longestLog() {
        return NodeSet.list(running).stream()
                .mapToInt(node -> referee.monitor().storedAt(node).log().size())
                .max()
                .orElse(0);
    }

    // What is demanded.

    private Optional<Breach> missing() {
        if (!isMinority(run, lasting.minority())) {
            // A change of the members has made these nodes necessary.
            run.lacksQuorum();
            return Optional.empty();
        } else if (rule == CommonRule.IDLE) {
            return missingWhileIdle();
        }
        Optional<Long> index = newCommand();
        if (index.isEmpty()) {
            return broken("no node has applied a new command", "");
        }
        // A distant leader may keep a quorum, and then cannot reach all healthy nodes.
        boolean isOutOfReach = lasting.fault() == Fault.DISTANT && NodeSet.has(lasting.minority(), referee.leader());
        return behind(isOutOfReach ? 0 : index.get())
                .or(() -> lacksReply() ? broken("no client was told of success", "") : Optional.empty())
                .or(() -> lacksRead() ? broken("no read was answered", "") : Optional.empty())
                .or(() -> rule == CommonRule.AVAILABILITY ? elections() : Optional.empty());
    }

    private Optional<Breach> missingWhileIdle() {
        Config now = referee.monitor().config();
        Config next = referee.monitor().leadersConfig();
        boolean removes =
                !next.voters().containsAll(now.voters()) || !next.members().containsAll(now.members());
        if (removes && round >= rounds / 2) {
            // A removal may need a command to commit. Until then, a removed voter hears no heartbeats.
            return Optional.empty();
        }
        // With views, or as the only voter, a leader needs no heartbeats, so it may not show.
        boolean lacksLeader = referee.latestTerm() != term
                && run.delivery() != Delivery.VIEWS
                && healthyVoters().size() > 1;
        return elections().or(() -> lacksLeader ? broken("the latest term has no leader", "") : behind(owedByLeader()));
    }

    private Optional<Breach> elections() {
        return termTicks < STABLE_TICKS ? broken("new elections still begin", "") : Optional.empty();
    }

    private Optional<Breach> behind(long index) {
        List<Integer> late = healthyVoters().stream()
                .filter(node -> referee.position(node) < index)
                .toList();
        return late.isEmpty() ? Optional.empty() : broken("%s did not catch up", Entry.names(late));
    }

    private Optional<Breach> broken(String pattern, String value) {
        return Optional.of(rule.broken("after %d ticks %s, " + pattern, rounds, condition(), value));
    }

    private String condition() {
        if (rule == CommonRule.IDLE) {
            return lasting.condition() + (lasting.minority() == 0 ? " or clients" : " and no clients");
        }
        return lasting.condition() + (isWaiting ? " or further commands" : "");
    }

    /**
     * The index of the last command that all voters must apply without a new one. A leader without an entry of its own term
     * cannot commit older ones (§5.4.2), so it owes only what it has announced.
     */
    private long owedByLeader() {
        if (referee.latestTerm() != term || !healthyVoters().contains(referee.leader())) {
            return 0;
        }
        List<Entry> log = referee.monitor().storedAt(referee.leader()).log();
        int index = !log.isEmpty() && log.getLast().term() == term ? log.size() : 0;
        while (index > 0 && log.get(index - 1).command().isEmpty()) {
            index--;
        }
        return Math.max(index, referee.lastAnnounced());
    }

    /** The index of the first command that was proposed in this phase, and is applied. */
    private Optional<Long> newCommand() {
        return referee.applied().entrySet().stream()
                .filter(applied -> isNew(applied.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private boolean isNew(String command) {
        return Integer.parseInt(command.substring(1)) > old;
    }

    private boolean lacksReply() {
        return run.traits().has(Feature.REPLIES)
                && referee.succeeded().stream().noneMatch(told -> isNew(told.command()));
    }

    private boolean lacksRead() {
        return run.traits().has(Feature.READS) && referee.lastAnswered() <= old;
    }
}
