package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.core.Step;
import dev.quorate.server.wire.Encoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the core of a protocol: gives it events, records what they change, runs its timers, and keeps its messages
 * until the changes are on disk.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class ProtocolDriver<S, E, M> {
    private static final Logger LOG = LoggerFactory.getLogger(ProtocolDriver.class);

    private final NodeId self;
    private final ProtocolAdapter<S, E, M> adapter;
    private final Protocol<S, E, M> protocol;
    private final Persistence<S, E, M> disk;
    private final Replica.Network network;
    private final Tracer<S, E, M> tracer;
    private final Alarms alarms;
    private final List<Outgoing<M>> outbox = new ArrayList<>();
    private final Encoder encoder = new Encoder();
    private S state;

    /** The state after the last turn that reached the disk. */
    private S durable;

    private record Outgoing<M>(NodeId to, M message, Map<NodeId, Long> clock) {}

    /** Continues from what is on disk. */
    ProtocolDriver(
            NodeId self,
            ProtocolAdapter<S, E, M> adapter,
            long headStart,
            Persistence<S, E, M> disk,
            Replica.Network network,
            Tracer<S, E, M> tracer,
            RandomGenerator random) {
        this.self = self;
        this.adapter = adapter;
        this.disk = disk;
        this.network = network;
        this.tracer = tracer;
        alarms = new Alarms(adapter.timing().timers(), random);
        protocol = adapter.headStart().of(adapter.protocol(), headStart);
        state = disk.recover();
        if (headStart > 0 && disk.position() == 0) {
            state = protocol.step(protocol.initial(self), adapter.log().restart(self))
                    .state();
            disk.begin(state);
        }
        durable = state;
        tracer.started(state, disk.position());
    }

    S state() {
        return state;
    }

    Status status() {
        return adapter.log().status(self, state);
    }

    S durable() {
        return durable;
    }

    Alarms alarms() {
        return alarms;
    }

    /** The number of bytes that wait for {@link #sync}. */
    int pendingBytes() {
        return disk.pendingBytes();
    }

    /** Starts the timers. Before that, the node does not know the time. */
    void start() {
        adapter.timing().started(alarms);
    }

    /** Gives one event to the core. */
    void step(E event) {
        taken(event, protocol.step(state, event));
    }

    /** Takes a step that was computed before, from a message with this clock. */
    void received(M message, Map<NodeId, Long> clock, E event, Step<S, M> step) {
        tracer.receiving(message, clock);
        taken(event, step);
    }

    private void taken(E event, Step<S, M> step) {
        S before = state;
        state = step.state();
        disk.stepped(before, event, state);
        adapter.features().warning(before, event, state).ifPresent(text -> LOG.warn("{}: {}", self, text));
        Map<NodeId, Long> clock = tracer.stepped(event, before, state, step.messages(), disk.position());
        for (M message : step.messages()) {
            // Sorted, so that two runs with the same seed are identical.
            for (NodeId to : new TreeSet<>(adapter.log().receivers(message))) {
                outbox.add(new Outgoing<>(NodeNames.server(to), message, clock));
            }
        }
        adapter.timing().stepped(before, event, state, alarms);
    }

    /** Takes the steps whose timers have expired. If a step starts its timer without a delay, it is taken again. */
    void ring() {
        for (int timer = 0; timer < adapter.timing().timers(); timer++) {
            while (alarms.ends(timer)) {
                adapter.timing().ended(timer, alarms);
                adapter.timing().due(self, timer, state).forEach(this::stepUntilWorthSending);
            }
        }
    }

    private void stepUntilWorthSending(E event) {
        int earlier = outbox.size();
        S before;
        do {
            outbox.subList(earlier, outbox.size()).clear();
            before = state;
            step(event);
        } while (adapter.timing().skips(before, event, state));
    }

    /** Tells the core which servers are fetching this node's snapshot. */
    void fetching(Set<NodeId> servers) {
        Optional<Configuration> now = adapter.features().configuration(state);
        Set<NodeId> nodes = new TreeSet<>();
        servers.forEach(
                server -> nodes.addAll(now.map(all -> all.nodesOf(server)).orElse(List.of(server))));
        adapter.timing().fetching(self, nodes);
    }

    /** Makes all steps durable. Only then may their messages be sent. */
    void sync() {
        tracer.flush();
        disk.sync();
        durable = state;
        tracer.kept();
    }

    /** Undoes the steps since the last {@link #sync}: the core restarts from what is on disk, as after a crash. */
    void takeBack() {
        tracer.takeBack();
        outbox.clear();
        state = durable;
        alarms.stopAll();
        adapter.timing().started(alarms);
        step(adapter.log().restart(self));
    }

    public void send() {
        for (Outgoing<M> one : outbox) {
            Envelope.write(one.message(), one.clock(), adapter.codec(), encoder);
            network.send(one.to(), encoder.toBytes());
        }
        outbox.clear();
        network.flush();
    }
}
