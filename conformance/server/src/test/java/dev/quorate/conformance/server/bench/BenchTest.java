package dev.quorate.conformance.server.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.conformance.server.bench.Contender.Client;
import dev.quorate.conformance.server.bench.Measurements.Row;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.ServerProgram;
import dev.quorate.testing.Await;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How systems are measured in turns, and what is reported of it. */
class BenchTest {
    private static final Workload WRITES = new Workload(0, 64, 0);

    @TempDir
    private Path folder;

    /** A system whose servers do nothing for an hour, or end at once; its clients call a {@link FakeTarget}. */
    private static Contender fake(String name, String... server) {
        ServerProgram program = (place, peerPorts) -> {
            Files.createDirectories(place.data());
            return List.of(server);
        };
        Client client = new Client("fake", System.getProperty("java.class.path"), LocalServer::clientPort);
        return new Contender(name, () -> program, 2, Optional.empty(), client, Contender.Scenario.PLAIN);
    }

    @Tag("long")
    @Test
    void systemsAreMeasuredInTurnsAndLeaveNothingBehind() throws Exception {
        List<Workload> workloads = List.of(new Workload(0, 1, 0), new Workload(100, 4, 0));
        Bench.Options options =
                new Bench.Options(workloads, 2, Duration.ZERO, Duration.ofMillis(50), Duration.ofMillis(200), 10, 10);
        Measurements measured = new Bench(options, folder, line -> {})
                .run(List.of(fake("idle", "sleep", "3600"), fake("dead", "sleep", "0.01")));
        for (Workload workload : workloads) {
            assertEquals(2, measured.rounds(new Row(workload, 0, "idle")).size());
            assertTrue(measured.value(new Row(workload, 0, "idle"), Column.PER_SECOND) > 0);
        }
        assertTrue(measured.forcesOfOne() > 0 && measured.forcesOfThree() > 0);
        assertEquals(List.of("dead"), List.copyOf(measured.failures().keySet()));
        assertTrue(measured.failures().get("dead").matches("server . \\(pid .*"), measured.failures()::toString);
        try (Stream<Path> left = Files.list(folder)) {
            assertEquals(List.of(folder.resolve("dead-1")), left.toList(), "the logs of what failed, and no data");
        }
        assertFalse(Files.exists(folder.resolve("dead-1").resolve("1")));
        assertFalse(
                ProcessHandle.current()
                        .descendants()
                        .anyMatch(process -> process.info().command().orElse("").endsWith("sleep")),
                "no server runs still");
    }

    /** SIGTERM closes all processes, while the benchmark goes on for a moment. */
    @Test
    void aMeasurementWhoseProcessesWereClosedFailsWithAMessage() throws Exception {
        Bench.Options options =
                new Bench.Options(List.of(WRITES), 1, Duration.ZERO, Duration.ZERO, Duration.ZERO, 10, 10);
        Trial trial = new Trial(fake("idle", "sleep", "3600"), options, folder);
        trial.close();
        assertEquals(
                "the load was stopped",
                assertThrows(UncheckedIOException.class, () -> trial.measure(WRITES))
                        .getMessage());
    }

    @Test
    void aWaitInVainDescribesEachServer() throws Exception {
        ServerProgram program = fake("idle", "sleep", "3600").program().get();
        try (Processes servers = new Processes(program, LocalServer.onFreePorts(2, folder))) {
            servers.startAll();
            String why = assertThrows(
                            UncheckedIOException.class, () -> servers.await("one leads", Duration.ZERO, () -> false))
                    .getMessage();
            assertTrue(
                    why.startsWith("still waiting after 0 s until one leads\nserver 1: UNKNOWN; its last line"), why);
            assertTrue(why.contains("\nserver 2: "), why);
        }
    }

    @Test
    void aProcessThatStartsWhileTheJvmEndsIsNotLeftBehind() {
        String log = folder.resolve("log").toString();
        String classPath = System.getProperty("java.class.path");
        assertTrue(ChildProcess.succeeds(
                ChildProcess.java(ChildProcess.SHORT_LIVED, classPath, LateStart.class.getName(), List.of(log))
                        .toArray(String[]::new)));
    }

