package dev.quorate.torture.bench;

import static java.util.stream.Collectors.joining;

import dev.quorate.server.cli.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Our own servers during a measurement, with their metrics. Servers are counted from 0. */
final class RunningServers implements AutoCloseable {
    /** Each look costs the servers time, which the measurement would notice. */
    private static final long LOOK_MILLIS = 100;

    /** What explains best why a server does not get further. */
    private static final List<String> PROGRESS =
            List.of("quorate_leads", "quorate_last_index", "quorate_commit_index", "quorate_applied_index");

    private final Deployment deployment;
    private final Duration timeout;
    private final List<ChildProcess> processes;

    /**
     * Starts the servers.
     *
     * @param logs the folder for what they print
     * @param timeout how long a condition may take to become true
     */
    RunningServers(Deployment deployment, Path logs, Duration timeout) {
        this.deployment = deployment;
        this.timeout = timeout;
        processes = new ArrayList<>(deployment.processes(logs));
        processes.forEach(ChildProcess::start);
    }

    int count() {
        return processes.size();
    }

    ChildProcess process(int server) {
        return processes.get(server);
    }

    List<ChildProcess> processes() {
        return List.copyOf(processes);
    }

    /** Starts another process in the place of one that was killed. */
    void replace(int server, ChildProcess process) {
        processes.set(server, process);
        process.start();
    }

    /** The command that starts a server. */
    List<String> command(int server) {
        return deployment.servers().get(server);
    }

    List<String> addresses() {
        return deployment.addresses();
    }

    /** The value of a metric now; NaN if the server does not answer. */
    double metric(int server, String name) {
        return Meters.sum(deployment.counters().get(server), name);
    }

    /**
     * Waits until a condition is true.
     *
     * @param what the condition in words
     * @throws IOException if it takes too long, or if a server ends that was not killed
     */
    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            Optional<String> failure = processes.stream()
                    .flatMap(process -> process.failure().stream())
                    .findFirst();
            if (failure.isPresent()) {
                throw new IOException(failure.get());
            }
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new IOException("still waiting after " + timeout.toMinutes() + " minutes until " + what
                        + IntStream.range(0, count()).mapToObj(this::progress).collect(joining()));
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Waits until a server has applied everything that another one knows to be committed now. */
    void awaitCaughtUp(int server, int other) throws IOException, InterruptedException {
        double committed = known(other, "quorate_commit_index");
        await(
                "server " + (server + 1) + " has applied entry " + (long) committed,
                () -> metric(server, "quorate_applied_index") >= committed);
    }

    /** The value of a metric, from a server that may be too busy to answer at once. */
    double known(int server, String name) throws IOException, InterruptedException {
        double[] value = {Double.NaN};
        await("server " + (server + 1) + " answers", () -> {
            value[0] = metric(server, name);
            return !Double.isNaN(value[0]);
        });
        return value[0];
    }

    private String progress(int server) {
        List<String> printed = processes.get(server).printed();
        return "\nserver " + (server + 1) + ": "
                + PROGRESS.stream()
                        .map(name -> name + ' ' + metric(server, name))
                        .collect(joining(", "))
                + (printed.isEmpty() ? "" : "; it printed last: " + printed.get(printed.size() - 1));
    }

    @Override
    public void close() {
        ChildProcess.closeAll(processes);
    }
}
