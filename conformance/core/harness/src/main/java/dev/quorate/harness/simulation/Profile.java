package dev.quorate.harness.simulation;

import dev.quorate.checker.model.BadInputException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A fault profile: how often each kind of fault happens, and how busy the clients are. Times are in milliseconds of
 * virtual time.
 */
public final class Profile {
    /** A number that can be changed. The constants are those of {@link Simulator}; other simulations define more. */
    public static final class Setting {
        public static final Setting LOSS = new Setting(
                "loss", 0, 1, "probability that a message is lost; with FIFO channels, only between nodes and clients");
        public static final Setting DUPLICATION = new Setting(
                "duplication",
                0,
                0.9, // With 1, a message would be copied for ever.
                "probability that a message is duplicated, and its copy again; not with FIFO channels");
        public static final Setting DELAY = new Setting(
                "delay", 0, 10_000, "mean delay of a message; actual delays vary by 50% in both directions");
        public static final Setting STRAGGLERS = new Setting(
                "stragglers",
                0,
                1,
                "probability that a message takes up to 20 times as long, so that others overtake it");
        public static final Setting PARTITION_EVERY =
                new Setting("partition-every", 0, 1e9, "mean time between network partitions; 0 for none");
        public static final Setting PARTITION_FOR =
                new Setting("partition-for", 0, 1e9, "mean duration of a partition");
        public static final Setting ONE_WAY = new Setting(
                "one-way",
                0,
                1,
                "probability that a partition cuts only one direction; this breaks a FIFO connection, too");
        public static final Setting PARTIAL = new Setting(
                "partial", 0, 1, "probability that a partition only separates two nodes, and others still reach both");
        public static final Setting BREAK_EVERY = new Setting(
                "break-every", 0, 1e9, "mean time between broken connections, with FIFO channels; 0 for none");
        public static final Setting CRASH_EVERY =
                new Setting("crash-every", 0, 1e9, "mean time between crashes; 0 for none");
        public static final Setting CRASH_FOR = new Setting(
                "crash-for", 0, 1e9, "mean downtime of half of the crashed nodes; the others restart at once");
        public static final Setting CRASH_IN_STEP = new Setting(
                "crash-in-step",
                0,
                1,
                "probability that a crash happens during a step, just before or after its messages are sent");
        public static final Setting LOST_DISKS = new Setting(
                "lost-disks",
                0,
                1,
                "probability that a crashed node has lost its disk, if the others can do without it");
        public static final Setting SLOW_NODES = new Setting(
                "slow-nodes", 0, 1, "probability that a node is slow: messages to it take 10 times as long");
        public static final Setting SKEW =
                new Setting("skew", 1, 10, "maximum factor by which a node's clock is too fast or too slow");
        public static final Setting CLIENTS = new Setting("clients", 0, 1000, "number of clients");
        public static final Setting THINK =
                new Setting("think", 0, 1e9, "mean time between an answer and the client's next request");
        public static final Setting CLIENT_TIMEOUT =
                new Setting("client-timeout", 1, 1e9, "time after which a client tries another node");
        public static final Setting SESSIONS = new Setting(
                "sessions",
                0,
                1e6,
                "number of client sessions; the least recently used expires; with 0, retries may be applied twice");
        public static final Setting SNAPSHOTS = new Setting(
                "snapshots",
                0,
                1,
                "1 if a node that lags behind receives a snapshot; 0 if it applies every command that it missed");
        public static final Setting GIVE_UP = new Setting(
                "give-up", 0, 1, "probability that a client gives up after a timeout instead of trying another node");
        public static final Setting HEAD_START = new Setting(
                "head-start",
                0,
                1e15,
                "first index, term and round of the production protocols; no spec explains such a log");

        private static final List<Setting> ALL = List.of(
                LOSS,
                DUPLICATION,
                DELAY,
                STRAGGLERS,
                PARTITION_EVERY,
                PARTITION_FOR,
                ONE_WAY,
                PARTIAL,
                BREAK_EVERY,
                CRASH_EVERY,
                CRASH_FOR,
                CRASH_IN_STEP,
                LOST_DISKS,
                SLOW_NODES,
                SKEW,
                CLIENTS,
                THINK,
                CLIENT_TIMEOUT,
                SESSIONS,
                SNAPSHOTS,
                GIVE_UP,
                HEAD_START);

        private final String option;
        private final double min;
        private final double max;
        private final String meaning;

        /** A setting from {@code min} to {@code max}, both included. */
        public Setting(String option, double min, double max, String meaning) {
            this.option = option;
            this.min = min;
            this.max = max;
            this.meaning = meaning;
        }

        /** The name on the command line. */
        public String option() {
            return option;
        }

        /** The description for the help text. */
        public String meaning() {
            return meaning;
        }
    }

    private final String name;
    private final Map<Setting, Double> values;

    /** The values of the named profile, before any {@link #changes}. */
    private final Map<Setting, Double> original;

    private Profile(String name, Map<Setting, Double> values, Map<Setting, Double> original) {
        this.name = name;
        this.values = values;
        this.original = original;
    }

    /** No faults: the network only delays messages, and all clocks agree. */
    public static final Profile CALM = new Profile("", Map.of(), Map.of())
            .withSettings(Setting.ALL)
            .with(Setting.DELAY, 5)
            .with(Setting.SKEW, 1)
            .with(Setting.CLIENTS, 3)
            .with(Setting.SESSIONS, 100)
            .with(Setting.SNAPSHOTS, 1)
            .with(Setting.THINK, 100)
            .with(Setting.CLIENT_TIMEOUT, 500)
            .named("calm");

