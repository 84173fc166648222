package dev.quorate.server.zab;

import dev.quorate.core.Command;
import dev.quorate.core.HeadStart;
import dev.quorate.core.LinearizableReads;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ProtocolStep;
import dev.quorate.core.Timing;
import dev.quorate.server.replica.Engine;
import dev.quorate.server.replica.ProtocolCodec;
import dev.quorate.zab.complete.Phase;
import dev.quorate.zab.zookeeper.ConnectionId;
import dev.quorate.zab.zookeeper.ServerEvent;
import dev.quorate.zab.zookeeper.ServerHeadStart;
import dev.quorate.zab.zookeeper.ServerMessage;
import dev.quorate.zab.zookeeper.ServerState;
import dev.quorate.zab.zookeeper.ServerTransition;
import dev.quorate.zab.zookeeper.ZabReads;
import dev.quorate.zab.zookeeper.ZabTiming;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Runs Zab and its leader election in a replica. */
public final class ZabEngine implements Engine<ServerState, ServerEvent, ServerMessage> {
    private final int maxBatch;
    private final ZooKeeper zooKeeper;
    private final ZabTiming timing = new ZabTiming();
    private final ZabCodec codec;
    private final LongSupplier boots;

    /**
     * Creates an engine with the default limit, for an ensemble of these servers.
     *
     * @param boots supplies numbers that no process has used before; random 64-bit numbers will do
     * @param condense replaces a list of commands by a shorter one that leads to the same state
     */
    public ZabEngine(Set<NodeId> servers, LongSupplier boots, UnaryOperator<List<Command>> condense) {
        this(servers, MAX_BATCH, boots, condense);
    }

    /**
     * Creates an engine with another limit.
     *
     * @param maxBatch maximum number of transactions in a message
     */
    public ZabEngine(Set<NodeId> servers, int maxBatch, LongSupplier boots, UnaryOperator<List<Command>> condense) {
        this.maxBatch = maxBatch;
        zooKeeper = new ZooKeeper(servers, maxBatch, condense);
        codec = new ZabCodec();
        this.boots = boots;
    }

    @Override
    public String name() {
        return "zab";
    }

    @Override
    public String spec() {
        return "zab-complete";
    }

    @Override
    public Protocol<ServerState, ServerEvent, ServerMessage> protocol() {
        return zooKeeper;
    }

    @Override
    public Map<String, Integer> constants() {
        return Map.of("MaxBatch", maxBatch);
    }

    @Override
    public Map<String, Object> states(ServerState state) {
        return Map.of(ServerTransition.ZAB, state.zab(), ServerTransition.ELECTION, state.election());
    }

    /** A step that only changes connections belongs to neither spec, so the list may be empty. */
    @Override
    public List<ProtocolStep> inner(ServerState before, ServerEvent event) {
        return zooKeeper.inner(before, event);
    }

    @Override
    public Optional<String> spec(ServerMessage message) {
        if (message instanceof ServerMessage.ZabMessage) {
            return Optional.of(ServerTransition.ZAB);
        }
        return message instanceof ServerMessage.ElectionMessage
                ? Optional.of(ServerTransition.ELECTION)
                : Optional.empty();
    }

    @Override
    public Timing<ServerState, ServerEvent> timing() {
        return timing;
    }

    @Override
    public LinearizableReads<ServerState, ServerEvent> reads() {
        return ZabReads.OfServer.INSTANCE;
    }

    @Override
    public HeadStart<ServerState, ServerEvent> headStart() {
        return ServerHeadStart.INSTANCE;
    }

    @Override
    public ProtocolCodec<ServerState, ServerEvent, ServerMessage> codec() {
        return codec;
    }

    @Override
    public ServerEvent request(NodeId node, Command command) {
        return new ServerEvent.SubmitCommand(node, command);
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

    @Override
    public ServerEvent replace(NodeId node, long term) {
        return new ServerEvent.ReplaceServer(node, term, boots.getAsLong());
    }

    @Override
    public boolean isRecovering(ServerState state) {
        return state.zab().replaced();
    }

    @Override
    public Set<NodeId> to(ServerMessage message) {
        return message.to();
    }

    @Override
    public Optional<NodeId> leader(NodeId node, ServerState state) {
        return state.zab().phase() == Phase.BROADCAST ? state.zab().leader() : Optional.empty();
    }

    @Override
    public long term(ServerState state) {
        return state.zab().acceptedEpoch();
    }

    @Override
    public long lastIndex(ServerState state) {
        return state.zab().history().length();
    }

    @Override
    public long commitIndex(ServerState state) {
        return state.zab().lastCommitted();
    }

    @Override
    public long snapshotIndex(ServerState state) {
        return state.zab().history().snapshot().lastIndex();
    }

    @Override
    public List<Command> snapshot(ServerState state) {
        return state.zab().history().snapshot().state();
    }

    @Override
    public List<List<Command>> snapshots(ServerState state) {
        return List.of(snapshot(state), state.zab().initialHistory().snapshot().state());
    }

    /** A connection keeps the order of its messages. That it has ended is no message of the connection. */
    @Override
    public boolean isOrdered(ServerMessage earlier, ServerMessage later) {
        return connection(earlier).isPresent() && connection(earlier).equals(connection(later));
    }

    private static Optional<ConnectionId> connection(ServerMessage message) {
        if (message instanceof ServerMessage.ZabMessage m) {
            return Optional.of(m.connection());
        }
        return message instanceof ServerMessage.Heartbeat alive ? Optional.of(alive.connection()) : Optional.empty();
    }

    @Override
    public Optional<Command> command(ServerState state, long index) {
        return Optional.of(state.zab().history().at(index).command());
    }
}
