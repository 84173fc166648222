package dev.quorate.server.peers;

import static dev.quorate.server.peers.Nodes.N1;
import static dev.quorate.server.peers.Nodes.N2;
import static dev.quorate.server.peers.Nodes.N3;
import static dev.quorate.server.peers.Nodes.anyPort;
import static dev.quorate.server.peers.Nodes.bytes;
import static dev.quorate.server.peers.Nodes.config;
import static dev.quorate.server.peers.Nodes.nowhere;
import static dev.quorate.server.peers.Nodes.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.net.Printable;
import dev.quorate.server.net.Tls;
import dev.quorate.server.net.TlsContext;
import dev.quorate.server.peers.TestAuthority.Purpose;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutual TLS: which certificates are accepted, and what both sides log if one is not. */
@Tag("long")
class TlsTest {
    @TempDir
    private static Path ours;

    @TempDir
    private static Path theirs;

    private final Recorder one = new Recorder();
    private final Recorder two = new Recorder();

    @BeforeAll
    static void makeCertificates() throws Exception {
        TestAuthority authority = new TestAuthority(ours);
        authority.issue("1", Purpose.NODE);
        authority.issue("2", Purpose.NODE);
        authority.issue(ours, "3", Purpose.NODE, -1);
        authority.issue("client", Purpose.CLIENT);
        authority.issue(ours, "old-client", Purpose.CLIENT, -1);
        TestAuthority foreign = new TestAuthority(theirs);
        foreign.issue("1", Purpose.NODE);
        foreign.issue("client", Purpose.CLIENT);
        Path poser = Files.createDirectory(ours.resolve("poser"));
        Files.copy(ours.resolve("ca.pem"), poser.resolve("ca.pem"));
        // A client's certificate with the name of a node.
        authority.issue(poser, "1", Purpose.CLIENT, 10);
    }

    @Test
    void peersAndClientsOfOneAuthorityTalk() throws IOException {
        try (Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Transport n1 = open(N1, n2.address(), tls(ours, "1"), one);
                Connector connector = connector(tls(ours, "client"))) {
            one.awaitEvent("connected 2", 1);
            n1.send(N2, bytes("secret"));
            n1.flush();
            assertEquals("1:secret", two.next());
            assertEquals("long " + "x".repeat(100_000), echo(connector, n2, "long " + "x".repeat(100_000)));
        }
    }

    @Test
    void aClientMayUseANodesCertificate() throws IOException {
        try (Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Connector connector = connector(tls(ours, "1"))) {
            assertEquals("hello", echo(connector, n2, "hello"));
        }
    }

    @Test
    void anExpiredCertificateIsRefusedByTheAcceptingNode() throws IOException {
        try (Logs logs = new Logs();
                Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Transport n3 = open(N3, n2.address(), tls(ours, "3"), one)) {
            logs.awaitLine("3.pem: this certificate expired on ");
            logs.awaitLine("handshake with 127.0.0.1:");
            logs.awaitLine("failed: TLS: the other side's certificate has expired");
            logs.awaitLine("could not connect to node 2 at " + Printable.address(n2.address())
                    + ": TLS: the other side rejected this side's certificate, which expired on ");
            assertFalse(n3.isConnected(N2));
        }
    }

    @Test
    void anExpiredCertificateIsRefusedByTheConnectingNode() throws IOException {
        try (Logs logs = new Logs();
                Transport n3 = Nodes.open(with(config(N3, anyPort(), Map.of(N1, nowhere())), tls(ours, "3")), two);
                Transport n1 = Nodes.open(with(config(N1, anyPort(), Map.of(N3, n3.address())), tls(ours, "1")), one)) {
            logs.awaitLine("could not connect to node 3 at " + Printable.address(n3.address())
                    + ": TLS: the other side's certificate has expired");
            logs.awaitLine("failed: TLS: the other side rejected this side's certificate, which expired on ");
            assertFalse(n1.isConnected(N3));
        }
    }

