package dev.quorate.server.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.peers.Peers;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which addresses a server dials. */
class ReplicaNetworkTest {
    private static final NodeId PEER = new NodeId("2");
    private static final InetSocketAddress LISTED = Addresses.parse("127.0.0.1:1");
    private static final InetSocketAddress ADVERTISED = Addresses.parse("127.0.0.1:2");

    private static List<Object> dialled(boolean alsoAdvertised) {
        List<Object> dialled = new ArrayList<>();
        Peers peers = (Peers) Proxy.newProxyInstance(
                Peers.class.getClassLoader(),
                new Class<?>[] {Peers.class},
                (self, connect, arguments) -> dialled.addAll((List<?>) arguments[1]));
        ReplicaNetwork network = new ReplicaNetwork(Map.of(PEER, LISTED));
        network.sendBy(peers, alsoAdvertised);
        network.connect(PEER, Addresses.text(ADVERTISED));
        return dialled;
    }

    /** Otherwise a partition would end when the server connects again. */
    @Test
    void aServerBehindProxiesIgnoresAnAdvertisedAddress() {
        assertEquals(List.of(ADVERTISED, LISTED), dialled(true));
        assertEquals(List.of(LISTED), dialled(false));
    }
}
