package dev.quorate.conformance.server.processes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.conformance.server.replicas.ClientHistory;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.core.NodeId;
import dev.quorate.harness.validation.Validation;
import dev.quorate.histories.Checker;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.HistoryWriter;
import dev.quorate.histories.Models;
import dev.quorate.histories.ObjectModel;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs a cluster of server processes under load and faults, and then checks it: the clients must have seen a linearizable
 * store, the specs must allow every step of every server, and all servers must be in good health.
 */
public final class Torture {
    private static final Duration STARTING = Duration.ofSeconds(90);
    private static final Duration SETTLING = Duration.ofSeconds(60);
    /** Servers read and send at least this many bytes of a large state per second, even on a busy machine. */
    private static final long BYTES_PER_SECOND = 1 << 20;

    private static final Duration TELL_EVERY = Duration.ofSeconds(2);
    private static final long EXIT_SECONDS = 30;
    private static final long AFTERWARDS_MILLIS = 1_000;
    /** If too little has happened, because the machine is busy, faults go on for at most this many times as long. */
    private static final int TIMEOUT = 6;

    private static final String MODEL = "key-value";

    private final Options options;
    private final Duration settling;
    private final Consumer<String> console;
    private final FaultyCluster faulty;
    private final Processes cluster;
    private final LeaderWatch leaders;
    private final Nemesis nemesis;
    private final ClientHistory history = new ClientHistory();
    private final List<LoadClient> clients = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final SplittableRandom random;

    /**
     * The settings of a run.
     *
     * @param servers the number of servers
     * @param seconds how long faults go on
     * @param enough what must have happened before they end; on a busy machine, this may take longer
     * @param rate the maximum number of requests per second, of all clients together
     * @param stateBytes the size of the state at the start. If it is not 0, disks are also full at times, and TLC does not
     *     check the servers' steps
     * @param folder an empty folder for data, traces and the history
     * @param classPath the class path of the servers
     * @param library the folders of the specs
     */
    @JsonIgnoreProperties({"seconds", "enough", "folder", "classPath", "library", "tlc"})
    public record Options(
            String protocol,
            int servers,
            int seconds,
            Predicate<Counts> enough,
            long seed,
            int clients,
            int rate,
            long stateBytes,
            Path folder,
            String classPath,
            List<Path> library,
            TlcOptions tlc) {}

    /**
     * The numbers of requests and faults in a run.
     *
     * @param seconds how long faults went on
     * @param kills the number of processes that were killed
     * @param stops the number of processes that were suspended
     * @param lostDisks the number of servers that were replaced because their data folder was deleted
     * @param removals the number of servers that were removed, and added again
     * @param absences the number of servers that were stopped while most of a large state was replaced
     * @param fullDisks the number of times that a server could not write
     * @param unknown the number of requests with an unknown outcome
     * @param notDone the number of requests that no server accepted in time
     */
    public record Counts(
            double seconds,
            int kills,
            int stops,
            int cuts,
            int lostDisks,
            int removals,
            int absences,
            int fullDisks,
            long answered,
            long unknown,
            long notDone) {
        @Override
        public String toString() {
            return "%d kills, %d stops, %d cuts, %d lost disks, %d removals, %d absences, %d full disks"
                    .formatted(kills, stops, cuts, lostDisks, removals, absences, fullDisks);
        }
    }

    /**
     * The result of a run.
     *
     * @param validations the results of TLC, by spec; a spec is missing if its logs cannot be read, which is a problem
     * @param problems everything else that is wrong
     */
    public record Result(
            Counts counts, HistoryReport history, Map<String, Validation> validations, List<String> problems) {}

    private Torture(Options options, Consumer<String> console) throws IOException {
        this.options = options;
        this.console = console;
        settling = SETTLING.plusSeconds(options.stateBytes() / BYTES_PER_SECOND);
        random = new SplittableRandom(options.seed());
        QuorateProgram program = QuorateProgram.named("torture", options.protocol(), "--etcd", options.classPath());
        faulty = new FaultyCluster(
                program,
                options.servers(),
                options.seed(),
                options.folder(),
                history::answered,
                options.stateBytes(),
                history::fault);
        cluster = faulty.servers;
        leaders = faulty.leaders;
        nemesis = faulty.nemesis;
    }

    /**
     * Runs a cluster. No process is left when this method returns, or when this JVM ends.
     *
     * @param console receives lines that show the progress
     */
    public static Result run(Options options, Consumer<String> console) throws IOException {
        Torture torture = new Torture(options, console);
        try {
            return torture.run();
        } finally {
            torture.clients.forEach(LoadClient::close);
            torture.faulty.close();
        }
    }

    private Result run() {
        double seconds = 0;
        if (!cluster.within(STARTING, leaders::isSettled)) {
            problems.add(
                    "the cluster is not ready " + STARTING.toSeconds() + " s after its start: " + leaders.describe());
        } else if (!faulty.bulkData.map(this::fill).orElse(true)) {
            problems.add("the cluster does not store the large state: " + leaders.describe());
        } else {
            for (int i = 0; i < options.clients(); i++) {
                clients.add(new LoadClient(i, cluster, random.split(), history));
            }
            try (Load load = Load.start(
                    clients.stream()
                            .map(client -> Load.Client.blocking(client::sendNext))
                            .toList(),
                    Load.Rate.atMost(options.rate()))) {
                seconds = suffer();
                recover(load);
            }
        }
        problems.addAll(faulty.problems());
        problems.addAll(cluster.finish(EXIT_SECONDS));
        return check(counts(seconds));
    }

