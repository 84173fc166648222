package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.backup.ClusterKind;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.service.Executed;
import dev.quorate.server.service.ForwardingService;
import dev.quorate.server.snapshots.Pace;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.storage.Bookmark;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Options;
import dev.quorate.server.storage.RecordReader;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Input.Priority;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Reply;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.zookeeper.TreeMachine;
import dev.quorate.summary.StateSummary;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Transaction;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs three replicas in one thread, with a simulated clock and network. At first, a message takes 0.2 ms. */
final class Replicas implements AutoCloseable {

    static final long SECOND = 1_000_000;

    private final TestAdapters engines;

    /** For the replicas that start from now on. */
    ReplicaOptions options;

    /** Whether the replicas keep ZooKeeper's tree, instead of keys and values. */
    private final boolean tree;

    private final SplittableRandom random;
    final Map<NodeId, MemoryDisk> disks = new TreeMap<>();

    /** The replicas that start with a quota of their own. */
    final Map<NodeId, Long> quotas = new TreeMap<>();

    private final Map<NodeId, Running> running = new TreeMap<>();
    private final Queue<Packet> underWay =
            new PriorityQueue<>(Comparator.comparingLong(Packet::arrival).thenComparingInt(Packet::number));

    /** For each sender and receiver, when their link has carried all that was sent. */
    private final Map<List<NodeId>, Long> busyUntil = new HashMap<>();

    private long bytesPerSecond = Long.MAX_VALUE;
    private long delay = 200;

    /** How long it takes to apply an entry. The replicas share one processor. */
    long microsPerEntry;

    private final Set<Set<NodeId>> cut = new HashSet<>();
    private final Set<NodeId> paused = new HashSet<>();
    private final Set<NodeId> deaf = new HashSet<>();
    private int toLose;
    private long now;
    private int sent;
    private long sentBytes;
    private int longest;
    private long longestTurn;
    private long inTasks;
    private int commands;
    private long lives;

    /** The tasks that wait until {@link #continueTasks}; empty if they run at once. */
    private Optional<List<Runnable>> waiting = Optional.empty();

    private record Packet(int number, long arrival, NodeId from, NodeId to, ByteBuffer payload) {}

    private record ObservedMachine<S, A>(Machine<S, A> machine, Runnable afterRead) implements Machine<S, A> {
        @Override
        public S initial() {
            return machine.initial();
        }

        @Override
        public Applied<S, A> apply(S state, Command command) {
            return machine.apply(state, command);
        }

        @Override
        public StateSummary summary(S state) {
            return machine.summary(state);
        }

        @Override
        public void write(S state, RecordWriter out) throws IOException {
            machine.write(state, out);
        }

        @Override
        public S read(long applied, RecordReader in) throws IOException {
            S state = machine.read(applied, in);
            afterRead.run();
            return state;
        }
    }

    /** A running replica, and the commands it has applied, by their index. */
    final class Running implements AppliedState.Listener<State, Executed<Submission, Answer>> {
        private final NodeId id;
        final AppliedState<State, Executed<Submission, Answer>> machine =
                new AppliedState<>(new ObservedMachine<>(new EtcdMachine(), () -> this.afterLastByte.run()), this);
        final ForwardingService<Transaction, Outcome, dev.quorate.zookeeper.State> service;
        final ClusterQuota quota;
        private final Storage storage;
        final Replica<?, ?, ?> replica;
        final Map<Long, Command> applied = new TreeMap<>();

        /** What to do when a command is applied here. */
        private final Map<Command, Runnable> awaited = new HashMap<>();

        int restored;

        /** Whether it writes snapshots at full speed. */
        boolean hurries;

        Executor background = Replicas.this::begin;

        /** What happens before each piece of a snapshot is written. */
        Runnable beforePiece = () -> {};

        /** What happens when a snapshot was read, before its state is complete. */
        Runnable afterLastByte = () -> {};

        private long due;

        /** What waits for a log that hangs; empty if it does not. */
        private Optional<List<Runnable>> unsynced = Optional.empty();

