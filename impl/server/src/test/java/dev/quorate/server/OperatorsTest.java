package dev.quorate.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.Empty;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.grpc.CallException;
import dev.quorate.server.monitoring.HttpPages;
import dev.quorate.server.net.Tls;
import dev.quorate.server.peers.TestAuthority;
import dev.quorate.server.peers.TestAuthority.Purpose;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Options;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.zookeeper.Authentication;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may change the members and take a backup, on each path, and who may see the status page. */
@Timeout(120)
@Tag("long")
class OperatorsTest {
    private static final NodeId ONE = new NodeId("1");
    private static final NodeId NOBODY = new NodeId("9");
    private static final InetSocketAddress ANY_PORT = Transport.Config.local(0);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Each of these fails harmlessly for an operator, because its request is empty. */
    private static final List<String> CHANGES =
            List.of("Cluster/MemberAdd", "Cluster/MemberRemove", "Cluster/MemberPromote", "Maintenance/MoveLeader");

    @TempDir
    private Path folder;

    private ServerConfig config() {
        return ServerConfig.of(ONE, Map.of(ONE, Transport.Config.local(9)), folder.resolve("data"), "raft", ANY_PORT);
    }

    private Tls tls(String name) {
        return new Tls(
                TestAuthority.certificate(folder, "ca"),
                TestAuthority.certificate(folder, name),
                TestAuthority.key(folder, name));
    }

    @Test
    void anApplicationsCertificateIsNotEnough() throws Exception {
        TestAuthority authority = new TestAuthority(folder);
        authority.issue("1", Purpose.NODE);
        authority.issue("alice", Purpose.OPERATOR);
        authority.issue("shop", Purpose.CLIENT);
        authority.issue("web-server", Purpose.NODE);
        EtcdPort.Config port = new EtcdPort.Config(ANY_PORT, Optional.of(tls("1")));
        try (Server server = Server.start(Configs.withEtcd(Configs.withTls(config(), tls("1")), port))
                .found()) {
            Await.until("it leads", () -> server.status().leads());
            for (String name : List.of("shop", "web-server", "alice", "1")) {
                check(server, tls(name), name.equals("alice") || name.equals("1"));
            }
        }
    }

    private static void check(Server server, Tls tls, boolean isOperator) throws Exception {
        InetSocketAddress etcd = server.etcdAddress().orElseThrow();
        try (EtcdClient client = EtcdClient.open(List.of(etcd), Optional.of(tls), TIMEOUT);
                AdminClient admin = AdminClient.open(List.of(server.address()), "quorate", Optional.of(tls), TIMEOUT)) {
            EtcdClient.await(client.put("k", "v"));
            for (String change : CHANGES) {
                EtcdMethod<Empty> method = new EtcdMethod<>(change, false, Empty.parser());
                String why = assertThrows(CallException.class, () -> client.await(method, Empty.getDefaultInstance()))
                        .getMessage();
                assertEquals(!isOperator, why.contains("only operators"), change + ": " + why);
            }
            checkAdmin(admin, isOperator);
        }
        Socket secure = context(tls).context().getSocketFactory().createSocket(etcd.getAddress(), etcd.getPort());
        assertEquals(isOperator ? 200 : 403, status(secure, "POST /v3/maintenance/snapshot", "localhost"));
    }

    private static void checkAdmin(AdminClient admin, boolean isOperator) throws IOException {
        if (isOperator) {
            admin.backup(OutputStream.nullOutputStream());
        } else {
            assertThrows(IllegalArgumentException.class, () -> admin.backup(OutputStream.nullOutputStream()));
        }
        assertEquals(1, admin.members().members().size());
        MemberChanges changes = new MemberChanges(admin, doing -> {}, Duration.ZERO);
        assertEquals(
                "server " + NOBODY + " is no member; it may have been removed already",
                assertThrows(IllegalArgumentException.class, () -> changes.remove(NOBODY))
                        .getMessage());
        for (Runnable change :
                List.<Runnable>of(() -> admin.transfer(NOBODY), () -> admin.change(ONE, MemberStep.LEAVE))) {
            String why =
                    assertThrows(IllegalArgumentException.class, change::run).getMessage();
            assertEquals(!isOperator, why.startsWith("only "), why);
        }
    }

