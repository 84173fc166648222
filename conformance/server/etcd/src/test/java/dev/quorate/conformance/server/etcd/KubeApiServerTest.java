package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.etcd.KubeApiServer.Listing;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.testing.Proxy;
import dev.quorate.testing.Proxy.Condition;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs Kubernetes' own API server on a cluster that has a cut-off server, and then loses its leader. */
@Tag("full")
class KubeApiServerTest {
    private static final int OBJECTS = 6;
    private static final int PAGE = 4;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<Proxy> proxies = new ArrayList<>();
    private final ExecutorService informer = Executors.newSingleThreadExecutor();
    private final List<String> created = new ArrayList<>();

    /** The config maps that the informer knows, and those of them that it has from a watch. */
    private final Set<String> known = ConcurrentHashMap.newKeySet();

    private final Set<String> watched = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stop() {
        informer.shutdownNow();
        proxies.forEach(Proxy::close);
    }

    @Test
    void noWatchStaysStale() throws Exception {
        Path program = Cluster.installed("kube-apiserver");
        QuorateProgram servers = QuorateProgram.of("raft", "--etcd").withJvm(server -> ChildProcess.SHORT_LIVED);
        try (Processes cluster = Processes.withProxies(servers, 3, folder)) {
            cluster.startAll();
            cluster.awaitService();
            for (InetSocketAddress endpoint : cluster.endpoints()) {
                proxies.add(new Proxy(endpoint));
            }
            List<InetSocketAddress> forConfigMaps =
                    proxies.stream().map(Proxy::address).toList();
            try (KubeApiServer kubernetes = new KubeApiServer(program, folder, cluster.endpoints(), forConfigMaps)) {
                suffer(cluster, kubernetes);
            }
        }
    }

    private void suffer(Processes cluster, KubeApiServer kubernetes) throws Exception {
        // At first, config maps reach only one server. So that server carries the stream of their watch.
        int follower = cluster.awaitServer(Role.FOLLOWER);
        proxies.forEach(proxy -> proxy.set(Condition.STALLED));
        proxies.get(follower).set(Condition.WORKING);
        kubernetes.start();
        informer.execute(() -> inform(kubernetes));
        use(kubernetes, "healthy");
        proxies.forEach(proxy -> proxy.set(Condition.WORKING));

        cluster.cut(link -> link.from() == follower || link.to() == follower, Condition.STALLED);
        use(kubernetes, "cut-off");

        cluster.heal();
        cluster.awaitService();
        cluster.killLeader();
        use(kubernetes, "killed");
    }

    /** Like an informer of Kubernetes, it trusts its watch, and lists again only when the watch ends. */
    private void inform(KubeApiServer kubernetes) {
        while (!Thread.currentThread().isInterrupted()) {
            Listing all = kubernetes.list(PAGE);
            known.addAll(all.names());
            kubernetes.watch(all.revision(), name -> {
                known.add(name);
                watched.add(name);
            });
        }
    }

    /** Creates config maps. The informer must learn of all of them, its watch must work, and a list must be complete. */
    private void use(KubeApiServer kubernetes, String phase) {
        for (int i = 0; i < OBJECTS; i++) {
            create(kubernetes, phase);
        }
        kubernetes.await("the informer knows " + created, () -> known.containsAll(created));
        kubernetes.await("a watch reports a new config map", () -> {
            String name = create(kubernetes, phase);
            kubernetes.await("the informer knows " + name, () -> known.contains(name));
            return watched.contains(name);
        });
        Listing all = kubernetes.list(PAGE);
        assertEquals(created.stream().sorted().toList(), all.names());
        assertEquals((created.size() + PAGE - 1) / PAGE, all.pages());
    }

    private String create(KubeApiServer kubernetes, String phase) {
        String name = phase + "-" + created.size();
        kubernetes.create(name);
        created.add(name);
        return name;
    }
}
