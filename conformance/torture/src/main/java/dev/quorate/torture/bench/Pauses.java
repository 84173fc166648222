package dev.quorate.torture.bench;

import dev.quorate.server.cli.ChildProcess;
import dev.quorate.server.replica.TurnEvent;
import dev.quorate.torture.processes.BulkData;
import dev.quorate.torture.processes.Folders;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.HdrHistogram.AtomicHistogram;

/**
 * Measures how long clients wait while servers compact their logs, and send a large state to a server that lacks it. Each
 * server's JVM records what has kept the server from answering.
 */
public final class Pauses {
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String RECORDING = "-XX:StartFlightRecording=filename=";

    /** With the usual limit, the log of a small state is compacted too rarely. For a large one, its size matters. */
    private static final List<String> SERVE = List.of("--compact-every", "20000");

    /**
     * What to measure.
     *
     * @param stateBytes the size of the state
     * @param perSecond the number of small writes per second
     * @param seconds how long to measure at least
     */
    public record Options(String protocol, long stateBytes, int perSecond, int seconds) {}

    /**
     * The results. All but the number of seconds are in milliseconds.
     *
     * @param seconds how long it took until the server had the state, and all servers had compacted their logs again
     * @param errors the number of small writes that failed
     * @param max the longest time that a small write took
     * @param turn the longest time that the replica of one of the other two servers was busy, and answered nobody
     * @param turnCpu the longest CPU time in one turn, which other processes do not change much
     * @param collection the longest pause for a garbage collection
     */
    public record Report(
            double seconds,
            long errors,
            double p50,
            double p99,
            double p999,
            double max,
            double turn,
            double turnCpu,
            double collection) {}

    private final Options options;
    private final Path folder;
    private final Path recordings;
    private final RunningServers servers;

    private Pauses(Options options, Path folder) throws IOException {
        this.options = options;
        this.folder = folder;
        recordings = Files.createDirectory(folder.resolve("recordings"));
        long heap = BulkData.heap(options.stateBytes());
        // For a folder, each JVM chooses a file name of its own.
        List<String> jvm = List.of("-Xmx" + heap, RECORDING + recordings);
        servers = new RunningServers(Contenders.quorate(options.protocol(), jvm, SERVE, folder), folder, TIMEOUT);
    }

    /**
     * Runs three servers and measures them.
     *
     * @param folder for data and logs, which are deleted afterwards
     */
    public static Report run(Options options, Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path place = Files.createTempDirectory(folder, "pauses-");
        Pauses pauses = new Pauses(options, place);
        try (pauses.servers) {
            return pauses.run();
        } finally {
            Folders.delete(place);
        }
    }

    private Report run() throws IOException, InterruptedException {
        try (Target target = new QuorateTarget(servers.addresses());
                BulkData bulkData = new BulkData(QuorateTarget.addresses(servers.addresses()), options.stateBytes())) {
            List<Integer> all = IntStream.range(0, servers.count()).boxed().toList();
            servers.await(
                    "a server leads",
                    () -> all.stream().anyMatch(server -> servers.metric(server, "quorate_leads") == 1));
            LoadMain.awaitAnswers(target, 1);
            int away = all.stream()
                    .filter(server -> servers.metric(server, "quorate_leads") == 0)
                    .findFirst()
                    .orElseThrow();
            List<Integer> others = all.stream().filter(server -> server != away).toList();
            servers.process(away).kill();
            bulkData.fill();
            bulkData.begin();
            awaitSnapshots(others);
            Instant begin = Instant.now();
            long start = System.nanoTime();
            try (SteadyLoad load = new SteadyLoad(target, options.perSecond())) {
                servers.replace(away, returning(away));
                servers.awaitCaughtUp(away, others.get(0));
                awaitSnapshots(others);
                Thread.sleep(Math.max(0, options.seconds() * 1_000L - (System.nanoTime() - start) / 1_000_000));
                double seconds = (System.nanoTime() - start) / 1e9;
                return report(seconds, load.errors(), load.latencies().copy(), events(begin));
            }
        }
    }

    /**
     * The server that was away. In a real cluster, it has a machine of its own. Here it has the lowest priority, so that the
     * start of its JVM does not delay the other two. Nobody waits for its pauses, so they are not recorded.
     */
    private ChildProcess returning(int server) {
        List<String> command = new ArrayList<>(List.of("nice", "-n", "19"));
        servers.command(server).stream()
                .filter(argument -> !argument.startsWith(RECORDING))
                .forEach(command::add);
        return new ChildProcess("the server that was away", command, folder.resolve("returned.log"));
    }

    /** Waits until servers have compacted their logs once more. */
    private void awaitSnapshots(List<Integer> of) throws IOException, InterruptedException {
        for (int server : of) {
            double last = servers.known(server, "quorate_last_index");
            servers.await("the log is compacted", () -> servers.metric(server, "quorate_snapshot_index") >= last);
        }
    }

    /** Ends the servers. Returns what their JVMs have recorded since a time. */
    private List<RecordedEvent> events(Instant since) throws IOException {
        for (ChildProcess server : servers.processes()) {
            if (!server.finish(TIMEOUT.toSeconds())) {
                throw new IOException("a server did not exit when it was asked to");
            }
        }
        List<RecordedEvent> events = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(recordings)) {
            for (Path file : files) {
                RecordingFile.readAllEvents(file).stream()
                        .filter(event -> event.getStartTime().isAfter(since))
                        .forEach(events::add);
            }
        }
        return events;
    }

    private static Report report(double seconds, long errors, AtomicHistogram latencies, List<RecordedEvent> events) {
        return new Report(
                seconds,
                errors,
                latencies.getValueAtPercentile(50) / 1e3,
                latencies.getValueAtPercentile(99) / 1e3,
                latencies.getValueAtPercentile(99.9) / 1e3,
                latencies.getMaxValue() / 1e3,
                longest(events, TurnEvent.NAME, "duration"),
                longest(events, TurnEvent.NAME, TurnEvent.CPU),
                longest(events, "jdk.GarbageCollection", "longestPause"));
    }

    private static double longest(List<RecordedEvent> events, String name, String field) {
        return events.stream()
                        .filter(event -> event.getEventType().getName().equals(name))
                        .mapToLong(event -> event.getDuration(field).toNanos())
                        .max()
                        .orElse(0)
                / 1e6;
    }
}
