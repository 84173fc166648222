package dev.quorate.zab.zookeeper;

import dev.quorate.core.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The open connections of a server, at most one with each other server.
 *
 * @param boot the number of the server's current run
 * @param calls the number of connections that the server has opened in this run
 * @param open the open connections, in the order of the servers at the other end
 */
public record PeerConnections(long boot, long calls, Map<NodeId, PeerConnection> open) {
    public PeerConnections {
        // The course runs this in a browser, where the JDK's unmodifiableSortedMap is missing.
        open = Collections.unmodifiableMap(
                open instanceof SortedMap<NodeId, PeerConnection> sorted ? sorted : new TreeMap<>(open));
    }

    /** No connections, for a server that has just started. */
    public static PeerConnections none(long boot) {
        return new PeerConnections(boot, 0, new TreeMap<>());
    }

    public Optional<PeerConnection> to(NodeId peer) {
        return Optional.ofNullable(open.get(peer));
    }

    /** Adds a connection that this server opens, in place of any earlier one with that peer. */
    PeerConnections calling(NodeId peer) {
        return new PeerConnections(
                boot, calls + 1, and(peer, PeerConnection.calling(new ConnectionId(boot, calls + 1))));
    }

    PeerConnections with(NodeId peer, PeerConnection link) {
        return new PeerConnections(boot, calls, and(peer, link));
    }

    PeerConnections without(NodeId peer) {
        SortedMap<NodeId, PeerConnection> fewer = new TreeMap<>(open);
        fewer.remove(peer);
        return new PeerConnections(boot, calls, fewer);
    }

    /** Marks all connections as not heard from since the last check. */
    PeerConnections unheard() {
        SortedMap<NodeId, PeerConnection> unheard = new TreeMap<>();
        open.forEach((peer, link) -> unheard.put(peer, link.withHeard(false)));
        return new PeerConnections(boot, calls, unheard);
    }

    PeerConnections none() {
        return new PeerConnections(boot, calls, new TreeMap<>());
    }

    private SortedMap<NodeId, PeerConnection> and(NodeId peer, PeerConnection link) {
        SortedMap<NodeId, PeerConnection> all = new TreeMap<>(open);
        all.put(peer, link);
        return all;
    }
}