    @Test
    void aPeerOfAnotherAuthorityIsRefused() throws IOException {
        try (Logs logs = new Logs();
                Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Transport n1 = open(N1, n2.address(), mixed(ours, theirs, "1"), one)) {
            logs.awaitLine("failed: TLS: the other side's certificate was issued by another authority");
            logs.awaitLine("could not connect to node 2 at " + Printable.address(n2.address())
                    + ": TLS: the other side rejected this side's certificate");
            assertFalse(n1.isConnected(N2));
        }
    }

    @Test
    void aPeerThatTrustsAnotherAuthorityDoesNotConnect() throws IOException {
        try (Logs logs = new Logs();
                Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Transport n1 = open(N1, n2.address(), tls(theirs, "1"), one)) {
            logs.awaitLine("could not connect to node 2 at " + Printable.address(n2.address())
                    + ": TLS: the other side's certificate was issued by another authority");
            logs.awaitLine("failed: TLS: the other side rejected this side's certificate");
            assertFalse(n1.isConnected(N2));
        }
    }

    @Test
    void aPeerCannotPoseAsAnother() throws IOException {
        assertPoserIsRefused(tls(ours, "2"), "a node's certificate for 2, localhost");
    }

    @Test
    void aClientWithTheNameOfANodeIsStillAClient() throws IOException {
        assertPoserIsRefused(mixed(ours, ours.resolve("poser"), "1"), "a client's certificate for 1");
        try (Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Connector connector = connector(mixed(ours, ours.resolve("poser"), "1"))) {
            assertEquals("a client's payload", echo(connector, n2, "a client's payload"));
        }
    }

    /** The owner of the certificate claims to be node 1. Our own transport would refuse to start with it. */
    private void assertPoserIsRefused(Tls certificate, String owner) throws IOException {
        try (Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                RawTls poser = new RawTls(n2.address(), new TlsContext(certificate, Optional.empty()))) {
            Refusal refusal = poser.hello(Nodes.hello("1", "2", 7));
            assertEquals(Refusal.Reason.CERTIFICATE, refusal.reason());
            assertEquals("node '1' has the wrong certificate: " + owner, refusal.text());
        }
    }

    @Test
    void aNodeDoesNotTalkToTheWrongPeer() throws IOException {
        try (Logs logs = new Logs();
                Transport n2 = open(N2, nowhere(), tls(ours, "2"), two);
                Transport n1 = Nodes.open(with(config(N1, anyPort(), Map.of(N3, n2.address())), tls(ours, "1")), one)) {
            logs.awaitLine("could not connect to node 3 at " + Printable.address(n2.address())
                    + ": node '3' has the wrong certificate: a node's certificate for 2, localhost");
            assertFalse(n1.isConnected(N3));
        }
    }

    @Test
    void clientsWithoutAValidCertificateAreRefused() throws IOException {
        try (Transport n2 = open(N2, nowhere(), tls(ours, "2"), two)) {
            assertClientFails(
                    n2, Optional.of(tls(ours, "old-client")), "rejected this side's certificate, which expired on ");
            assertClientFails(n2, Optional.of(mixed(ours, theirs, "client")), "rejected this side's certificate");
            assertClientFails(n2, Optional.of(tls(theirs, "client")), "was issued by another authority");
            assertClientFails(n2, Optional.empty(), "perhaps it requires TLS");
            Await.until("each was counted", () -> n2.statistics().refused.sum() == 4);
        }
        try (Transport plain = Nodes.open(config(N2, anyPort(), Map.of()), two)) {
            assertClientFails(plain, Optional.of(tls(ours, "client")), "the other side does not speak TLS");
        }
    }

    @Test
    void unusableFilesAreReportedInOneMessage() throws IOException {
        Path broken = Files.writeString(
                ours.resolve("broken"), "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----");
        assertDoesNotOpen(new Tls(ours.resolve("none.pem"), pem("1"), key("1")), "none.pem: cannot be read: ");
        assertDoesNotOpen(new Tls(broken, pem("1"), key("1")), "broken: contains no certificate");
        assertDoesNotOpen(new Tls(pem("ca"), pem("1"), broken), "broken: contains no private key that can be read");
        assertDoesNotOpen(new Tls(pem("ca"), pem("1"), pem("1")), "1.pem: contains no private key that can be read");
        assertDoesNotOpen(new Tls(pem("ca"), pem("1"), key("2")), "2.key: not the key of the certificate ");
        assertDoesNotOpen(tls(ours, "2"), "2.pem: expected the certificate of node 1, found a node's");
        assertDoesNotOpen(tls(ours, "client"), "client.pem: expected the certificate of node 1, found a client's");
    }

