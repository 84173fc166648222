package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Ints;
import dev.quorate.server.service.OneServer;
import dev.quorate.testing.Await;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.WriteCost;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.WatcherEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
class ClientPortTest {
    private static final List<ACL> OPEN = List.of(new ACL(31, new Id("world", "anyone")));
    private static final int CONNECTIONS = 20;

    private final LocalService service = new LocalService();
    private ClientPort port;

    @BeforeEach
    void open() throws IOException {
        port = ClientPort.open(
                new ClientPort.Config(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        100,
                        CONNECTIONS,
                        Optional.empty(),
                        Optional.empty()),
                service,
                new OneServer(),
                Optional.empty());
        while (!ask("srvr").contains("Mode")) {
            Thread.onSpinWait();
        }
    }

    @AfterEach
    void close() {
        port.close();
        service.close();
    }

    private RawClient client() throws IOException {
        return RawClient.connected(port.address());
    }

    private static CreateRequest create(String path, int flags) {
        return new CreateRequest(path, new byte[0], OPEN, flags);
    }

    @Test
    void aClientThatWaitsForItsSessionIsSentAwayWhenTheLeaderIsLost() throws IOException {
        try (RawClient client = new RawClient(port.address())) {
            CompletableFuture<Void> lost = service.loseNext();
            client.packet(new ConnectRequest(0, 0, 1000, 0, new byte[16], false));
            lost.join();
            String connections = ask("cons");
            assertFalse(connections.contains(":" + client.localPort() + "[1]"), connections);
        }
    }

