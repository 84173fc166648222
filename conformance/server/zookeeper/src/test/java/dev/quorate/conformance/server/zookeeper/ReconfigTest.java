package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.Configs;
import dev.quorate.server.Server;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.net.Tls;
import dev.quorate.server.peers.TestAuthority;
import dev.quorate.server.peers.TestAuthority.Purpose;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the servers of a cluster with ZooKeeper's own client. */
@Tag("full")
@SuppressWarnings("try") // Closing a client may be interrupted.
class ReconfigTest {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final long ANY_VERSION = -1;

    /** The user "super" with the password "test". */
    private static final String SUPERUSER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    @TempDir
    Path folder;

    private final Map<Integer, InetSocketAddress> peers = new TreeMap<>();
    private final Map<Integer, InetSocketAddress> clients = new TreeMap<>();
    private final Map<Integer, Server> servers = new TreeMap<>();
    private boolean isSecure = true;

    @BeforeEach
    void createCertificates() throws Exception {
        TestAuthority authority = new TestAuthority(folder);
        // Without a name, so that the configuration contains the number.
        InetAddress here = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        List<Integer> ports = Ports.free(2 * 4);
        for (int id = 1; id <= 4; id++) {
            authority.issue(String.valueOf(id), Purpose.NODE);
            peers.put(id, new InetSocketAddress(here, ports.get(id - 1)));
            clients.put(id, new InetSocketAddress(here, ports.get(4 + id - 1)));
        }
        authority.issue("client", Purpose.CLIENT);
        Files.writeString(
                folder.resolve("key-and-certificate.pem"),
                Files.readString(TestAuthority.key(folder, "client"))
                        + Files.readString(TestAuthority.certificate(folder, "client")));
    }

    @AfterEach
    void stop() {
        servers.values().forEach(Server::close);
    }

    /** Starts a server that knows the servers up to a number. */
    private void start(int id, int known, String protocol) {
        Tls tls = new Tls(
                TestAuthority.certificate(folder, "ca"),
                TestAuthority.certificate(folder, String.valueOf(id)),
                TestAuthority.key(folder, String.valueOf(id)));
        Map<NodeId, InetSocketAddress> members = IntStream.rangeClosed(1, known)
                .boxed()
                .collect(Collectors.toMap(each -> new NodeId(String.valueOf(each)), peers::get));
        ServerConfig config = ServerConfig.of(
                        new NodeId(String.valueOf(id)), members, folder.resolve("data-" + id), protocol, peers.get(id))
                .withZooKeeper(ClientPort.Config.of(
                        clients.get(id), Optional.of(tls).filter(files -> isSecure), Optional.of(SUPERUSER)));
        servers.put(
                id,
                Server.start(isSecure ? Configs.withTls(config, tls) : config).found());
    }

    /** What ZooKeeper's client needs for TLS. */
    private ZKClientConfig secure() {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.keyStore.type", "PEM");
        config.setProperty(
                "zookeeper.ssl.keyStore.location",
                folder.resolve("key-and-certificate.pem").toString());
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        config.setProperty(
                "zookeeper.ssl.trustStore.location",
                TestAuthority.certificate(folder, "ca").toString());
        return config;
    }

