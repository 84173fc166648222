package dev.quorate.junit;

import static dev.quorate.server.etcd.EtcdClient.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.net.Addresses;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;

/** What clients see of each fault. The tests share a cluster, and some leave their faults behind. */
@Tag("long")
@Timeout(120)
class FaultsTest {
    @RegisterExtension
    static final QuorateCluster CLUSTER = QuorateCluster.etcd(3);

    private static EtcdClient client(int server) throws IOException {
        return EtcdClient.open(
                List.of(Addresses.parse(CLUSTER.address(server))), Optional.empty(), Duration.ofMinutes(1));
    }

    private static int put(String key, String value) throws IOException {
        int leader = CLUSTER.leader();
        try (EtcdClient client = client(leader)) {
            await(client.put(key, value));
        }
        return leader;
    }

    @Test
    void aKilledLeaderRefusesClientsAndComesBackWithItsData() throws IOException {
        put("killed", "before");
        int killed = CLUSTER.killLeader();
        URI endpoint = URI.create(CLUSTER.endpoints()[killed - 1]);
        assertThrows(
                ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), endpoint.getPort()).close());
        assertNotEquals(killed, CLUSTER.leader());
        CLUSTER.servers().forEach(CLUSTER::restart);
        try (EtcdClient client = client(killed)) {
            assertEquals(Optional.of("before"), await(client.get("killed")));
        }
    }

    /** The other server cannot win a pre-vote alone. So only a handover could raise its term. */
    @Test
    void aKilledLeaderDoesNotHandOver() throws IOException {
        int leader = CLUSTER.leader();
        int other = leader % 3 + 1;
        CLUSTER.kill(other % 3 + 1);
        try (EtcdClient client = client(other)) {
            long term = members(client).getHeader().getRaftTerm();
            CLUSTER.kill(leader);
            assertEquals(term, members(client).getHeader().getRaftTerm());
        }
    }

    /** A client that followed other addresses would escape a pause. */
    @Test
    void serversAdvertiseTheEndpoints() throws IOException {
        try (EtcdClient client = client(1)) {
            Await.until(
                    "server 1 lists all endpoints",
                    () -> members(client).getMembersList().stream()
                            .flatMap(member -> member.getClientURLsList().stream())
                            .toList()
                            .equals(List.of(CLUSTER.endpoints())));
        }
    }

    private static MemberListResponse members(EtcdClient client) {
        return client.await(
                new EtcdMethod<>("Cluster/MemberList", true, MemberListResponse.parser()),
                MemberListRequest.getDefaultInstance());
    }

    @Test
    void aLeaderThatIsCutOffAnswersClientsButHearsNothingNew() throws IOException {
        int old = put("cut", "before");
        CLUSTER.partition(old);
        assertNotEquals(old, put("cut", "after"));
        try (EtcdClient client = client(old)) {
            assertEquals(Optional.of("before"), await(client.get("cut", true)));
            CLUSTER.heal();
            assertEquals(Optional.of("after"), await(client.get("cut")));
        }
    }

    @Test
    void aPausedLeaderIsSilentUntilItResumes() throws IOException {
        int old = put("paused", "before");
        try (EtcdClient connected = client(old);
                EtcdClient late = client(old)) {
            await(connected.get("paused", true));
            CLUSTER.pause(old);
            // A serializable read needs no other server.
            List<CompletableFuture<Optional<String>>> reads =
                    List.of(connected.get("paused", true), late.get("paused", true));
            assertNotEquals(old, put("paused", "after"));
            reads.forEach(read -> assertFalse(read.isDone()));
            CLUSTER.resume(old);
            reads.forEach(read -> assertTrue(await(read).isPresent()));
        }
    }

    @Test
    void withoutAMajorityTheLeaderIsNotWaitedFor() {
        CLUSTER.kill(1);
        CLUSTER.pause(2);
        assertFails(
                "there can be no leader, because no majority of the servers is connected\n"
                        + "  server 1: killed\n  server 2: paused\n  server 3: reaches [3], and ",
                CLUSTER::leader);
        assertFails("server 1 is killed", () -> CLUSTER.pause(1));
    }

    @Test
    void aMistakeIsExplained() {
        assertFails("there is no server 0; expected 1 to 3", () -> CLUSTER.kill(0));
        assertFails("there is no server 4", () -> CLUSTER.partition(1, 4));
        assertFails("a partition needs a server on each side", () -> CLUSTER.partition(1, 2, 3));
        assertFails("a partition needs a server on each side", CLUSTER::partition);
        assertFails("unknown protocol \"paxos\"; expected one of multi-paxos", () -> CLUSTER.protocol("paxos"));
        assertFails("the cluster runs already", () -> CLUSTER.protocol("zab"));
        assertFails("tickTime is a setting of ZooKeeper", () -> CLUSTER.tickTime(Duration.ofSeconds(1)));
        assertFails("expected a tick of 1 ms", () -> QuorateCluster.zooKeeper(1).tickTime(Duration.ZERO));
        assertFails("expected 1 to 9 servers", () -> QuorateCluster.etcd(0));
        assertFails("the cluster does not run; put @RegisterExtension", QuorateCluster.etcd(1)::leader);
    }

    private static void assertFails(String beginning, Executable call) {
        String message = assertThrows(RuntimeException.class, call).getMessage();
        assertTrue(message.startsWith(beginning), message);
    }
}