    private Counts counts(double seconds) {
        return new Counts(
                seconds,
                nemesis.kills.get(),
                nemesis.suspensions.get(),
                nemesis.cuts.get(),
                nemesis.lostDisks.get(),
                nemesis.removals.get(),
                nemesis.absences.get(),
                nemesis.fullDisks.get(),
                history.answered(),
                history.unknown(),
                history.notDone());
    }

    private boolean fill(BulkData bulkData) {
        long start = System.nanoTime();
        if (!bulkData.fill(settling)) {
            return false;
        }
        console.accept(String.format(
                Locale.ROOT,
                "wrote %,d MB in %.1f s; the faults begin",
                options.stateBytes() >> 20,
                (System.nanoTime() - start) / 1e9));
        bulkData.begin();
        return true;
    }

    /** Causes faults. Returns for how many seconds. */
    private double suffer() {
        long start = System.nanoTime();
        nemesis.begin();
        while (!Await.within(
                TELL_EVERY,
                () -> isOver(System.nanoTime() - start)
                        || !cluster.failures().isEmpty()
                        || nemesis.failure().isPresent())) {
            tell(counts((System.nanoTime() - start) / 1e9));
        }
        nemesis.close();
        return (System.nanoTime() - start) / 1e9;
    }

    private boolean isOver(long nanos) {
        long planned = TimeUnit.SECONDS.toNanos(options.seconds());
        return nanos >= planned
                && (nanos >= TIMEOUT * planned || options.enough().test(counts(nanos / 1e9)));
    }

    private void tell(Counts counts) {
        String running =
                cluster.running().stream().map(i -> String.valueOf(i + 1)).collect(Collectors.joining(","));
        console.accept(String.format(
                Locale.ROOT,
                "%3.0f s  %s; %,d answers, %,d unknown; running: %s; leader: %s",
                counts.seconds(),
                counts,
                counts.answered(),
                counts.unknown(),
                running,
                leaders.leader().map(i -> String.valueOf(i + 1)).orElse("unknown")));
    }

    /** Ends all faults. Then the cluster must answer again, and all servers must reach the same state. */
    private void recover(Load load) {
        nemesis.end();
        if (!cluster.within(settling, () -> !faulty.operator.isBusy())) {
            problems.add("a server that has lost its disk does not take part again " + settling.toSeconds()
                    + " s after the last fault; see " + faulty.operator.log());
        }
        long answered = history.answered();
        long start = System.nanoTime();
        // At a low rate, the clients need this long to send two requests each.
        Duration sending = Duration.ofSeconds(2L * options.clients() / options.rate());
        if (!cluster.within(settling.plus(sending), () -> history.answered() > answered + options.clients())) {
            problems.add("Liveness: the cluster does not answer " + settling.toSeconds() + " s after the last fault: "
                    + leaders.describe());
        }
        Await.sleep(AFTERWARDS_MILLIS);
        load.stop(LoadClient.TIMEOUT.multipliedBy(2))
                .failure()
                .ifPresent(e -> problems.add("a client received an unexpected error: " + e));
        // The answers so far may all have been to reads.
        if (!LoadClient.writeOnce(cluster, history, settling)) {
            problems.add("Liveness: no write succeeds " + settling.toSeconds() + " s after the last fault");
        }
        if (!LoadClient.readAll(cluster, history, settling)) {
            problems.add("Liveness: some keys cannot be read " + settling.toSeconds() + " s after the last fault");
        }
        faulty.bulkData.flatMap(BulkData::problem).ifPresent(problems::add);
        if (!cluster.within(settling, leaders::isSettled)) {
            problems.add("Liveness: the servers are in different states " + settling.toSeconds()
                    + " s after the last request: " + leaders.describe());
        }
        if (problems.isEmpty()) {
            console.accept(String.format(
                    Locale.ROOT,
                    "faults ended; %.1f s later, every request is answered and all servers are in the same state",
                    (System.nanoTime() - start) / 1e9));
        }
    }

    private Result check(Counts counts) {
        History seen = history.build();
        HistoryWriter.write(seen, options.folder().resolve("history.jsonl"));
        ObjectModel<?> store = Models.named(MODEL).orElseThrow();
        HistoryReport report = seen.operations().isEmpty()
                ? new HistoryReport(seen, store, List.of(), Duration.ZERO)
                : Checker.of(store).check(seen);
        Map<String, Validation> validations = new TreeMap<>();
        if (options.stateBytes() > 0) {
            return new Result(counts, report, validations, problems);
        }
        List<NodeId> nodes = cluster.servers().stream()
                .map(server -> new NodeId(String.valueOf(server.id())))
                .toList();
        new TracedProtocol(options.protocol(), nodes, Optional.of(options.folder()))
                .logs()
                .forEach((spec, logs) -> {
                    try {
                        validations.put(spec, Validation.of(spec, logs, options.library(), options.tlc(), line -> {}));
                    } catch (BadInputException e) {
                        problems.add("cannot check the logs against " + spec + ": " + e.getMessage());
                    }
                });
        return new Result(counts, report, validations, problems);
    }
}
