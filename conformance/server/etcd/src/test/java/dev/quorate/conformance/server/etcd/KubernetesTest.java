package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.conformance.server.etcd.Cluster.Product;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Uses a server as Kubernetes' API server does. */
@Tag("full")
@ParameterizedClass
@EnumSource(Product.class)
class KubernetesTest {
    private static final int WRITERS = 4;
    private static final int WRITES = 100;

    @TempDir
    Path folder;

    @Parameter
    Product product;

    private Cluster cluster;
    private ApiServer server;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        cluster = Cluster.start(product, 1, folder);
        server = new ApiServer(cluster.channel());
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static KeyValue shown(TxnResponse answer) {
        assertFalse(answer.getSucceeded());
        return answer.getResponses(0).getResponseRange().getKvs(0);
    }

    private static long revision(TxnResponse answer) {
        assertTrue(answer.getSucceeded());
        return answer.getHeader().getRevision();
    }

    @Test
    void aConflictShowsTheCurrentObject() {
        long created = revision(server.create("web", "1"));
        assertEquals(created, shown(server.create("web", "2")).getModRevision());
        long updated = revision(server.update("web", created, "2"));
        assertEquals("2", shown(server.update("web", created, "3")).getValue().toStringUtf8());
        assertEquals(updated, shown(server.delete("web", created)).getModRevision());
        assertEquals(
                1,
                server.delete("web", updated)
                        .getResponses(0)
                        .getResponseDeleteRange()
                        .getDeleted());
        assertEquals(
                0,
                server.update("web", updated, "4")
                        .getResponses(0)
                        .getResponseRange()
                        .getKvsCount());
    }

    @Test
    void pagesShowTheStateOfTheFirstOne() {
        IntStream.range(0, 5).forEach(i -> server.create("pod" + i, "old"));
        RangeResponse first = server.list(ByteString.copyFromUtf8("/registry/pods/"), 2, 0);
        long revision = first.getHeader().getRevision();
        server.update("pod3", first.getKvs(0).getModRevision() + 3, "new");
        server.create("pod9", "new");
        RangeResponse second = server.list(ApiServer.next(first), 2, revision);
        RangeResponse third = server.list(ApiServer.next(second), 2, revision);
        assertEquals(List.of(5L, 3L, 1L), List.of(first.getCount(), second.getCount(), third.getCount()));
        assertEquals(List.of(true, true, false), List.of(first.getMore(), second.getMore(), third.getMore()));
        assertEquals("old", second.getKvs(1).getValue().toStringUtf8());
        assertEquals("new", server.list().getKvs(3).getValue().toStringUtf8());
    }

    @Test
    void aCacheFollowsTheStore() throws Exception {
        IntStream.range(0, 10).forEach(i -> server.create("pod" + i, "0"));
        RangeResponse list = server.list();
        Map<ByteString, KeyValue> cache = new HashMap<>();
        list.getKvsList().forEach(object -> cache.put(object.getKey(), object));
        try (WatchStream watch = new WatchStream(cluster.channel())) {
            watch.create(ApiServer.watch(list.getHeader().getRevision() + 1));
            List<Thread> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                writers.add(new Thread(this::write));
                writers.get(i).start();
            }
            for (Thread writer : writers) {
                writer.join();
            }
            long last = revision(server.create("last", ""));
            watch.await(last, 0);
            assertTrue(watch.progress().getHeader().getRevision() >= last);
            for (Event event : watch.watches().get(0L).events()) {
                KeyValue before = event.getType() == Event.EventType.PUT
                        ? cache.put(event.getKv().getKey(), event.getKv())
                        : cache.remove(event.getKv().getKey());
                assertEquals(before == null ? KeyValue.getDefaultInstance() : before, event.getPrevKv());
            }
            assertEquals(Set.copyOf(server.list().getKvsList()), Set.copyOf(cache.values()));
        }
    }

    /** Changes, deletes and creates objects, as several controllers at once. */
    private void write() {
        for (int i = 0; i < WRITES; i++) {
            String name = "pod" + i % 10;
            TxnResponse answer = server.create(name, "0");
            while (!answer.getSucceeded()) {
                List<KeyValue> found = answer.getResponses(0).getResponseRange().getKvsList();
                long revision = found.isEmpty() ? 0 : found.get(0).getModRevision();
                answer = revision > 0 && i % 7 == 0
                        ? server.delete(name, revision)
                        : server.update(name, revision, "value " + i);
            }
        }
    }

    @Test
    void oneOfTwoServersCompacts() throws InterruptedException {
        long old = revision(server.create("web", "1"));
        long current = revision(server.update("web", old, "2"));
        revision(server.claimCompaction(0, current));
        assertEquals(1, shown(server.claimCompaction(0, current)).getVersion());
        server.compact(current);
        revision(server.claimCompaction(1, current));
        StatusRuntimeException error = assertThrows(
                StatusRuntimeException.class, () -> server.list(ByteString.copyFromUtf8("/registry/"), 0, old));
        assertEquals(Status.Code.OUT_OF_RANGE, error.getStatus().getCode());
        assertEquals(
                "etcdserver: mvcc: required revision has been compacted",
                error.getStatus().getDescription());
        try (WatchStream watch = new WatchStream(cluster.channel())) {
            watch.create(ApiServer.watch(old));
            watch.await(Long.MAX_VALUE, 0);
            WatchResponse end = watch.watches().get(0L).end().orElseThrow();
            assertEquals(current, end.getCompactRevision());
        }
    }
}
