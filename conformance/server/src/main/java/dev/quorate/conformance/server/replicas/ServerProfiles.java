package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import java.util.List;

/** The fault profiles of whole servers: those of the cores with more faults, and three of their own. */
public final class ServerProfiles {

    static final Profile CALM = like(Profile.CALM).named("calm");

    private static final Profile LOSSY = like(Profile.LOSSY).named("lossy");

    private static final Profile PARTITIONS = withPauses(like(Profile.PARTITIONS))
            .with(ServerSettings.HANG_UP, 100)
            .named("partitions");

    private static final Profile CRASHES = withDiskFaults(like(Profile.CRASHES)).named("crashes");

    static final Profile CHAOS = withPauses(withDiskFaults(like(Profile.CHAOS))).named("chaos");

    /** A minority is sick, and stays so; see {@link ProgressCheck}. There are no other faults. */
    static final Profile SICK = CALM.with(ServerSettings.SICK, 1)
            .with(Setting.CLIENTS, 1)
            .open(ServerSettings.COMPACT_EVERY)
            .open(ServerSettings.SMALL_DISKS)
            .named("sick");

    /** The sick minority needs a long time for each snapshot. */
    static final Profile SLOW = SICK.with(ServerSettings.SLOW_DISKS, 1)
            .with(ServerSettings.COMPACT_EVERY, 2000)
            .named("slow");

    /** Leaves every setting open, so that each run draws its own. */
    public static final Profile SWARM = allOpen().named("swarm");

    private ServerProfiles() {}

    /** Like {@link Profile#of(String)}. */
    public static Profile of(String name) {
        return Profile.of(name, List.of(CALM, LOSSY, PARTITIONS, CRASHES, CHAOS, SICK, SLOW, SWARM));
    }

    private static Profile like(Profile cores) {
        return cores.withSettings(ServerSettings.ALL)
                .with(ServerSettings.COMPACT_EVERY, 40)
                .with(ServerSettings.ZOOKEEPER, 0.5);
    }

    private static Profile withPauses(Profile profile) {
        return profile.with(ServerSettings.STALLS, 0.5).with(ServerSettings.PAUSE_EVERY, 1000);
    }

    private static Profile withDiskFaults(Profile profile) {
        return profile.with(ServerSettings.APPLIED, 1)
                .with(ServerSettings.DISK_FAULT_EVERY, 3000)
                .with(ServerSettings.FSYNC, 20);
    }

    private static Profile allOpen() {
        Profile profile = CALM;
        for (Setting setting : ServerSettings.ALL) {
            profile = profile.open(setting);
        }
        return profile;
    }
}
