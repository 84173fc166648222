package dev.quorate.server.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.server.net.Addresses;
import dev.quorate.server.service.OneServer;
import dev.quorate.server.service.ServerView.Member;
import dev.quorate.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.QuorumPeer.LearnerType;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives {@code /zookeeper/config} to its readers: ZooKeeper's own parser, and the request {@code reconfig}. */
@Tag("long")
class ConfigurationTest {
    private static final int TIMEOUT_MILLIS = 30_000;

    /** The user "super" with the password "test". */
    private static final String SUPERUSER = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    private final LocalService service = new LocalService();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private volatile Member member;
    private ClientPort port;
    private ZooKeeperAdmin client;

    private void start(String id, String peers, String clients, boolean isLearner) throws IOException {
        InetAddress host = InetAddress.getByName(clients);
        assumeTrue(NetworkInterface.getByInetAddress(host) != null, "this machine has no address " + clients);
        member = new Member(id, peers, Optional.empty(), isLearner);
        OneServer view = new OneServer() {
            @Override
            public String id() {
                return id;
            }

            @Override
            public List<Member> members() {
                return List.of(member);
            }

            @Override
            public CompletableFuture<?> change(Set<String> joining, Set<String> leaving) {
                joining.forEach(name -> changes.add("join " + name));
                leaving.forEach(name -> changes.add("remove " + name));
                member = new Member(id, peers, Optional.empty(), member.isLearner() && !joining.contains(id));
                return leaving.isEmpty() ? CompletableFuture.completedFuture(true) : super.change(joining, leaving);
            }
        };
        port = ClientPort.open(
                ClientPort.Config.of(new InetSocketAddress(host, 0), Optional.empty(), Optional.of(SUPERUSER)),
                service,
                view,
                Optional.empty());
        Await.until("the server admits clients", port.frontEnd::isAdmitting);
        client = new ZooKeeperAdmin(Addresses.text(port.address()), TIMEOUT_MILLIS, event -> {});
        client.addAuthInfo("digest", "super:test".getBytes(UTF_8));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (client != null) {
            client.close();
            port.close();
        }
        service.close();
    }

    private static QuorumMaj parse(byte[] configuration) throws IOException, ConfigException {
        Properties lines = new Properties();
        lines.load(new ByteArrayInputStream(configuration));
        return new QuorumMaj(lines);
    }

    private static QuorumServer onlyServer(QuorumMaj configuration) {
        assertEquals(1, configuration.getAllMembers().size());
        return configuration.getAllMembers().values().iterator().next();
    }

    @ParameterizedTest
    @CsvSource({
        "1,                    127.0.0.1:7101,  127.0.0.1, false",
        "0,                    localhost:65535, localhost, false",
        "4,                    [::1]:1,         ::1,       false",
        "5,                    127.0.0.1:7101,  127.0.0.1, true",
        "east-1.b,             127.0.0.1:7101,  127.0.0.1, false",
        "007,                  [::1]:7101,      localhost, true",
        "99999999999999999999, 127.0.0.1:7101,  127.0.0.1, false"
    })
    void zooKeeperReadsWhatAServerPublishes(String id, String peers, String clients, boolean isLearner)
            throws Exception {
        start(id, peers, clients, isLearner);
        byte[] published = client.getConfig(false, null);
        QuorumMaj configuration = parse(published);
        QuorumServer server = onlyServer(configuration);
        InetSocketAddress expected = Addresses.parse(peers);
        assertEquals(new InetSocketAddress(expected.getHostString(), expected.getPort()), server.addr.getOne());
        assertEquals(port.address(), server.clientAddr);
        assertEquals(isLearner ? LearnerType.OBSERVER : LearnerType.PARTICIPANT, server.type);

        // Nothing changes if a client sends it back, unchanged or parsed as by zkCli's reconfig -file.
        for (String same : List.of(new String(published, UTF_8), configuration.toString())) {
            byte[] answer = client.reconfigure(null, null, same, configuration.getVersion(), new Stat());
            assertEquals(server, onlyServer(parse(answer)));
        }
        assertEquals(List.of(), changes);

        assertThrows(
                KeeperException.UnimplementedException.class,
                () -> client.reconfigure("server.9=127.0.0.1:1:2", String.valueOf(server.id), null, -1, new Stat()));
        assertEquals(List.of("join 9", "remove " + id), changes);
    }

    @Test
    void anObserverBecomesAParticipantButNotTheOtherWayRound() throws Exception {
        start("1", "127.0.0.1:7101", "127.0.0.1", true);
        String observer = "server.1=" + onlyServer(parse(client.getConfig(false, null)));
        byte[] answer = client.reconfigure(null, null, observer.replace("observer", "participant"), -1, new Stat());
        assertEquals(LearnerType.PARTICIPANT, onlyServer(parse(answer)).type);
        assertThrows(
                KeeperException.UnimplementedException.class,
                () -> client.reconfigure(null, null, observer, -1, new Stat()));
        assertEquals(List.of("join 1"), changes);
    }
}
