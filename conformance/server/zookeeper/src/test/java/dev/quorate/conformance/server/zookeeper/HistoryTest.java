package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.FaultyCluster;
import dev.quorate.conformance.server.processes.ProcessFaults;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ZooKeeperProgram;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.zookeeper.HistoryChecker;
import dev.quorate.conformance.server.watches.zookeeper.Observation;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Request;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final int MANY_FAULTS = 12;
    private static final int FAULTS = Boolean.getBoolean("quorate.full") ? MANY_FAULTS : 4;
    private static final int ANSWERS = 100;
    private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final AtomicLong answered = new AtomicLong();

    @Tag("full")
    @Tag("sized")
    @Test
    void clientsOfQuorateSeeOneOrderOfTransactions() throws Exception {
        try (FaultyCluster cluster =
                new FaultyCluster(QuorateProgram.of("zab", "--zookeeper"), 3, 1, folder, answered::get)) {
            check(cluster.addresses(), UnaryOperator.identity(), clients -> {
                cluster.suffer(FAULTS, this::hasSeenEnough, TIMEOUT);
                cluster.cutOff(cluster.addresses().indexOf(clients.serverOfWatch()));
            });
        }
    }

    @Tag("full")
    @Test
    void clientsOfZooKeeperSeeOneOrderOfTransactions() throws Exception {
        // Without the tests, because they contain a class that starts Quorate in place of ZooKeeper.
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !Files.exists(Path.of(entry, MAIN.replace('.', '/') + ".class")))
                .collect(Collectors.joining(File.pathSeparator));
        try (Processes servers =
                Processes.start(new ZooKeeperProgram(ChildProcess.SHORT_LIVED, classPath, MAIN), 3, folder)) {
            check(
                    servers.addresses(),
                    HistoryTest::withoutSyncsOfOldLeaders,
                    clients -> ProcessFaults.cause(servers, MANY_FAULTS, this::hasSeenEnough, TIMEOUT));
        }
    }

    /** Unlike ours, ZooKeeper's {@code sync} asks no quorum. So a leader that wakes up may answer in its old epoch. */
    private static List<Observation> withoutSyncsOfOldLeaders(List<Observation> history) {
        Predicate<Replied> isOld = reply -> history.stream()
                .anyMatch(one -> one instanceof Replied other
                        && other.end() < reply.start()
                        && (other.zxid() >> 32) > (reply.zxid() >> 32));
        return history.stream()
                .filter(one ->
                        !(one instanceof Replied reply && reply.request() instanceof Request.Sync && isOld.test(reply)))
                .toList();
    }

    /** The faults go on until then, however busy the machine is. */
    private boolean hasSeenEnough() {
        return answered.get() >= ANSWERS;
    }

    private void check(List<String> servers, UnaryOperator<List<Observation>> promised, Consumer<ObservedLoad> faults)
            throws IOException {
        try (ObservedLoad clients = new ObservedLoad(String.join(",", servers), CLIENTS, answered)) {
            clients.begin(1);
            faults.accept(clients);
            List<Observation> history = promised.apply(clients.finish());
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
