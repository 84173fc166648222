package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.quorate.conformance.server.etcd.Cluster.Product;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch.Watcher;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.CloseableClient;
import io.etcd.jetcd.support.Observers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Uses jetcd, the client in Java, on a cluster that loses its leader. */
@Tag("full")
class JetcdTest {
    private static final int WRITES = 200;
    private static final int LEASE_SECONDS = 20;
    private static final int SECONDS = 60;
    private static final int PAUSE_MILLIS = 50;
    private static final ByteSequence KEY = text("counter");
    private static final ByteSequence LOCK = text("lock");

    @TempDir
    Path folder;

    private static ByteSequence text(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private static Client client(Cluster cluster) {
        String[] endpoints =
                cluster.addresses().stream().map(address -> "http://" + address).toArray(String[]::new);
        return Client.builder().endpoints(endpoints).build();
    }

    @ParameterizedTest
    @EnumSource(Product.class)
    void clientsGoOnWhenTheLeaderIsKilled(Product product) throws Exception {
        BlockingQueue<Integer> seen = new LinkedBlockingQueue<>();
        try (Cluster cluster = Cluster.start(product, 3, folder);
                Client first = client(cluster);
                Client second = client(cluster)) {
            Watcher watcher = second.getWatchClient()
                    .watch(
                            KEY,
                            // The client does not say when the server has begun to watch.
                            WatchOption.builder().withRevision(1).build(),
                            response -> response.getEvents()
                                    .forEach(event -> seen.add(Integer.parseInt(
                                            event.getKeyValue().getValue().toString()))));
            long lease = await("a lease", first.getLeaseClient().grant(LEASE_SECONDS))
                    .getID();
            CloseableClient alive = first.getLeaseClient().keepAlive(lease, Observers.observer(reply -> {}));
            ByteSequence held =
                    await("the lock", first.getLockClient().lock(LOCK, lease)).getKey();
            long other = await("another lease", second.getLeaseClient().grant(SECONDS))
                    .getID();
            CompletableFuture<LockResponse> waiting = second.getLockClient().lock(LOCK, other);
            for (int i = 0; i < WRITES; i++) {
                if (i == WRITES / 2) {
                    cluster.servers().killLeader();
                }
                // The condition lets a write that is repeated, or arrives late, take effect only once.
                Cmp isNext = new Cmp(KEY, Cmp.Op.EQUAL, CmpTarget.version(i));
                Op write = Op.put(KEY, text(String.valueOf(i)), PutOption.DEFAULT);
                repeat(() -> first.getKVClient().txn().If(isNext).Then(write).commit());
            }
            // etcd may end a request that waits during an election. Asked again, it keeps its place.
            boolean isEnded = product == Product.ETCD && waiting.isCompletedExceptionally();
            assertFalse(waiting.isDone() && !isEnded, "the request for the lock must wait");
            repeat(() -> first.getLockClient().unlock(held));
            CompletableFuture<LockResponse> granted = product == Product.ETCD
                    ? waiting.exceptionallyCompose(e -> second.getLockClient().lock(LOCK, other))
                    : waiting;
            await("the lock, after it was given back", granted);
            alive.close();
            List<Integer> values = new ArrayList<>();
            while (values.size() < WRITES) {
                Integer value = seen.poll(SECONDS, TimeUnit.SECONDS);
                assertNotNull(value, () -> "the watch reported nothing for " + SECONDS + " s after " + values);
                values.add(value);
            }
            assertEquals(IntStream.range(0, WRITES).boxed().toList(), values);
            watcher.close();
        }
    }

    private static <T> T await(String what, CompletableFuture<T> answer)
            throws InterruptedException, ExecutionException {
        try {
            return answer.get(SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("no answer for " + SECONDS + " s: " + what, e);
        }
    }

    /** Repeats a request while the cluster elects a leader. */
    private static void repeat(Supplier<CompletableFuture<?>> request) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
        Exception last;
        do {
            try {
                request.get().get(1, TimeUnit.SECONDS);
                return;
            } catch (ExecutionException | TimeoutException e) {
                // Perhaps the next server answers.
                last = e;
                Thread.sleep(PAUSE_MILLIS);
            }
        } while (System.nanoTime() < end);
        throw new AssertionError("no reply for " + SECONDS + " s", last);
    }
}