        /** How far its clock is ahead, in microseconds. */
        private long ahead;

        Running(NodeId id) {
            this.id = id;
            quota = new ClusterQuota(
                    id, quotas.getOrDefault(id, options.budget().quota()), () -> Set.copyOf(TestAdapters.NODES));
            Options sizes = new Options(1 << 20, 1 << 16, 1 << 28, random::nextLong);
            ClusterKind kind = new ClusterKind(engines.protocol(), tree ? new TreeMachine() : new EtcdMachine());
            storage = Storage.open(
                    disks.get(id), Path.of("data"), new FolderIdentity("test", id.name(), kind.name()), sizes);
            Mailbox<Input> mailbox = options.mailbox();
            Network network = (to, payload) -> send(id, to, payload);
            service = new ForwardingService<>(
                    new TreeMachine(),
                    id,
                    mailbox,
                    network,
                    this::status,
                    2000,
                    quota,
                    options.budget(),
                    () -> ++lives,
                    () -> now / 1000);
            AppliedState<?, ?> applied = tree ? service.machine() : machine;
            replica = replica(engines.large(random::nextLong, applied::condense), applied, mailbox, network);
        }

        private ReplicaStatus status() {
            return replica.status();
        }

        private <S, E, M> Replica<S, E, M> replica(
                ProtocolAdapter<S, E, M> adapter, AppliedState<?, ?> applied, Mailbox<Input> mailbox, Network network) {
            StateComparison comparison = new StateComparison(
                    id,
                    () -> Set.copyOf(TestAdapters.NODES),
                    () -> all().stream()
                            .map(Replicas.this::id)
                            .filter(other -> !other.equals(id))
                            .toList(),
                    applied,
                    quota,
                    network);
            return new Replica<>(
                    id,
                    adapter,
                    mailbox,
                    storage,
                    SnapshotStore.open(disks.get(id), Path.of("data"), new Pace() {
                        @Override
                        public void take(long bytes) {
                            beforePiece.run();
                        }

                        @Override
                        public void hurry(boolean urgent) {
                            hurries = urgent;
                        }
                    }),
                    applied,
                    network,
                    tree ? List.of(comparison, service) : List.of(comparison),
                    task -> unsynced.ifPresentOrElse(tasks -> tasks.add(task), task),
                    task -> background.execute(task),
                    Pace.UNLIMITED,
                    new Tracer<>() {},
                    random.split(),
                    Replicas.this::millisAfterAnEntry,
                    options);
        }

        /** Submits a command, and calls back if this replica applies it. */
        void submit(Command command, Runnable done) {
            awaited.put(command, done);
            assertTrue(replica.mailbox().offer(new Input.Submit(command, Priority.NORMAL)), "the mailbox is full");
        }

        void configure(NodeId member, Configuration.Role role) {
            Configuration members = replica.configuration().orElseThrow();
            replica.mailbox().offer(new Input.Configure(member, role, status().term(), members));
        }

        void saveBookmark() {
            storage.saveBookmark(new Bookmark(machine.applied(), machine.cluster()));
        }

        /** Lets the disk write nothing of the log until {@link #continueLog}. */
        void stallLog() {
            unsynced = Optional.of(new ArrayList<>());
        }

        void continueLog() {
            unsynced.orElseThrow().forEach(Runnable::run);
            unsynced = Optional.empty();
            due = now;
        }

        State state() {
            return machine.state();
        }

        Optional<String> value(String key) {
            return Replicas.value(state(), key);
        }

        @Override
        public void applied(Command command, Executed<Submission, Answer> answer, State state) {
            applied.put(machine.applied(), command);
            Optional.ofNullable(awaited.remove(command)).ifPresent(Runnable::run);
        }

        @Override
        public void restored(State state) {
            restored++;
        }
    }

    static Optional<String> value(State state, String key) {
        return Optional.of(state.store().get(key)).filter(KeyValue::exists).map(KeyValue::value);
    }

    Replicas(TestAdapters engines, ReplicaOptions options, long seed) {
        this(engines, options, seed, false);
    }