    /** Messages are lost, duplicated and reordered. FIFO connections break. */
    public static final Profile LOSSY = CALM.with(Setting.LOSS, 0.1)
            .with(Setting.BREAK_EVERY, 300)
            .with(Setting.DUPLICATION, 0.1)
            .with(Setting.STRAGGLERS, 0.05)
            .named("lossy");

    /** Network partitions of all kinds, which heal after a while. */
    public static final Profile PARTITIONS = CALM.with(Setting.PARTITION_EVERY, 1000)
            .with(Setting.PARTITION_FOR, 500)
            .with(Setting.ONE_WAY, 0.3)
            .with(Setting.PARTIAL, 0.3)
            .with(Setting.STRAGGLERS, 0.01)
            .with(Setting.GIVE_UP, 0.1)
            .named("partitions");

    /** Nodes crash and restart. Some lose their disks, and some are slow. */
    public static final Profile CRASHES = CALM.with(Setting.CRASH_EVERY, 400)
            .with(Setting.CRASH_FOR, 300)
            .with(Setting.CRASH_IN_STEP, 0.5)
            .with(Setting.LOST_DISKS, 0.1)
            .with(Setting.SLOW_NODES, 0.2)
            .with(Setting.SKEW, 1.5)
            .with(Setting.GIVE_UP, 0.1)
            .named("crashes");

    /** All faults together. */
    public static final Profile CHAOS = CRASHES.with(Setting.LOSS, 0.1)
            .with(Setting.BREAK_EVERY, 300)
            .with(Setting.DUPLICATION, 0.1)
            .with(Setting.STRAGGLERS, 0.05)
            .with(Setting.PARTITION_EVERY, 1000)
            .with(Setting.PARTITION_FOR, 500)
            .with(Setting.ONE_WAY, 0.3)
            .with(Setting.PARTIAL, 0.3)
            .with(Setting.CRASH_EVERY, 800)
            .with(Setting.SKEW, 2)
            .named("chaos");

    /**
     * The profile with this name, among those above.
     *
     * @throws BadInputException if there is none
     */
    public static Profile of(String name) {
        return of(name, List.of(CALM, LOSSY, PARTITIONS, CRASHES, CHAOS));
    }

    /** The same among other profiles. */
    public static Profile of(String name, List<Profile> all) {
        return all.stream()
                .filter(profile -> profile.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new BadInputException("there is no fault profile \"" + name + "\"; the profiles are "
                        + all.stream().map(Profile::name).collect(Collectors.joining(", "))));
    }

    public String name() {
        return name;
    }

    /** The settings that a user may change. */
    public List<Setting> settings() {
        return List.copyOf(values.keySet());
    }

    /** This profile for a simulation with other settings. The new ones are 0. */
    public Profile withSettings(List<Setting> settings) {
        Map<Setting, Double> changed = new LinkedHashMap<>();
        settings.forEach(setting -> changed.put(setting, get(setting)));
        return new Profile(name, changed, changed);
    }

    /** This profile with one setting changed. */
    public Profile with(Setting setting, double value) {
        if (!(value >= setting.min && value <= setting.max)) {
            throw new BadInputException("%s=%s: expected a number from %s to %s (%s)"
                    .formatted(setting.option(), value, setting.min, setting.max, setting.meaning));
        }
        return changed(setting, value);
    }

    /** This profile without a value for a setting, so that each run can draw its own. */
    public Profile open(Setting setting) {
        return changed(setting, Double.NaN);
    }

    private Profile changed(Setting setting, double value) {
        Map<Setting, Double> changed = new LinkedHashMap<>(values);
        changed.put(setting, value);
        return new Profile(name, changed, original);
    }

    /** This profile with one setting changed, such as {@code loss=0.2}. */
    public Profile with(String assignment) {
        String[] parts = assignment.split("=", 2);
        Setting setting = settings().stream()
                .filter(each -> each.option().equals(parts[0]))
                .findFirst()
                .orElseThrow(() -> new BadInputException("there is no setting \"" + parts[0] + "\"; the settings are "
                        + settings().stream().map(Setting::option).collect(Collectors.joining(", "))));
        try {
            return with(setting, Double.parseDouble(parts.length == 2 ? parts[1] : ""));
        } catch (NumberFormatException e) {
            throw new BadInputException(assignment + ": expected NAME=NUMBER, such as loss=0.2");
        }
    }

    /** The settings that differ from the profile with this name, such as {@code loss=0.2}. */
    public List<String> changes() {
        return settings().stream()
                .filter(setting -> Double.compare(get(setting), original.getOrDefault(setting, 0.0)) != 0)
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

    /** A new profile with these values. Its {@link #changes} are empty. */
    public Profile named(String other) {
        return new Profile(other, values, values);
    }

    /** Whether a setting has no value yet; see {@link #open}. */
    public boolean isOpen(Setting setting) {
        return Double.isNaN(get(setting));
    }

    /** The value of a setting; 0 if it is not among the {@link #settings}. */
    public double get(Setting setting) {
        return values.getOrDefault(setting, 0.0);
    }

    /** The value of a setting that is a time, in microseconds. */
    public long micros(Setting setting) {
        return Math.round(get(setting) * 1000);
    }
}
