package dev.quorate.server.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.service.OneServer;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.WatcherEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watch tells a client nothing about a znode that it may not read. */
class WatchRightsTest {
    private static final List<ACL> OWN = List.of(new ACL(31, new Id("auth", "")));
    private static final List<String> SECRET = List.of("/secret");
    private static final List<String> KINDS = List.of("CREATED", "DELETED", "DATA_CHANGED", "CHILDREN_CHANGED");
    private static final List<String> NONE = List.of();
    private static final AuthPacket PASSWORD = new AuthPacket(0, "digest", "app:pw".getBytes(UTF_8));

    private final LocalService service = new LocalService();
    private ClientPort port;
    private RawClient owner;
    private RawClient other;

    @BeforeEach
    void createASecret() throws IOException {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        port = ClientPort.open(
                ClientPort.Config.of(any, Optional.empty(), Optional.empty()),
                service,
                new OneServer(),
                Optional.empty());
        while (!serves()) {
            Await.sleep(1);
        }
        owner = RawClient.connected(port.address());
        other = RawClient.connected(port.address());
        askAsOwner(OpCode.AUTH, PASSWORD);
        askAsOwner(OpCode.CREATE, new CreateRequest("/secret", new byte[0], OWN, 0));
    }

    private boolean serves() throws IOException {
        try (RawClient client = new RawClient(port.address())) {
            client.write("srvr".getBytes(UTF_8));
            return new String(client.rest(), UTF_8).contains("Mode");
        }
    }

    @AfterEach
    void close() throws IOException {
        owner.close();
        other.close();
        port.close();
        service.close();
    }

    @Test
    void aStrangerThatReturnsHearsOfNoChange() throws IOException {
        assertEquals(NONE, eventsOfOther(OpCode.SET_WATCHES, new SetWatches(0, SECRET, SECRET, SECRET)));
        assertEquals(NONE, eventsOfOther(OpCode.SET_WATCHES2, new SetWatches2(0, SECRET, SECRET, SECRET, NONE, NONE)));
    }

    @Test
    void aClientThatReturnsWithItsPasswordHearsAllThatItHasMissed() throws IOException {
        eventsOfOther(OpCode.AUTH, PASSWORD);
        assertEquals(
                List.of("DATA_CHANGED /secret", "CREATED /secret", "CHILDREN_CHANGED /secret"),
                eventsOfOther(OpCode.SET_WATCHES, new SetWatches(0, SECRET, SECRET, SECRET)));
    }

    @Test
    void anybodyHearsThatAZnodeIsGone() throws IOException {
        askAsOwner(OpCode.DELETE, new DeleteRequest("/secret", -1));
        assertEquals(
                List.of("DELETED /secret"), eventsOfOther(OpCode.SET_WATCHES, new SetWatches(0, SECRET, NONE, NONE)));
    }

    @Test
    void aStrangersWatchesReportOnlyTheZnodesThatItMayRead() throws IOException {
        eventsOfOther(OpCode.SET_WATCHES2, new SetWatches2(0, NONE, List.of("/secret/a"), NONE, SECRET, List.of("/")));
        other.send(1, OpCode.ADD_WATCH, new AddWatchRequest("/", 0));
        other.skip();
        askAsOwner(OpCode.SET_DATA, new SetDataRequest("/secret", new byte[1], -1));
        askAsOwner(OpCode.CREATE, new CreateRequest("/secret/a", new byte[0], OWN, 0));
        askAsOwner(OpCode.DELETE, new DeleteRequest("/secret/a", -1));
        askAsOwner(OpCode.DELETE, new DeleteRequest("/secret", -1));
        assertEquals(List.of("CHILDREN_CHANGED /"), eventsOfOther(OpCode.EXISTS, new ExistsRequest("/secret", false)));
    }

    private void askAsOwner(OpCode code, Record request) throws IOException {
        owner.send(1, code, request);
        assertEquals(0, owner.skip().getErr());
    }

    /** The events that come before the reply to a request. That reply must have no body. */
    private List<String> eventsOfOther(OpCode code, Record request) throws IOException {
        other.send(1, code, request);
        List<String> events = new ArrayList<>();
        while (other.header().getXid() == -1) {
            WatcherEvent event = other.read(new WatcherEvent());
            events.add(KINDS.get(event.getType() - 1) + " " + event.getPath());
        }
        return events;
    }
}
