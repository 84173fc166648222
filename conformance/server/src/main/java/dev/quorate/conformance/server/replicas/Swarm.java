package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import java.util.SplittableRandom;

/**
 * Draws the settings of a run (Groce et al., "Swarm Testing", ISSTA 2012). Most runs have only one or two kinds of faults.
 * With all of them at once, one hides what the other would show: a crash ends the state that a late message needs, and a
 * write replaces the entry that a deposed leader has left.
 */
final class Swarm {
    /** The probability that a run has a kind of fault. Each run draws one of these first. */
    private static final double[] DENSITIES = {0.15, 0.15, 0.3, 0.6};

    private final SplittableRandom random;
    private final double density;
    private Profile drawn;

    private Swarm(Profile profile, SplittableRandom random) {
        drawn = profile;
        this.random = random;
        density = oneOf(DENSITIES);
    }

    /** This profile with a value for each open setting. */
    static Profile draw(Profile profile, SplittableRandom random) {
        return new Swarm(profile, random).draw();
    }

    /** The order is part of what a seed means. */
    private Profile draw() {
        fill(Setting.LOSS, maybe(0.01, 0.1));
        fill(Setting.DELAY, oneOf(0.2, 2, 5, 20));
        fill(Setting.STRAGGLERS, maybe(0.01, 0.05));
        fill(Setting.PARTITION_EVERY, often(500, 2000, 5000));
        fill(Setting.PARTITION_FOR, oneOf(300, 1500, 3000, 8000));
        fill(Setting.ONE_WAY, oneOf(0, 0, 0.3));
        fill(Setting.PARTIAL, oneOf(0, 0, 0.3));
        fill(ServerSettings.STALLS, oneOf(0, 0.5, 1));
        fill(ServerSettings.HANG_UP, oneOf(0, 100));
        fill(Setting.BREAK_EVERY, maybe(300, 3000));
        fill(Setting.CRASH_EVERY, often(300, 2000, 5000));
        fill(Setting.CRASH_FOR, oneOf(30, 300, 3000));
        fill(Setting.CRASH_IN_STEP, oneOf(0, 0.5, 1));
        fill(Setting.LOST_DISKS, oneOf(0, 0, 0.3));
        fill(Setting.SLOW_NODES, maybe(0.3));
        fill(Setting.CLIENTS, oneOf(1, 3, 6));
        fill(Setting.THINK, oneOf(15, 50, 200));
        fill(Setting.CLIENT_TIMEOUT, oneOf(100, 500, 3000));
        fill(Setting.GIVE_UP, oneOf(0, 0, 0.1));
        fill(ServerSettings.READERS, oneOf(0, 0, 2, 6));
        fill(ServerSettings.APPLIED, oneOf(0, 0, 1));
        fill(ServerSettings.COMPACT_EVERY, oneOf(0, 40, 40, 400));
        fill(ServerSettings.HOLD_EVERY, often(1000));
        fill(ServerSettings.PAUSE_EVERY, maybe(500, 3000));
        fill(ServerSettings.TRANSFER_EVERY, maybe(500, 3000));
        fill(ServerSettings.DISK_FAULT_EVERY, maybe(500, 3000));
        fill(ServerSettings.AT_LEADER, oneOf(0.3, 1));
        fill(ServerSettings.AGAIN, oneOf(0, 1));
        fill(ServerSettings.BACKLOG, maybe(0, 30, 300));
        fill(ServerSettings.ZOOKEEPER, oneOf(0, 1));
        // A short run crosses the ends of int and of unsigned int.
        fill(Setting.HEAD_START, oneOf(0, 0, 0x1p31 - 4, 0x1p32 - 4));
        // Such runs take much longer.
        fill(ServerSettings.SICK, random.nextInt(8) == 0 ? 1 : 0);
        boolean resizes = random.nextInt(8) == 0;
        fill(ServerSettings.SLOW_DISKS, 0);
        fill(ServerSettings.SMALL_DISKS, oneOf(0, 0, 0, 1));
        fill(ServerSettings.LOCKERS, oneOf(0, 0, 2, 3));
        fill(ServerSettings.LATENCY, oneOf(0, 0, 0, 1));
        fill(ServerSettings.BIT_ROT, oneOf(0, 0, 0, 1, 0, 0, 0, 2));
        fill(ServerSettings.FSYNC, oneOf(0, 0, 5, 50));
        fill(ServerSettings.WATCHERS, oneOf(0, 2));
        fill(ServerSettings.RESIZE, resizes ? oneOf(1, 2) : 0);
        if (!drawn.settings().equals(ServerSettings.ALL)
                || drawn.settings().stream().anyMatch(drawn::isOpen)) {
            throw new IllegalArgumentException("expected a value for each of the ServerSettings");
        }
        return drawn;
    }

    private void fill(Setting setting, double value) {
        drawn = drawn.isOpen(setting) ? drawn.with(setting, value) : drawn;
    }

    private double maybe(double... choices) {
        return random.nextDouble() < density ? oneOf(choices) : 0;
    }

    /** For faults that change the leader, which is what most bugs need. */
    private double often(double... choices) {
        return random.nextDouble() < density + 0.25 ? oneOf(choices) : 0;
    }

    private double oneOf(double... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