    @Test
    @Timeout(30)
    void aSessionIsKeptAliveWhileItsClientWaitsToReconnect() throws IOException, InterruptedException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (RawClient first = new RawClient(port.address());
                RawClient second = new RawClient(port.address())) {
            ConnectResponse open = first.connect(new ConnectRequest(0, 0, 2000, 0, new byte[16], false));
            service.stallUntil(end);
            second.packet(new ConnectRequest(0, 0, 2000, open.getSessionId(), open.getPasswd(), false));
            // The first two come with the two requests.
            service.touches.acquire(4);

            // The move comes first, so this has no effect, and must get no answer.
            first.send(1, OpCode.CLOSE_SESSION);
            service.touches.drainPermits();
            service.touches.acquire(2);
            end.complete(null);
            assertEquals(0, first.rest().length);
        } finally {
            end.complete(null);
        }
    }

    /** The Go client sends its password before its watches, and takes any zxid for seen. */
    @Test
    void noZxidArrivesBeforeAllWatchesAreRenewed() throws IOException {
        try (RawClient client = client()) {
            client.send(1, OpCode.AUTH, new AuthPacket(0, "digest", new byte[] {'a', ':', 'b'}));
            assertEquals(new ReplyHeader(1, 0, 0), client.header());
            client.send(2, OpCode.SET_WATCHES, new SetWatches(1, List.of(), List.of(), List.of()));
            assertEquals(new ReplyHeader(2, 1, 0), client.header());
            client.send(3, OpCode.SASL);
            assertEquals(new ReplyHeader(3, 0, ErrorCode.AUTH_FAILED.number()), client.header());
            assertNull(client.read(new SetSASLResponse()).getToken());
        }
    }

    @Test
    void repliesComeInTheOrderOfRequestsAndReadsSeeEarlierWritesOnly() throws IOException {
        try (RawClient client = client()) {
            client.send(0, OpCode.CREATE, create("/a", 0));
            for (int i = 1; i < 100; i++) {
                client.send(2 * i - 1, OpCode.GET_DATA, new GetDataRequest("/a", false));
                client.send(2 * i, OpCode.SET_DATA, new SetDataRequest("/a", new byte[i], -1));
            }
            client.header();
            client.read(new CreateResponse());
            long zxid = 0;
            for (int i = 1; i < 100; i++) {
                ReplyHeader read = client.header();
                assertEquals(2 * i - 1, read.getXid());
                assertEquals(i - 1, client.read(new GetDataResponse()).getData().length);
                ReplyHeader write = client.header();
                assertEquals(2 * i, write.getXid());
                assertTrue(read.getZxid() < write.getZxid() && zxid < read.getZxid());
                client.read(new org.apache.zookeeper.proto.SetDataResponse());
                zxid = read.getZxid();
            }
        }
    }

    @Test
    void aLongFirstPacketGetsNoSession() throws IOException {
        try (RawClient client = new RawClient(port.address())) {
            assertThrows(
                    IOException.class, () -> client.connect(new ConnectRequest(0, 0, 1000, 0, new byte[5000], false)));
        }
    }

    @Test
    void aFullTreeCanOnlyShrink() throws IOException {
        try (RawClient client = client()) {
            client.send(1, OpCode.CREATE, create("/a", 0));
            assertEquals(0, client.skip().getErr());
            service.fill();
            client.send(2, OpCode.CREATE, create("/b", 0));
            assertEquals(ErrorCode.SYSTEM_ERROR.number(), client.skip().getErr());
            client.send(3, OpCode.DELETE, new DeleteRequest("/a", -1));
            assertEquals(0, client.skip().getErr());
        }
    }

    @Test
    @Timeout(60)
    void aReadBehindAWriteSetsNoWatchAfterItsClientHasLeft() throws IOException {
        try (RawClient other = client()) {
            service.loseForwards(any -> true);
            try (RawClient client = client()) {
                client.send(1, OpCode.CREATE, create("/a", 0));
                client.send(2, OpCode.GET_DATA, new GetDataRequest("/a", true));
            }
            do {
                other.send(1, OpCode.GET_DATA, new GetDataRequest("/a", false));
            } while (other.skip().getErr() != 0);
            // The second reply comes after all that the write has caused.
            other.send(2, OpCode.CREATE, create("/b", 0));
            other.skip();
            assertTrue(ask("wchs").contains("Total watches:0"));
        }
    }

    @Test
    void theDepthOfTheTreeIsLimited() throws IOException {
        try (RawClient client = client()) {
            for (int depth = 1; depth <= 129; depth++) {
                client.send(depth, OpCode.CREATE, create("/a".repeat(depth), 0));
                assertEquals(
                        depth <= 128 ? 0 : ErrorCode.BAD_ARGUMENTS.number(),
                        client.skip().getErr());
            }
        }
    }

    @Tag("full")
    @Test
    void theEphemeralZnodesOfASessionAreLimitedTogether() throws IOException {
        String path = "/" + "a".repeat(500_000);
        try (RawClient client = client()) {
            for (int i = 1; i <= 33; i++) {
                client.send(i, OpCode.CREATE, create(path + i, CreateMode.EPHEMERAL.number()));
                assertEquals(
                        i <= 32 ? 0 : ErrorCode.SYSTEM_ERROR.number(),
                        client.skip().getErr());
            }
            client.send(0, OpCode.DELETE, new DeleteRequest(path + 1, -1));
            client.skip();
            client.send(0, OpCode.CREATE, create(path, CreateMode.EPHEMERAL.number()));
            assertEquals(0, client.skip().getErr());
        }
    }

    @Test
    void aWaitingReplyHasNoCopyOfTheIdentities() {
        ReplyBody reply = ReadRequests.whoAmI(List.of(new Identity("digest", "a:b")));
        assertTrue(reply.records().get(0) instanceof LateRecord);
    }

    @Test
    void theListsOfAMultiAreLimitedTogether() {
        List<Identity> client = List.of(new Identity("digest", "a:" + "b".repeat(4000)));
        Operation part = new Operation.Create(
                "/a",
                Optional.empty(),
                Collections.nCopies(2, new Acl(Acl.READ, new Identity("auth", ""))),
                CreateMode.PERSISTENT,
                -1);
        assertTrue(WriteCost.of(new Operation.Multi(List.of(part)), client) <= WriteCost.MAX);
        assertTrue(WriteCost.of(new Operation.Multi(Collections.nCopies(3000, part)), client) > WriteCost.MAX);
    }

    @Test
    void anOpenWriteCountsWithTheIdentitiesOfItsClient() throws IOException, InterruptedException {
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (RawClient client = client()) {
            byte[] password = ("u".repeat(4000) + ":p").getBytes(StandardCharsets.UTF_8);
            client.send(-4, OpCode.AUTH, new AuthPacket(0, "digest", password));
            assertEquals(0, client.header().getErr());
            service.stallUntil(end);
            service.touches.drainPermits();
            client.send(1, OpCode.MULTI, Multi.END);
            service.touches.acquire();
            Executor thread = port.frontEnd.host().thread();
            long open = CompletableFuture.supplyAsync(
                            () -> port.connections.stream()
                                    .mapToLong(one -> one.replies.bytes())
                                    .sum(),
                            thread)
                    .join();
            assertTrue(open > 4000, open + " bytes");
        } finally {
            end.complete(null);
        }
    }

    @Test
    void anEventComesBeforeTheReplyThatShowsTheChange() throws IOException {
        try (RawClient watcher = client();
                RawClient writer = client()) {
            watcher.send(1, OpCode.EXISTS, new ExistsRequest("/a", true));
            assertEquals(ErrorCode.NO_NODE.number(), watcher.header().getErr());
            writer.send(1, OpCode.CREATE, create("/a", 0));
            long created = writer.header().getZxid();
            watcher.send(2, OpCode.EXISTS, new ExistsRequest("/a", false));
            assertEquals(new ReplyHeader(-1, created, 0), watcher.header());
            assertEquals(new WatcherEvent(1, 3, "/a"), watcher.read(new WatcherEvent()));
            assertEquals(new ReplyHeader(2, created, 0), watcher.header());
        }
    }

    /** Otherwise, few clients could fill the memory of the server. */
    @Tag("full")
    @Test
    void requestsWaitWhileTheClientDoesNotReadItsReplies() throws IOException {
        try (RawClient client = client()) {
            client.send(0, OpCode.CREATE, new CreateRequest("/a", new byte[1_000_000], OPEN, 0));
            client.skip();
            for (int i = 1; i <= 500; i++) {
                client.send(i, OpCode.GET_DATA, new GetDataRequest("/a", false));
            }
            client.skip();
            long handled = port.statistics.received;
            assertTrue(handled < 50, () -> handled + " requests handled, although the client has read one reply");
            for (int i = 2; i <= 500; i++) {
                assertEquals(i, client.skip().getXid());
            }
        }
    }

    @Test
    void aHerdOfLongRequestsAndRepliesWaitsForMemory() {
        byte[] data = new byte[1_000_000];
        List<CompletableFuture<?>> herd = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS - 2; i++) {
            String path = "/" + i;
            herd.add(CompletableFuture.runAsync(
                    () -> {
                        try (RawClient client = client()) {
                            client.send(1, OpCode.CREATE, new CreateRequest(path, data, OPEN, 0));
                            client.send(2, OpCode.GET_DATA, new GetDataRequest(path, false));
                            assertEquals(0, client.skip().getErr());
                            assertEquals(0, client.header().getErr());
                            assertEquals(
                                    data.length,
                                    client.read(new GetDataResponse()).getData().length);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    Thread::startVirtualThread));
        }
        herd.forEach(CompletableFuture::join);
    }

    @Test
    void theClientWithTheMostWatchesIsDisconnectedIfAllAreTooMany() throws IOException {
        try (RawClient modest = client();
                RawClient greedy = client()) {
            modest.send(1, OpCode.EXISTS, new ExistsRequest("/a", true));
            modest.skip();
            List<String> paths =
                    IntStream.range(0, 10_000).mapToObj(i -> "/" + i).toList();
            greedy.send(-8, OpCode.SET_WATCHES, new SetWatches(1, List.of(), paths, List.of()));
            assertEquals(0, greedy.rest().length);
            assertTrue(ask("wchs").endsWith("Total watches:1\n"), ask("wchs"));
        }
    }

    @Test
    void pingsCountWhileRepliesWait() throws IOException {
        try (RawClient client = client()) {
            client.send(0, OpCode.CREATE, new CreateRequest("/a", new byte[1_000_000], OPEN, 0));
            for (int i = 1; i <= 2_000; i++) {
                client.send(i, OpCode.GET_DATA, new GetDataRequest("/a", false));
            }
            client.skip();
            for (int i = 0; i < 5; i++) {
                service.signsOfLife.clear();
                client.send(-2, OpCode.PING);
                Await.until("a sign of life", () -> !service.signsOfLife.isEmpty());
            }
        }
    }

    @Test
    void aClientThatReturnsHearsWhatItsWatchesHaveMissed() throws IOException {
        try (RawClient writer = client();
                RawClient returned = client()) {
            writer.send(1, OpCode.CREATE, create("/a", 0));
            long seen = writer.header().getZxid();
            writer.read(new CreateResponse());
            writer.send(2, OpCode.SET_DATA, new SetDataRequest("/a", new byte[1], -1));
            writer.header();
            returned.send(
                    -8,
                    OpCode.SET_WATCHES2,
                    new SetWatches2(seen, List.of("/a"), List.of(), List.of(), List.of(), List.of()));
            assertEquals(-1, returned.header().getXid());
            assertEquals(new WatcherEvent(3, 3, "/a"), returned.read(new WatcherEvent()));
            assertEquals(-8, returned.header().getXid());
        }
    }

    @Test
    void aClientThatHasSeenMoreThanThisServerMustTryAnother() throws IOException {
        try (RawClient client = new RawClient(port.address())) {
            client.packet(new ConnectRequest(0, 1_000, 5_000, 0, new byte[16], false));
            assertEquals(0, client.rest().length);
        }
    }

    @Test
    void aSessionMovesToAnotherConnectionWithItsPasswordOnly() throws IOException {
        try (RawClient first = new RawClient(port.address());
                RawClient thief = new RawClient(port.address());
                RawClient second = new RawClient(port.address())) {
            ConnectResponse opened = first.connect(new ConnectRequest(0, 0, 1_000, 0, new byte[16], false));
            first.send(1, OpCode.CREATE, create("/a", 1));
            first.header();
            first.read(new CreateResponse());
            service.signsOfLife.clear();
            assertEquals(
                    0,
                    thief.connect(new ConnectRequest(0, 0, 1_000, opened.getSessionId(), new byte[16], false))
                            .getTimeOut());
            assertEquals(Set.of(), service.signsOfLife);
            assertEquals(
                    opened,
                    second.connect(new ConnectRequest(0, 0, 1_000, opened.getSessionId(), opened.getPasswd(), false)));
            assertEquals(0, first.rest().length);
            second.send(1, OpCode.EXISTS, new ExistsRequest("/a", false));
            assertEquals(0, second.header().getErr());
        }
    }

    @Test
    void aReconnectIsASignOfLifeEvenIfItIsNeverCommitted() throws IOException {
        try (RawClient first = new RawClient(port.address());
                RawClient second = new RawClient(port.address())) {
            ConnectResponse opened = first.connect(new ConnectRequest(0, 0, 2_000, 0, new byte[16], false));
            service.signsOfLife.clear();
            CompletableFuture<Void> lost = service.loseNext();
            second.packet(new ConnectRequest(0, 0, 2_000, opened.getSessionId(), opened.getPasswd(), false));
            lost.join();
            assertEquals(Set.of(opened.getSessionId()), service.signsOfLife);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSilentClientLosesItsSession() throws IOException {
        try (RawClient silent = new RawClient(port.address());
                RawClient other = client()) {
            silent.connect(new ConnectRequest(0, 0, 1_000, 0, new byte[16], false));
            silent.send(1, OpCode.CREATE, create("/a", 1));
            silent.header();
            other.send(1, OpCode.EXISTS, new ExistsRequest("/a", true));
            other.header();
            other.read(new ExistsResponse());
            assertEquals(-1, other.pingUntilMore().getXid());
            assertEquals(new WatcherEvent(2, 3, "/a"), other.read(new WatcherEvent()));
        }
    }

    /** Each event would let the client believe in its session for longer. */
    @Test
    void aClientWhosePingsAreLostGetsNoEvents() throws IOException, InterruptedException {
        try (RawClient silent = new RawClient(port.address())) {
            silent.connect(new ConnectRequest(0, 0, 1_500, 0, new byte[16], false));
            silent.send(1, OpCode.EXISTS, new ExistsRequest("/a", true));
            silent.skip();
            Thread.sleep(700);
            try (RawClient writer = client()) {
                writer.send(1, OpCode.CREATE, create("/a", 0));
                writer.skip();
            }
            assertEquals(0, silent.rest().length);
        }
    }

    @Tag("full")
    @Test
    void anUploadMayTakeLongerThanTheTimeoutOfItsSession() throws IOException, InterruptedException {
        byte[] packet = RawClient.bytes(
                new RequestHeader(1, OpCode.CREATE.number), new CreateRequest("/a", new byte[30_000], OPEN, 1));
        try (RawClient slow = new RawClient(port.address())) {
            slow.connect(new ConnectRequest(0, 0, 2_000, 0, new byte[16], false));
            slow.write(Ints.toByteArray(packet.length));
            for (int at = 0; at < packet.length; at += 1000) {
                slow.write(Arrays.copyOfRange(packet, at, Math.min(packet.length, at + 1000)));
                Thread.sleep(100);
            }
            assertEquals(0, slow.skip().getErr());
        }
    }

    @Test
    void anAddressHasALimitedNumberOfConnections() throws IOException {
        RawClient[] clients = new RawClient[CONNECTIONS];
        for (int i = 0; i < CONNECTIONS; i++) {
            clients[i] = client();
        }
        try (RawClient another = new RawClient(port.address())) {
            assertEquals(0, another.rest().length);
        }
        for (RawClient client : clients) {
            client.close();
        }
    }

    @Test
    void toolsAskWithWordsOfFourLetters() throws IOException {
        assertEquals("imok", ask("ruok"));
        assertTrue(ask("srvr").contains("\nMode: standalone\nNode count: 4\n"), ask("srvr"));
        assertTrue(ask("mntr").contains("zk_server_state\tstandalone\n"), ask("mntr"));
        assertTrue(ask("abcd").startsWith("abcd is not executed"), ask("abcd"));
    }

    @Test
    void toolsSeeTheSettingsAndTheEphemeralZnodes() throws IOException {
        assertEquals(
                "clientPort=" + port.address().getPort()
                        + "\ntickTime=100\nminSessionTimeout=200\nmaxSessionTimeout=2000\nmaxClientCnxns=20\n",
                ask("conf"));
        try (RawClient client = client()) {
            client.send(1, OpCode.CREATE, create("/ephemeral", 1));
            client.send(2, OpCode.CREATE, create("/persistent", 0));
            client.skip();
            client.skip();
            String page = ask("mntr");
            assertTrue(page.contains("zk_ephemerals_count\t1\n"), page);
        }
    }

    @Test
    void clientsFindTheServersInAZnode() throws IOException {
        try (RawClient client = client()) {
            client.send(1, OpCode.GET_DATA, new GetDataRequest("/zookeeper/config", false));
            client.header();
            assertEquals(
                    "server.1=127.0.0.1:7101:0:participant;127.0.0.1:"
                            + port.address().getPort() + "\nversion=0",
                    new String(client.read(new GetDataResponse()).getData(), StandardCharsets.UTF_8));
        }
    }

    private String ask(String word) throws IOException {
        try (RawClient client = new RawClient(port.address())) {
            client.write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(client.rest(), StandardCharsets.UTF_8);
        }
    }

    /** Each request gets a reply, or ends its connection. Nothing else happens, whatever the request contains. */
    @Test
    void requestsMayContainAnything() throws IOException {
        Random random = new Random(1);
        List<Record> bodies = List.of(
                create("/a/b", 0),
                new CreateTTLRequest("/a", new byte[3], OPEN, 5, 1_000),
                new SetACLRequest("/a", OPEN, -1),
                new SetWatches2(0, List.of("/a"), List.of("/b"), List.of("/"), List.of("/c"), List.of("/d")));
        List<OpCode> codes = List.of(OpCode.values());
        int replies = 0;
        for (int i = 0; i < 500; i++) {
            OpCode code = codes.get(random.nextInt(codes.size()));
            byte[] request =
                    RawClient.bytes(new RequestHeader(1, code.number), bodies.get(random.nextInt(bodies.size())));
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                request[8 + random.nextInt(request.length - 8)] = (byte) random.nextInt();
            }
            replies += isAnswered(request) ? 1 : 0;
        }
        assertTrue(replies > 250, "only " + replies + " replies");
        assertEquals(0, port.faults());
    }

    private boolean isAnswered(byte[] request) throws IOException {
        try (RawClient client = client()) {
            client.packet(request);
            client.send(-2, OpCode.PING);
            while (true) {
                if (client.skip().getXid() == -2) {
                    return true;
                }
            }
        } catch (EOFException | SocketException e) {
            return false;
        }
    }
}
