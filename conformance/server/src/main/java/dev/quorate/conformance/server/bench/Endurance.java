package dev.quorate.conformance.server.bench;

import dev.quorate.checker.model.Folders;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.Metrics;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.server.etcd.EtcdClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures a workload again and again while the logs grow, with the memory and disk that the servers need. Then it kills one
 * server, and later all of them, and measures how long each recovery takes.
 *
 * @param entries the number of log entries to write
 */
record Endurance(QuorateProgram program, int entries) implements Contender.Scenario {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String KEY = "endurance";

    /** The servers have lost a write that they had acknowledged. */
    static final class LostWriteException extends IOException {

        private static final long serialVersionUID = 1;

        LostWriteException(String message) {
            super(message);
        }
    }

    @Override
    public void run(Trial trial, Workload workload, Consumer<Level> results) throws IOException {
        Processes servers = trial.servers;
        List<Level> slices = new ArrayList<>();
        while (true) {
            Level slice = withSizes(trial.measure(workload), servers);
            if (slice.get(Column.ERRORS) > 0) {
                throw new IOException("a request failed: " + slice.trouble());
            }
            slices.add(slice);
            if (slice.get(Column.ENTRIES) >= entries) {
                results.accept(slice.with(Column.LATER_TO_EARLIER, laterToEarlier(slices))
                        .with(Column.RECOVERY_OF_ONE_SECONDS, recoverOne(servers))
                        .with(Column.RECOVERY_OF_ALL_SECONDS, recoverAll(servers)));
                return;
            }
            results.accept(slice);
        }
    }

    private Level withSizes(Level slice, Processes servers) {
        long data = servers.servers().stream()
                .map(LocalServer::data)
                .mapToLong(Folders::size)
                .max()
                .orElseThrow();
        double heap = servers.running().stream()
                .mapToDouble(server -> heapBytes(servers, server))
                .max()
                .orElseThrow();
        return slice.with(Column.ENTRIES, (double)
                        new LogPositions(program, servers).status(0).lastIndex())
                .with(Column.HEAP_MEGABYTES, heap / 1e6)
                .with(Column.DATA_MEGABYTES, data / 1e6);
    }

    /** Collects garbage first, so that only objects in use count. Returns NaN if this JDK has no jcmd. */
    private static double heapBytes(Processes servers, int server) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        return ChildProcess.succeeds(
                        jcmd, String.valueOf(servers.process(server).pid().orElse(-1L)), "GC.run")
                ? Metrics.sum(servers.server(server), "jvm_memory_used_bytes{area=\"heap\"")
                : Double.NaN;
    }

    private static double laterToEarlier(List<Level> slices) {
        int third = Math.max(1, slices.size() / 3);
        return speed(slices.subList(slices.size() - third, slices.size())) / speed(slices.subList(0, third));
    }

    private static double speed(List<Level> slices) {
        return slices.stream()
                .mapToDouble(slice -> slice.get(Column.PER_SECOND))
                .average()
                .orElseThrow();
    }

    private double recoverOne(Processes servers) {
        servers.process(0).kill();
        long start = System.nanoTime();
        servers.process(0).start();
        new LogPositions(program, servers).awaitCaughtUp(0, 1);
        return (System.nanoTime() - start) / 1e9;
    }

    /** The seconds until the servers answer again after all were killed. */
    static double recoverAll(Processes servers) throws IOException {
        try (EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), TIMEOUT)) {
            EtcdClient.await(client.put(KEY, "last"));
        }
        servers.killAll();
        long start = System.nanoTime();
        servers.startAll();
        try (EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), TIMEOUT)) {
            String value = EtcdClient.await(client.get(KEY)).orElse("missing");
            if (!value.equals("last")) {
                throw new LostWriteException("an acknowledged write was lost when all servers were killed: " + KEY
                        + " should be \"last\", but is " + value);
            }
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
