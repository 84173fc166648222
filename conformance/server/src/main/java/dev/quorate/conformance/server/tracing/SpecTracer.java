package dev.quorate.conformance.server.tracing;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.core.ProtocolStep;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.log.LogHeader;
import dev.quorate.server.UsageException;
import dev.quorate.server.replica.ProtocolAdapter;
import dev.quorate.server.replica.Tracer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Logs the steps of one replica, for TLC. Some protocols are described by several specs. Each of these has a log and a
 * vector clock of its own.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
final class SpecTracer<S, E, M> implements Tracer<S, E, M> {
    private static final char SEPARATOR = '/';

    private final NodeId self;
    private final List<NodeId> nodes;
    private final ProtocolAdapter<S, E, M> adapter;
    private final ProtocolSpecs<S, E, M> specs;
    private final String machine;
    private final Path file;
    private final Map<String, ReplicaLog<Object, Object, Object>> logs = new LinkedHashMap<>();

    /**
     * Creates a tracer.
     *
     * @param nodes all replicas of the cluster
     * @param machine the name of the state machine
     * @param file the log for the protocol's first spec; see {@link #file(ProtocolSpecs, Path, String)}
     */
    SpecTracer(NodeId self, List<NodeId> nodes, ProtocolAdapter<S, E, M> adapter, String machine, Path file) {
        this.machine = machine;
        this.self = self;
        this.nodes = nodes;
        this.adapter = adapter;
        specs = new ProtocolSpecs<>(adapter);
        this.file = file;
    }

    /** The log file for a spec, given the one for the protocol's first spec. */
    static Path file(ProtocolSpecs<?, ?, ?> specs, Path file, String spec) {
        return spec.equals(specs.first()) ? file : file.resolveSibling(file.getFileName() + "." + spec);
    }

    /** The steps before this one stay in the log: nobody can tell which of them had been on the lost disk. */
    @Override
    public void replaced(S initial, E event, long position) {
        open(initial, LogEnd.ALL);
        specs.steps(initial, event).forEach(inner -> write(inner, position, position));
        flush();
        logs.values().forEach(ReplicaLog::close);
        logs.clear();
    }

    @Override
    public void started(S state, long position) {
        open(state, position);
        for (ProtocolStep restart : specs.steps(state, adapter.log().restart(self))) {
            boolean hasLost = restart.spec().equals(specs.first())
                    && logs.get(restart.spec()).isAheadOf(position);
            write(hasLost ? specs.lossOfTail(self, state) : restart, position, position);
        }
        flush();
    }

    private void open(S state, long position) {
        logs.values().forEach(ReplicaLog::close);
        Map<String, Integer> constants = new TreeMap<>(adapter.constants());
        // A log refers to snapshots, instead of containing them.
        constants.put("Snapshots", MachineReplay.number(machine));
        new TreeMap<>(specs.states(state)).forEach((spec, initial) -> {
            LogHeader header = new LogHeader(spec, nodes, spec.equals(specs.first()) ? constants : Map.of());
            ReplicaLog<Object, Object, Object> log;
            try {
                log = ReplicaLog.open(binding(spec), self, header, file(specs, file, spec), position);
            } catch (BadInputException e) {
                // The server does not know the checker's exception, and would take it for a bug.
                throw new UsageException(e.getMessage(), e);
            }
            if (log.isNew()) {
                log.started(initial);
            }
            logs.put(spec, log);
        });
    }

    @SuppressWarnings("unchecked") // Only steps of this spec are written to its log.
    private static Binding<Object, Object, Object> binding(String spec) {
        return (Binding<Object, Object, Object>) Binding.of(spec).orElseThrow();
    }

    /**
     * Merges only the clock of the spec that describes the message. Otherwise, one spec would impose an order on the
     * events of another.
     */
    @Override
    public void receiving(M message, Map<NodeId, Long> clock) {
        specs.of(message).ifPresent(spec -> {
            Map<NodeId, Long> seen = new HashMap<>();
            clock.forEach((name, count) -> {
                if (name.name().startsWith(spec + SEPARATOR)) {
                    seen.put(new NodeId(name.name().substring(spec.length() + 1)), count);
                }
            });
            logs.get(spec).seen(seen);
        });
    }

    @Override
    public Map<NodeId, Long> stepped(E event, S before, S after, Set<M> sent, long position, long awaited) {
        specs.steps(before, event).forEach(inner -> write(inner, position, awaited));
        if (sent.isEmpty()) {
            return Map.of();
        }
        Map<NodeId, Long> clock = new HashMap<>();
        logs.forEach((spec, log) ->
                log.clock().forEach((node, count) -> clock.put(new NodeId(spec + SEPARATOR + node), count)));
        return Collections.unmodifiableMap(clock);
    }

    @SuppressWarnings("unchecked") // Only messages of this spec are written to its log.
    private void write(ProtocolStep inner, long position, long awaited) {
        logs.get(inner.spec()).stepped(inner.event(), inner.after(), (Set<Object>) inner.sent(), position, awaited);
    }

    @Override
    public void flush() {
        logs.values().forEach(ReplicaLog::flush);
    }
}
