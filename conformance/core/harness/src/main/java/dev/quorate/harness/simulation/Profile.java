package dev.quorate.harness.simulation;

import dev.quorate.checker.model.BadInputException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A fault profile: how often each kind of fault happens, and how busy the clients are. Times are in milliseconds of
 * virtual time.
 */
public final class Profile {
    /** The settings that can be changed. */
    public enum Setting {
        LOSS(0, 1, "probability that a message is lost; with FIFO channels, only between nodes and clients"),
        DUPLICATION(0, 1, "probability that a message is duplicated, and its copy again; not with FIFO channels"),
        DELAY(0, 10_000, "mean delay of a message; actual delays vary by 50% in both directions"),
        STRAGGLERS(0, 1, "probability that a message takes up to 20 times as long, so that others overtake it"),
        PARTITION_EVERY(0, 1e9, "mean time between network partitions; 0 for none"),
        PARTITION_FOR(0, 1e9, "mean duration of a partition"),
        ONE_WAY(0, 1, "probability that a partition cuts only one direction; this breaks a FIFO connection, too"),
        PARTIAL(0, 1, "probability that a partition only separates two nodes, and others still reach both"),
        STALLS(0, 1, "with --replicas: probability that a partition only delays messages, as TCP may do"),
        HANG_UP(0, 1e9, "with --replicas: time after which messages to a paused replica are lost; 0 for never"),
        BREAK_EVERY(0, 1e9, "mean time between broken connections, with FIFO channels; 0 for none"),
        CRASH_EVERY(0, 1e9, "mean time between crashes; 0 for none"),
        CRASH_FOR(0, 1e9, "mean downtime of half of the crashed nodes; the others restart at once"),
        CRASH_IN_STEP(
                0, 1, "probability that a crash happens during a step, just before or after its messages are sent"),
        LOST_DISKS(0, 1, "probability that a crashed node has lost its disk, if the others can do without it"),
        SLOW_NODES(0, 1, "probability that a node is slow: messages to it take 10 times as long"),
        SKEW(1, 10, "maximum factor by which a node's clock is too fast or too slow"),
        CLIENTS(0, 1000, "number of clients"),
        THINK(0, 1e9, "mean time between an answer and the client's next request"),
        CLIENT_TIMEOUT(1, 1e9, "time after which a client tries another node"),
        SESSIONS(
                0,
                1e6,
                "number of client sessions; the least recently used expires; with 0, retries may be applied twice"),
        SNAPSHOTS(
                0, 1, "1 if a node that lags behind receives a snapshot; 0 if it applies every command that it missed"),
        GIVE_UP(0, 1, "probability that a client gives up after a timeout instead of trying another node"),
        READERS(0, 1000, "with --replicas: number of clients that only read"),
        APPLIED(0, 1e6, "with --replicas: maximum number of entries applied in a turn; 0 for a server's limit"),
        COMPACT_EVERY(
                0, 1e6, "with --replicas: maximum number of entries between two snapshots; 0 for a server's limit"),
        HOLD_EVERY(
                0, 1e9, "with --replicas: mean time until a link holds its messages while leaders change; 0 for never"),
        PAUSE_EVERY(0, 1e9, "with --replicas: mean time between pauses of a process or of its disk; 0 for none"),
        TRANSFER_EVERY(0, 1e9, "with --replicas: mean time between transfers of the leadership; 0 for none"),
        DISK_FAULT_EVERY(
                0, 1e9, "with --replicas: mean time until a disk fails or fills up, or a clock jumps; 0 for never"),
        AT_LEADER(0, 1, "with --replicas: probability that a fault aims at the leader, and not at any server"),
        AGAIN(0, 1, "with --replicas: probability that a transfer gives the leadership back to the previous leader"),
        BACKLOG(0, 1e5, "with --replicas: number of writes that each client sends at once when a partition begins"),

