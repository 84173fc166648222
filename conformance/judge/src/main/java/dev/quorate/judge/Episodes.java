package dev.quorate.judge;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits.Delivery;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.rules.Config;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Drives a run in episodes, as a person would write a counterexample: some nodes elect a leader, it gets a few requests,
 * and it reaches only some of them before the next episode begins. Figure 8 of the Raft paper is four such episodes.
 *
 * <p>Messages that an episode does not deliver stay in transit, and may arrive in a later one.
 */
final class Episodes {
    private static final int MAX_IN_TRANSIT = 80;
    private static final int ATTEMPTS = 4;
    private static final int ALL_MESSAGES = Integer.MAX_VALUE;

    /** The letters from {@code first} to before {@code end} were sent while a node was asked to lead. */
    private record Reign(int leader, int first, int end) {
        boolean includes(Letter letter) {
            return first <= letter.number && letter.number < end;
        }
    }

    private final Driver driver;
    private final JudgedRun run;
    private final int nodes;

    /** The probability that a leader reaches fewer nodes than before. */
    private final double narrowing;

    /** The probability that an exchange of messages is cut short. */
    private final double haste;

    /** The probability that messages from the past arrive. */
    private final double past;

    private final List<Reign> reigns = new ArrayList<>();

    /** The nodes that talk to each other now. */
    private int group;

    /** The number of the first letter of this episode. */
    private int first;

    /** A node that hears nobody, although the others hear it; 0 for none. */
    private int deaf;

    /**
     * Whether an election lets the voters time out too. Some libraries refuse a vote until then (leader stickiness).
     * In others, the voters would only become rival candidates.
     */
    private boolean areVotersLoyal;

    Episodes(Driver driver) {
        this.driver = driver;
        run = driver.run;
        nodes = run.setup().nodes();
        narrowing = driver.between(0.15, 0.9);
        haste = driver.between(0.05, 0.6);
        past = driver.between(0.2, 0.9);
    }

    /** Plays one episode. */
    void next() {
        int leader = chooseLeader();
        for (int parts = 1 + driver.below(3); parts > 0; parts--) {
            if (driver.chance(narrowing)) {
                group = (group & driver.below(2 << nodes)) | NodeSet.of(leader);
            } else if (driver.chance(0.5)) {
                group = NodeSet.all(nodes);
                deaf = driver.chance(0.4) ? leader : 0;
            }
            leader = work(leader);
        }
        reigns.add(new Reign(leader, first, run.letters().size()));
        if (driver.chance(0.2)) {
            // A leader that was cut off, and may not know of its successor.
            int former = driver.oneOf(reigns).leader();
            group |= NodeSet.of(former);
            work(former);
        }
        if (run.inTransit().size() > MAX_IN_TRANSIT) {
            lose(letter -> driver.chance(0.5));
        }
    }

    /** Forms a group, which keeps the leader or elects one. Returns its leader. */
    private int chooseLeader() {
        int leader = run.referee().leader();
        if (driver.chance(reigns.isEmpty() ? 0.1 : 0.02)) {
            return rivals();
        } else if (!reigns.isEmpty() && driver.chance(0.2)) {
            begin(NodeSet.all(nodes));
            return leader;
        } else if (driver.hasOneClock && !reigns.isEmpty() && driver.chance(0.15)) {
            return challenge(leader);
        } else if (driver.hasOneClock && !reigns.isEmpty() && driver.chance(0.3)) {
            return split(leader);
        } else if (driver.hasOneClock && driver.chance(0.6)) {
            // A lease ends within a few ticks, so only a successor that commits at once can show a wrong one.
            int successor = elect(gather(NodeSet.all(nodes) & ~NodeSet.of(leader)), true);
            exchange(ALL_MESSAGES, () -> false);
            return successor;
        }
        int candidate = gather(driver.chance(0.6) ? NodeSet.all(nodes) & ~group : 0);
        return candidate != leader || reigns.isEmpty() || driver.chance(0.3) ? elect(candidate, false) : leader;
    }

    /** Forms a group that is a quorum, of these nodes as far as possible. Returns its candidate. */
    private int gather(int preferred) {
        int candidate = candidate(preferred);
        begin(quorumWith(candidate, preferred));
        return driver.chance(0.8) ? bestBeside(candidate) : candidate;
    }

    /** Often a former leader, so that it comes back to what it has left. Otherwise one of these nodes, if any. */
    private int candidate(int preferred) {
        int former = reigns.size() < 2
                ? 0
                : reigns.get(Math.max(0, reigns.size() - 2 - driver.below(2))).leader();
        if (former != 0 && former != run.referee().leader() && driver.chance(0.5)) {
            return former;
        }
        int others = NodeSet.all(nodes) & ~NodeSet.of(run.referee().leader());
        return driver.oneOf(NodeSet.list((preferred & others) == 0 ? others : preferred & others));
    }

