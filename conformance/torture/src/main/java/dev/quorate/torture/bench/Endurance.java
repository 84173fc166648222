package dev.quorate.torture.bench;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.quorate.server.cli.ChildProcess;
import dev.quorate.server.client.EtcdClient;
import dev.quorate.torture.processes.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures three servers while their logs grow: their speed, and how much memory and disk they need. Then it kills one server,
 * and later all of them, and measures how long each recovery takes.
 */
public final class Endurance {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String KEY = "endurance";

    /**
     * The settings of a measurement.
     *
     * @param entries the number of log entries to write
     * @param compacting whether the servers compact their logs, as they do by default
     * @param sliceSeconds the length of each measurement
     */
    public record Options(String protocol, int entries, boolean compacting, int clients, int sliceSeconds) {}

    /**
     * The results of one measurement.
     *
     * @param entries the number of log entries at its end
     * @param perSecond the number of acknowledged requests per second
     * @param p99 the latency in milliseconds
     * @param heapBytes the memory that objects take in one server, at most; 0 if this JDK has no jcmd
     * @param dataBytes the size of one server's data, at most
     */
    public record Slice(long entries, double perSecond, double p99, long heapBytes, long dataBytes) {}

    /**
     * All results.
     *
     * @param recoveryOfOneSeconds the time from the start of one killed server until it had applied everything that was
     *     committed before, while the others went on
     * @param recoveryOfAllSeconds the time from the start of all servers until a client had read a value
     * @param problem a lost write, if there is one
     */
    public record Report(
            List<Slice> slices, double recoveryOfOneSeconds, double recoveryOfAllSeconds, Optional<String> problem) {
        /** The speed in the last third of the run, divided by that in the first. The first slice warms up and is left out. */
        @JsonProperty
        public double laterToEarlier() {
            List<Slice> warm = slices.subList(Math.min(1, slices.size() - 1), slices.size());
            int third = Math.max(1, warm.size() / 3);
            return mean(warm.subList(warm.size() - third, warm.size())) / mean(warm.subList(0, third));
        }

        private static double mean(List<Slice> slices) {
            return slices.stream().mapToDouble(Slice::perSecond).average().orElse(0);
        }
    }

    private final Options options;
    private final Path folder;
    private final Consumer<String> progress;
    private final RunningServers servers;

    private Endurance(Options options, Path folder, Consumer<String> progress) throws IOException {
        this.options = options;
        this.folder = folder;
        this.progress = progress;
        List<String> serve =
                options.compacting() ? List.of() : List.of("--compact-every", String.valueOf(Integer.MAX_VALUE));
        servers = new RunningServers(
                Contenders.quorate(options.protocol(), List.of("-Xmx2g"), serve, folder), folder, TIMEOUT);
    }

    /**
     * Runs the servers and measures them.
     *
     * @param folder for data and logs, which are deleted afterwards
     * @param progress receives a line for each slice
     */
    public static Report run(Options options, Path folder, Consumer<String> progress)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path place = Files.createTempDirectory(folder, "endurance-");
        Endurance endurance = new Endurance(options, place, progress);
        try (endurance.servers) {
            return endurance.run();
        } finally {
            Folders.delete(place);
        }
    }

    private Report run() throws IOException, InterruptedException {
        List<Slice> slices;
        try (Target target = new QuorateTarget(servers.addresses())) {
            LoadMain.awaitAnswers(target, options.clients());
            slices = load(target);
        }
        double one = recoverOne();
        try (EtcdClient client = client()) {
            EtcdClient.await(client.put(KEY, "last"));
        }
        servers.processes().forEach(ChildProcess::kill);
        long start = System.nanoTime();
        servers.processes().forEach(ChildProcess::start);
        try (EtcdClient client = client()) {
            Optional<String> value = EtcdClient.await(client.get(KEY));
            double all = (System.nanoTime() - start) / 1e9;
            Optional<String> problem = value.equals(Optional.of("last"))
                    ? Optional.empty()
                    : Optional.of("an acknowledged write was lost when all servers were killed: " + KEY
                            + " should be \"last\", but is " + value.orElse("missing"));
            return new Report(slices, one, all, problem);
        }
    }

    private List<Slice> load(Target target) throws IOException, InterruptedException {
        List<Slice> slices = new ArrayList<>();
        Duration window = Duration.ofSeconds(options.sliceSeconds());
        LoadOptions load = new LoadOptions(Duration.ZERO, Duration.ZERO, window, 10_000, 100);
        long entries = 0;
        while (entries < options.entries()) {
            Level level = Load.measure(target, load, new Workload(0, options.clients()), Meters.NONE);
            if (level.errors() > 0) {
                throw new IOException("a request failed: " + level.trouble());
            }
            entries = (long) servers.known(0, "quorate_last_index");
            Slice slice = new Slice(entries, level.perSecond(), level.p99Millis(), heapBytes(), dataBytes());
            slices.add(slice);
            progress.accept(String.format(
                    Locale.ROOT,
                    "%,12d entries  %,8.0f requests per second  p99 %6.1f ms  heap %5.0f MB  data %5.0f MB",
                    slice.entries(),
                    slice.perSecond(),
                    slice.p99(),
                    slice.heapBytes() / 1e6,
                    slice.dataBytes() / 1e6));
        }
        return slices;
    }

    private double recoverOne() throws IOException, InterruptedException {
        servers.process(0).kill();
        long start = System.nanoTime();
        servers.process(0).start();
        servers.awaitCaughtUp(0, 1);
        return (System.nanoTime() - start) / 1e9;
    }

    private EtcdClient client() throws IOException {
        return EtcdClient.open(QuorateTarget.addresses(servers.addresses()), Optional.empty(), TIMEOUT);
    }

    /** Collects garbage first, so that only objects in use count. */
    private long heapBytes() throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        if (!Files.isExecutable(jcmd)) {
            return 0;
        }
        double most = 0;
        for (int i = 0; i < servers.count(); i++) {
            String pid = String.valueOf(servers.process(i).pid().orElseThrow());
            new ProcessBuilder(jcmd.toString(), pid, "GC.run")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
            most = Math.max(most, servers.metric(i, "jvm_memory_used_bytes{area=\"heap\""));
        }
        return (long) most;
    }

    private long dataBytes() {
        long most = 0;
        for (int i = 1; i <= servers.count(); i++) {
            most = Math.max(most, Folders.size(folder.resolve("server" + i)));
        }
        return most;
    }
}
