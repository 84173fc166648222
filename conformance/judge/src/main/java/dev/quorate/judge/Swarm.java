package dev.quorate.judge;

import dev.quorate.judge.adapter.Traits.Delivery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Drives a run step by step, with faults at random rates. Links are cut and mended, and a few messages are held until
 * one or two more leaders have come: many bugs need a message that outlives its term.
 */
final class Swarm {
    private enum Link {
        OPEN,
        HOLDS,
        LOSES
    }

    /** A message waits until there have been this many leaders, and then up to {@code delay} more steps. */
    private record Hold(int leaders, int delay) {}

    private final Driver driver;
    private final JudgedRun run;
    private final int nodes;
    private final Link[][] links;
    private final Map<Letter, Hold> held = new HashMap<>();

    // The probabilities in each step.
    private final double request;
    private final double repartition;
    private final double idle;
    private final double duplicate;
    private final double reorder;

    // The probabilities for each message, and for each link that is cut.
    private final double late;
    private final double loss;
    private final double holding;

    /** One node gets this share of all ticks, so that it leads again and again. */
    private final double favour;

    private final int favourite;

    /** The number of steps within which each new leader is cut off; 0 for no limit. */
    private final int reign;

    private int leaders;
    private int leaderSince;
    private int cutAt = Integer.MAX_VALUE;
    private int lettersSeen;

    Swarm(Driver driver) {
        this.driver = driver;
        run = driver.run;
        nodes = run.setup().nodes();
        links = new Link[nodes + 1][nodes + 1];
        request = driver.between(0.03, 0.3);
        repartition = driver.between(0.005, 0.06);
        idle = driver.between(0.01, 0.15);
        duplicate = driver.perhaps(0.01, 0.2);
        reorder = driver.reorders() ? driver.perhaps(0.03, 0.6) : 0;
        late = driver.chance(0.67) ? driver.between(0.01, 0.2) / (driver.reorders() ? 1 : 3) : 0;
        loss = run.delivery() == Delivery.VIEWS ? 0 : driver.perhaps(0.01, 0.2);
        holding = run.delivery() == Delivery.VIEWS ? 1 : driver.between(0.1, 1);
        favour = driver.perhaps(0.3, 0.8);
        favourite = driver.anyNode();
        reign = driver.chance(0.67) ? (int) (nodes * driver.between(2, 30)) : 0;
        cut(0);
    }

    void play(int steps) {
        while (run.steps() < steps) {
            changeLinks();
            List<Letter> ready = ready();
            if (driver.chance(request)) {
                driver.request(run.referee().leader());
            } else if (driver.chance(duplicate)) {
                driver.duplicate();
            } else if (ready.isEmpty() || driver.chance(idle)) {
                passTime();
            } else {
                driver.deliverOneOf(ready, driver.chance(reorder));
            }
        }
    }

    private void passTime() {
        int node = driver.chance(favour) ? favourite : driver.anyNode();
        if (driver.chance(0.2)) {
            driver.timeout(node);
        } else {
            driver.tick(node);
        }
    }

    private void changeLinks() {
        if (run.referee().leaders() > leaders) {
            leaders = run.referee().leaders();
            leaderSince = run.steps();
            cutAt = reign == 0 ? Integer.MAX_VALUE : run.steps() + driver.below(reign);
        }
        if (run.steps() >= cutAt) {
            cutAt = Integer.MAX_VALUE;
            cutOffTheLeader();
        } else if (driver.chance(repartition)) {
            switch (driver.below(5)) {
                case 0 -> cut(0);
                case 1, 2 -> cutOffTheLeader();
                case 3 -> cut(driver.below(2 << nodes));
                default -> cutSingleLinks();
            }
        }
    }

    private void cutOffTheLeader() {
        cut(NodeSet.of(run.referee().leader()) | (nodes > 3 && driver.chance(0.5) ? NodeSet.of(driver.anyNode()) : 0));
    }

    private void cut(int side) {
        boolean isTold = run.delivery() == Delivery.VIEWS && run.steps() > 2 * nodes;
        if (isTold) {
            run.execute(Verb.PARTITION, Event.ALL, side & NodeSet.all(nodes));
        }
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                set(from, to, NodeSet.has(side, from) != NodeSet.has(side, to));
            }
        }
    }

    private void cutSingleLinks() {
        for (int from = 1; from <= nodes; from++) {
            for (int to = 1; to <= nodes; to++) {
                set(from, to, from != to && driver.chance(0.33));
            }
        }
    }

    private void set(int from, int to, boolean isCut) {
        // A link that holds messages often stays so, or they would never grow old.
        if (links[from][to] != Link.HOLDS || driver.chance(0.5)) {
            links[from][to] = !isCut ? Link.OPEN : driver.chance(holding) ? Link.HOLDS : Link.LOSES;
        }
    }

    /** Decides the fate of new messages, and returns those that may arrive now. */
    private List<Letter> ready() {
        for (; lettersSeen < run.letters().size(); lettersSeen++) {
            Letter letter = run.letters().get(lettersSeen);
            if (links[letter.sender][letter.receiver] == Link.LOSES || driver.chance(loss)) {
                run.lose(letter::equals);
            } else if (driver.chance(late) && (driver.reorders() || held.size() < nodes - 2)) {
                held.put(letter, new Hold(leaders + 1 + driver.below(2), driver.below(10 * nodes)));
            }
        }
        List<Letter> ready = new ArrayList<>();
        long stalled = 0;
        for (Letter letter : run.inTransit()) {
            long link = 1L << (letter.sender * (nodes + 1) + letter.receiver);
            if (isHeld(letter)) {
                stalled |= driver.reorders() ? 0 : link;
            } else if (links[letter.sender][letter.receiver] == Link.OPEN && (stalled & link) == 0) {
                ready.add(letter);
            }
        }
        return ready;
    }

    private boolean isHeld(Letter letter) {
        Hold hold = held.get(letter);
        if (hold != null && leaders >= hold.leaders() && run.steps() >= leaderSince + hold.delay()) {
            held.remove(letter);
            return false;
        }
        return hold != null;
    }
}
