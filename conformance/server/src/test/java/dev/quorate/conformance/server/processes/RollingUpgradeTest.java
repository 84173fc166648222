package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator upgrades one server at a time while clients write. The old release is built from this repository's history. */
@Tag("full")
@Timeout(600)
class RollingUpgradeTest {
    private static final String OLD_COMMIT = "cda874a0c";
    private static final Path OLD = Path.of("target", OLD_COMMIT).toAbsolutePath();
    private static String oldClassPath;

    private final AtomicInteger sent = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path folder;

    @BeforeAll
    static void buildTheOldRelease() throws IOException, InterruptedException {
        String script = "git -C ../.. archive \"$1\" | tar -x -C \"$2\" && \"$2/quorate\" serve --help";
        Files.createDirectories(OLD);
        Path log = OLD.resolveSibling(OLD_COMMIT + ".log");
        Process build = new ProcessBuilder("sh", "-c", script, "sh", OLD_COMMIT, OLD.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertEquals(0, build.waitFor(), Files.readString(log));
        Path target = OLD.resolve("impl/server/target");
        oldClassPath = target.resolve("classes")
                + File.pathSeparator
                + Files.readString(target.resolve("classpath")).strip();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void serversGoForthAndBackUntilAllAreNew(String protocol) throws IOException {
        QuorateProgram old = QuorateProgram.named("quorate", protocol, "--etcd", oldClassPath)
                .withJvm(_ -> List.of("-XX:TieredStopAtLevel=1"))
                .withOptions(_ -> List.of("--compact-every", "200"));
        try (Processes servers = Processes.start(old, 3, folder);
                EtcdClient client = EtcdClient.open(servers.endpoints(), Optional.empty(), Duration.ofSeconds(20))) {
            try (Load load =
                    Load.start(Collections.<Load.Client>nCopies(4, () -> write(client)), Load.Rate.atMost(300))) {
                restart(servers, 0, true);
                restart(servers, 1, true);
                restart(servers, 0, false);
                restart(servers, 2, true);
                assertEquals(List.of(11, 11, 11), formats(servers));
                restart(servers, 0, true);
                servers.await(
                        "all folders have the new format",
                        () -> formats(servers).equals(List.of(12, 12, 12)));
                restart(servers, 1, true);
                load.stop(Duration.ofMinutes(1));
            }
            Set<Long> ids = new HashSet<>();
            for (LocalServer server : servers.servers()) {
                RangeResponse all = readAll(servers, server);
                ids.add(all.getHeader().getClusterId());
                assertTrue(all.getKvsList().stream()
                        .map(kv -> kv.getKey().toStringUtf8())
                        .collect(Collectors.toSet())
                        .containsAll(acknowledged));
            }
            assertEquals(1, ids.size());
            assertEquals(List.of(), servers.failures());

            servers.process(2).kill();
            servers.process(2).start();
            Await.until(
                    "the old release has refused the folder",
                    Duration.ofMinutes(1),
                    () -> servers.failures().size() == 1);
            assertTrue(
                    servers.process(2).lastLine().contains("has format 12"),
                    servers.process(2).lastLine());
        }
    }

    private CompletableFuture<?> write(EtcdClient client) {
        String key = "k" + sent.incrementAndGet();
        return client.put(key, "v").thenRun(() -> acknowledged.add(key));
    }

    /** Meanwhile, the others write so much that the server needs a snapshot. */
    private void restart(Processes servers, int server, boolean isNew) throws IOException {
        assertTrue(servers.process(server).kill());
        int before = acknowledged.size();
        servers.await("the others go on", () -> acknowledged.size() > before + 500);
        String classPath = isNew ? System.getProperty("java.class.path") : oldClassPath;
        servers.process(server)
                .startAs(command -> command.stream()
                        .map(word -> word.equals(oldClassPath) ? classPath : word)
                        .toList());
        readAll(servers, servers.server(server));
    }

    private static RangeResponse readAll(Processes servers, LocalServer server) throws IOException {
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .build();
        try (EtcdClient client = EtcdClient.open(List.of(server.endpoint()), Optional.empty(), Duration.ofSeconds(5))) {
            return servers.awaitValue(
                    "server " + server.id() + " serves",
                    () -> client.call(EtcdMethod.RANGE, all)
                            .handle((found, _) -> Optional.ofNullable(found))
                            .join());
        }
    }

    private static List<Integer> formats(Processes servers) {
        return servers.servers().stream()
                .map(server -> {
                    try {
                        return Integer.valueOf(Files.readAllLines(server.data().resolve("identity"))
                                .getFirst()
                                .replaceAll("\\D", ""));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .toList();
    }
}
