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
import dev.quorate.testing.Await;
import dev.quorate.testing.Proxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which payloads arrive at a peer, which are lost, and that both are counted. */
class TransportTest {
    private final Recorder one = new Recorder();
    private final Recorder two = new Recorder();

    @Test
    void whatIsSentArrivesInOrder() {
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), two);
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            for (int i = 0; i < 20_000; i++) {
                assertTrue(n1.send(N2, bytes("message " + i)));
                if (i % 100 == 99) {
                    n1.flush();
                }
            }
            for (int i = 0; i < 20_000; i++) {
                assertEquals("1:message " + i, two.next());
            }
            assertEquals(20_000, n1.statistics().sent.sum());
            assertEquals(20_000, n2.statistics().received.sum());
        }
    }

    @Test
    void aStrangerTakesNoTimeFromThePeers() throws IOException {
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> mayLeave = new CompletableFuture<>();
        try (Transport n2 = Transport.open(config(N2, anyPort(), Map.of(N1, nowhere())), two, slow -> {
                    entered.complete(true);
                    mayLeave.join();
                });
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            try (Socket stranger =
                    new Socket(n2.address().getAddress(), n2.address().getPort())) {
                stranger.getOutputStream().write(bytes("PRI "));
                Await.until("the stranger occupies a thread", entered::isDone);
                assertTrue(n1.send(N2, bytes("heartbeat")));
                n1.flush();
                assertEquals("1:heartbeat", two.next());
            } finally {
                mayLeave.complete(true);
            }
        }
    }

    @Test
    void aRefusedNodeNeverReachesTheLoopWhoeverDials() {
        Set<Thread> readers = ConcurrentHashMap.newKeySet();
        Set<NodeId> refused = ConcurrentHashMap.newKeySet();
        Recorder strict = new Recorder() {
            @Override
            public Optional<Refusal> introduced(NodeId node, Introduction introduction) {
                readers.add(Thread.currentThread());
                refused.add(node);
                return Optional.of(new Refusal(Refusal.Reason.FOLDER, "removed"));
            }
        };
        try (Transport n3 = Nodes.open(config(N3, anyPort(), Map.of(N2, nowhere())), one);
                Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N3, n3.address())), strict);
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), two)) {
            Await.until("both were refused", () -> refused.size() == 2 && !n1.isConnected(N2));
            assertTrue(readers.stream().noneMatch(n2.thread()::inEventLoop));
        }
    }

    @Test
    void aLinkDialsAgainIfItsConnectionEndsRightAfterTheWelcome() throws IOException {
        try (ServerSocket peer = new ServerSocket(0, 1, anyPort().getAddress());
                Transport n1 = Nodes.open(
                        config(N1, anyPort(), Map.of(N2, Transport.Config.local(peer.getLocalPort()))), one)) {
            peer.setSoTimeout(10_000);
            for (int i = 0; i < 8; i++) {
                try (Raw connection = new Raw(peer.accept())) {
                    connection.read();
                    connection.send(new Welcome(N2, 1000, Introduction.NONE).frame());
                    if (i % 2 == 1) {
                        Await.until("it is connected", () -> n1.isConnected(N2));
                    }
                }
            }
        }
    }

    @Test
    void emptyAndLongPayloadsArriveWhole() {
        AtomicLong checked = new AtomicLong();
        Transport.Handler sums = new Sums(checked);
        byte[] longOne = new byte[20 << 20];
        for (int i = 0; i < longOne.length; i++) {
            longOne[i] = (byte) ((i * 31) >>> 7);
        }
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), sums);
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            assertTrue(n1.send(N2, new byte[0]));
            assertTrue(n1.send(N2, longOne));
            assertTrue(n1.send(N2, new byte[0]));
            n1.flush();
            Await.until("three payloads come", () -> n2.statistics().received.sum() == 3);
            Await.until("they are unchanged", () -> checked.get() == Sums.sum(longOne));
        }
    }

    @Test
    void aPeerThatRestartsIsReachedAgain() {
        InetSocketAddress address = nowhere();
        try (Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, address)), one)) {
            for (int run = 1; run <= 3; run++) {
                assertFalse(n1.send(N2, bytes("lost")), "a peer that is away takes nothing");
                assertEquals(run, n1.statistics().droppedAway.sum());
                Recorder recorder = new Recorder();
                try (Transport n2 = Nodes.open(config(N2, address, Map.of(N1, nowhere())), recorder)) {
                    one.awaitEvent("connected 2", run);
                    assertTrue(n1.isConnected(N2));
                    assertTrue(n1.send(N2, bytes("run " + run)));
                    n1.flush();
                    assertEquals("1:run " + run, recorder.next());
                    assertEquals("opened 1", recorder.events.get(0));
                    assertEquals(address, n2.address());
                }
                one.awaitEvent("disconnected 2", run);
                assertFalse(n1.isConnected(N2));
            }
        }
    }

    /** If the peer could block the sender, this would not end. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aPeerThatNeverReadsCannotExceedItsQueue() throws IOException {
        // The peer stays connected although it says nothing, however slow this machine is.
        TransportLimits limits =
                Nodes.limits(1 << 20, 1_000, Duration.ofSeconds(5), Duration.ofSeconds(1), Duration.ofHours(1));
        try (ServerSocket deaf = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Transport n1 = Nodes.open(
                        with(
                                config(N1, anyPort(), Map.of(N2, (InetSocketAddress) deaf.getLocalSocketAddress())),
                                limits),
                        one);
                Raw peer = new Raw(deaf.accept())) {
            assertEquals(FrameType.HELLO, peer.read().type());
            peer.send(new Welcome(N2, 1 << 20, Introduction.NONE).frame());
            one.awaitEvent("connected 2", 1);
            byte[] payload = new byte[1000];
            for (int i = 1; i <= 60_000; i++) {
                n1.send(N2, payload);
                n1.flush();
                assertTrue(n1.queuedBytes(N2) <= 1 << 20, "the queue has outgrown its limit");
                if (i % 500 == 0) {
                    // Give the sender time, so that payloads are only dropped because the queue is full.
                    Await.sleep(2);
                }
            }
            TransportStatistics now = n1.statistics();
            assertEquals(60_000, now.sent.sum() + now.droppedFull.sum());
            // The queue, Netty's buffer, and the buffers of two sockets, whose size the system chooses.
            assertTrue(
                    now.sentBytes.sum() < 30_000_000, "60 MB were sent to a peer that does not read: " + now.sentBytes);
        }
    }

    @Test
    void aMessageThatIsTooLongIsRefusedAtTheSender() {
        TransportLimits small = TransportLimits.DEFAULT.withFrames(1000);
        try (Transport n2 = Nodes.open(with(config(N2, anyPort(), Map.of(N1, nowhere())), small), two);
                Logs logs = new Logs();
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            assertFalse(n1.send(N2, new byte[1001]), "longer than node 2 takes");
            assertEquals(1, n1.statistics().droppedTooLarge.sum());
            assertEquals(1, logs.lines("dropped a message of 1001 bytes to node 2"));
            assertTrue(n1.send(N2, bytes("x".repeat(1000))));
            n1.flush();
            assertEquals("1:" + "x".repeat(1000), two.next());
        }
    }

    @Test
    void aFrameThatIsTooLongEndsTheConnection() throws IOException {
        TransportLimits small = TransportLimits.DEFAULT.withFrames(1000);
        try (Transport n2 = Nodes.open(with(config(N2, anyPort(), Map.of(N1, nowhere())), small), two)) {
            try (Raw peer = new Raw(n2.address())) {
                assertEquals(
                        N2,
                        peer.send(Nodes.hello("1", "2", 7).frame()).welcome().node());
                peer.data("fits").send(new byte[] {0, 0, 4, 0, 4});
                assertEquals(Refusal.Reason.TOO_LARGE, peer.refusal().reason());
                peer.awaitEnd();
            }
            assertEquals("1:fits", two.next());
            two.awaitEvent("closed 1", 1);
        }
    }

    @Tag("long")
    @Test
    void aDeadConnectionIsNoticedOnBothSides() throws IOException {
        // On a busy machine, a heartbeat can be late by a second.
        TransportLimits limits = Nodes.times(Duration.ofSeconds(5), Duration.ofMillis(50), Duration.ofSeconds(2));
        try (Transport n2 = Nodes.open(with(config(N2, anyPort(), Map.of(N1, nowhere())), limits), two);
                Proxy proxy = new Proxy(n2.address())) {
            try (Transport n1 = Nodes.open(with(config(N1, anyPort(), Map.of(N2, proxy.address())), limits), one)) {
                one.awaitEvent("connected 2", 1);
                // Longer than the allowed silence: heartbeats keep the connection open.
                Await.sleep(2_500);
                assertTrue(n1.isConnected(N2), "an idle line was cut");
                assertFalse(two.events.contains("closed 1"), "an idle line was cut");
                proxy.set(Proxy.Condition.STALLED);
                one.awaitEvent("disconnected 2", 1);
                two.awaitEvent("closed 1", 1);
                proxy.set(Proxy.Condition.WORKING);
                one.awaitEvent("connected 2", 2);
                n1.send(N2, bytes("hello again"));
                n1.flush();
                assertEquals("1:hello again", two.next());
            }
        }
    }

    @Test
    void aNewerConnectionOfTheSameProcessReplacesTheOlder() throws IOException {
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), two);
                Raw older = new Raw(n2.address())) {
            older.send(Nodes.hello("1", "2", 7).frame()).welcome();
            older.data("a");
            assertEquals("1:a", two.next());
            try (Raw newer = new Raw(n2.address())) {
                newer.send(Nodes.hello("1", "2", 7).frame()).welcome();
                newer.data("b");
                assertEquals("1:b", two.next());
                older.awaitEnd();
                newer.data("c");
                assertEquals("1:c", two.next());
                assertEquals("[opened 1, closed 1, opened 1]", two.events.toString());
            }
        }
    }

    @Test
    void anotherProcessOfTheSameNameIsRefusedWhileTheFirstLives() throws IOException {
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), two)) {
            try (Raw first = new Raw(n2.address());
                    Raw second = new Raw(n2.address())) {
                first.send(Nodes.hello("1", "2", 7).frame()).welcome();
                Refusal refusal = second.send(Nodes.hello("1", "2", 8).frame()).refusal();
                assertEquals(Refusal.Reason.DUPLICATE, refusal.reason());
                first.data("still here");
                assertEquals("1:still here", two.next());
            }
            two.awaitEvent("closed 1", 1);
            try (Raw second = new Raw(n2.address())) {
                second.send(Nodes.hello("1", "2", 8).frame()).welcome();
            }
        }
    }

    @Test
    void anotherProcessOfTheSameNameIsAcceptedWhenTheFirstIsSilent() throws IOException {
        try (Transport n2 = Nodes.open(with(config(N2, anyPort(), Map.of(N1, nowhere())), Nodes.QUICK), two);
                Raw first = new Raw(n2.address())) {
            first.send(Nodes.hello("1", "2", 7).frame()).welcome();
            // The server counts silence in its own heartbeats. Four are half of what it allows.
            for (int i = 0; i < 4; i++) {
                assertEquals(FrameType.PING, first.readAny().type());
            }
            try (Raw second = new Raw(n2.address())) {
                second.send(Nodes.hello("1", "2", 8).frame()).welcome();
                first.awaitEnd();
            }
        }
    }

    @Test
    void anUnreachablePeerIsTriedLessAndLess() throws IOException {
        try (ServerSocket hangsUp = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Transport n1 = Nodes.open(
                        config(N1, anyPort(), Map.of(N2, (InetSocketAddress) hangsUp.getLocalSocketAddress())), one)) {
            hangsUp.setSoTimeout(10_000);
            Socket first = hangsUp.accept();
            long start = System.nanoTime();
            first.close();
            for (int i = 0; i < 4; i++) {
                hangsUp.accept().close();
            }
            long millis = (System.nanoTime() - start) / 1_000_000;
            // Without jitter, the waits are 50, 100, 200 and 400 ms; with it, at least half of that.
            assertTrue(millis >= 375, "four more attempts within " + millis + " ms");
            assertFalse(n1.isConnected(N2));
        }
    }

    @Test
    void anUnprotectedPortIsLogged() {
        InetSocketAddress everywhere = new InetSocketAddress("0.0.0.0", 0);
        try (Logs logs = new Logs();
                Transport local = Nodes.open(config(N1, anyPort(), Map.of()), one);
                Transport open = Nodes.open(config(N2, everywhere, Map.of()), two)) {
            assertEquals(1, logs.lines("without TLS: anybody who can reach this port can read and change"), logs::text);
            assertEquals(
                    0,
                    local.statistics().refused.sum() + open.statistics().refused.sum());
        }
    }

    @Test
    void anExceptionInAHandlerOnlyEndsItsConnection() {
        Recorder failing = new Recorder() {
            @Override
            public void received(NodeId from, byte[] payload) {
                super.received(from, payload);
                if (payload.length == 0) {
                    throw new IllegalStateException("planted");
                }
            }
        };
        try (Logs logs = new Logs();
                Transport n2 = Nodes.open(config(N2, anyPort(), Map.of(N1, nowhere())), failing);
                Transport n1 = Nodes.open(config(N1, anyPort(), Map.of(N2, n2.address())), one)) {
            one.awaitEvent("connected 2", 1);
            n1.send(N2, new byte[0]);
            n1.flush();
            assertEquals("1:", failing.next());
            one.awaitEvent("connected 2", 2);
            logs.awaitLine("java.lang.IllegalStateException: planted");
            n1.send(N2, bytes("on we go"));
            n1.flush();
            assertEquals("1:on we go", failing.next());
        }
    }

    @Test
    void invalidSettingsAreReported() {
        try (Transport n2 = Nodes.open(config(N2, anyPort(), Map.of()), two)) {
            IOException taken = assertThrows(
                    IOException.class,
                    () -> Transport.open(config(N1, n2.address(), Map.of()), one, Nodes.ECHO::adopt)
                            .close());
            assertTrue(taken.getMessage().startsWith("cannot listen on "), taken.getMessage());
            assertFalse(n2.send(N3, bytes("x")), "a node that is not a peer");
        }
        assertThrows(IllegalArgumentException.class, () -> config(new NodeId("x".repeat(201)), anyPort(), Map.of()));
    }

    /** Computes a checksum of all payloads, so that any wrong byte is noticed. */
    private record Sums(AtomicLong total) implements Transport.Handler {
        static long sum(byte[] payload) {
            long sum = 0;
            for (byte b : payload) {
                sum = sum * 31 + b;
            }
            return sum;
        }

        @Override
        public void received(NodeId from, byte[] payload) {
            total.addAndGet(sum(payload));
        }

        @Override
        public void connected(NodeId peer) {}

        @Override
        public void disconnected(NodeId peer) {}
    }
}
