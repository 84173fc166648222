package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.junit.QuorateCluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The example with Curator that {@code docs/cluster-in-junit.md} links to. */
@Tag("long")
class LockTest {
    @RegisterExtension
    final QuorateCluster cluster = QuorateCluster.zooKeeper(3);

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    @Test
    void aHolderThatIsCutOffLosesItsLock() throws Exception {
        try (CuratorFramework holder = clientOf(1);
                CuratorFramework rival = clientOf(2)) {
            new InterProcessMutex(holder, "/lock").acquire();

            cluster.partition(1);

            assertTrue(new InterProcessMutex(rival, "/lock").acquire(1, TimeUnit.MINUTES));
            cluster.heal();
        }
        assertEquals(List.of(), errors); // Curator only logs what fails in the background.
    }

    private CuratorFramework clientOf(int server) {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(cluster.address(server))
                .ensembleTracker(false) // Or it would move to another server.
                .sessionTimeoutMs(10_000)
                .connectionTimeoutMs(10_000)
                .retryPolicy(new RetryForever(100))
                .build();
        client.getUnhandledErrorListenable().addListener((what, why) -> errors.add(why));
        client.start();
        return client;
    }
}
