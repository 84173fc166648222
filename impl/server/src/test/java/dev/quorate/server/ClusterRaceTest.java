package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.replica.ReplicaOptions;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster behaves like one map in memory, whichever server a client talks to. Checked with Lincheck, under the machine's
 * own thread scheduling.
 *
 * <p>Not covered: Lincheck's model checker, because it cannot control the threads and sockets of three servers (the
 * simulator of `quorate simulate` does that); more than three threads with three operations each; servers and connections
 * that fail (`quorate torture` has these). A request that was interrupted may have had an effect or not, and Lincheck has
 * no such results.
 */
@Tag("races")
class ClusterRaceTest {
    /** On a busy machine, an election may interrupt requests. Then the test begins again. */
    private static final int ATTEMPTS = 5;

    private static final AtomicLong MAPS = new AtomicLong();

    /**
     * The clients of the cluster under test. Lincheck creates many maps, and a new cluster for each would take too
     * long.
     */
    private static volatile List<EtcdClient> writers = List.of();

    private static volatile List<EtcdClient> readers = List.of();

    /** Whether servers may answer reads from what they have. */
    private static volatile boolean stale;

    private static volatile boolean interrupted;

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return EtcdClient.await(answer);
        } catch (CallException e) {
            interrupted = true;
            throw e;
        }
    }

    private static <T> T any(List<T> some) {
        return some.get(ThreadLocalRandom.current().nextInt(some.size()));
    }

    /** A map in the cluster, under its own prefix. */
    @Param(name = "key", gen = IntGen.class, conf = "1:2")
    @Param(name = "value", gen = IntGen.class, conf = "1:3")
    public static class Shared {
        private final String prefix = "map/" + MAPS.incrementAndGet() + "/";

        @Operation
        public void put(@Param(name = "key") int key, @Param(name = "value") int value) {
            await(any(writers).put(prefix + key, String.valueOf(value)));
        }

        @Operation
        public boolean delete(@Param(name = "key") int key) {
            return await(any(writers).delete(prefix + key));
        }

        @Operation
        public boolean compareAndSet(
                @Param(name = "key") int key, @Param(name = "value") int expected, @Param(name = "value") int value) {
            return await(any(writers)
                    .compareAndSet(prefix + key, Optional.of(String.valueOf(expected)), String.valueOf(value)));
        }

        @Operation
        public int get(@Param(name = "key") int key) {
            return await(any(readers).get(prefix + key, stale))
                    .map(Integer::parseInt)
                    .orElse(0);
        }

        @Operation
        public String all() {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(prefix))
                    .setRangeEnd(ByteString.copyFromUtf8(prefix + "~"))
                    .setSerializable(stale)
                    .build();
            Map<Integer, Integer> all = new TreeMap<>();
            for (KeyValue one :
                    await(any(readers).call(EtcdMethod.RANGE, request)).getKvsList()) {
                String key = one.getKey().toStringUtf8().substring(prefix.length());
                all.put(Integer.parseInt(key), Integer.parseInt(one.getValue().toStringUtf8()));
            }
            return all.toString();
        }
    }

    /** What the map in the cluster must behave like. */
    public static class InMemory {
        private final Map<Integer, Integer> map = new TreeMap<>();

        public void put(int key, int value) {
            map.put(key, value);
        }

        public boolean delete(int key) {
            return map.remove(key) != null;
        }

        public boolean compareAndSet(int key, int expected, int value) {
            return map.replace(key, expected, value);
        }

        public int get(int key) {
            return map.getOrDefault(key, 0);
        }

        public String all() {
            return map.toString();
        }
    }

    private static void check() {
        for (int attempt = 1; ; attempt++) {
            interrupted = false;
            try {
                checkOnce();
                return;
            } catch (LincheckAssertionError e) {
                if (!interrupted || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private static void checkOnce() {
        new StressOptions()
                .threads(3)
                .actorsPerThread(3)
                .actorsBefore(1)
                .actorsAfter(1)
                .iterations(10)
                .invocationsPerIteration(30)
                .minimizeFailedScenario(false)
                .sequentialSpecification(InMemory.class)
                .check(Shared.class);
    }

    private static void withClients(TestCluster cluster, boolean staleReads, Runnable test) throws IOException {
        List<EtcdClient> ofAll = new ArrayList<>();
        List<EtcdClient> ofOne = new ArrayList<>();
        try {
            for (NodeId server : cluster.proxies().keySet()) {
                ofAll.add(cluster.client());
                ofOne.add(cluster.client(server));
            }
            writers = ofAll;
            readers = ofOne;
            stale = staleReads;
            test.run();
        } finally {
            ofAll.forEach(EtcdClient::close);
            ofOne.forEach(EtcdClient::close);
        }
    }

    @Tag("full")
    @Test
    void aClusterBehavesLikeOneMap(@TempDir Path folder) throws IOException {
        aClusterBehavesLikeOneMap("raft", folder);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void aClusterBehavesLikeOneMap(String protocol, @TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(3, folder, ReplicaOptions.DEFAULT, protocol)) {
            withClients(cluster, false, ClusterRaceTest::check);
        }
    }

    @Tag("full")
    @Test
    void staleReadsAreFoundOut(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = TestCluster.of(3, folder)) {
            withClients(cluster, true, () -> assertThrows(LincheckAssertionError.class, ClusterRaceTest::check));
        }
    }
}
