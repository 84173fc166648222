package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers with real disks and networks, and clients of theirs. */
@Timeout(60)
class ClusterTest {
    @TempDir
    private static Path folder;

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = TestCluster.of(3, folder);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void aValueSurvivesAStopAndARestartOfTheLeader() throws IOException {
        try (EtcdClient client = cluster.client()) {
            EtcdClient.await(client.put("stop", "before"));
            NodeId leader = cluster.leader();
            cluster.stop(leader);
            assertEquals(
                    Optional.of("before"),
                    EtcdClient.await(client.get("stop")),
                    "after the leader " + leader + " has stopped");
            EtcdClient.await(client.put("stop", "between"));
            cluster.start(leader);
            Await.until(
                    leader + " catches up",
                    () -> cluster.server(leader).status().applied() > 0
                            && Optional.of("between").equals(stale(leader, "stop")));
        }
    }

    private static Optional<String> stale(NodeId server, String key) {
        try (EtcdClient client = cluster.client(server)) {
            return EtcdClient.await(client.get(key, true));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void otherProtocolsSurviveAStopOfTheLeader(String protocol, @TempDir Path data) throws IOException {
        try (TestCluster other = new TestCluster(3, data, ReplicaOptions.DEFAULT, protocol);
                EtcdClient client = other.client()) {
            for (int i = 0; i < 20; i++) {
                EtcdClient.await(client.put("k" + i % 5, "v" + i));
            }
            NodeId leader = other.leader();
            other.stop(leader);
            assertEquals(
                    Optional.of("v19"),
                    EtcdClient.await(client.get("k4")),
                    "after the leader " + leader + " has stopped");
            assertTrue(EtcdClient.await(client.compareAndSet("k4", Optional.of("v19"), "w")), "writes continue");
            other.start(leader);
        }
    }

    @Test
    void leadershipIsTransferred() throws IOException {
        try (EtcdClient client = cluster.client()) {
            EtcdClient.await(client.put("transfer", "1"));
            NodeId to = cluster.other(cluster.leader());
            assertEquals(0, cluster.member("transfer", to.name()));
            Await.until(to + " leads", () -> cluster.leader().equals(to));
            assertEquals(Optional.of("1"), EtcdClient.await(client.get("transfer")));
        }
    }
}
