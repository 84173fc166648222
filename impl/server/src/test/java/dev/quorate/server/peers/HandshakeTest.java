package dev.quorate.server.peers;

import static dev.quorate.server.peers.Nodes.N1;
import static dev.quorate.server.peers.Nodes.N2;
import static dev.quorate.server.peers.Nodes.N3;
import static dev.quorate.server.peers.Nodes.anyPort;
import static dev.quorate.server.peers.Nodes.config;
import static dev.quorate.server.peers.Nodes.hello;
import static dev.quorate.server.peers.Nodes.nowhere;
import static dev.quorate.server.peers.Nodes.with;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.net.Printable;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Which connections are accepted, and what the others are told. Each test connects to node 2, which knows the nodes 1
 * and 3.
 */
class HandshakeTest {
    private final Recorder two = new Recorder();
    private Transport node;

    @BeforeEach
    void open() {
        node = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere(), N3, nowhere())), two);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aPeerLearnsWhichNodeAnswered() throws IOException {
        try (Raw peer = new Raw(node.address())) {
            assertEquals(N2, peer.send(hello("1", "2", 7).frame()).welcome().node());
        }
    }

    @Test
    void anotherProgramIsRefused() throws IOException {
        byte[] other = hello("1", "2", 7).frame().payload();
        other[0]++;
        assertRefused(new Frame(FrameType.HELLO, other), Refusal.Reason.NOT_QUORATE, "the Quorate protocol");
        assertRefused(new Frame(FrameType.HELLO, new byte[3]), Refusal.Reason.NOT_QUORATE, "the Quorate protocol");
    }

    @Test
    void anotherVersionIsRefused() throws IOException {
        byte[] later = hello("1", "2", 7).frame().payload();
        later[5]++;
        assertRefused(
                new Frame(FrameType.HELLO, later),
                Refusal.Reason.VERSION,
                "expected frames of version 14, found version 15");
    }

    @Test
    void anotherClusterIsRefused() throws IOException {
        assertRefused(
                new Hello("prod", "raft", "1", "2", 7, 1000, Introduction.NONE),
                Refusal.Reason.CLUSTER,
                "expected cluster 'prod', but the node belongs to 'test'");
    }

    @Test
    void anotherProtocolIsRefused() throws IOException {
        assertRefused(
                new Hello("test", "zab", "1", "2", 7, 1000, Introduction.NONE),
                Refusal.Reason.PROTOCOL,
                "expected protocol 'zab', but the node runs 'raft'");
        assertRefused(
                new Hello("test", "", "1", "2", 7, 1000, Introduction.NONE), Refusal.Reason.PROTOCOL, "protocol ''");
    }

    @Test
    void aConnectionForAnotherNodeIsRefused() throws IOException {
        assertRefused(
                hello("1", "3", 7),
                Refusal.Reason.WRONG_NODE,
                "expected node '3', but this is the address of node '2'");
        assertRefused(hello("1", "", 7), Refusal.Reason.WRONG_NODE, "expected node ''");
    }

    @Test
    void aPeerWithThisNodesIdIsRefused() throws IOException {
        assertRefused(hello("2", "2", 7), Refusal.Reason.OWN_ID, "two nodes have the id '2'");
    }

    @Test
    void anUnknownPeerIsRefused() throws IOException {
        assertRefused(hello("4", "2", 7), Refusal.Reason.UNKNOWN_PEER, "unknown node '4'; expected one of [1, 3]");
        assertRefused(hello("", "2", 7), Refusal.Reason.UNKNOWN_PEER, "unknown node ''");
    }

    @Test
    void malformedHellosAreRefused() throws IOException {
        assertRefused(new Frame(FrameType.DATA, new byte[10]), Refusal.Reason.MALFORMED, "a HELLO frame, found DATA");
        byte[] whole = hello("1", "2", 7).frame().payload();
        for (int length = 7; length < whole.length; length++) {
            byte[] cut = java.util.Arrays.copyOf(whole, length);
            assertRefused(new Frame(FrameType.HELLO, cut), Refusal.Reason.MALFORMED, "");
        }
        byte[] longer = java.util.Arrays.copyOf(whole, whole.length + 1);
        assertRefused(new Frame(FrameType.HELLO, longer), Refusal.Reason.MALFORMED, "wrong length");
        byte[] kind = whole.clone();
        kind[6] = 9;
        assertRefused(new Frame(FrameType.HELLO, kind), Refusal.Reason.MALFORMED, "unknown kind of connection: 9");
        assertRefused(new byte[] {0, 0, 0, 1, 77}, Refusal.Reason.MALFORMED, "unknown frame type 77");
        assertRefused(new byte[] {0, 0, 0, 0, 0}, Refusal.Reason.TOO_LARGE, "invalid frame length 0");
        assertRefused(new byte[] {-1, -1, -1, -1, 4}, Refusal.Reason.TOO_LARGE, "invalid frame length 4294967295");
    }

    @Test
    void framesInTheHandshakeAreShort() throws IOException {
        assertRefused(new byte[] {0, 0, 5, 2, 1}, Refusal.Reason.TOO_LARGE, "length 1282: expected 1 to 1281 bytes");
        assertRefused(
                "GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII), Refusal.Reason.TOO_LARGE, "frame length");
    }

    @Test
    void tlsOnAPlainPortIsRecognized() throws IOException {
        assertRefused(new byte[] {0x16, 3, 1, 2, 0, 1}, Refusal.Reason.TOO_LARGE, "looks like TLS");
    }

    @Test
    void aSilentConnectionIsRefusedInTime() throws IOException {
        TransportLimits impatient = Nodes.times(Duration.ofMillis(100), Duration.ofSeconds(1), Duration.ofSeconds(5));
        try (Transport quick = Nodes.open(with(config(N2, anyPort(), Map.of()), impatient), two);
                Raw silent = new Raw(quick.address())) {
            silent.send(new byte[] {0, 0});
            assertEquals(Refusal.Reason.TOO_SLOW, silent.refusal().reason());
            silent.awaitEnd();
        }
    }

    @Test
    void theOldestHandshakeMakesRoom() throws IOException {
        TransportLimits few =
                Nodes.limits(1 << 20, 5, Duration.ofMinutes(5), Duration.ofSeconds(1), Duration.ofSeconds(5));
        List<Raw> open = new ArrayList<>();
        try (Transport small = Nodes.open(with(config(N2, anyPort(), Map.of()), few), two)) {
            for (int i = 0; i < 5; i++) {
                open.add(new Raw(small.address()));
            }
            Await.until(
                    "five are in the handshake",
                    () -> small.statistics().handshakes.size() == 5);
            open.add(new Raw(small.address()));
            open.get(0).awaitEnd();
            assertEquals(5, small.statistics().handshakes.size());
        } finally {
            for (Raw raw : open) {
                raw.close();
            }
        }
    }

    @Test
    void aRefusalIsLoggedOnceAndTheNodeKeepsTrying() {
        try (Logs logs = new Logs()) {
            Transport.Config stranger = new Transport.Config(
                    "prod",
                    "raft",
                    N1,
                    anyPort(),
                    Map.of(N2, node.address()),
                    Optional.empty(),
                    TransportLimits.DEFAULT);
            try (Transport one = Nodes.open(stranger, new Recorder())) {
                Await.until("four attempts", () -> node.statistics().refused.sum() >= 4);
                assertEquals(
                        1,
                        logs.lines("could not connect to node 2 at " + Printable.address(node.address())
                                + ": expected cluster 'prod', but the node belongs to 'test'; will keep trying"),
                        logs::text);
                assertEquals(0, one.statistics().sent.sum());
            }
            assertTrue(logs.lines("refused a connection from 127.0.0.1:") >= 4, logs::text);
        }
    }

    @Test
    void aWelcomeFromTheWrongNodeIsNotAccepted() throws IOException {
        try (java.net.ServerSocket other = new java.net.ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress());
                Logs logs = new Logs();
                Transport one = Nodes.open(
                        config(N1, anyPort(), Map.of(N2, (InetSocketAddress) other.getLocalSocketAddress())),
                        new Recorder());
                Raw answer = new Raw(other.accept())) {
            answer.read();
            answer.send(new Welcome(N3, 1000, Introduction.NONE).frame());
            logs.awaitLine("expected node '2', but this is the address of node '3'");
            answer.awaitEnd();
            assertEquals(0, one.statistics().sent.sum());
        }
    }

    private void assertRefused(Hello hello, Refusal.Reason reason, String text) throws IOException {
        assertRefused(hello.frame(), reason, text);
    }

    private void assertRefused(Frame frame, Refusal.Reason reason, String text) throws IOException {
        try (Raw dialler = new Raw(node.address())) {
            dialler.send(frame);
            assertRefused(dialler, reason, text);
        }
    }

    private void assertRefused(byte[] bytes, Refusal.Reason reason, String text) throws IOException {
        try (Raw dialler = new Raw(node.address())) {
            dialler.send(bytes);
            assertRefused(dialler, reason, text);
        }
    }

    private static void assertRefused(Raw dialler, Refusal.Reason reason, String text) throws IOException {
        Refusal refusal = dialler.refusal();
        assertEquals(reason, refusal.reason(), refusal.text());
        assertTrue(refusal.text().contains(text), () -> "expected \"" + text + "\" in: " + refusal.text());
    }
}