    private ZooKeeperAdmin connect(int server) throws IOException, InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeperAdmin client = new ZooKeeperAdmin(
                "127.0.0.1:" + clients.get(server).getPort(),
                TIMEOUT_MILLIS,
                event -> connected.countDown(),
                isSecure ? secure() : new ZKClientConfig());
        assertTrue(connected.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS), "the client cannot connect");
        return client;
    }

    /** As ZooKeeper's configuration describes a server. */
    private String line(int id) {
        return "server." + id + "=127.0.0.1:" + peers.get(id).getPort() + ":0:participant;127.0.0.1:"
                + clients.get(id).getPort();
    }

    /** Returns the new configuration, as ZooKeeper's own parser has understood it. */
    private static String reconfigure(ZooKeeperAdmin client, String joining, String leaving, String members)
            throws Exception {
        return parse(client.reconfigure(joining, leaving, members, ANY_VERSION, new Stat()))
                .toString();
    }

    /** A server sends its clients away during an election of more than two seconds. */
    private void awaitLeaderOtherThan(int former, int asked) {
        Await.until(
                "another one leads",
                () -> servers.get(asked)
                        .status()
                        .leader()
                        .filter(leader -> !leader.equals(new NodeId(String.valueOf(former))))
                        .isPresent());
    }

    private static QuorumMaj parse(byte[] configuration) throws Exception {
        Properties lines = new Properties();
        lines.load(new ByteArrayInputStream(configuration));
        return new QuorumMaj(lines);
    }

    @Test
    void aServerIsAddedAndAnotherOneRemoved() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, 3, "raft");
        }
        try (ZooKeeperAdmin client = connect(2)) {
            client.create("/kept", new byte[] {1}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            // The connection has proved both already.
            client.addAuthInfo("ip", new byte[0]);
            client.addAuthInfo("x509", new byte[0]);
            assertThrows(KeeperException.NoAuthException.class, () -> reconfigure(client, line(4), null, null));
            assertThrows(
                    KeeperException.BadArgumentsException.class,
                    () -> reconfigure(client, null, "9,".repeat(500_000), null));
            client.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
            assertThrows(KeeperException.BadArgumentsException.class, () -> reconfigure(client, "4", null, null));
            assertThrows(KeeperException.BadArgumentsException.class, () -> reconfigure(client, line(4), "", ""));
            assertThrows(KeeperException.BadArgumentsException.class, () -> reconfigure(client, null, "1,2,3", null));
            assertThrows(
                    KeeperException.BadVersionException.class,
                    () -> client.reconfigure(line(4), null, null, Long.MAX_VALUE, new Stat()));
            assertThrows(KeeperException.NewConfigNoQuorum.class, () -> reconfigure(client, line(4), null, null));
            assertOrderBehindReconfig(client);
            start(4, 4, "raft");
            String four = reconfigure(client, line(4), null, null);
            assertEquals(
                    4, four.lines().filter(line -> line.startsWith("server.")).count(), four);
            assertTrue(four.contains(line(4)), four);
            try {
                String three = reconfigure(client, null, null, line(2) + "," + line(3) + "," + line(4));
                assertFalse(three.contains("server.1="), three);
            } catch (KeeperException.ConnectionLossException e) {
                // Server 1 may have led.
                awaitLeaderOtherThan(1, 4);
            }
            Await.until("server 1 knows", () -> servers.get(1).trouble().contains("was removed"));
        }
        servers.remove(1).close();
        try (ZooKeeperAdmin client = connect(4)) {
            assertEquals(1, client.getData("/kept", false, null).length);
        }
    }

    @Test
    void ofTwoChangesThatExpectTheSameVersionOnlyOneSucceeds() throws Exception {
        isSecure = false;
        for (int id = 1; id <= 4; id++) {
            start(id, 4, "raft");
        }

        try (ZooKeeperAdmin first = connect(1);
                ZooKeeperAdmin second = connect(2)) {
            List<ZooKeeperAdmin> both = List.of(first, second);
            both.forEach(client -> client.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8)));
            Await.until(
                    "all four are listed",
                    () -> both.stream()
                            .allMatch(client ->
                                    configuration(client).getAllMembers().size() == 4));
            long version = configuration(first).getVersion();
            BlockingQueue<Code> codes = new LinkedBlockingQueue<>();
            DataCallback answered = (code, path, context, data, stat) -> codes.add(Code.get(code));
            first.reconfigure(null, "3", null, version, answered, null);
            second.reconfigure(null, "4", null, version, answered, null);
            List<Code> answers = List.of(codes.take(), codes.take());
            // If the leader is removed, the winner may lose its connection.
            assertTrue(answers.contains(Code.OK) || answers.contains(Code.CONNECTIONLOSS), answers::toString);
            assertEquals(
                    1,
                    answers.stream()
                            .filter(List.of(Code.BADVERSION, Code.RECONFIGINPROGRESS)::contains)
                            .count(),
                    answers::toString);
        }
    }

    private void assertOrderBehindReconfig(ZooKeeperAdmin client) throws Exception {
        BlockingQueue<Code> read = new LinkedBlockingQueue<>();
        client.reconfigure(line(4), null, null, ANY_VERSION, (code, path, context, data, stat) -> {}, null);
        client.exists("/later", false, (code, path, context, stat) -> read.add(Code.get(code)), null);
        client.create("/later", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertEquals(Code.NONODE, read.take());
    }

    private static QuorumMaj configuration(ZooKeeperAdmin client) {
        return assertDoesNotThrow(() -> parse(client.getConfig(false, null)));
    }

    /** The server that passes the request on has neither a certificate nor the password. It removes itself, too. */
    @Test
    void withoutTlsServersKnowEachOtherByTheirFolders() throws Exception {
        isSecure = false;
        for (int id = 1; id <= 4; id++) {
            start(id, 4, "raft");
        }
        try (ZooKeeperAdmin leaving = connect(1)) {
            leaving.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
            // Its server may be cut off before it can answer.
            leaving.reconfigure(null, "1,2", null, ANY_VERSION, (code, path, context, data, stat) -> {}, null);
            Await.until(
                    "both are removed",
                    () -> servers.get(4).connected().equals(List.of(new NodeId("3")))
                            && servers.get(2).trouble().contains("was removed")
                            && servers.get(1).trouble().contains("was removed"));
        }
    }

    @Test
    void aServerWithoutItsDataIsReplaced() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id, 3, "zab");
        }
        try (ZooKeeperAdmin client = connect(1)) {
            client.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
            client.create("/kept", new byte[] {1}, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            assertThrows(KeeperException.UnimplementedException.class, () -> reconfigure(client, null, "3", null));
        }
        servers.remove(3).close();
        Files.move(folder.resolve("data-3"), folder.resolve("lost"));
        start(3, 3, "zab");
        // Server 3 may have led.
        awaitLeaderOtherThan(3, 1);
        try (ZooKeeperAdmin client = connect(1)) {
            client.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
            reconfigure(client, line(3), null, null);
        }
        try (ZooKeeperAdmin client = connect(3)) {
            assertEquals(1, client.getData("/kept", false, null).length);
        }
    }
}
