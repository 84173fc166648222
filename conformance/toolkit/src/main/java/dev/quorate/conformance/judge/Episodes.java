package dev.quorate.conformance.judge;

import dev.quorate.conformance.judge.adapter.Traits.Delivery;
import dev.quorate.conformance.judge.rules.Config;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Drives a run in episodes, as a person would write a counterexample: some nodes elect a leader, it gets a few requests,
 * and it reaches only some of them before the next episode begins. Figure 8 of the Raft paper is four such episodes.
 *
 * <p>Messages that an episode does not deliver stay in transit, and may arrive in a later one.
 */
final class Episodes {
    private static final int MAX_IN_TRANSIT = 80;

    private final Driver driver;
    private final JudgedRun run;
    private final int nodes;

    /** The probability that a leader's first messages reach fewer nodes than have elected it. */
    private final double narrowing;

    /** The probability that an exchange of messages is cut short. */
    private final double haste;

    /** The probability that a message from the past arrives, in place of a request or a new message. */
    private final double past;

    /** The candidates of most episodes. Few of them, so that each comes back to what it has left. */
    private final List<Integer> rivals;

    /** The nodes that talk to each other now. */
    private int group;

    /** The number of the first letter of this episode. */
    private int first;

    Episodes(Driver driver) {
        this.driver = driver;
        run = driver.run;
        nodes = run.setup().nodes();
        narrowing = driver.between(0.15, 0.9);
        haste = driver.between(0.1, 0.8);
        past = driver.perhaps(0.05, 0.5);
        rivals = List.of(driver.anyNode(), driver.anyNode(), driver.anyNode());
    }

    /** Plays one episode. */
    void next() {
        int leader = driver.chance(0.2)
                ? run.referee().leader()
                : driver.chance(0.7) ? driver.oneOf(rivals) : driver.anyNode();
        begin(quorumWith(leader));
        if (leader != run.referee().leader() || driver.chance(0.6)) {
            leader = elect(leader);
        }
        if (driver.chance(0.25)) {
            // A leader that was cut off, and may not know of its successor.
            work(driver.oneOf(rivals));
        }
        for (int parts = 1 + driver.below(3); parts > 0; parts--) {
            if (driver.chance(narrowing)) {
                group = (group & driver.below(2 << nodes)) | NodeSet.of(leader);
            } else if (driver.chance(0.3)) {
                group |= NodeSet.of(driver.anyNode());
            }
            work(leader);
        }
        List<Letter> left = run.inTransit();
        if (left.size() > MAX_IN_TRANSIT && run.delivery() != Delivery.VIEWS) {
            run.lose(letter -> driver.chance(0.5));
        }
    }

    /** Some nodes elect a leader if they can, and apply a new command without the others. */
    void commitAmong(int members) {
        begin(members);
        long before = run.referee().newest();
        int leader = run.referee().leader();
        for (int attempt = 0; attempt < 3 && run.referee().newest() == before; attempt++) {
            if (attempt > 0 || !NodeSet.has(group, leader)) {
                leader = elect(driver.oneOf(NodeSet.list(group)));
            }
            run.request(Verb.PROPOSE, leader);
            for (int beats = 0; beats < 3; beats++) {
                exchange(Integer.MAX_VALUE, () -> false);
                driver.tick(leader);
            }
        }
    }

    /** A node, and others at random until they are a quorum. */
    int quorumWith(int node) {
        Config config = driver.chance(0.7)
                ? run.referee().monitor().config()
                : driver.oneOf(run.referee().monitor().configs());
        int members = NodeSet.of(node);
        while (!isQuorum(config, members) && members != NodeSet.all(nodes)) {
            members |= NodeSet.of(driver.anyNode());
        }
        return driver.chance(0.2) ? members | NodeSet.of(driver.anyNode()) : members;
    }

    private static boolean isQuorum(Config config, int members) {
        return config.isQuorum(node -> NodeSet.has(members, node));
    }

    private void begin(int members) {
        group = members;
        first = run.letters().size();
        if (run.delivery() == Delivery.VIEWS) {
            run.execute(Verb.PARTITION, Event.ALL, members);
        }
    }

    /** Tries to make a node the leader. Stops at its first message as one, and returns whoever has won. */
    private int elect(int candidate) {
        int before = run.referee().leaders();
        BooleanSupplier isOver = () -> run.referee().leaders() > before;
        for (int attempt = 0; attempt < 4 && !isOver.getAsBoolean(); attempt++) {
            if (attempt == 1) {
                // Nodes that still believe in a leader may refuse their votes.
                NodeSet.list(group & ~NodeSet.of(candidate)).forEach(this::timeOutUnheard);
            }
            driver.timeout(candidate);
            exchange(Integer.MAX_VALUE, isOver);
        }
        return isOver.getAsBoolean() ? run.referee().leader() : candidate;
    }

    private void timeOutUnheard(int node) {
        int before = run.letters().size();
        driver.timeout(node);
        if (run.delivery() != Delivery.VIEWS) {
            run.lose(letter -> letter.number >= before && letter.sender == node);
        }
    }

    private void work(int leader) {
        for (int count = driver.below(4); count > 0; count--) {
            if (driver.chance(past)) {
                deliverFromThePast(leader);
            } else {
                driver.request(leader);
            }
        }
        for (int beats = driver.below(3); beats >= 0; beats--) {
            exchange(driver.chance(haste) ? driver.below(2 * nodes) : Integer.MAX_VALUE, () -> false);
            if (beats > 0) {
                driver.tick(leader);
            }
        }
    }

    private void deliverFromThePast(int leader) {
        int receiver = driver.chance(0.5) ? leader : driver.anyNode();
        List<Letter> old = run.delivery() == Delivery.DATAGRAMS ? run.letters() : run.inTransit();
        old = old.stream().filter(letter -> letter.receiver == receiver).toList();
        if (!old.isEmpty()) {
            run.deliver(driver.oneOf(old));
        }
    }

    /** Delivers this episode's messages within the group, oldest first. */
    private void exchange(int most, BooleanSupplier isOver) {
        // Some nodes answer every message at once, for ever.
        for (int left = Math.min(most, 12 * nodes); left > 0 && !isOver.getAsBoolean(); left--) {
            Letter next = run.inTransit().stream()
                    .filter(letter -> letter.number >= first
                            && NodeSet.has(group, letter.sender)
                            && NodeSet.has(group, letter.receiver))
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                return;
            }
            run.deliver(next);
            if (driver.chance(past / 8)) {
                deliverFromThePast(next.receiver);
            }
        }
    }
}
