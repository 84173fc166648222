package dev.quorate.judge;

import dev.quorate.judge.Ending.Fault;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.CommonRule;
import dev.quorate.judge.rules.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Causes random events in one run. Each run draws which kinds of requests it has, and how often: a fault that is rare
 * in one run is common or absent in another (Groce et al., "Swarm Testing", ISSTA 2012).
 */
final class Driver {
    private static final int REST_TICKS = 40;

    /**
     * Situations that random events reach too rarely. A run has one if its seed is a multiple of that one's number. The
     * numbers have no common factor, so all combinations occur. No random value is drawn, so a new twist leaves the other
     * runs as they were recorded.
     */
    private enum Twist {
        /** A minority is missing from the first step on. */
        COLD_START(25),
        /** A minority is lost after a long calm. */
        REST(19),
        RESTARTED_FOLLOWER(17, Feature.RESTARTS),
        READ_BEHIND(13, Feature.READS),
        TRANSFER(11, Feature.TRANSFERS),
        CATCH_UP(7, Feature.SNAPSHOTS);

        private final int oneIn;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<Feature> needs;

        Twist(int oneIn, Feature... needs) {
            this.oneIn = oneIn;
            this.needs = List.of(needs);
        }
    }

    final JudgedRun run;
    private final SplittableRandom random;

    /** Whether all nodes tick together, as leases need. */
    final boolean hasOneClock;

    /** The kinds of requests in this run. A kind with the weight n is listed n times. */
    private final List<Verb> requests = new ArrayList<>();

    /** Whether clients react at once to a new leader. See {@link #deliver}. */
    private final boolean hasEagerClients;

    /** The nodes that have led, and the number of terms with a leader. */
    private int formerLeaders;

    private int leaders;

    /** Whether no command was applied since the latest leader has come. */
    private boolean isLeaderNew;

    Driver(JudgedRun run, SplittableRandom random, boolean hasOneClock) {
        this.run = run;
        this.random = random;
        this.hasOneClock = hasOneClock;
        hasEagerClients = chance(hasOneClock ? 0.9 : 0.25);
        boolean changes = run.setup().nodes() > run.setup().voters() || chance(0.25);
        weigh(Verb.PROPOSE, true, 8);
        weigh(Verb.READ, chance(0.5), 8);
        weigh(Verb.LEASE_READ, hasOneClock, 12);
        weigh(Verb.RESTART, chance(0.5), 3);
        weigh(Verb.SNAPSHOT, chance(0.5), 6);
        weigh(Verb.TRANSFER, chance(0.4), 6);
        weigh(Verb.ADD, changes, 6);
        weigh(Verb.REMOVE, changes, 4);
    }

    private void weigh(Verb verb, boolean isUsed, int most) {
        if (isUsed && verb.feature().map(run.traits()::has).orElse(true)) {
            for (int weight = 1 + below(most); weight > 0; weight--) {
                requests.add(verb);
            }
        }
    }

    /** Plays a whole run. Equal seeds give equal runs. */
    static JudgedRun play(Subject subject, long seed, Set<Rule> ignored) {
        SplittableRandom random = new SplittableRandom(seed);
        Traits traits = subject.traits();
        // Most bugs need at most five nodes, and smaller clusters take fewer steps.
        int count = traits.sizes().size();
        int size = random.nextInt(random.nextInt(4) == 0 ? count : Math.min(count, 3));
        // With one clock, each tick costs a step at every node.
        boolean hasOneClock = traits.has(Feature.LEASES) && random.nextInt(size == 0 ? 2 : 8) == 0;
        int voters = traits.sizes().get(size);
        int spare = traits.has(Feature.MEMBERSHIP) && random.nextInt(3) == 0 ? 1 + random.nextInt(2) : 0;
        Setup setup = new Setup(Math.min(voters + spare, Traits.MAX_NODES), voters, random.nextInt(1_000_000));
        JudgedRun played = new JudgedRun(subject, setup).play(run -> {
            Driver driver = new Driver(run, random, hasOneClock);
            driver.play(setup.nodes() * (100 << random.nextInt(3)), ignored);
        });
        // If it also stalls after a plain ending, then neither the minority nor the pause is to blame.
        return stall(played)
                .filter(noted -> noted.rule() != CommonRule.PROGRESS)
                .map(noted -> played.scenario(noted).with(Ending.PLAIN).play(subject))
                .filter(plain -> stall(plain).isPresent())
                .orElse(played);
    }

