package dev.quorate.conformance.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.torture.history.Problem;
import dev.quorate.torture.processes.FaultyCluster;
import dev.quorate.torture.zookeeper.HistoryChecker;
import dev.quorate.torture.zookeeper.Observation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checks what clients see while servers fail: those of Quorate and those of ZooKeeper. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class HistoryTest {
    private static final int CLIENTS = 6;
    private static final int FAULTS = Boolean.getBoolean("quorate.full") ? 12 : 4;
    private static final int ANSWERS = 100;
    private static final int LOOK_MILLIS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final AtomicLong answered = new AtomicLong();

    private interface Step {
        void run() throws InterruptedException;
    }

    @Tag("sized")
    @Test
    void clientsOfQuorateSeeOneOrderOfTransactions() throws Exception {
        try (FaultyCluster cluster = new FaultyCluster(
                3, "zab", "--zookeeper", 1, folder, System.getProperty("java.class.path"), answered::get)) {
            check(
                    String.join(",", cluster.addresses()),
                    cluster::beginFaults,
                    cluster::faultCount,
                    () -> assertEquals(List.of(), cluster.endFaults(TIMEOUT), cluster::faults));
        }
    }

    @Tag("full")
    @Test
    void clientsOfZooKeeperSeeOneOrderOfTransactions() throws Exception {
        try (FaultyZooKeeper cluster = new FaultyZooKeeper(folder)) {
            check(cluster.addresses(), cluster::beginFaults, cluster::faultCount, cluster::endFaults);
        }
    }

    /** Goes on until the clients have seen enough, however busy the machine is. */
    private void check(String servers, Step beginFaults, IntSupplier faults, Step endFaults) throws Exception {
        try (ObservedLoad clients = new ObservedLoad(servers, CLIENTS, answered)) {
            clients.begin(1);
            beginFaults.run();
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while ((faults.getAsInt() < FAULTS || answered.get() < ANSWERS) && System.nanoTime() < end) {
                Thread.sleep(LOOK_MILLIS);
            }
            assertTrue(
                    faults.getAsInt() >= FAULTS && answered.get() >= ANSWERS,
                    () -> answered + " answers, and " + faults.getAsInt() + " faults");
            endFaults.run();
            List<Observation> history = clients.finish();
            Path file = folder.resolve("history.jsonl");
            Observation.FILE.write(history, file);
            List<Problem> problems = HistoryChecker.check(history);
            assertTrue(
                    problems.isEmpty(),
                    () -> problems.stream()
                            .map(Problem::toString)
                            .collect(Collectors.joining("\n", file + "\n", "\n")));
        }
    }
}
