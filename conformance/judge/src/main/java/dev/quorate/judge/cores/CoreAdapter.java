package dev.quorate.judge.cores;

import dev.quorate.core.Command;
import dev.quorate.core.LinearizableReads.Fate;
import dev.quorate.core.LinearizableReads.Ticket;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.Step;
import dev.quorate.core.Timing;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs one of our cores for the judge, as a server would: it keeps the timers, applies what is committed, and answers
 * reads. A subclass declares the traits, and translates messages and durable state into the facts of Raft.
 *
 * @param <S> the state of a node
 * @param <E> the events at a node
 * @param <M> the messages between nodes
 */
abstract class CoreAdapter<S, E, M> implements Adapter {
    private static final List<NodeId> NAMES = IntStream.rangeClosed(1, Traits.MAX_NODES)
            .mapToObj(n -> new NodeId("n" + n))
            .toList();

    /** A state of the state machine: the number of commands that have led to it, and the last one. */
    private record Applied(int count, Command last) {}

    /** A snapshot lists commands, but not their indexes. So the nodes of a run note where they have reached a state. */
    private record Indexes(Map<Applied, Long> of) {}

    private record Read(int id, Ticket ticket) {}

    final Host host;
    final NodeId self;

    private final Protocol<S, E, M> core;
    private final ReplicatedLog<S, E, M> log;
    private final Timing<S, E> timing;
    private final TickedTimers timers;
    private final Indexes indexes;
    private final List<Read> reads = new ArrayList<>();
    private S state;

    // The state machine: the last entry that it has seen, the index of its last command, and the number of commands.
    private long lastApplied;
    private long lastCommand;
    private int commands;

    /**
     * Starts a node.
     *
     * @param tick the time that passes in a tick, in microseconds
     */
    CoreAdapter(Host host, Protocol<S, E, M> core, ReplicatedLog<S, E, M> log, Timing<S, E> timing, long tick) {
        this.host = host;
        this.core = core;
        this.log = log;
        this.timing = timing;
        self = name(host.id());
        state = core.initial(self);
        indexes = host.shared(Indexes.class, () -> new Indexes(new HashMap<>()));
        timers = new TickedTimers(timing.timers(), tick, host.random());
        timing.started(timers);
    }

    /** Reports to the host how a step has changed what is on disk. */
    abstract void store(S before, S after);

    /** What a message means. Its sender is in the {@link #state} after the step. */
    abstract Summary summary(M message);

    static NodeId name(int node) {
        return NAMES.get(node - 1);
    }

    static Set<NodeId> names(Collection<Integer> nodes) {
        return nodes.stream().map(CoreAdapter::name).collect(Collectors.toCollection(TreeSet::new));
    }

    static int number(NodeId node) {
        return NAMES.indexOf(node) + 1;
    }

    final S state() {
        return state;
    }

    // What the judge asks for.

    @Override
    public void tick() {
        timers.tick();
        expire();
    }

    @Override
    @SuppressWarnings("unchecked") // The judge carries only what a node of the same class has sent.
    public void receive(int from, Object message) {
        E receipt = log.receive(self, (M) message);
        if (timing.takes(receipt, timers.now())) {
            handle(receipt);
        }
    }

    @Override
    public void propose(String command) {
        handle(log.submit(self, new Command(command)));
    }

    /** The node loses its timers, its reads and its state machine. */
    @Override
    public void restart() {
        timers.stopAll();
        timing.started(timers);
        reads.clear();
        lastApplied = 0;
        lastCommand = 0;
        commands = 0;
        handle(log.restart(self));
    }

    @Override
    public void read(int id) {
        S before = state;
        step(log.read(self));
        log.begun(before, state).ifPresent(ticket -> reads.add(new Read(id, ticket)));
        answer();
        expire();
    }

    @Override
    public void leaseRead(int id) {
        if (log.holdsLease(state)) {
            host.answered(id, lastCommand);
        } else {
            read(id);
        }
    }

    @Override
    public void snapshot() {
        handle(log.compact(self, lastApplied));
    }

    // The steps.

    /** Handles an event, and then those of the timers that it has started without a delay. */
    final void handle(E event) {
        step(event);
        expire();
    }

    private void expire() {
        for (OptionalInt timer = timers.takeExpired(); timer.isPresent(); timer = timers.takeExpired()) {
            timing.ended(timer.getAsInt(), timers);
            timing.due(self, timer.getAsInt(), state).forEach(this::step);
        }
    }

    private void step(E event) {
        S before = state;
        Step<S, M> step = core.step(before, event);
        state = step.state();
        timing.stepped(before, event, state, timers);
        store(before, state);
        for (M message : step.messages()) {
            Summary summary = summary(message);
            // Sorted, because the order of a set may differ from one JVM to the next.
            new TreeSet<>(log.receivers(message)).forEach(to -> host.send(number(to), message, summary));
        }
        apply();
        answer();
    }

    private void apply() {
        ReplicatedLog.Status status = log.status(self, state);
        if (lastApplied < status.snapshotIndex()) {
            restore(log.snapshot(state));
            lastApplied = status.snapshotIndex();
        }
        while (lastApplied < status.commitIndex()) {
            Optional<Command> command = log.command(state, ++lastApplied);
            if (command.isPresent()) {
                lastCommand = lastApplied;
                indexes.of().putIfAbsent(new Applied(++commands, command.get()), lastCommand);
                host.applied(lastCommand, command.get().name());
            }
        }
    }

    private void restore(List<Command> snapshot) {
        commands = snapshot.size();
        lastCommand = commands == 0
                ? 0
                : Optional.ofNullable(indexes.of().get(new Applied(commands, snapshot.get(commands - 1))))
                        .orElseThrow(() -> new IllegalStateException("no node has applied the snapshot " + snapshot));
        host.restored(lastCommand);
    }

    private void answer() {
        for (Read read : reads) {
            if (log.fate(state, read.ticket()) == Fate.DONE) {
                host.answered(read.id(), lastCommand);
            }
        }
        reads.removeIf(read -> log.fate(state, read.ticket()) != Fate.WAITING);
    }
}