    /** Exits with 0 if a process does not run that was started after the others were stopped. */
    public static final class LateStart {
        private LateStart() {}

        public static void main(String[] arguments) {
            ChildProcess early = new ChildProcess("early", List.of("sleep", "60"), Path.of(arguments[0]));
            ChildProcess late = new ChildProcess("late", List.of("sleep", "60"), Path.of(arguments[0]));
            early.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Await.until("the first has ended", () -> !early.isRunning());
                late.start();
                Runtime.getRuntime().halt(late.kill() ? 1 : 0);
            }));
        }
    }

    @Test
    void aProcessIsKilledSuspendedAndClosed() {
        ChildProcess process = new ChildProcess("a process", List.of("sleep", "60"), folder.resolve("log"));
        process.start();
        assertTrue(process.suspend() && process.isRunning());
        assertTrue(process.kill(), "although it is suspended");
        assertFalse(process.kill(), "it has ended already");
        process.start();
        ProcessHandle started = ProcessHandle.of(process.pid().orElseThrow()).orElseThrow();
        process.close();
        process.start();
        assertFalse(started.isAlive() || process.isRunning());
        assertEquals(Optional.empty(), process.failure());
    }

    private static Level level(double perSecond, double p99) {
        return new Level(Map.of(Column.PER_SECOND, perSecond, Column.P99_MILLIS, p99, Column.ERRORS, 1.0), "")
                .with(Column.FSYNCS_PER_SECOND, 10)
                .with(Column.FLUSHES_PER_SECOND, Double.NaN);
    }

    private static Row row(String system) {
        return new Row(WRITES, 0, system);
    }

    @Test
    void theReportComparesMedians() {
        Measurements measured = new Measurements();
        measured.addDisk(100, 200);
        for (double perSecond : new double[] {9_000, 3_000, 100}) {
            measured.add(row("quorate/raft"), level(perSecond, perSecond == 3_000 ? 7 : 100));
        }
        measured.add(row("quorate (zookeeper protocol)"), level(2_000, 14));
        measured.add(row("zookeeper"), level(800, 14));
        measured.add(row("quorate (etcd protocol)"), level(3_000, 100));
        measured.add(row("etcd"), level(2_600, 6));
        BenchReport report = new BenchReport(measured, "quorate/raft");
        String goals = String.join("\n", report.goals());
        assertTrue(
                goals.contains("goal met: writes of 64 clients: 2.50 x the throughput of zookeeper; the goal is 1.2"),
                goals);
        assertTrue(
                goals.contains("goal missed: writes of 64 clients: 1.15 x the throughput of etcd; the goal is 1.3"),
                goals);
        assertTrue(
                goals.contains("goal missed: writes of 64 clients: p99 is 100.00 ms; that of etcd is 6.00 ms"), goals);
        assertFalse(goals.contains("jraft"), "it was not measured");
        String table = String.join("\n", report.table());
        assertTrue(
                table.replaceAll(" +", " ").contains("\n 0% 64 all quorate/raft 3,000 - 100.00 10 3\n"),
                "three errors: " + table);
        assertFalse(table.contains("flushes"), "they are unknown");
        assertEquals(
                "5 systems, requests per second of quorate/raft: 3,000 writes of 64 clients ("
                        + "2.50 x zookeeper with the same client, 1.15 x etcd with the same client), 7 errors",
                report.summary());
        JsonNode rounds = report.json().at("/systems/quorate~1raft/0/rounds");
        assertEquals(10, rounds.get(0).get("fsyncsPerSecond").asDouble());
        assertFalse(rounds.get(0).has("flushesPerSecond"), "it is unknown");
        assertEquals(3, rounds.size());
    }

    @Test
    void ofAnEvenNumberTheMedianIsBetweenTheMiddleTwo() {
        Measurements measured = new Measurements();
        List.of(4.0, 1.0, 3.0, 100.0).forEach(perSecond -> measured.add(row("a"), level(perSecond, 1)));
        assertEquals(3.5, measured.value(row("a"), Column.PER_SECOND));
        assertTrue(Double.isNaN(measured.value(row("b"), Column.PER_SECOND)));
    }
}
