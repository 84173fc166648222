package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.peers.Logs;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of one server, and everything that may arrive at its port. */
@Timeout(60)
@Tag("long")
class ServerTest {
    private static final NodeId ONE = new NodeId("1");

    @TempDir
    private Path folder;

    @Test
    void aDataFolderBelongsToOneStateMachine() throws IOException {
        try (TestCluster cluster = TestCluster.silent(1, folder, "raft")) {
            ServerConfig keys = cluster.config(ONE);
            InetSocketAddress port = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            ServerConfig tree = keys.withZooKeeper(ClientPort.Config.of(port, Optional.empty(), Optional.empty()));
            Server.start(tree).close();
            String refusal =
                    assertThrows(UsageException.class, () -> Server.start(keys)).getMessage();
            assertTrue(refusal.contains("(raft with ZooKeeper's tree), but this is"), refusal);
        }
    }

    @Test
    void aServerThatCannotOpenItsLastPortFreesTheOthers() throws IOException {
        InetAddress local = InetAddress.getLoopbackAddress();
        try (TestCluster cluster = TestCluster.silent(1, folder, "raft")) {
            InetSocketAddress http = new InetSocketAddress(local, Ports.free(1).get(0));
            ServerConfig config = Configs.withHttp(cluster.config(ONE), http);
            try (ServerSocket taken = new ServerSocket(0, 1, local)) {
                var etcd = new EtcdPort.Config((InetSocketAddress) taken.getLocalSocketAddress(), Optional.empty());
                assertThrows(UsageException.class, () -> Server.start(Configs.withEtcd(config, etcd)));
            }
            try (Server server = Server.start(config)) {
                assertEquals(Optional.of(http), server.httpAddress());
            }
        }
    }

