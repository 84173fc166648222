package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.grpc.CallException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three server processes whose state takes almost half of their heap. Their logs are compacted, a follower that was away
 * receives a snapshot, and all of them restart.
 */
class LargeStateTest {
    private static final int MB = 1_000_000;
    private static final int VALUE = 20_000;
    private static final int IN_FLIGHT = 100;
    private static final int ATTEMPTS = 20;

    @TempDir
    private Path folder;

    @Tag("full")
    @Test
    @Timeout(600)
    void aClusterNeedsTwiceTheMemoryOfItsState() throws Exception {
        run("raft", 16, 96, 100, List.of("--compact-every", "20000"));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    @Timeout(1200)
    void aClusterHolds500Megabytes(String protocol) throws Exception {
        run(protocol, 500, 1256, 300, List.of("--quota", "500MB"));
    }

    /**
     * @param state the size of all keys and values, in megabytes
     * @param heap the maximum heap of each server, in megabytes
     * @param timeout how many seconds each phase may take
     * @param more further options of the servers
     */
    private void run(String protocol, int state, int heap, int timeout, List<String> more) throws Exception {
        int keys = state * MB / VALUE;
        Duration limit = Duration.ofSeconds(timeout);
        QuorateProgram program = QuorateProgram.of(protocol, "--etcd")
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server ->
                        List.of("-Xmx" + heap + "m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"))
                .withOptions(server -> more);
        try (Processes servers = Processes.start(program, 3, folder);
                EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), limit)) {
            EtcdClient.await(repeated(() -> client.put("away", "no")));
            int away = servers.awaitServer(Role.FOLLOWER);
            servers.process(away).kill();
            write(client, 0, keys, "first");
            write(client, 0, keys / 2, "second");
            servers.await(
                    "the logs are compacted",
                    limit,
                    () -> servers.running().stream()
                            .allMatch(server -> program.status(servers.server(server))
                                    .filter(status -> status.snapshotIndex() > keys)
                                    .isPresent()));

            EtcdClient.await(repeated(() -> client.put("away", "yes")));
            servers.process(away).start();
            servers.await("the follower has caught up", limit, () -> {
                EtcdClient.await(repeated(() -> client.put("more", String.valueOf(System.nanoTime()))));
                return Optional.of("yes").equals(stale(servers.server(away), "away", limit));
            });
            check(client, keys);

            servers.killAll();
            servers.startAll();
            check(client, keys);
            assertEquals(List.of(), servers.failures());
        }
    }

    /** The value of a key, as far as one server knows. It knows nothing while it loads a snapshot. */
    private static Optional<String> stale(LocalServer server, String key, Duration timeout) {
        try (EtcdClient client = EtcdClient.open(List.of(server.endpoint()), Optional.empty(), timeout)) {
            return EtcdClient.await(client.get(key, true));
        } catch (CallException | IOException loading) {
            return Optional.empty();
        }
    }

    private static String value(int key, String round) {
        String start = round + " " + key + " ";
        return start + "v".repeat(VALUE - start.length());
    }

    /** On a busy machine, elections interrupt requests. These may take effect more than once. */
    private static <T> CompletableFuture<T> repeated(Supplier<CompletableFuture<T>> request) {
        return repeated(request, ATTEMPTS);
    }

    private static <T> CompletableFuture<T> repeated(Supplier<CompletableFuture<T>> request, int attempts) {
        return request.get()
                .exceptionallyCompose(failure -> attempts == 1
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS))
                                .thenCompose(done -> repeated(request, attempts - 1)));
    }

    private static void write(EtcdClient client, int from, int to, String round) throws InterruptedException {
        Semaphore free = new Semaphore(IN_FLIGHT);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        for (int i = from; i < to && failure.get() == null; i++) {
            free.acquire();
            String key = "k" + i;
            String value = value(i, round);
            CompletableFuture<?> _ = repeated(() -> client.put(key, value)).whenComplete((revision, why) -> {
                failure.compareAndSet(null, why);
                free.release();
            });
        }
        free.acquire(IN_FLIGHT);
        assertEquals(null, failure.get());
    }

    private static void check(EtcdClient client, int keys) {
        for (int i : IntStream.range(0, 100)
                .map(i -> (int) ((long) i * (keys - 1) / 99))
                .toArray()) {
            assertEquals(
                    Optional.of(value(i, i < keys / 2 ? "second" : "first")),
                    EtcdClient.await(repeated(() -> client.get("k" + i))));
        }
    }
}