    Replicas(TestAdapters engines, ReplicaOptions options, long seed, boolean tree) {
        this.tree = tree;
        this.engines = engines;
        this.options = options;
        random = new SplittableRandom(seed);
        TestAdapters.NODES.forEach(id -> {
            disks.put(id, new MemoryDisk());
            start(id);
        });
    }

    void start(NodeId id) {
        running.put(id, new Running(id));
    }

    /** Stops a replica as if its process were killed. */
    void stop(NodeId id) {
        running.remove(id).storage.close();
        underWay.removeIf(packet -> packet.from().equals(id) || packet.to().equals(id));
    }

    /** A copy of a replica's disk, as it is now. */
    MemoryDisk disk(NodeId id) {
        return disks.get(id).copy();
    }

    /** Restarts a replica with another disk. */
    void restart(NodeId id, MemoryDisk disk) {
        stop(id);
        disks.put(id, disk);
        start(id);
    }

    /** The number of messages that replicas have sent. */
    int sent() {
        return sent;
    }

    long sentBytes() {
        return sentBytes;
    }

    /** The length of the longest message that a replica has sent. */
    int longest() {
        return longest;
    }

    /** The longest CPU time of a turn, in nanoseconds, without that of long tasks. */
    long longestTurn() {
        return longestTurn;
    }

    private void begin(Runnable task) {
        waiting.ifPresentOrElse(tasks -> tasks.add(task), () -> {
            long start = cpu();
            task.run();
            inTasks += cpu() - start;
        });
    }

    private long millisAfterAnEntry() {
        now += microsPerEntry;
        return now / 1000;
    }

    private static long cpu() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /**
     * Lets all long tasks of the replicas, such as writing a snapshot, take until {@link #continueTasks}. Returns those that
     * have begun.
     */
    List<Runnable> delayTasks() {
        waiting = Optional.of(new ArrayList<>());
        return waiting.get();
    }

    void continueTasks() {
        List<Runnable> tasks = waiting.orElseThrow();
        waiting = Optional.empty();
        tasks.forEach(Runnable::run);
    }

    /** Lets the clock of a replica jump forward, as after a sleep of its machine. */
    void jump(NodeId id, long micros) {
        running.get(id).ahead += micros;
    }

    /** Lets a replica take no turns, as if its process were stopped. Its mail waits. */
    void pause(NodeId id) {
        paused.add(id);
    }

    void resume(NodeId id) {
        paused.remove(id);
        running.get(id).due = now;
    }

