package dev.quorate.server.members;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.peers.Peers;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends the messages of a server's replica and its membership, once there is a network. */
public final class ReplicaNetwork implements ServerConnections {
    private final Map<NodeId, InetSocketAddress> listed;

    /** Set before the replica's first turn. */
    private volatile Optional<Peers> transport = Optional.empty();

    private volatile boolean dialsAdvertised;

    /**
     * Creates a network without connections.
     *
     * @param listed the addresses in the start command
     */
    public ReplicaNetwork(Map<NodeId, InetSocketAddress> listed) {
        this.listed = listed;
    }

    public void sendBy(Peers network, boolean alsoToAdvertised) {
        dialsAdvertised = alsoToAdvertised;
        transport = Optional.of(network);
    }

    @Override
    public void send(NodeId to, byte[] payload) {
        transport.ifPresent(network -> network.send(to, payload));
    }

    @Override
    public void flush() {
        transport.ifPresent(Peers::flush);
    }

    /** Tries the address that the member advertises, and the one in the start command: either may be out of date. */
    @Override
    public void connect(NodeId member, String address) {
        Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
        try {
            if (dialsAdvertised) {
                addresses.put(address, Addresses.parse(address));
            }
        } catch (IllegalArgumentException e) {
            // Only the other one is left.
        }
        Optional.ofNullable(listed.get(member)).ifPresent(one -> addresses.put(Addresses.text(one), one));
        if (!addresses.isEmpty()) {
            transport.ifPresent(network -> network.connect(member, List.copyOf(addresses.values())));
        }
    }

    @Override
    public void reset(NodeId member) {
        transport.ifPresent(network -> network.reset(member));
    }

    @Override
    public void disconnect(NodeId member) {
        transport.ifPresent(network -> network.disconnect(member));
    }
}
