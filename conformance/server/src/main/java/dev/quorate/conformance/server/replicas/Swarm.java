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

    private Swarm(SplittableRandom random) {
        this.random = random;
        density = oneOf(DENSITIES);
    }

    /** This profile with a value for each open setting. */
    static Profile draw(Profile profile, SplittableRandom random) {
        Swarm swarm = new Swarm(random);
        Profile drawn = profile;
        for (Setting setting : Setting.values()) {
            double value = swarm.draw(setting);
            drawn = profile.isOpen(setting) ? drawn.with(setting, value) : drawn;
        }
        return drawn;
    }

    private double draw(Setting setting) {
        return switch (setting) {
            case LOSS -> maybe(0.01, 0.1);
            case STRAGGLERS -> maybe(0.01, 0.05);
            case SLOW_NODES -> maybe(0.3);
            case BREAK_EVERY -> maybe(300, 3000);
            case TRANSFER_EVERY, PAUSE_EVERY, DISK_FAULT_EVERY -> maybe(500, 3000);
            // These three change the leader, which is what most bugs need.
            case PARTITION_EVERY -> often(500, 2000, 5000);
            case CRASH_EVERY -> often(300, 2000, 5000);
            case HOLD_EVERY -> often(1000);
            case PARTITION_FOR -> oneOf(300, 1500, 3000, 8000);
            case ONE_WAY, PARTIAL, LOST_DISKS -> oneOf(0, 0, 0.3);
            case STALLS, CRASH_IN_STEP -> oneOf(0, 0.5, 1);
            case HANG_UP -> oneOf(0, 100);
            case CRASH_FOR -> oneOf(30, 300, 3000);
            case AT_LEADER -> oneOf(0.3, 1);
            case AGAIN, ZOOKEEPER -> oneOf(0, 1);
            case DELAY -> oneOf(0.2, 2, 5, 20);
            case CLIENTS -> oneOf(1, 3, 6);
            case READERS -> oneOf(0, 0, 2, 6);
            case THINK -> oneOf(15, 50, 200);
            case CLIENT_TIMEOUT -> oneOf(100, 500, 3000);
            case GIVE_UP -> oneOf(0, 0, 0.1);
            case BACKLOG -> maybe(0, 30, 300);
            case APPLIED -> oneOf(0, 0, 1);
            case COMPACT_EVERY -> oneOf(0, 40, 40, 400);
            // A short run crosses the ends of int and of unsigned int.
            case HEAD_START -> oneOf(0, 0, 0x1p31 - 4, 0x1p32 - 4);
            // Such runs take much longer.
            case SICK, RESIZE -> random.nextInt(8) == 0 ? 1 : 0;
            case SLOW_DISKS -> 0;
            // Only the simulation of the cores has these.
            case DUPLICATION, SKEW, SESSIONS, SNAPSHOTS -> Profile.CALM.get(setting);
        };
    }

    private double maybe(double... choices) {
        return random.nextDouble() < density ? oneOf(choices) : 0;
    }

    private double often(double... choices) {
        return random.nextDouble() < density + 0.25 ? oneOf(choices) : 0;
    }

    private double oneOf(double... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
