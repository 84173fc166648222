package dev.quorate.conformance.server.bench;

import dev.quorate.conformance.server.processes.BulkData;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.server.replica.TurnEvent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * Measures a workload while servers compact their logs, and send a large state to a server that lacks it. Each server's JVM
 * records what has kept the server from answering.
 */
record Pauses(QuorateProgram program, long stateBytes) implements Contender.Scenario {

    private static final long EXIT_SECONDS = 900;
    private static final Duration FILL_TIMEOUT = Duration.ofMinutes(5);
    private static final String RECORDING = "-XX:StartFlightRecording=filename=";

    /** With the usual limit, the log of a small state is compacted too rarely. For a large one, its size matters. */
    private static final String COMPACT_EVERY = "20000";

    /** Adds the options that this measurement needs. */
    static QuorateProgram recording(QuorateProgram program) {
        return program.withJvm(server -> List.of(RECORDING + server.file("jfr")))
                .withOptions(server -> List.of("--compact-every", COMPACT_EVERY));
    }

    @Override
    public void run(Trial trial, Workload workload, Consumer<Level> results) throws IOException {
        Processes servers = trial.servers;
        LogPositions logs = new LogPositions(program, servers);
        int away = servers.awaitServer(Role.FOLLOWER);
        servers.process(away).kill();
        List<Integer> others = servers.running();
        AtomicReference<Instant> begin = new AtomicReference<>();
        Level level;
        try (BulkData bulkData = new BulkData(servers.endpoints(), stateBytes)) {
            if (!bulkData.fill(FILL_TIMEOUT)) {
                throw new IOException("the servers do not store the large state");
            }
            bulkData.begin();
            others.forEach(logs::awaitSnapshot);
            level = trial.measure(workload, () -> {
                begin.set(Instant.now());
                servers.process(away).startAs(Pauses::returning);
                logs.awaitCaughtUp(away, others.get(0));
                others.forEach(logs::awaitSnapshot);
            });
        }
        double seconds = Duration.between(begin.get(), Instant.now()).toMillis() / 1e3;
        List<RecordedEvent> events = events(servers, others, begin.get());
        results.accept(level.with(Column.SECONDS, seconds)
                .with(Column.TURN_MILLIS, longest(events, TurnEvent.NAME, "duration"))
                .with(Column.TURN_CPU_MILLIS, longest(events, TurnEvent.NAME, TurnEvent.CPU))
                .with(Column.COLLECTION_MILLIS, longest(events, "jdk.GarbageCollection", "longestPause")));
    }

    /**
     * The command of the server that was away. In a real cluster, it has a machine of its own. Here it has the lowest
     * priority, so that the start of its JVM does not delay the other two. Nobody waits for its pauses, so they are not recorded.
     */
    private static List<String> returning(List<String> command) {
        return Stream.concat(Stream.of("nice", "-n", "19"), command.stream())
                .filter(argument -> !argument.startsWith(RECORDING))
                .toList();
    }

    /** Ends the servers. Returns what the JVMs of some have recorded since a time. */
    private static List<RecordedEvent> events(Processes servers, List<Integer> recorded, Instant since)
            throws IOException {
        List<String> problems = servers.finish(EXIT_SECONDS);
        if (!problems.isEmpty()) {
            throw new IOException(problems.get(0));
        }
        List<RecordedEvent> events = new ArrayList<>();
        for (int server : recorded) {
            events.addAll(RecordingFile.readAllEvents(servers.server(server).file("jfr")));
        }
        return events.stream()
                .filter(event -> event.getStartTime().isAfter(since))
                .toList();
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