    @Test
    void malformedRequestsAreRefusedAndDoNoHarm() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder);
                Connector client = new Connector(Map.of(Connector.CLUSTER, "quorate"), Optional.empty())) {
            Random random = new Random(1);
            for (int i = 0; i < 1_000; i++) {
                byte[] bytes = Wire.write(new Request.Transfer(new NodeId("9")));
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
                ask(client, cluster, random.nextInt(3) == 0 ? randomBytes(random) : bytes);
            }
            assertEquals(
                    new Response.Refused(Cause.INVALID, "unknown server 9; the cluster's servers are 1"),
                    ask(client, cluster, Wire.write(new Request.Transfer(new NodeId("9")))));
        }
    }

    /** A frame that is being written must not be interrupted by another one when it fills the channel's buffer. */
    @Tag("sized")
    @Tag("full")
    @Test
    void manyAnswersAtOnceArriveWhole() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder)) {
            int rounds = Boolean.getBoolean("quorate.full") ? 6 : 2;
            for (int round = 0; round < rounds; round++) {
                try (EtcdClient client = cluster.client()) {
                    CompletableFuture.allOf(IntStream.range(0, 20_000)
                                    .mapToObj(i -> client.put("k" + i, "value"))
                                    .toArray(CompletableFuture[]::new))
                            .join();
                }
            }
        }
    }

    /** Once, the port waited 30 seconds for the end of calls that do not end by themselves. */
    @Test
    void aServerStopsAtOnceThoughAClientWatches() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder);
                EtcdClient client = cluster.client()) {
            // A watch is refused until the front end knows of the leader.
            EtcdClient.await(client.put("k", "v"));
            WatchCreateRequest all = WatchCreateRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .build();
            CompletableFuture<Void> created = new CompletableFuture<>();
            CompletableFuture<Void> watch = client.stream(
                    EtcdMethod.WATCH,
                    WatchRequest.newBuilder().setCreateRequest(all).build(),
                    answer -> created.complete(null));
            CompletableFuture.anyOf(created, watch).join();
            assertTimeout(Duration.ofSeconds(15), cluster.server(ONE)::close);
            assertThrows(CompletionException.class, watch::join);
        }
    }

    @Test
    void theSizeOfADataFolderBehindALinkIsKnown(@TempDir Path mounted) throws IOException {
        Files.createSymbolicLink(folder.resolve("1"), mounted);
        try (TestCluster cluster = TestCluster.of(1, folder);
                Connector client = new Connector(Map.of(Connector.CLUSTER, "quorate"), Optional.empty())) {
            long logBytes = Files.size(mounted.resolve("log-0000000000000000001"));
            Await.until("the size includes the log", () -> {
                var status = (Response.ServerStatus) ask(client, cluster, Wire.write(new Request.Status()));
                return status.load().diskBytes() >= logBytes;
            });
        }
    }

    private static Response ask(Connector client, TestCluster cluster, byte[] request) {
        return Wire.answer(client.ask(cluster.address(ONE), request, Duration.ofSeconds(20))
                        .join())
                .response();
    }

    private static byte[] randomBytes(Random random) {
        byte[] bytes = new byte[random.nextInt(40)];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void aServerDoesNotStartOnAUsedPortOrInAForeignFolder() throws IOException {
        try (TestCluster cluster = TestCluster.of(1, folder)) {
            ServerConfig config = cluster.config(ONE);
            says("is in use", config);
            ServerConfig samePort = ServerConfig.of(
                    ONE,
                    config.members(),
                    folder.resolve("x"),
                    "raft",
                    cluster.server(ONE).address());
            says("cannot listen on", samePort);
            // Nothing was left open, so the same folder can be used with another port.
            Server.start(ServerConfig.of(ONE, config.members(), folder.resolve("x"), "raft", config.bind()))
                    .close();
            NodeId two = new NodeId("2");
            says(
                    "belongs to node 1",
                    ServerConfig.of(
                            two,
                            Map.of(
                                    ONE,
                                    config.members().get(ONE),
                                    two,
                                    config.members().get(ONE)),
                            folder.resolve("x"),
                            "raft",
                            config.bind()));
        }
    }

    private static void says(String what, ServerConfig config) {
        String message =
                assertThrows(UsageException.class, () -> Server.start(config)).getMessage();
        assertTrue(message.contains(what), message);
    }

    @Tag("full")
    @Test
    void halfOpenRequestsDoNotBlockThePages() throws Exception {
        try (TestCluster cluster = TestCluster.of(1, folder)) {
            ServerConfig config = cluster.config(ONE);
            cluster.stop(ONE);
            List<Socket> open = new ArrayList<>();
            try (Server server = Server.start(Configs.withHttp(config))) {
                InetSocketAddress http = server.httpAddress().orElseThrow();
                for (int i = 0; i < 50; i++) {
                    Socket socket = new Socket(http.getAddress(), http.getPort());
                    open.add(socket);
                    socket.getOutputStream().write("GET /status HTTP/1.1\r\nHost:".getBytes(StandardCharsets.US_ASCII));
                }
                String status = page(http.getPort(), "/status");
                assertTrue(status.contains("\"node\":\"1\""), status);
            } finally {
                for (Socket socket : open) {
                    socket.close();
                }
            }
            cluster.start(ONE);
        }
    }

    @Test
    void aBugOnTheDiskThreadIsLoggedWithItsStackTrace() {
        NodeId id = new NodeId("buggy");
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (Logs logs = new Logs();
                Server server = Server.start(ServerConfig.of(id, Map.of(id, any), folder, "raft", any))) {
            server.found();
            Await.until("it leads", () -> server.status().leads());
            Thread disk = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals("disk-buggy"))
                    .findFirst()
                    .orElseThrow();
            disk.getUncaughtExceptionHandler().uncaughtException(disk, new IllegalStateException("planted"));
            assertTrue(server.failure().isDone());
            assertEquals(1, logs.lines("IllegalStateException: planted"), logs::text);
        }
    }

    @Test
    void aDamagedEndOfTheLogIsReported() throws IOException {
        try (Logs logs = new Logs();
                TestCluster cluster = TestCluster.of(1, folder)) {
            try (EtcdClient client = cluster.client()) {
                EtcdClient.await(client.put("k", "an acknowledged value"));
            }
            cluster.stop(ONE);
            Path log = folder.resolve("1").resolve("log-0000000000000000001");
            byte[] bytes = Files.readAllBytes(log);
            int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("acknowledged");
            bytes[at]++;
            Files.write(log, bytes);
            cluster.start(ONE);
            assertEquals(1, logs.lines("1: cut off "), logs::text);
        }
    }

    @Test
    void statusAndMetricsAreServedOverHttp() throws Exception {
        try (TestCluster cluster = TestCluster.of(1, folder)) {
            ServerConfig config = cluster.config(ONE);
            cluster.stop(ONE);
            try (Server server = Server.start(Configs.withHttp(config))) {
                Await.until("it leads", () -> server.status().leads());
                int port = server.httpAddress().orElseThrow().getPort();
                String status = page(port, "/status");
                assertTrue(status.contains("\"node\":\"1\"") && status.contains("\"role\":\"leader\""), status);
                String metrics = page(port, "/metrics");
                for (String name : new String[] {
                    "quorate_fsyncs_total",
                    "quorate_applied_index",
                    "quorate_batch_records_count",
                    "quorate_mailbox_size",
                    "quorate_network_dropped_full_total",
                    "jvm_memory_used_bytes"
                }) {
                    assertTrue(metrics.contains("\n" + name), name + " is missing in\n" + metrics);
                }
            }
            cluster.start(ONE);
        }
    }

    @Test
    void thePageOfOneServerShowsThatAnotherIsDead() throws Exception {
        try (TestCluster cluster = TestCluster.of(3, folder)) {
            NodeId leader = cluster.leader();
            NodeId other = cluster.other(leader);
            ServerConfig config = cluster.config(other);
            cluster.stop(other);
            try (Server server = Server.start(Configs.withHttp(config))) {
                int port = server.httpAddress().orElseThrow().getPort();
                assertTrue(page(port, "/").contains("fetch(\"cluster\""));
                awaitCluster(port, "\"role\":\"leader\",\"leader\":\"" + leader + "\"");
                cluster.stop(leader);
                awaitCluster(port, "\"address\":\"" + Addresses.text(cluster.address(leader)) + "\",\"status\":null");
            }
            cluster.start(other);
            cluster.start(leader);
        }
    }

    private static void awaitCluster(int port, String text) {
        Await.until(text, () -> {
            try {
                return page(port, "/cluster").contains(text);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static String page(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), path);
        return response.body();
    }
}