    /** An opening, the faults, a situation in which they end, and then the demand for progress. */
    private void play(int steps, Set<Rule> ignored) {
        boolean isCold = has(Twist.COLD_START);
        if (!isCold) {
            if (has(Twist.READ_BEHIND)) {
                new Episodes(this).readBehind();
            }
            causeFaults(steps);
        }
        if (ignored.contains(CommonRule.PROGRESS) || !run.referee().isMonitoring()) {
            Recovery.allow(run);
            return;
        }
        if (has(Twist.REST)) {
            rest();
        }
        if (has(Twist.TRANSFER)) {
            beginTransfer();
        } else if (has(Twist.CATCH_UP)) {
            new Episodes(this).beginCatchingUp();
        } else if (has(Twist.RESTARTED_FOLLOWER) && !isCold) {
            // A new command would tell the follower what is committed, so the clients pause at once.
            new Episodes(this).restartFollower();
            Recovery.demand(run, new Ending(!ignored.contains(CommonRule.IDLE), Fault.DOWN, 0));
            return;
        }
        Recovery.demand(run, ending(ignored, isCold || has(Twist.REST) || has(Twist.TRANSFER) ? 0.8 : 0.25));
    }

    private boolean has(Twist twist) {
        return run.setup().seed() % twist.oneIn == 0 && twist.needs.stream().allMatch(run.traits()::has);
    }

    private void causeFaults(int steps) {
        if (chance(0.33)) {
            new Swarm(this).play(steps);
        } else {
            Episodes episodes = new Episodes(this);
            while (run.steps() < steps) {
                episodes.next();
            }
        }
    }

    /** The faults end in the middle of a transfer, whose target may be on its way out. */
    private void beginTransfer() {
        new Episodes(this).commitAmong(NodeSet.all(run.setup().nodes()));
        int leader = run.referee().leader();
        int target = anyNode();
        int sent = run.letters().size();
        run.execute(Verb.TRANSFER, leader, target);
        if (run.traits().has(Feature.MEMBERSHIP) && chance(0.2)) {
            run.execute(Verb.REMOVE, leader, target);
        }
        run.inTransit().stream()
                .filter(letter -> letter.number >= sent && chance(0.7))
                .forEach(run::deliver);
    }

    /** Time passes without faults or clients. */
    private void rest() {
        if (run.delivery() == Delivery.VIEWS) {
            run.execute(Verb.PARTITION, Event.ALL, 0);
        }
        for (int ticks = 0; ticks < REST_TICKS; ticks++) {
            run.execute(Verb.TICK, Event.ALL, 0);
            Recovery.deliverAmong(run, NodeSet.all(run.setup().nodes()));
        }
    }

    private static Optional<Referee.Noted> stall(JudgedRun run) {
        return run.referee().noted().stream()
                .filter(noted -> noted.rule().kind() == Rule.Kind.PROGRESS)
                .findFirst();
    }

    /** Waiting for a stable leader takes many steps, so most runs end plainly. */
    private Ending ending(Set<Rule> ignored, double oddsOfMinority) {
        boolean isIdle = chance(0.15) && !ignored.contains(CommonRule.IDLE);
        int minority = chance(oddsOfMinority) && !ignored.contains(CommonRule.AVAILABILITY) ? minority() : 0;
        List<Fault> faults = Stream.of(Fault.values())
                .filter(fault -> fault.isPossible(run.traits()))
                .toList();
        return new Ending(isIdle, minority == 0 || chance(0.33) ? Fault.DOWN : oneOf(faults), minority);
    }