    /** This candidate, unless another node of the group has a later log and would refuse it. */
    private int bestBeside(int candidate) {
        Comparator<Integer> byLog = Comparator.comparingLong(this::lastTerm)
                .thenComparingInt(node -> log(node).size());
        return Collections.max(NodeSet.list(group), byLog.thenComparing(node -> node == candidate));
    }

    private List<Entry> log(int node) {
        return run.referee().monitor().storedAt(node).log();
    }

    private long lastTerm(int node) {
        List<Entry> log = log(node);
        return log.isEmpty() ? 0 : log.getLast().term();
    }

    /** Some nodes elect a leader if they can, and apply a new command without the others. */
    void commitAmong(int members) {
        begin(members);
        long before = run.referee().newest();
        int leader = run.referee().leader();
        for (int attempt = 0; attempt < 3 && run.referee().newest() == before; attempt++) {
            if (attempt > 0 || !NodeSet.has(group, leader)) {
                leader = elect(bestBeside(driver.oneOf(NodeSet.list(group))), false);
            }
            run.request(Verb.PROPOSE, leader);
            for (int beats = 0; beats < 3; beats++) {
                exchange(ALL_MESSAGES, () -> false);
                driver.tick(leader);
            }
        }
    }

    /** A node, and others at random until they are a quorum. */
    int quorumWith(int node) {
        return quorumWith(node, 0);
    }

    private int quorumWith(int node, int preferred) {
        Config config = driver.chance(0.7)
                ? run.referee().monitor().config()
                : driver.oneOf(run.referee().monitor().configs());
        int members = NodeSet.of(node);
        while (!isQuorum(config, members) && members != NodeSet.all(nodes)) {
            int left = preferred & ~members;
            members |= NodeSet.of(left == 0 ? driver.anyNode() : driver.oneOf(NodeSet.list(left)));
        }
        return driver.chance(0.2) ? members | NodeSet.of(driver.anyNode()) : members;
    }

    private static boolean isQuorum(Config config, int members) {
        return config.isQuorum(node -> NodeSet.has(members, node));
    }

    private void begin(int members) {
        deaf = 0;
        first = run.letters().size();
        regroup(members);
    }

    private void regroup(int members) {
        group = members;
        if (run.delivery() == Delivery.VIEWS) {
            run.execute(Verb.PARTITION, Event.ALL, members);
        }
    }

    // Elections.

    /** Tries to make a node the leader. Stops at its first message as one, and returns whoever has won. */
    private int elect(int candidate, boolean isRace) {
        int before = run.referee().leaders();
        BooleanSupplier isOver = () -> run.referee().leaders() > before;
        for (int attempt = 0; attempt < ATTEMPTS && !isOver.getAsBoolean(); attempt++) {
            int begun = run.letters().size();
            if (areVotersLoyal || (isRace && attempt == 0)) {
                NodeSet.list(group & ~NodeSet.of(candidate)).forEach(node -> timeOut(node, begun));
            }
            timeOut(candidate, begun);
            if (isRace && attempt == 0) {
                race(candidate, begun, isOver);
            } else {
                lose(letter -> letter.number >= begun && letter.sender != candidate);
                exchange(ALL_MESSAGES, isOver);
            }
            boolean hasLed = before > 0 && candidate == run.referee().leader();
            if (hasLed && !stands(candidate, begun)) {
                // It does not step down by itself.
                break;
            } else if (attempt % 2 == 1 && !isOver.getAsBoolean()) {
                // One failure says little: it may only have told the candidate the term.
                areVotersLoyal = !areVotersLoyal;
            }
        }
        return isOver.getAsBoolean() ? run.referee().leader() : candidate;
    }

    private void timeOut(int node, int since) {
        for (int ticks = 0; ticks < JudgedRun.MAX_TICKS && !stands(node, since); ticks++) {
            driver.tick(node);
        }
    }

    /** Whether a node has sent anything but a leader's messages, from this letter on. */
    private boolean stands(int node, int since) {
        return sentSince(since)
                .anyMatch(letter -> letter.sender == node && !(letter.summary instanceof Summary.FromLeader));
    }

    private Stream<Letter> sentSince(int number) {
        return run.letters().subList(number, run.letters().size()).stream();
    }