    /** Limits what each link carries from now on. */
    void limitLinks(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Lets each message take longer from now on. */
    void delayLinks(long micros) {
        delay += micros;
    }

    /** Cuts a replica off from all others. */
    void isolate(NodeId id) {
        TestAdapters.NODES.forEach(other -> cut.add(Set.copyOf(List.of(id, other))));
    }

    /** Loses the next few messages that servers exchange for their clients, such as forwarded commands. */
    void loseForClients(int messages) {
        toLose = messages;
    }

    /** Loses the protocol's messages to a replica. Pieces of snapshots still arrive. */
    void deafen(NodeId id) {
        deaf.add(id);
    }

    void heal() {
        cut.clear();
        deaf.clear();
    }

    Running at(NodeId id) {
        return running.get(id);
    }

    List<Running> all() {
        return List.copyOf(running.values());
    }

    private void send(NodeId from, NodeId to, byte[] payload) {
        sent++;
        sentBytes += payload.length;
        longest = Math.max(longest, payload.length);
        if (toLose > 0 && Service.Kind.read(new Decoder(ByteBuffer.wrap(payload))) == Service.Kind.CLIENTS) {
            toLose--;
        } else if (running.containsKey(to) && !cut.contains(Set.copyOf(List.of(from, to)))) {
            long start = Math.max(now, busyUntil.getOrDefault(List.of(from, to), now));
            long end = start + payload.length * SECOND / bytesPerSecond;
            busyUntil.put(List.of(from, to), end);
            underWay.add(new Packet(sent, end + delay, from, to, ByteBuffer.wrap(payload)));
        }
    }

    /** Runs until the condition holds or the time is over. Returns whether it holds. */
    boolean until(BooleanSupplier holds, long micros) {
        long end = now + micros;
        while (!holds.getAsBoolean()) {
            if (now >= end) {
                return false;
            }
            advance(Long.MAX_VALUE);
        }
        return true;
    }

    void pass(long micros) {
        until(() -> false, micros);
    }

    /** Unlike {@link #pass}, does not go on to the next event. */
    void passExactly(long micros) {
        for (long end = now + micros; now < end; ) {
            advance(end);
        }
    }

    /** Advances the time to the next event, but not beyond a limit. */
    private void advance(long limit) {
        List<Running> active = running.values().stream()
                .filter(one -> !paused.contains(one.id))
                .toList();
        long next = active.stream().mapToLong(one -> one.due).min().orElse(Long.MAX_VALUE);
        if (!underWay.isEmpty()) {
            next = Math.min(next, underWay.peek().arrival());
        }
        now = Math.max(now + 1, Math.min(limit, next));
        while (!underWay.isEmpty() && underWay.peek().arrival() <= now) {
            Packet packet = underWay.poll();
            Running to = running.get(packet.to());
            boolean isUnheard = deaf.contains(packet.to())
                    && Service.Kind.read(new Decoder(packet.payload())) == Service.Kind.PROTOCOL;
            if (to != null && !isUnheard && !cut.contains(Set.copyOf(List.of(packet.from(), packet.to())))) {
                to.replica.mailbox().offer(new Input.Received(packet.from(), packet.payload()));
            }
        }
        for (Running one : active) {
            if (one.due <= now || !one.replica.mailbox().isEmpty()) {
                long start = cpu() - inTasks;
                long then = one.replica.turn(now + one.ahead);
                longestTurn = Math.max(longestTurn, cpu() - inTasks - start);
                one.due = then == Long.MAX_VALUE ? then : then - one.ahead;
            }
        }
    }

    /** Waits until there is a leader that is not cut off, and returns it. */
    Running leader() {
        Predicate<Running> leads = one -> one.replica.status().leads()
                && running.keySet().stream()
                                .filter(p -> p.equals(one.id) || !cut.contains(Set.of(one.id, p)))
                                .count()
                        > 1;
        if (!until(() -> running.values().stream().anyMatch(leads), 20 * SECOND)) {
            throw new AssertionError("there is no leader: "
                    + running.values().stream().map(one -> one.replica.status()).toList());
        }
        return running.values().stream()
                .filter(leads)
                .max((one, other) -> Long.compare(
                        one.replica.status().term(), other.replica.status().term()))
                .orElseThrow();
    }

    NodeId id(Running one) {
        return one.id;
    }

    /** Sends a command to a replica, and returns whether that applies it in time. */
    boolean ask(Running whom, Command command, long micros) {
        AtomicBoolean applied = new AtomicBoolean();
        whom.submit(command, () -> applied.set(true));
        return until(applied::get, micros);
    }

    Optional<Reply> read(Running whom, long micros) {
        List<Reply> replies = new ArrayList<>();
        whom.replica.mailbox().offer(new Input.Read(replies::add));
        until(() -> !replies.isEmpty(), micros);
        return replies.stream().findFirst();
    }

    /** A new command, different from all others. */
    Command command(Request request) {
        commands++;
        return EtcdMachine.COMMANDS.write(new Submission(0, commands, request));
    }

    /** A new command that sets a key. */
    Command put(String key, String value) {
        return command(Put.of(key, value));
    }

    /** Sends a command to the leader until it is applied. */
    void apply(Command command) {
        for (int attempt = 0; attempt < 100; attempt++) {
            if (ask(leader(), command, SECOND)) {
                return;
            }
        }
        throw new AssertionError(command + " was not applied: "
                + running.values().stream().map(one -> one.replica.status()).toList());
    }

    @Override
    public void close() {
        running.values().forEach(one -> one.storage.close());
    }
}