    /** Mostly as many nodes as a quorum can spare, and often the leader. */
    private int minority() {
        int chosen = 0;
        int node = chance(0.4) ? run.referee().leader() : anyNode();
        for (int tries = chance(0.2) ? 1 : 4 * run.setup().nodes(); tries > 0; tries--) {
            chosen |= Recovery.isMinority(run, chosen | NodeSet.of(node)) ? NodeSet.of(node) : 0;
            node = anyNode();
        }
        return chosen;
    }

    // Random values.

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** A number in a range, whose logarithm is uniform. */
    double between(double low, double high) {
        return low * Math.pow(high / low, random.nextDouble());
    }

    /** For half of all runs 0, and for the others a number in a range. */
    double perhaps(double low, double high) {
        return chance(0.5) ? between(low, high) : 0;
    }

    <T> T oneOf(List<T> all) {
        return all.get(below(all.size()));
    }

    int anyNode() {
        return 1 + below(run.setup().nodes());
    }

    // Events.

    /** Whether messages between two nodes may overtake each other. */
    boolean reorders() {
        return run.delivery() == Delivery.DATAGRAMS || run.delivery() == Delivery.CALLS;
    }

    void tick(int node) {
        run.execute(Verb.TICK, hasOneClock ? Event.ALL : node, 0);
    }

    /** Ticks until a node sends something. */
    void timeout(int node) {
        int before = run.letters().size();
        for (int ticks = 0; ticks < JudgedRun.MAX_TICKS && !hasSent(node, before); ticks++) {
            tick(node);
        }
    }

    private boolean hasSent(int node, int since) {
        for (int i = since; i < run.letters().size(); i++) {
            if (run.letters().get(i).sender == node) {
                return true;
            }
        }
        return false;
    }

    /** A client or an operator asks for something, mostly at the node that it takes for the leader. */
    void request(int leader) {
        Verb verb = oneOf(requests);
        int node = chance(verb == Verb.RESTART || verb == Verb.SNAPSHOT ? 0.4 : 0.85) ? leader : anyNode();
        switch (verb.argument) {
            case COMMAND, READ -> run.request(verb, node);
            case NODE -> run.execute(verb, node, verb == Verb.ADD ? anyOutsider() : anyNode());
            case NONE -> run.execute(verb, node, 0);
        }
    }

    private int anyOutsider() {
        int voters = NodeSet.of(run.referee().monitor().config().voters());
        List<Integer> outsiders = NodeSet.list(NodeSet.all(run.setup().nodes()) & ~voters);
        return outsiders.isEmpty() ? anyNode() : oneOf(outsiders);
    }

    /**
     * Delivers a message. Eager clients give a new leader a read and a command at once. When that is applied, they read at the former
     * leaders, which may not know yet that their state is stale.
     */
    void deliver(Letter letter) {
        Referee referee = run.referee();
        long newest = referee.newest();
        Verb read = hasOneClock ? Verb.LEASE_READ : Verb.READ;
        boolean readsEagerly = hasEagerClients && requests.contains(read);
        run.deliver(letter);
        if (referee.leaders() > leaders) {
            leaders = referee.leaders();
            formerLeaders |= NodeSet.of(referee.leader());
            isLeaderNew = true;
            if (readsEagerly) {
                run.request(read, referee.leader());
            }
            if (hasEagerClients) {
                run.request(Verb.PROPOSE, referee.leader());
            }
        } else if (isLeaderNew && referee.newest() > newest) {
            isLeaderNew = false;
            if (readsEagerly) {
                NodeSet.list(formerLeaders & ~NodeSet.of(referee.leader())).forEach(node -> run.request(read, node));
            }
        }
    }

    /** Delivers any of these messages, or the first one on its link. */
    void deliverOneOf(List<Letter> letters, boolean overtakes) {
        Letter any = oneOf(letters);
        deliver(
                overtakes && reorders()
                        ? any
                        : letters.stream()
                                .filter(letter -> letter.isOnLink(any.sender, any.receiver))
                                .findFirst()
                                .orElseThrow());
    }

    /** Delivers any message of the past, if the network may do that. */
    void duplicate() {
        if (run.delivery() == Delivery.DATAGRAMS && !run.letters().isEmpty()) {
            deliver(oneOf(run.letters()));
        }
    }
}
