package dev.quorate.zab.zookeeper;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ProtocolStep;
import dev.quorate.core.Step;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.election.FastLeaderElection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A ZooKeeper server's replication protocol: Fast Leader Election chooses a leader, which then broadcasts with Zab. Read
 * it beside {@code specs/zab/ZooKeeperServer.tla}.
 *
 * <p>Zab needs connections. {@link PeerConnection} builds them on a network that may lose messages, but must not repeat
 * the first message of a connection. Each end closes when it misses a message or is told to close, and accepts nothing
 * after that. The other end may still accept messages that are on their way.
 */
public final class ZooKeeper implements Protocol<ServerState, ServerEvent, ServerMessage> {
    private final Set<NodeId> servers;
    private final ZabComplete zab;
    private final FastLeaderElection election;

    /**
     * An ensemble of these servers.
     *
     * @param maxBatch maximum number of transactions in a message
     * @param window a leader sends no further batch while this many bytes are on their way to a follower
     * @param condense replaces the commands of a snapshot by fewer ones that lead to the same state
     */
    public ZooKeeper(Set<NodeId> servers, int maxBatch, int window, UnaryOperator<List<Command>> condense) {
        this.servers = Set.copyOf(servers);
        zab = new ZabComplete(servers, Set.of(), maxBatch, window, condense);
        election = new FastLeaderElection(servers);
    }

    @Override
    public ServerState initial(NodeId node) {
        return new ServerState(zab.initial(node), election.initial(node), PeerConnections.none(0));
    }

    @Override
    public Step<ServerState, ServerMessage> step(ServerState s, ServerEvent event) {
        ServerTransition transition = transition(s, event);
        return new Step<>(transition.server(), transition.sent());
    }

    /** The steps of Zab and of the election that make up one step, in order. */
    public List<ProtocolStep> inner(ServerState s, ServerEvent event) {
        return transition(s, event).inner();
    }

    private ServerTransition transition(ServerState s, ServerEvent event) {
        ServerTransition transition = new ServerTransition(servers, zab, election, event.node(), s);
        transition.take(event);
        return transition;
    }
}