        ZOOKEEPER(0, 1, "with --replicas: probability that a cluster serves the clients of ZooKeeper, and not of etcd"),
        HEAD_START(0, 1e15, "first index, term and round of the production protocols; no spec explains such a log"),
        SICK(
                0,
                1,
                "with --replicas: 1 if a minority gets sick after the other faults, and stays so while clients write"),
        RESIZE(0, 1, "with --replicas: 1 if some servers of Raft found the cluster, which then grows and shrinks"),
        SLOW_DISKS(0, 1, "with --replicas and sick=1: 1 if the state is large, and the minority is slow or far behind");

        final double min;
        final double max;
        private final String meaning;

        Setting(double min, double max, String meaning) {
            this.min = min;
            this.max = max;
            this.meaning = meaning;
        }

        /** The name on the command line. */
        public String option() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The description for the help text. */
        public String meaning() {
            return meaning;
        }
    }

    private final String name;
    private final Map<Setting, Double> values;

    private Profile(String name, Map<Setting, Double> values) {
        this.name = name;
        this.values = values;
    }

    /** No faults: the network only delays messages, and all clocks agree. */
    public static final Profile CALM = new Profile("calm", new EnumMap<>(Setting.class))
            .with(Setting.DELAY, 5)
            .with(Setting.SKEW, 1)
            .with(Setting.CLIENTS, 3)
            .with(Setting.SESSIONS, 100)
            .with(Setting.SNAPSHOTS, 1)
            .with(Setting.COMPACT_EVERY, 40)
            .with(Setting.ZOOKEEPER, 0.5)
            .with(Setting.THINK, 100)
            .with(Setting.CLIENT_TIMEOUT, 500);

    /** Messages are lost, duplicated and reordered. FIFO connections break. */
    public static final Profile LOSSY = CALM.named("lossy")
            .with(Setting.LOSS, 0.1)
            .with(Setting.BREAK_EVERY, 300)
            .with(Setting.DUPLICATION, 0.1)
            .with(Setting.STRAGGLERS, 0.05);

    /** Network partitions of all kinds, which heal after a while. */
    public static final Profile PARTITIONS = CALM.named("partitions")
            .with(Setting.PARTITION_EVERY, 1000)
            .with(Setting.PARTITION_FOR, 500)
            .with(Setting.ONE_WAY, 0.3)
            .with(Setting.PARTIAL, 0.3)
            .with(Setting.STALLS, 0.5)
            .with(Setting.HANG_UP, 100)
            .with(Setting.PAUSE_EVERY, 1000)
            .with(Setting.STRAGGLERS, 0.01)
            .with(Setting.GIVE_UP, 0.1);

    /** Nodes crash and restart. Some lose their disks, and some are slow. */
    public static final Profile CRASHES = CALM.named("crashes")
            .with(Setting.CRASH_EVERY, 400)
            .with(Setting.CRASH_FOR, 300)
            .with(Setting.CRASH_IN_STEP, 0.5)
            .with(Setting.LOST_DISKS, 0.1)
            .with(Setting.SLOW_NODES, 0.2)
            .with(Setting.APPLIED, 1)
            .with(Setting.DISK_FAULT_EVERY, 3000)
            .with(Setting.SKEW, 1.5)
            .with(Setting.GIVE_UP, 0.1);

    /** All faults together. */
    public static final Profile CHAOS = new Profile("chaos", CRASHES.values)
            .with(Setting.LOSS, 0.1)
            .with(Setting.BREAK_EVERY, 300)
            .with(Setting.DUPLICATION, 0.1)
            .with(Setting.STRAGGLERS, 0.05)
            .with(Setting.PARTITION_EVERY, 1000)
            .with(Setting.PARTITION_FOR, 500)
            .with(Setting.ONE_WAY, 0.3)
            .with(Setting.PARTIAL, 0.3)
            .with(Setting.STALLS, 0.5)
            .with(Setting.CRASH_EVERY, 800)
            .with(Setting.PAUSE_EVERY, 1000)
            .with(Setting.SKEW, 2);

