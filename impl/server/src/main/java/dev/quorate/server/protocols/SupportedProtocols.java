package dev.quorate.server.protocols;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.paxos.multi.complete.MultiPaxosHeadStart;
import dev.quorate.paxos.multi.complete.MultiPaxosReplicatedLog;
import dev.quorate.paxos.multi.complete.MultiPaxosTiming;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.raft.complete.RaftHeadStart;
import dev.quorate.raft.complete.RaftReplicatedLog;
import dev.quorate.raft.complete.RaftTiming;
import dev.quorate.server.replica.OperatorFeatures;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.zab.zookeeper.ServerHeadStart;
import dev.quorate.zab.zookeeper.ZabReplicatedLog;
import dev.quorate.zab.zookeeper.ZabTiming;
import dev.quorate.zab.zookeeper.ZooKeeper;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The protocols that a server can run. */
public final class SupportedProtocols {
    /** Maximum number of commands in a message of Raft or Zab. */
    public static final int MAX_BATCH = 32;

    /**
     * Maximum number of open slots of Multi-Paxos. Over links of 100 ms, a thousand leases can still end in a second. A
     * smaller value would misread existing disks.
     */
    public static final int PAXOS_WINDOW = 256;

    /** Maximum number of entries that a leader of Raft sends ahead of the first reply. */
    private static final int WINDOW = 4096;

    /** A leader of Zab sends this many bytes to a follower that lags behind, and then waits until they have arrived. */
    private static final int ZAB_WINDOW = 4 << 20;

    private SupportedProtocols() {}

    /** The names of all protocols, sorted. */
    public static List<String> names() {
        return List.of("multi-paxos", "raft", "zab");
    }

    /**
     * Creates the protocol with one of the {@link #names}, for a cluster that starts with these nodes.
     *
     * @param chance supplies numbers that were never used before; random ones will do
     * @param condense replaces a list of commands by a shorter one that leads to the same state
     */
    public static ProtocolAdapter<?, ?, ?> named(
            String name, Set<NodeId> nodes, LongSupplier chance, UnaryOperator<List<Command>> condense) {
        return named(name, nodes, PAXOS_WINDOW, chance, condense);
    }

    /** The same with another number than {@link #PAXOS_WINDOW}. */
    public static ProtocolAdapter<?, ?, ?> named(
            String name,
            Set<NodeId> nodes,
            int paxosWindow,
            LongSupplier chance,
            UnaryOperator<List<Command>> condense) {
        return switch (name) {
            case "multi-paxos" -> multiPaxos(nodes, paxosWindow, condense);
            case "raft" -> raft(nodes, MAX_BATCH, WINDOW, condense);
            case "zab" -> zab(nodes, MAX_BATCH, chance, condense);
            default -> throw new IllegalArgumentException("unknown protocol " + name);
        };
    }

    /** The record that a protocol's log needs if its data folder has an older format. */
    public static Optional<ByteBuffer> migration(String name, long format) {
        return name.equals("multi-paxos") ? MultiPaxosCodec.migration(format) : Optional.empty();
    }

    /** Multi-Paxos with any limit; see {@link MultiPaxosComplete}. */
    public static ProtocolAdapter<?, ?, ?> multiPaxos(
            Set<NodeId> nodes, int window, UnaryOperator<List<Command>> condense) {
        MultiPaxosComplete paxos = new MultiPaxosComplete(nodes, window, MultiPaxosCodec::windowBySize, condense);
        return new ProtocolAdapter<>(
                "multi-paxos",
                Set.copyOf(nodes),
                Map.of("Window", window),
                paxos,
                new MultiPaxosReplicatedLog(paxos),
                new MultiPaxosTiming(paxos),
                new MultiPaxosHeadStart(Set.copyOf(nodes)),
                new MultiPaxosCodec(),
                new OperatorFeatures<>() {
                    @Override
                    public boolean isHole(Node state, long index) {
                        return state.proposalAt(index).command().isEmpty();
                    }
                });
    }

    /** Raft with any limits; see {@link RaftComplete}. */
    public static ProtocolAdapter<?, ?, ?> raft(
            Set<NodeId> nodes, int maxBatch, int window, UnaryOperator<List<Command>> condense) {
        return new ProtocolAdapter<>(
                "raft",
                Set.copyOf(nodes),
                Map.of("MaxBatch", maxBatch, "Window", window),
                new RaftComplete(nodes, maxBatch, window, condense),
                new RaftReplicatedLog(),
                new RaftTiming(window, nodes.size() == 1),
                RaftHeadStart.INSTANCE,
                new RaftCodec(),
                new RaftFeatures());
    }

    /** Zab and its leader election with any limit; see {@link ZooKeeper}. */
    public static ProtocolAdapter<?, ?, ?> zab(
            Set<NodeId> nodes, int maxBatch, LongSupplier chance, UnaryOperator<List<Command>> condense) {
        return new ProtocolAdapter<>(
                "zab",
                Set.copyOf(nodes),
                Map.of("MaxBatch", maxBatch, "Window", ZAB_WINDOW),
                new ZooKeeper(nodes, maxBatch, ZAB_WINDOW, condense),
                new ZabReplicatedLog(chance),
                new ZabTiming(nodes),
                ServerHeadStart.INSTANCE,
                new ZabCodec(),
                new OperatorFeatures<>() {});
    }
}