    /**
     * The whole group stands for election, while the leader still reaches all but the candidate. The latest message on
     * each link and all answers arrive in any order.
     */
    private void race(int candidate, int since, BooleanSupplier isOver) {
        int leader = run.referee().leader();
        if (!NodeSet.has(group, leader) && sentSince(since).noneMatch(letter -> letter.sender == leader)) {
            driver.tick(leader);
        }
        lose(letter -> letter.number >= since
                && sentSince(letter.number + 1).anyMatch(later -> later.isOnLink(letter.sender, letter.receiver)));
        int members = group | NodeSet.of(leader);
        for (int left = 12 * nodes; left > 0 && !isOver.getAsBoolean(); left--) {
            List<Letter> ready = among(members);
            ready.removeIf(letter -> letter.isOnLink(leader, candidate) || letter.isOnLink(candidate, leader));
            if (ready.isEmpty()) {
                return;
            }
            driver.deliverOneOf(ready, true);
        }
    }

    /**
     * A leader renews its lease with all but one node, until that one stands. The voters must then refuse it, even if they have
     * just restarted. Returns whoever leads afterwards.
     */
    private int challenge(int leader) {
        begin(NodeSet.all(nodes));
        driver.tick(leader);
        exchange(ALL_MESSAGES, () -> false);
        int others = NodeSet.all(nodes) & ~NodeSet.of(leader);
        int candidate = driver.oneOf(NodeSet.list(others));
        boolean restarts = run.traits().has(Feature.RESTARTS) && driver.chance(0.5);
        begin(NodeSet.all(nodes) & ~NodeSet.of(candidate));
        for (int ticks = 0; ticks < JudgedRun.MAX_TICKS && !stands(candidate, first); ticks++) {
            exchange(ALL_MESSAGES, () -> false);
            if (restarts) {
                NodeSet.list(group & others).forEach(voter -> run.execute(Verb.RESTART, voter, 0));
            }
            driver.tick(candidate);
        }
        regroup(others);
        exchange(ALL_MESSAGES, () -> false);
        return run.referee().leader();
    }

    /** A quorum elects a successor, while the leader goes on talking to all other nodes. They must not renew its lease. */
    private int split(int leader) {
        gather(NodeSet.of(run.referee().monitor().config().members()) & ~NodeSet.of(leader));
        int quorum = group & ~NodeSet.of(leader);
        // The answers to its last heartbeat are slow. A lease counts from the sending.
        driver.tick(leader);
        among(NodeSet.all(nodes)).stream()
                .filter(letter -> letter.sender == leader)
                .forEach(driver::deliver);
        int late = 1 + driver.below(6);
        for (int ticks = 0; ticks < JudgedRun.MAX_TICKS && run.referee().leader() == leader; ticks++) {
            driver.tick(leader);
            if (ticks == late) {
                among(NodeSet.all(nodes)).stream()
                        .filter(letter -> letter.receiver == leader)
                        .forEach(driver::deliver);
            }
            group = NodeSet.all(nodes) & ~quorum;
            exchange(ALL_MESSAGES, () -> false);
            group = quorum;
            exchange(ALL_MESSAGES, () -> false);
        }
        exchange(ALL_MESSAGES, () -> false);
        return run.referee().leader();
    }

    /** Two nodes stand in one term. The requests of the loser arrive only when the others may have forgotten their votes. */
    private int rivals() {
        begin(NodeSet.all(nodes));
        int before = run.referee().leaders();
        NodeSet.list(group).forEach(node -> timeOut(node, first));
        int winner = driver.anyNode();
        int pair = NodeSet.of(winner) | NodeSet.of(driver.anyNode());
        lose(letter -> letter.number >= first && !NodeSet.has(pair, letter.sender));

        Predicate<Letter> asks = letter -> letter.summary instanceof RaftFacts.RequestVote;
        for (int left = 12 * nodes; left > 0 && run.referee().leaders() == before; left--) {
            among(group).stream()
                    .filter(letter -> !asks.test(letter) || letter.sender == winner)
                    .min(Comparator.comparing(asks::test))
                    .ifPresent(run::deliver);
        }
        for (Letter late : among(group).stream().filter(asks).toList()) {
            if (run.traits().has(Feature.RESTARTS) && driver.chance(0.5)) {
                run.execute(Verb.RESTART, late.receiver, 0);
            }
            timeOut(late.receiver, run.letters().size());
            if (run.inTransit().contains(late)) {
                driver.deliver(late);
            }
        }
        return run.referee().leader();
    }

    // The work of a leader.

    /** A node is asked for a read in two of its lives. The messages to the first life arrive again in the second. */
    private void readTwice(int node) {
        int since = run.letters().size();
        run.execute(Verb.RESTART, node, 0);
        driver.tick(run.referee().leader());
        exchange(ALL_MESSAGES, () -> false);
        run.request(Verb.READ, node);
        exchange(ALL_MESSAGES, () -> false);
        run.execute(Verb.RESTART, node, 0);
        for (Letter old : sentSince(since).toList()) {
            if (old.receiver == node && run.delivery() == Delivery.DATAGRAMS) {
                driver.deliver(old);
                run.request(Verb.READ, node);
            }
        }
    }