    /** Leaves every setting open, so that each run can draw its own. Only the simulation of whole servers does. */
    public static final Profile SWARM = new Profile(
            "swarm",
            Arrays.stream(Setting.values()).collect(Collectors.toMap(setting -> setting, setting -> Double.NaN)));

    /** A minority is sick, and stays so; see {@link ProgressCheck}. There are no other faults. */
    public static final Profile SICK =
            CALM.named("sick").with(Setting.SICK, 1).with(Setting.CLIENTS, 1).open(Setting.COMPACT_EVERY);

    /** The sick minority needs a long time for each snapshot. */
    public static final Profile SLOW =
            SICK.named("slow").with(Setting.SLOW_DISKS, 1).with(Setting.COMPACT_EVERY, 2000);

    private static final Profile[] ALL = {CALM, LOSSY, PARTITIONS, CRASHES, CHAOS, SICK, SLOW, SWARM};

    /**
     * The profile with this name.
     *
     * @throws BadInputException if there is none
     */
    public static Profile of(String name) {
        return Arrays.stream(ALL)
                .filter(profile -> profile.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new BadInputException("there is no fault profile \"" + name + "\"; the profiles are "
                        + Arrays.stream(ALL).map(Profile::name).collect(Collectors.joining(", "))));
    }

    public String name() {
        return name;
    }

    /** This profile with one setting changed. */
    public Profile with(Setting setting, double value) {
        if (!(value >= setting.min && value <= setting.max)) {
            throw new BadInputException("%s=%s: expected a number from %s to %s (%s)"
                    .formatted(setting.option(), value, setting.min, setting.max, setting.meaning));
        }
        return changed(setting, value);
    }

    private Profile open(Setting setting) {
        return changed(setting, Double.NaN);
    }

    private Profile changed(Setting setting, double value) {
        Map<Setting, Double> changed = new EnumMap<>(Setting.class);
        changed.putAll(values);
        changed.put(setting, value);
        return new Profile(name, changed);
    }

    /** This profile with one setting changed, such as {@code loss=0.2}. */
    public Profile with(String assignment) {
        String[] parts = assignment.split("=", 2);
        Setting setting = Arrays.stream(Setting.values())
                .filter(each -> each.option().equals(parts[0]))
                .findFirst()
                .orElseThrow(() -> new BadInputException("there is no setting \"" + parts[0] + "\"; the settings are "
                        + Arrays.stream(Setting.values()).map(Setting::option).collect(Collectors.joining(", "))));
        try {
            return with(setting, Double.parseDouble(parts.length == 2 ? parts[1] : ""));
        } catch (NumberFormatException e) {
            throw new BadInputException(assignment + ": expected NAME=NUMBER, such as loss=0.2");
        }
    }

    /** The settings that differ from the profile with this name, such as {@code loss=0.2}. */
    public List<String> changes() {
        Profile original = of(name);
        return Arrays.stream(Setting.values())
                .filter(setting -> Double.compare(get(setting), original.get(setting)) != 0)
                .map(setting -> setting.option() + "=" + get(setting))
                .toList();
    }

    /** The same clients without faults, for the end of a run. */
    public Profile calmed() {
        return CALM.named(name)
                .with(Setting.CLIENTS, get(Setting.CLIENTS))
                .with(Setting.THINK, get(Setting.THINK))
                .with(Setting.CLIENT_TIMEOUT, get(Setting.CLIENT_TIMEOUT));
    }

    private Profile named(String other) {
        return new Profile(other, values);
    }

    /** Whether a setting has no value yet; see {@link #SWARM}. */
    public boolean isOpen(Setting setting) {
        return Double.isNaN(get(setting));
    }

    /** The value of a setting. */
    public double get(Setting setting) {
        return values.getOrDefault(setting, 0.0);
    }

    /** The value of a setting that is a time, in microseconds. */
    public long micros(Setting setting) {
        return Math.round(get(setting) * 1000);
    }
}
