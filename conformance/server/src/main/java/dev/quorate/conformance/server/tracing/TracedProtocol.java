package dev.quorate.conformance.server.tracing;

import dev.quorate.core.NodeId;
import dev.quorate.server.Tracing;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.turns.Configuration.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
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
        return logs(adapter());
    }

    /** Whether a leader can hand over to another server. */
    public boolean canTransfer() {
        return adapter().features().transfer(nodes.get(0), nodes.get(1)).isPresent();
    }

    /** Whether a cluster can begin with fewer servers. The header of a log names all of them as founders. */
    public boolean canGrow() {
        return folder.isEmpty()
                && adapter()
                        .features()
                        .configure(nodes.get(0), nodes.get(1), Role.VOTER)
                        .isPresent();
    }

    private ProtocolAdapter<?, ?, ?> adapter() {
        return SupportedProtocols.named(name, new TreeSet<>(nodes), () -> 0, UnaryOperator.identity());
    }

    private <S> Map<String, List<Path>> logs(ProtocolAdapter<S, ?, ?> adapter) {
        ProtocolSpecs<S, ?, ?> specs = new ProtocolSpecs<>(adapter);
        Map<String, List<Path>> logs = new TreeMap<>();
        for (String spec :
                specs.states(adapter.protocol().initial(nodes.get(0))).keySet()) {
            logs.put(
                    spec,
                    nodes.stream()
                            .map(node -> SpecTracer.file(specs, logFile(node), spec))
                            .toList());
        }
        return logs;
    }

    private Path logFile(NodeId node) {
        return folder.orElseThrow().resolve(node.name() + ".ndjson");
    }

    /** What writes the logs; empty if none are written. */
    public Optional<Tracing> tracing() {
        return folder.map(any -> new LogTracing(nodes, this::logFile));
    }
}
