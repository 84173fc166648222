package dev.quorate.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.net.Addresses;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Lets JUnit run tests that fail, and looks at what they leave behind. */
@Timeout(120)
class LifecycleTest {
    private final Set<Thread> threads = Thread.getAllStackTraces().keySet();

    @Disabled("fails on purpose")
    static class ClusterForEachTest {
        @RegisterExtension
        final QuorateCluster cluster = QuorateCluster.etcd(1).protocol("multi-paxos");

        @RepeatedTest(2)
        void fails() throws IOException {
            writeAndFail(cluster);
        }
    }

    @Disabled("fails on purpose")
    static class ClusterForTheClass {
        @RegisterExtension
        static final QuorateCluster CLUSTER = QuorateCluster.etcd(1);

        @RepeatedTest(2)
        void fails() throws IOException {
            writeAndFail(CLUSTER);
        }
    }

    private static void writeAndFail(QuorateCluster cluster) throws IOException {
        try (EtcdClient client = EtcdClient.open(
                List.of(Addresses.parse(cluster.address(1))), Optional.empty(), Duration.ofMinutes(1))) {
            boolean isNew = EtcdClient.await(client.compareAndSet("key", Optional.empty(), "value"));
            cluster.pause(1);
            throw new AssertionError(isNew ? "no data" : "old data");
        }
    }

    private static List<String> failuresOf(Class<?> tests) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                                .build(),
                        listener);
        return listener.getSummary().getFailures().stream()
                .map(failure -> failure.getException().getMessage())
                .toList();
    }

    @Test
    void anInstanceFieldGivesEachTestANewCluster() {
        assertEquals(List.of("no data", "no data"), failuresOf(ClusterForEachTest.class));
    }

    @Test
    void aStaticFieldKeepsTheDataButNotTheFaults() {
        assertEquals(List.of("no data", "old data"), failuresOf(ClusterForTheClass.class));
    }

    @Test
    void aStartThatFailsSaysWhy() throws IOException {
        QuorateCluster cluster = QuorateCluster.zooKeeper(2);
        URI second = URI.create(cluster.endpoints()[1]);
        try (ServerSocket taken = new ServerSocket(second.getPort(), 1, InetAddress.getLoopbackAddress())) {
            String message =
                    assertThrows(IllegalStateException.class, cluster::start).getMessage();
            assertTrue(
                    message.startsWith("server 2 cannot start: cannot listen on 127.0.0.1:" + taken.getLocalPort()),
                    message);
        }
    }

    @AfterEach
    void nothingIsLeft() throws IOException {
        Await.until(
                "the servers' threads have ended",
                () -> newThreads().isEmpty(),
                () -> newThreads().toString());
        try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            assertEquals(
                    List.of(),
                    files.filter(file -> file.getFileName().toString().startsWith(RunningCluster.FOLDER))
                            .toList());
        }
    }

    private Set<String> newThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !threads.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.matches("link|(replica|snapshots|quorate)-.*"))
                .collect(Collectors.toSet());
    }
}
