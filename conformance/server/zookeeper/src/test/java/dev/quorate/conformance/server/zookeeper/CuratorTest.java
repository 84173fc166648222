package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.testing.Await;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs a recipe of Curator on a cluster whose leader is killed with {@code kill -9}. Each client starts with the address of one server. */
@Tag("full")
class CuratorTest {
    private static final int SECONDS = 60;

    @TempDir
    private Path folder;

    @RegisterExtension
    final CuratorClients clients = new CuratorClients();

    @Test
    void aLeaderIsElectedWhileTheClusterLosesItsOwn() throws Exception {
        try (Processes cluster = Processes.start(
                        QuorateProgram.of("zab", "--zookeeper").withJvm(server -> ChildProcess.SHORT_LIVED),
                        3,
                        folder);
                CuratorFramework first = clients.start(cluster.addresses().get(0));
                CuratorFramework second = clients.start(cluster.addresses().get(1));
                LeaderLatch waiting = new LeaderLatch(second, "/election", "second")) {
            LeaderLatch elected = new LeaderLatch(first, "/election", "first");
            elected.start();
            assertTrue(elected.await(SECONDS, TimeUnit.SECONDS));
            waiting.start();
            Set<String> all = Set.copyOf(cluster.addresses());
            Await.until(
                    "both clients know all servers",
                    () -> servers(first).equals(all) && servers(second).equals(all));
            cluster.killLeader();
            assertEquals("first", waiting.getLeader().getId());
            elected.close();
            assertTrue(waiting.await(SECONDS, TimeUnit.SECONDS));
            assertEquals("second", waiting.getLeader().getId());
        }
    }

    private static Set<String> servers(CuratorFramework client) {
        return Set.of(client.getZookeeperClient()
                .getCurrentConnectionString()
                .replace("localhost", "127.0.0.1")
                .split(",", -1));
    }
}
