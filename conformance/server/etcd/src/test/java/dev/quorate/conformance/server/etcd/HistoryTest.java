package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.etcd.Cluster.Product;
import dev.quorate.conformance.server.processes.FaultyCluster;
import dev.quorate.conformance.server.processes.ProcessFaults;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.etcd.HistoryChecker;
import dev.quorate.conformance.server.watches.etcd.Observation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checks what clients see while servers fail: those of Quorate and those of etcd. */
@Tag("long")
@Execution(ExecutionMode.CONCURRENT)
class HistoryTest {
    private static final int CLIENTS = 6;
    private static final int MANY_FAULTS = 12;
    private static final int FAULTS = Boolean.getBoolean("quorate.full") ? MANY_FAULTS : 4;
    private static final int ANSWERS = 100;
    private static final int PROBLEMS = 10;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final AtomicLong answered = new AtomicLong();

    @Tag("full")
    @Tag("sized")
    @Test
    void clientsOfQuorateSeeOneOrderOfChanges() throws Exception {
        try (FaultyCluster cluster =
                new FaultyCluster(QuorateProgram.of("raft", "--etcd"), 3, 1, folder, answered::get)) {
            check(cluster.addresses(), true, clients -> {
                cluster.suffer(FAULTS, this::hasSeenEnough, TIMEOUT);
                int leader = cluster.leader();
                clients.watchThroughCut(leader, () -> cluster.cutOff(leader));
            });
        }
    }

    @Tag("full")
    @Test
    void clientsOfEtcdSeeOneOrderOfChanges() throws Exception {
        try (Cluster cluster = Cluster.start(Product.ETCD, 3, folder)) {
            // etcd 3.4.23 tells the progress of a watch too early, which a later version has repaired (its issue
            // #15220). Its servers all use the same address for a member, so our proxies cannot cut one off.
            check(
                    cluster.addresses(),
                    false,
                    clients -> ProcessFaults.cause(cluster.servers(), MANY_FAULTS, this::hasSeenEnough, TIMEOUT));
        }
    }

    /** The faults go on until then, however busy the machine is. */
    private boolean hasSeenEnough() {
        return answered.get() >= ANSWERS;
    }

    private void check(List<String> servers, boolean asksForProgress, Consumer<ObservedLoad> faults)
            throws IOException {
        try (ObservedLoad clients = new ObservedLoad(servers, asksForProgress, answered)) {
            clients.begin(1, CLIENTS);
            faults.accept(clients);
            List<Observation> history = clients.finish();
            Path file = folder.resolve("history.jsonl");
            Observation.FILE.write(history, file);
            List<Problem> problems = HistoryChecker.check(history);
            assertTrue(
                    problems.isEmpty(),
                    () -> problems.stream()
                            .limit(PROBLEMS)
                            .map(Problem::toString)
                            .collect(Collectors.joining("\n", file + "\n", "\n")));
        }
    }
}
