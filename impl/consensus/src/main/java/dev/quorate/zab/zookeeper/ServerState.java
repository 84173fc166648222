package dev.quorate.zab.zookeeper;

import dev.quorate.core.NodeId;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import java.util.Optional;

/**
 * The state of a ZooKeeper server: its states in Zab and in the election, and its connections. Only the durable part of
 * the Zab state is on disk.
 */
public record ServerState(Node zab, dev.quorate.zab.election.Node election, PeerConnections links) {
    /** Whether the server is looking for a leader, or has not started to. */
    boolean looks() {
        return zab.phase() == Phase.ELECTION;
    }

    /** Whether the server leads or is trying to. */
    boolean leads(NodeId self) {
        return zab.leader().equals(Optional.of(self));
    }
}
