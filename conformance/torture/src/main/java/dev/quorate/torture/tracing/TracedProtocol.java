package dev.quorate.torture.tracing;

import dev.quorate.core.NodeId;
import dev.quorate.server.SupportedProtocols;
import dev.quorate.server.disk.Storage;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.Engine;
import dev.quorate.server.replica.Replica;
import dev.quorate.server.replica.Tracer;
import dev.quorate.server.snapshot.Pace;
import dev.quorate.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * A protocol, and a cluster that runs it and may log its steps for TLC.
 *
 * @param name the protocol's name, such as raft
 * @param nodes the replicas of the cluster
 * @param folder the folder for the logs; empty if none are written
 */
public record TracedProtocol(String name, List<NodeId> nodes, Optional<Path> folder) {
    /** The log files of the cluster, by the spec that describes them. */
    public Map<String, List<Path>> logs() {
        Engine<?, ?, ?> engine = SupportedProtocols.named(name, new TreeSet<>(nodes), () -> 0, UnaryOperator.identity())
                .orElseThrow();
        return logs(engine);
    }

    private <S> Map<String, List<Path>> logs(Engine<S, ?, ?> engine) {
        Map<String, List<Path>> logs = new TreeMap<>();
        for (String spec :
                engine.states(engine.protocol().initial(nodes.get(0))).keySet()) {
            logs.put(
                    spec,
                    nodes.stream()
                            .map(node -> SpecTracer.file(engine, logFile(node), spec))
                            .toList());
        }
        return logs;
    }

    private Path logFile(NodeId node) {
        return folder.orElseThrow().resolve(node.name() + ".ndjson");
    }

    /**
     * Records in an empty storage that a replica takes the place of one that has lost its data. The storage must be opened
     * again before the replica starts.
     *
     * @param term the highest term that the other replicas have seen since then
     */
    public void replace(NodeId self, Storage storage, SplittableRandom random, long term) {
        replace(
                SupportedProtocols.named(name, new TreeSet<>(nodes), random::nextLong, UnaryOperator.identity())
                        .orElseThrow(),
                self,
                storage,
                term);
    }

    private <S, E, M> void replace(Engine<S, E, M> engine, NodeId self, Storage storage, long term) {
        Replica.replace(self, engine, storage, term, tracer(self, engine));
    }

    private <S, E, M> Tracer<S, E, M> tracer(NodeId self, Engine<S, E, M> engine) {
        return folder.isPresent() ? new SpecTracer<>(self, nodes, engine, logFile(self)) : Tracer.none();
    }

    /** Starts a replica with the data in its storage. */
    public Replica<?, ?, ?> replica(
            NodeId self,
            Storage storage,
            SnapshotStore snapshots,
            AppliedState<?, ?> machine,
            Replica.Network network,
            Executor background,
            SplittableRandom random,
            Replica.Options options) {
        Engine<?, ?, ?> engine = SupportedProtocols.named(
                        name, new TreeSet<>(nodes), random::nextLong, machine::condense)
                .orElseThrow();
        return replica(engine, self, storage, snapshots, machine, network, background, random, options);
    }

    private <S, E, M> Replica<S, E, M> replica(
            Engine<S, E, M> engine,
            NodeId self,
            Storage storage,
            SnapshotStore snapshots,
            AppliedState<?, ?> machine,
            Replica.Network network,
            Executor background,
            SplittableRandom random,
            Replica.Options options) {
        return new Replica<>(
                self,
                engine,
                options.mailbox(),
                storage,
                snapshots,
                machine,
                network,
                List.of(),
                background,
                Pace.UNLIMITED,
                tracer(self, engine),
                random,
                options);
    }
}
