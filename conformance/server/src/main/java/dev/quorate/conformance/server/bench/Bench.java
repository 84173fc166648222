package dev.quorate.conformance.server.bench;

import dev.quorate.checker.model.Folders;
import dev.quorate.conformance.server.bench.Measurements.Row;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.server.grpc.CallException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Measures several systems. In each round they take turns, so that other work on the machine slows all of them down alike. Each
 * measurement starts with empty data folders.
 */
public final class Bench {

    /** The disk is measured for this long, or for as long as a system if that is shorter. */
    private static final Duration PROBE = Duration.ofSeconds(1);

    /**
     * The settings of a benchmark.
     *
     * @param rounds how often to measure each system
     * @param runIn how long to run before the first measurement, until the JVMs have compiled their code
     * @param warmUp how long to run before each measurement
     * @param window how long to measure
     * @param keys the number of keys
     * @param valueBytes the size of each value
     */
    public record Options(
            List<Workload> workloads,
            int rounds,
            Duration runIn,
            Duration warmUp,
            Duration window,
            int keys,
            int valueBytes) {}

    private final Options options;
    private final Path folder;
    private final Consumer<String> progress;
    private final Measurements measurements = new Measurements();

    /**
     * Prepares a benchmark.
     *
     * @param folder for data and logs; the data are deleted, and the logs of systems that failed are kept
     * @param progress receives lines that show the progress
     */
    public Bench(Options options, Path folder, Consumer<String> progress) {
        this.options = options;
        this.folder = folder;
        this.progress = progress;
    }

    /** Measures the systems. One that fails is left out of the following rounds. */
    public Measurements run(List<Contender> contenders) throws IOException {
        Files.createDirectories(folder);
        Duration probe = options.window().compareTo(PROBE) < 0 ? options.window() : PROBE;
        for (int round = 1; round <= options.rounds(); round++) {
            progress.accept("round " + round + ": the disk");
            measurements.addDisk(
                    DiskProbe.forcesPerSecond(folder, 1, probe),
                    DiskProbe.forcesPerSecond(folder, Contenders.SERVERS, probe));
            for (Contender contender : contenders) {
                if (!measurements.failures().containsKey(contender.name())) {
                    measure(contender, round);
                }
            }
        }
        return measurements;
    }

    private void measure(Contender contender, int round) throws IOException {
        String name = contender.name();
        Path place = folder.resolve(name.replace('/', '-') + "-" + round);
        Folders.delete(place);
        progress.accept("round " + round + ": starting " + name);
        Trial trial = new Trial(contender, options, Files.createDirectories(place));
        try (trial) {
            trial.start();
            for (Workload workload : trial.workloads()) {
                AtomicInteger slices = new AtomicInteger();
                contender.scenario().run(trial, workload, level -> {
                    measurements.add(new Row(workload, slices.getAndIncrement(), name), level);
                    progress.accept("round %d: %s, %s: %,.0f requests per second, p99 %.1f ms"
                            .formatted(
                                    round, name, workload, level.get(Column.PER_SECOND), level.get(Column.P99_MILLIS)));
                });
            }
        } catch (IOException | UncheckedIOException | CallException e) {
            measurements.fail(name, e.getMessage() + "; see " + place, e instanceof Endurance.LostWriteException);
            for (LocalServer server : trial.servers.servers()) {
                Folders.delete(server.data());
            }
            return;
        }
        Folders.delete(place);
    }
}