    private void assertDoesNotOpen(Tls tls, String message) {
        IOException failure = assertThrows(
                IOException.class,
                () -> Transport.open(with(config(N1, anyPort(), Map.of()), tls), one, Nodes.ECHO::adopt)
                        .close());
        assertTrue(failure.getMessage().contains(message), failure.getMessage());
    }

    @Tag("full")
    @Test
    void renewedFilesAreUsedWithoutARestart(@TempDir Path mine, @TempDir Path next) throws Exception {
        TestAuthority old = new TestAuthority(mine);
        old.issue("1", Purpose.NODE);
        old.issue("2", Purpose.NODE);
        old.issue("client", Purpose.CLIENT);
        TestAuthority young = new TestAuthority(next);
        young.issue("2", Purpose.NODE);
        young.issue("client", Purpose.CLIENT);
        try (Logs logs = new Logs();
                Transport n2 = open(N2, nowhere(), tls(mine, "2"), two);
                Transport n1 = open(N1, n2.address(), tls(mine, "1"), one);
                Connector before = new Connector(Map.of(), Optional.of(tls(mine, "client")))) {
            one.awaitEvent("connected 2", 1);

            Files.writeString(TestAuthority.certificate(mine, "2"), "no certificate");
            logs.awaitLine("kept the old certificate, which expires on ");
            logs.awaitLine("2.pem: contains no certificate");
            assertEquals("hello", echo(before, n2, "hello"));

            // The key comes last. Until then, certificate and key do not belong together.
            for (String name : new String[] {"ca.pem", "2.pem", "2.key"}) {
                Files.copy(next.resolve(name), mine.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
            logs.awaitLine("2.pem: was renewed; new connections use it; it expires on ");
            assertClientFails(n2, Optional.of(mixed(next, mine, "client")), "rejected this side's certificate");
            try (Connector after = connector(tls(next, "client"))) {
                assertEquals("hello", echo(after, n2, "hello"));
            }
            n1.send(N2, bytes("still open"));
            n1.flush();
            assertEquals("1:still open", two.next());
            one.awaitEvent("connected 2", 1);
        }
    }

    private static void assertClientFails(Transport node, Optional<Tls> tls, String message) throws IOException {
        try (Connector connector = new Connector(Map.of(), tls)) {
            CompletionException failure =
                    assertThrows(CompletionException.class, () -> Nodes.ask(connector, node, bytes("hello")));
            assertTrue(
                    failure.getCause().getMessage().contains(message),
                    failure.getCause().getMessage());
        }
    }

    private static String echo(Connector connector, Transport node, String text) {
        return new String(Nodes.ask(connector, node, bytes(text)), StandardCharsets.UTF_8);
    }

    private static Transport open(NodeId self, InetSocketAddress other, Tls tls, Recorder recorder) {
        NodeId peer = self.equals(N2) ? N1 : N2;
        return Nodes.open(
                with(
                        with(
                                config(
                                        self,
                                        anyPort(),
                                        self.equals(N2) ? Map.of(N1, other, N3, nowhere()) : Map.of(peer, other)),
                                tls),
                        TransportLimits.DEFAULT),
                recorder);
    }

    private static Connector connector(Tls tls) throws IOException {
        return new Connector(Map.of(), Optional.of(tls));
    }

    private static Tls tls(Path folder, String name) {
        return mixed(folder, folder, name);
    }

    /** Trusts one authority, but has a certificate from another. */
    private static Tls mixed(Path authority, Path own, String name) {
        return new Tls(
                TestAuthority.certificate(authority, "ca"),
                TestAuthority.certificate(own, name),
                TestAuthority.key(own, name));
    }

    private static Path pem(String name) {
        return TestAuthority.certificate(ours, name);
    }

    private static Path key(String name) {
        return TestAuthority.key(ours, name);
    }
}
