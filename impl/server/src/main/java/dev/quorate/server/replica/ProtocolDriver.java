package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.core.Step;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.wire.Encoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the core of a protocol: gives it events, records what they change, and runs its timers.
 *
 * <p>The core runs ahead of the disk. So its steps are held back, and <i>released</i> in order: only then do their messages
 * leave, and clients see their states. A crash may undo the rest, which nobody has seen yet. A step is released when its
 * changes are on disk, with one exception: a leader sends new commands at once (Ongaro's thesis, section 10.2.1). A crash may
 * lose them, which is the specs' action {@code LoseTail}. The step that commits one waits for it.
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
    private final Network network;
    private final Tracer<S, E, M> tracer;
    private final Alarms alarms;
    private final Deque<Held<S, M>> held = new ArrayDeque<>();
    private final Encoder encoder = new Encoder();
    private S state;
    private Status status;
    private S released;

    /** The position on disk that the last step waits for. */
    private long awaited;

    /** A step that is released when the disk has reached a position. */
    private record Held<S, M>(long position, S state, Set<M> messages, Map<NodeId, Long> clock, Runnable then) {}

    /** Continues from what is on disk. */
    ProtocolDriver(
            NodeId self,
            ProtocolAdapter<S, E, M> adapter,
            long headStart,
            Persistence<S, E, M> disk,
            Network network,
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
        continueFromDisk(state);
    }

    private void continueFromDisk(S restarted) {
        state = restarted;
        status = adapter.log().status(self, state);
        released = state;
        awaited = disk.synced();
        tracer.started(state, awaited);
    }

    /** The state after the last step. Nobody outside this replica may rely on it. */
    S state() {
        return state;
    }

    /** The status of {@link #state}. */
    Status status() {
        return status;
    }

    /** The state after the last released step. */
    S released() {
        return released;
    }

    Status releasedStatus() {
        return adapter.log().status(self, released);
    }

    /** The snapshots of all states from which the replica may still continue, with or without a crash. */
    List<List<Command>> liveSnapshots() {
        return Stream.concat(Stream.of(disk.durable(), released), held.stream().map(Held::state))
                .flatMap(live -> adapter.log().snapshots(live).stream())
                .toList();
    }

    Alarms alarms() {
        return alarms;
    }

    /** Whether the next record would be written at the end of this turn, with fewer than this many bytes before it. */
    boolean canWrite(int bytes) {
        return disk.isIdle() && disk.pendingBytes() < bytes;
    }

    /** Starts the timers. Before that, the node does not know the time. */
    void start() {
        adapter.timing().started(alarms);
    }

    /** Gives one event to the core. */
    void step(E event) {
        taken(event, protocol.step(state, event), false);
    }

    /** Gives a client's command to the core. Returns false if the core ignores it. */
    boolean propose(Command command) {
        long last = status.lastIndex();
        E event = adapter.log().submit(self, command);
        taken(event, protocol.step(state, event), true);
        return status.lastIndex() > last;
    }

    /** Takes a step that was computed before, from a message with this clock. */
    void received(M message, Map<NodeId, Long> clock, E event, Step<S, M> step) {
        tracer.receiving(message, clock);
        taken(event, step, false);
    }

    private void taken(E event, Step<S, M> step, boolean isProposal) {
        S before = state;
        state = step.state();
        status = adapter.log().status(self, state);
        boolean hasRecord = disk.stepped(before, event, state);
        awaited = Math.max(awaited, disk.position() - mayStayUnsynced(status, hasRecord && !isProposal));
        adapter.features().warning(before, event, state).ifPresent(text -> LOG.warn("{}: {}", self, text));
        Map<NodeId, Long> clock = tracer.stepped(event, before, state, step.messages(), disk.position(), awaited);
        held.add(new Held<>(awaited, state, step.messages(), clock, () -> {}));
        adapter.timing().stepped(before, event, state, alarms);
    }

    /**
     * How many of the last records a step need not wait for: the specs' {@code MayBeUnsynced}. Each proposal is one record.
     * If others are among those counted here, an earlier step waits for them.
     */
    private long mayStayUnsynced(Status after, boolean hasOtherRecord) {
        return !hasOtherRecord && after.leader().equals(Optional.of(self))
                ? after.lastIndex() - after.commitIndex()
                : 0;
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
        S before = state;
        step(event);
        while (adapter.timing().skips(before, event, state)) {
            held.removeLast();
            before = state;
            step(event);
        }
    }

    /** Lets a leader tell some servers what is committed, unless its protocol does so by itself. */
    void announce(Predicate<NodeId> servers) {
        adapter.timing()
                .announce(self, state, node -> servers.test(NodeNames.server(node)))
                .forEach(this::stepUntilWorthSending);
    }

    /** Tells the core which servers are fetching this node's snapshot. */
    void fetching(Set<NodeId> servers) {
        Optional<Configuration> now = adapter.features().configuration(state);
        Set<NodeId> nodes = new TreeSet<>();
        servers.forEach(
                server -> nodes.addAll(now.map(all -> all.nodesOf(server)).orElse(List.of(server))));
        adapter.timing().fetching(self, nodes);
    }

    /** Does something when all steps so far are released or undone. */
    void afterSteps(Runnable task) {
        held.add(new Held<>(awaited, state, Set.of(), Map.of(), task));
    }

    /** Must come before the steps so far reach the disk or the network. */
    void flushTrace() {
        tracer.flush();
    }

    /** Releases the steps that need not wait for the disk any longer. */
    void release() {
        while (!held.isEmpty() && held.peek().position() <= disk.synced()) {
            Held<S, M> step = held.remove();
            released = step.state();
            step.messages().forEach(message -> send(message, step.clock()));
            step.then().run();
        }
        network.flush();
    }

    private void send(M message, Map<NodeId, Long> clock) {
        Envelope.write(message, clock, adapter.codec(), encoder);
        // Sorted, so that two runs with the same seed are identical.
        for (NodeId to : new TreeSet<>(adapter.log().receivers(message))) {
            network.send(NodeNames.server(to), encoder.toBytes());
        }
    }

    /** Undoes all that is not synced, as a crash would. The core must {@link #restart} next. */
    void takeBack() {
        held.forEach(step -> step.then().run());
        held.clear();
        continueFromDisk(
                protocol.step(disk.durable(), adapter.log().restart(self)).state());
        // So that the timers and the disk see what the restart forgets.
        state = disk.durable();
    }

    /** The core forgets all that is not durable. */
    void restart() {
        alarms.stopAll();
        adapter.timing().started(alarms);
        step(adapter.log().restart(self));
    }
}