    /** A follower misses a command, which the leader may then compact. Returns that follower, which is in the group again. */
    private int leaveBehind() {
        int all = NodeSet.all(nodes);
        commitAmong(all);
        int follower = driver.oneOf(NodeSet.list(all & ~NodeSet.of(run.referee().leader())));
        commitAmong(all & ~NodeSet.of(follower));
        if (run.traits().has(Feature.SNAPSHOTS) && driver.chance(0.7)) {
            run.execute(Verb.SNAPSHOT, run.referee().leader(), 0);
        }
        begin(all);
        return follower;
    }

    /** A follower restarts when it is up to date, so its leader has no entry to send. */
    void restartFollower() {
        int all = NodeSet.all(nodes);
        commitAmong(all);
        exchange(ALL_MESSAGES, () -> false);
        run.execute(
                Verb.RESTART,
                driver.oneOf(NodeSet.list(all & ~NodeSet.of(run.referee().leader()))),
                0);
    }

    /** A follower has begun to catch up, and its last answer is still on its way. It may then compact its log, or restart. */
    void beginCatchingUp() {
        int follower = leaveBehind();
        int leader = run.referee().leader();
        group = NodeSet.of(leader) | NodeSet.of(follower);
        driver.tick(leader);
        exchange(2 * driver.below(4) + (driver.chance(0.8) ? 1 : 0), () -> false);
        if (driver.chance(0.5)) {
            run.execute(Verb.SNAPSHOT, follower, 0);
        }
        if (run.traits().has(Feature.RESTARTS) && driver.chance(0.3)) {
            run.execute(Verb.RESTART, follower, 0);
        }
    }

    /** A follower misses a command, and is then asked for a read. The leader's entries or snapshot reach it last. */
    void readBehind() {
        int all = NodeSet.all(nodes);
        int follower = leaveBehind();
        int leader = run.referee().leader();
        run.request(Verb.READ, follower);
        for (int left = 12 * nodes; left > 0; left--) {
            among(all).stream()
                    .filter(letter -> letter.receiver != follower || !(letter.summary instanceof Summary.FromLeader))
                    .findFirst()
                    .ifPresent(driver::deliver);
        }
        for (int beats = 0; beats < 3; beats++) {
            exchange(ALL_MESSAGES, () -> false);
            driver.tick(leader);
        }
    }

    /** A leader gets requests, and talks to the group. Returns the leader after that. */
    private int work(int leader) {
        int before = run.referee().leaders();
        for (int count = driver.below(driver.chance(0.2) ? 10 : 4); count > 0; count--) {
            driver.request(leader);
        }
        if (driver.chance(0.01)
                && run.traits().has(Feature.RESTARTS)
                && run.traits().has(Feature.READS)) {
            readTwice(driver.oneOf(NodeSet.list(group)));
        }
        if (driver.chance(past)) {
            recall(leader);
            driver.request(leader);
        }
        for (int beats = driver.below(3); beats >= 0; beats--) {
            exchange(driver.chance(haste) ? driver.below(2 * nodes) : ALL_MESSAGES, () -> false);
            if (beats > 0) {
                driver.tick(leader);
            }
        }
        return run.referee().leaders() > before ? run.referee().leader() : leader;
    }

    /** Half the messages of an earlier reign reach the group. Mostly, it is a reign of the node that leads again. */
    private void recall(int leader) {
        List<Reign> own =
                reigns.stream().filter(reign -> reign.leader() == leader).toList();
        List<Reign> all = driver.chance(0.15) ? reigns : own;
        if (all.isEmpty()) {
            return;
        }
        Reign reign = driver.oneOf(all);
        List<Letter> old = run.delivery() == Delivery.DATAGRAMS ? List.copyOf(run.letters()) : run.inTransit();
        for (Letter letter : old) {
            if (reign.includes(letter) && NodeSet.has(group, letter.receiver) && driver.chance(0.5)) {
                driver.deliver(letter);
            }
        }
    }

    // Messages.

    /** Delivers this episode's messages within the group, oldest first. */
    private void exchange(int most, BooleanSupplier isOver) {
        // Some nodes answer every message at once, for ever.
        for (int left = Math.min(most, 12 * nodes); left > 0 && !isOver.getAsBoolean(); left--) {
            List<Letter> ready = among(group);
            if (ready.isEmpty()) {
                return;
            }
            driver.deliver(ready.get(0));
        }
    }

    private List<Letter> among(int members) {
        List<Letter> ready = run.inTransit();
        ready.removeIf(letter -> letter.number < first
                || !NodeSet.has(members, letter.sender)
                || !NodeSet.has(members, letter.receiver)
                || letter.receiver == deaf);
        return ready;
    }

    private void lose(Predicate<Letter> isLost) {
        if (run.delivery() != Delivery.VIEWS) {
            run.lose(isLost);
        }
    }
}