    @Test
    void aClientWithoutACertificateIsRefused() throws Exception {
        TestAuthority authority = new TestAuthority(folder);
        authority.issue("1", Purpose.NODE);
        authority.issue("shop", Purpose.CLIENT);
        Optional<Tls> files = Optional.of(tls("1"));
        SslContextBuilder client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(tls("shop").authority().toFile());
        JdkSslContext anonymous = (JdkSslContext) client.build();
        JdkSslContext known = (JdkSslContext) client.keyManager(
                        tls("shop").certificate().toFile(), tls("shop").key().toFile())
                .build();
        try (Server server = Server.start(Configs.withEtcd(config(), new EtcdPort.Config(ANY_PORT, files)))
                .found()) {
            InetSocketAddress etcd = server.etcdAddress().orElseThrow();
            String request = "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";
            assertTrue(answers(known, etcd, request));
            assertFalse(answers(anonymous, etcd, request));
        }
        MoreFiles.deleteRecursively(config().data(), RecursiveDeleteOption.ALLOW_INSECURE);
        try (Server server = Server.start(
                        config().withZooKeeper(ClientPort.Config.of(ANY_PORT, files, Optional.empty())))
                .found()) {
            InetSocketAddress zookeeper = server.zooKeeperAddress().orElseThrow();
            assertTrue(answers(known, zookeeper, "ruok"));
            assertFalse(answers(anonymous, zookeeper, "ruok"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedServerIsNotEvenAClient(boolean servesZooKeeper) throws Exception {
        TestAuthority authority = new TestAuthority(folder);
        authority.issue("1", Purpose.NODE);
        authority.issue("2", Purpose.NODE);
        NodeId two = new NodeId("2");
        List<Integer> ports = Ports.free(2);
        var members = Map.of(ONE, Transport.Config.local(ports.get(0)), two, Transport.Config.local(ports.get(1)));
        try (Server first = Server.start(secure(ONE, members, servesZooKeeper)).found();
                Server second = Server.start(secure(two, members, servesZooKeeper));
                AdminClient admin = AdminClient.open(
                        List.of(first.address(), second.address()), "quorate", Optional.of(tls("1")), TIMEOUT)) {
            Await.until(
                    "both take part",
                    () -> admin.members().members().stream().allMatch(one -> one.condition() == Condition.CONNECTED));
            InetSocketAddress port =
                    first.zooKeeperAddress().or(first::etcdAddress).orElseThrow();
            String request = servesZooKeeper ? "ruok" : "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";
            assertTrue(answers(context(tls("2")), port, request));

            new MemberChanges(admin, doing -> {}, TIMEOUT).remove(two);

            assertFalse(answers(context(tls("2")), port, request));
            assertTrue(answers(context(tls("1")), port, request));
        }
    }

    /** Otherwise, the request of a removed server would wait, and be carried out when this one has joined. */
    @Test
    void aNewServerServesNoServerThatItDoesNotList() throws Exception {
        TestAuthority authority = new TestAuthority(folder);
        authority.issue("1", Purpose.NODE);
        authority.issue("2", Purpose.NODE);
        var members = Map.of(ONE, Transport.Config.local(Ports.free(1).get(0)));
        try (Server waiting = Server.start(secure(ONE, members, false))) {
            InetSocketAddress port = waiting.etcdAddress().orElseThrow();
            String request = "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n";
            assertTrue(answers(context(tls("1")), port, request));
            assertFalse(answers(context(tls("2")), port, request));
        }
    }

    private ServerConfig secure(NodeId id, Map<NodeId, InetSocketAddress> members, boolean servesZooKeeper) {
        Tls files = tls(id.name());
        ServerConfig config = Configs.withTls(
                ServerConfig.of(id, members, folder.resolve(id.name()), "raft", members.get(id)), files);
        return servesZooKeeper
                ? config.withZooKeeper(ClientPort.Config.of(ANY_PORT, Optional.of(files), Optional.empty()))
                : Configs.withEtcd(config, new EtcdPort.Config(ANY_PORT, Optional.of(files)));
    }

    private static JdkSslContext context(Tls tls) throws SSLException {
        return (JdkSslContext) SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(tls.authority().toFile())
                .keyManager(tls.certificate().toFile(), tls.key().toFile())
                .build();
    }

    /** With TLS 1.3, a client hears of its refusal only after its own part of the handshake. */
    private static boolean answers(JdkSslContext client, InetSocketAddress port, String request) throws IOException {
        try (Socket socket = client.context().getSocketFactory().createSocket(port.getAddress(), port.getPort())) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }

    @Test
    void theSuperusersPasswordGuardsThePortForServersToo() throws IOException {
        String hash = Authentication.digest("root:right".getBytes(UTF_8));
        ClientPort.Config port = ClientPort.Config.of(ANY_PORT, Optional.empty(), Optional.of(hash));
        String number;
        try (Storage storage = Storage.open(
                new FileDisk(),
                config().data(),
                new FolderIdentity(
                        "quorate", ONE.name(), config().withZooKeeper(port).kind()),
                Options.DEFAULT)) {
            number = Long.toString(storage.identity());
        }
        try (Server server = Server.start(config().withZooKeeper(port)).found()) {
            for (String user : List.of("", "root:wrong", hash, "root:right")) {
                try (AdminClient admin = AdminClient.open(
                        List.of(server.address()),
                        "quorate",
                        Optional.empty(),
                        Map.of(Connector.SUPERUSER, user, Connector.FOLDER, number),
                        TIMEOUT)) {
                    checkAdmin(admin, user.equals("root:right"));
                }
            }
            var asServer = Map.of(Connector.FOLDER, number, Connector.PROOF, Connector.proof(hash, number));
            try (AdminClient peer =
                    AdminClient.open(List.of(server.address()), "quorate", Optional.empty(), asServer, TIMEOUT)) {
                peer.change(NOBODY, MemberStep.ADMIT);
                assertThrows(IllegalArgumentException.class, () -> peer.backup(OutputStream.nullOutputStream()));
            }
            try (AdminClient impostor = AdminClient.open(
                    List.of(server.address()),
                    "quorate",
                    Optional.empty(),
                    Map.of(Connector.FOLDER, "0"),
                    Duration.ofMillis(100))) {
                assertThrows(UncheckedIOException.class, () -> impostor.backup(OutputStream.nullOutputStream()));
                assertThrows(UncheckedIOException.class, impostor::members);
            }
            try (AdminClient other = AdminClient.open(List.of(), "prod", Optional.empty(), TIMEOUT)) {
                String why = assertThrows(CompletionException.class, other.status(server.address())::join)
                        .getCause()
                        .getMessage();
                assertEquals("expected cluster 'prod', but the node belongs to 'quorate'", why);
            }
        }
    }

    /** The kernel accepts the connection, but nobody reads from it. */
    @Test
    void aSilentServerIsGivenUpAndTheNextOneIsAsked() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Server server = Server.start(config()).found()) {
            InetSocketAddress first = (InetSocketAddress) silent.getLocalSocketAddress();
            try (AdminClient alone =
                            AdminClient.open(List.of(first), "quorate", Optional.empty(), Duration.ofMillis(200));
                    AdminClient both =
                            AdminClient.open(List.of(first, server.address()), "quorate", Optional.empty(), TIMEOUT)) {
                String why =
                        assertThrows(UncheckedIOException.class, alone::members).getMessage();
                assertTrue(why.endsWith("the server did not answer in time"), why);
                assertEquals(1, both.members().members().size());
            }
        }
    }

    /** Takes a minute. One stranger is idle; the other begins a call, and never sends its request. */
    @Tag("full")
    @Timeout(600)
    @Test
    void connectionsOfOperatorsExpire() throws IOException {
        byte[] greeting = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(ISO_8859_1);
        // A HEADERS frame for stream 1, in HPACK: POST, http, the path, and the content type.
        byte[] call =
                "\0\0\51\1\4\0\0\0\1\203\206\4\22/quorate.Admin/Ask\17\20\20application/grpc".getBytes(ISO_8859_1);
        try (Server server = Server.start(config()).found();
                AdminClient admin = AdminClient.open(List.of(), "quorate", Optional.empty(), TIMEOUT);
                Socket idle = connect(server.address());
                Socket stuck = connect(server.address())) {
            admin.status(server.address()).join();
            idle.getOutputStream().write(greeting);
            stuck.getOutputStream().write(greeting);
            stuck.getOutputStream().write(call);
            for (Socket stranger : List.of(idle, stuck)) {
                stranger.setSoTimeout((int) TIMEOUT.multipliedBy(2).toMillis());
                stranger.getInputStream().readAllBytes();
            }
            // An operator's client connects again by itself.
            admin.status(server.address()).join();
        }
    }

    @Test
    void otherMachinesGetTheMetricsAndNoOtherPage() throws IOException {
        InetAddress server = InetAddress.getByName("10.0.0.1");
        InetAddress prometheus = InetAddress.getByName("10.0.0.9");
        for (String host : List.of("10.0.0.1:8101", "quorate.example", "localhost")) {
            for (String path : List.of("/", "/cluster", "/status", "/metrics")) {
                assertEquals(path.equals("/metrics"), HttpPages.isAllowed(server, prometheus, host, path), host + path);
            }
        }
    }

    @Test
    void theMetricsAreAtTheAddressThatWasAskedFor() throws IOException {
        InetSocketAddress wanted = new InetSocketAddress("127.0.0.2", 0);
        assumeTrue(wanted.getAddress().isReachable(1_000), "this machine has no address " + wanted);
        ServerConfig usual = config();
        try (Server server = Server.start(new ServerConfig(
                        ONE,
                        usual.cluster(),
                        usual.members(),
                        usual.data(),
                        usual.protocol(),
                        ANY_PORT,
                        usual.tls(),
                        usual.zookeeper(),
                        usual.etcd(),
                        Optional.of(wanted),
                        usual.replica(),
                        usual.tracing()))
                .found()) {
            InetSocketAddress http = server.httpAddress().orElseThrow();
            assertEquals(wanted.getAddress(), http.getAddress());
            assertEquals(200, status(connect(http), "GET /metrics", "127.0.0.2"));
        }
    }

    @Test
    void theStatusPageRefusesAForeignHost() throws IOException {
        try (Server server = Server.start(Configs.withHttp(config())).found()) {
            InetSocketAddress http = server.httpAddress().orElseThrow();
            for (String page : List.of("GET /", "GET /cluster", "GET /status", "GET /metrics")) {
                Map.of("localhost:8101", 200, "127.0.0.1", 200, "evil.example", 403, "127.0.0.1.evil.example", 403)
                        .forEach((host, expected) ->
                                assertEquals(expected, status(connect(http), page, host), page + " " + host));
            }
        }
    }

    @Test
    void aWebPageCannotSendJson() throws IOException {
        try (Server server = Server.start(config()).found()) {
            Await.until("it leads", () -> server.status().leads());
            InetSocketAddress etcd = server.etcdAddress().orElseThrow();
            String request = "POST /v3/maintenance/status";
            assertEquals(200, status(connect(etcd), request, "localhost"));
            assertEquals(403, status(connect(etcd), request, "localhost\r\nOrigin: https://evil.example"));
        }
    }

    private static Socket connect(InetSocketAddress address) {
        try {
            return new Socket(address.getAddress(), address.getPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Java's clients of HTTP do not let us choose the host. */
    private static int status(Socket socket, String request, String host) {
        try (socket) {
            socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
            return Integer.parseInt(new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8)
                    .substring("HTTP/1.1 ".length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
