package dev.quorate.zab.zookeeper;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.zab.complete.Node;
import dev.quorate.zab.complete.Phase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * {@link ZooKeeper} as a runtime sees it.
 *
 * @param boots supplies numbers that no process has used before; random 64-bit numbers will do
 */
public record ZabReplicatedLog(LongSupplier boots) implements ReplicatedLog<ServerState, ServerEvent, ServerMessage> {
    @Override
    public ServerEvent submit(NodeId node, Command command) {
        return new ServerEvent.SubmitCommand(node, command);
    }

    @Override
    public ServerEvent read(NodeId node) {
        return new ServerEvent.BeginRead(node);
    }

    @Override
    public ServerEvent receive(NodeId node, ServerMessage message) {
        return new ServerEvent.ReceiveMessage(node, message);
    }

    @Override
    public ServerEvent compact(NodeId node, long index) {
        return new ServerEvent.CompactHistory(node, index);
    }

    @Override
    public ServerEvent restart(NodeId node) {
        return new ServerEvent.Stop(node, boots.getAsLong());
    }

    /** Unlike a restart, this tells the followers. During synchronization, they would wait for seconds. */
    @Override
    public ServerEvent resign(NodeId node) {
        return new ServerEvent.GiveUp(node);
    }

    @Override
    public ServerEvent replace(NodeId node, long term) {
        return new ServerEvent.ReplaceServer(node, term, boots.getAsLong());
    }

    @Override
    public Status status(NodeId node, ServerState s) {
        Node zab = s.zab();
        return new Status(
                zab.acceptedEpoch(),
                zab.phase() == Phase.BROADCAST ? zab.leader() : Optional.empty(),
                zab.history().snapshot().lastIndex(),
                zab.lastCommitted(),
                zab.history().length(),
                zab.replaced());
    }

    @Override
    public boolean awaitsQuorum(NodeId node, ServerState s) {
        return s.leads(node)
                && (s.zab().phase() != Phase.BROADCAST
                        || s.zab().lastCommitted() < s.zab().history().length());
    }

    @Override
    public long catchUpIndex(NodeId node, ServerState s) {
        return Math.max(s.zab().lastCommitted(), s.zab().initialHistory().length());
    }

    @Override
    public Optional<Command> command(ServerState s, long index) {
        return Optional.of(s.zab().history().at(index).command());
    }

    @Override
    public List<Command> snapshot(ServerState s) {
        return s.zab().history().snapshot().state();
    }

    @Override
    public List<List<Command>> snapshots(ServerState s) {
        return List.of(snapshot(s), s.zab().initialHistory().snapshot().state());
    }

    @Override
    public Rounds rounds(ServerState s) {
        return s.zab().rounds();
    }

    @Override
    public Set<NodeId> receivers(ServerMessage message) {
        return message.to();
    }

    /** A connection keeps the order of its messages. */
    @Override
    public boolean isOrdered(ServerMessage earlier, ServerMessage later) {
        return earlier.travelsOn().isPresent() && earlier.travelsOn().equals(later.travelsOn());
    }
}
