package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The settings that only the simulation of whole servers has. Times are in milliseconds of virtual time. */
public final class ServerSettings {

    public static final Setting STALLS =
            new Setting("stalls", 0, 1, "probability that a partition only delays messages, as TCP may do");
    public static final Setting HANG_UP =
            new Setting("hang-up", 0, 1e9, "time after which messages to a paused replica are lost; 0 for never");
    public static final Setting READERS = new Setting("readers", 0, 1000, "number of clients that only read");
    public static final Setting APPLIED =
            new Setting("applied", 0, 1e6, "maximum number of entries applied in a turn; 0 for a server's limit");
    public static final Setting COMPACT_EVERY = new Setting(
            "compact-every", 0, 1e6, "maximum number of entries between two snapshots; 0 for a server's limit");
    public static final Setting HOLD_EVERY = new Setting(
            "hold-every", 0, 1e9, "mean time until a link holds its messages while leaders change; 0 for never");
    public static final Setting PAUSE_EVERY =
            new Setting("pause-every", 0, 1e9, "mean time between pauses of a process or of its disk; 0 for none");
    public static final Setting TRANSFER_EVERY =
            new Setting("transfer-every", 0, 1e9, "mean time between transfers of the leadership; 0 for none");
    public static final Setting DISK_FAULT_EVERY = new Setting(
            "disk-fault-every", 0, 1e9, "mean time until a disk fails or fills up, or a clock jumps; 0 for never");
    public static final Setting AT_LEADER =
            new Setting("at-leader", 0, 1, "probability that a fault aims at the leader, and not at any server");
    public static final Setting AGAIN =
            new Setting("again", 0, 1, "probability that a transfer gives the leadership back to the previous leader");
    public static final Setting BACKLOG =
            new Setting("backlog", 0, 1e5, "number of writes that each client sends at once when a partition begins");
    public static final Setting ZOOKEEPER = new Setting(
            "zookeeper", 0, 1, "probability that a cluster serves the clients of ZooKeeper, and not of etcd");
    public static final Setting SICK = new Setting(
            "sick", 0, 1, "1 if a minority gets sick after the other faults, and stays so while clients write");
    public static final Setting RESIZE = new Setting(
            "resize", 0, 2, "1 if a cluster of Raft grows and shrinks; 2 if its operator interrupts commands");
    public static final Setting SLOW_DISKS = new Setting(
            "slow-disks", 0, 2, "with sick=1: 1 for a large state and a slow minority; 2 if first a leader crawls");
    public static final Setting SMALL_DISKS = new Setting(
            "small-disks", 0, 1, "with sick=1, compact-every=1 to 2000: 1 if clients write more than a disk holds");
    public static final Setting LOCKERS = new Setting(
            "lockers", 0, 1000, "number of further clients that compete for a lock, if the cluster serves etcd's");

    public static final Setting LATENCY =
            new Setting("latency", 0, 1, "1 if the message delays of requests are counted when all faults have ended");
    public static final Setting BIT_ROT = new Setting(
            "bit-rot",
            0,
            2,
            "with compact-every above 0 and three or more servers: 1 if a needed snapshot is damaged, 2 if all later ones are, too");
    public static final Setting FSYNC =
            new Setting("fsync", 0, 1e6, "longest usual time for an fsync, until the faults end");
    public static final Setting WATCHERS =
            new Setting("watchers", 0, 100, "number of further clients of etcd that watch all keys and compact them");

    private static final Set<Setting> ONLY_OF_CORES =
            Set.of(Setting.DUPLICATION, Setting.SKEW, Setting.SESSIONS, Setting.SNAPSHOTS);

    /** These, and those that it shares with the simulation of the cores. */
    static final List<Setting> ALL = Stream.concat(
                    Profile.CALM.settings().stream().filter(setting -> !ONLY_OF_CORES.contains(setting)),
                    Stream.of(
                            STALLS,
                            HANG_UP,
                            READERS,
                            APPLIED,
                            COMPACT_EVERY,
                            HOLD_EVERY,
                            PAUSE_EVERY,
                            TRANSFER_EVERY,
                            DISK_FAULT_EVERY,
                            AT_LEADER,
                            AGAIN,
                            BACKLOG,
                            ZOOKEEPER,
                            SICK,
                            RESIZE,
                            SLOW_DISKS,
                            SMALL_DISKS,
                            LOCKERS,
                            LATENCY,
                            BIT_ROT,
                            FSYNC,
                            WATCHERS))
            .toList();

    private ServerSettings() {}
}
