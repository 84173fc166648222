package dev.quorate.server.replica;

import static java.util.Objects.requireNonNull;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog;
import dev.quorate.core.ReplicatedLog.Status;
import dev.quorate.core.Step;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.server.wire.Encoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica: the core of a protocol, its durable state on disk, and the state machine that applies its log. It runs
 * in turns, which never wait for the log. A turn gives all waiting inputs to the core, and their records to a disk thread.
 * Then it sends messages, applies committed entries and answers clients, as far as the disk has come; see
 * {@link ProtocolDriver}. A replica has no thread and no clock of its own, so that a simulator can drive it just as a
 * server's {@link ReplicaLoop} does. Not thread-safe, except for its mailbox and {@link #status}.
 *
 * @param <S> the local state of a node
 * @param <E> the events at a node
 * @param <M> the messages
 */
public final class Replica<S, E, M> implements Turns {
    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    /** After this time, a turn applies no further entry. Even short commands can be so expensive that heartbeats would stop. */
    private static final long APPLY_MILLIS = 50;

    /** The core pauses if the entries that wait to be applied have grown by the bytes of this many turns. */
    private static final long BACKLOG_TURNS = 8;

    /** A log of this fraction of the memory fits beside a full log and a full state. */
    private static final long SHORT_LOGS_IN_MEMORY = 16;

    /** Sends messages to other replicas. */
    public interface Network {
        /** Sends a message. May lose it, but must not block. */
        void send(NodeId to, byte[] payload);

        /** Messages may wait until this is called. A replica calls it at the end of each turn, at the latest. */
        default void flush() {}
    }

    /**
     * Limits of a replica.
     *
     * @param turn maximum number of inputs in a turn
     * @param turnBytes a turn takes no more inputs when about this many bytes are waiting to be written
     * @param waiting maximum number of reads that wait
     * @param compactEvery maximum number of entries applied between two compactions, or a quarter of the size of the state
     *     if that is larger. An entry counts one for every 256 bytes of its memory. Each time a replica picks a random
     *     number between half of it and all of it. Otherwise all replicas would compact at the same time, and none
     *     could serve clients
     * @param kept how many entries remain after the snapshot for replicas that lag behind, counted likewise. With fewer
     *     than a window, a restarted node of Multi-Paxos may fetch a snapshot although its log is complete
     * @param pieceBytes how many bytes of a snapshot a message to another replica contains
     * @param quota maximum size of the state, as {@link dev.quorate.summary.StateSummary#bytes} counts it
     * @param memory how many bytes of the heap the state and the log may take together
     * @param applied maximum number of entries that a turn applies, counted like {@code compactEvery}
     * @param headStart for tests: the {@link dev.quorate.core.HeadStart} of a replica whose disk is empty. All replicas of
     *     a cluster need the same one
     */
    public record Options(
            int turn,
            int turnBytes,
            int waiting,
            int compactEvery,
            int kept,
            int pieceBytes,
            long quota,
            long memory,
            int applied,
            long headStart) {
        public static final Options DEFAULT = new Options(4096, 4 << 20, 20_000, 250_000, 20_000, 256 << 10);

        public Options {
            if (turn < 1
                    || turnBytes < 1
                    || applied < 1
                    || waiting < 1
                    || pieceBytes < 1
                    || kept < 0
                    || kept >= compactEvery / 2) {
                throw new IllegalArgumentException(
                        "expected turn, turnBytes, applied, waiting and pieceBytes of 1 or more, and kept from 0 to less than"
                                + " half of compactEvery; found, in this order, "
                                + List.of(turn, turnBytes, applied, waiting, pieceBytes, kept, compactEvery));
            }
        }

        /** Creates a mailbox with room for the inputs of several turns. */
        public Mailbox<Input> mailbox() {
            return new Mailbox<>(2 * waiting + turn, Input::bytes);
        }

        /** Options without a limit on the state. */
        public Options(int turn, int turnBytes, int waiting, int compactEvery, int kept, int pieceBytes) {
            this(turn, turnBytes, waiting, compactEvery, kept, pieceBytes, Long.MAX_VALUE, Long.MAX_VALUE, 20_000, 0);
        }

        /** A copy with another limit on the state. */
        public Options withQuota(long bytes) {
            return new Options(
                    turn, turnBytes, waiting, compactEvery, kept, pieceBytes, bytes, memory, applied, headStart);
        }

        /** A copy with another limit on state and log together. */
        public Options withMemory(long bytes) {
            return new Options(
                    turn, turnBytes, waiting, compactEvery, kept, pieceBytes, quota, bytes, applied, headStart);
        }

        /** A copy that applies another number of entries in a turn. */
        public Options withApplied(int entries) {
            return new Options(
                    turn, turnBytes, waiting, compactEvery, kept, pieceBytes, quota, memory, entries, headStart);
        }

        /** A copy with which a new cluster begins at a large index, term and round. No spec explains its logs. */
        public Options withHeadStart(long number) {
            return new Options(
                    turn, turnBytes, waiting, compactEvery, kept, pieceBytes, quota, memory, applied, number);
        }
    }

    private final NodeId self;
    private final ProtocolAdapter<S, E, M> adapter;
    private final Persistence<S, E, M> disk;
    private final AppliedState<?, ?> machine;
    private final SnapshotStore snapshots;
    private final Compaction compaction;
    private final SnapshotTransfers transfers;
    private final CatchUps catchUps;
    private final StalledLeaderCheck stalls;
    private final Complaints complaints;
    private final HeldMessages<S, E, M> held;
    private final StateLoader loader;
    private final SnapshotCleanup cleanup;
    private final SnapshotScrubber scrubber;
    private final DiskHealth health;
    private final FollowerThrottle throttle;
    private final List<Service> services;
    private final Network network;
    private final Options options;
    private final LongSupplier millis;
    private final ProtocolDriver<S, E, M> driver;
    private final Mailbox<Input> mailbox;
    private final ClientRequests<S, E> requests;

    private final ApplyBacklog backlog = new ApplyBacklog();
    private final ReceivedLog receivedLog = new ReceivedLog();
    private final Deque<Input> inbox = new ArrayDeque<>();

    /** Whether another turn is due at once. */
    private volatile boolean again;

    /** Whether others were fetching a snapshot in the last turn. */
    private boolean helping;

    /** Whether the first turn was taken. Before that, the replica does not know the time. */
    private boolean started;

    private long lastTurnAt;
    private long nextTurnAt;

    /** What was applied when the disk last refused a snapshot. Until that grows, nobody can count on this replica. */
    private long stuckAt = -1;

    /** {@link Persistence#recordedBytes} when the replica last had a state to which it could apply its log. */
    private long recordedBeforeLoad;

    /** The end of the log when the replica last had no such state. */
    private long replayUntil;

    /** {@link Persistence#recordedBytes} at the start of the log that is replayed. Negative after a restart. */
    private long recordedBeforeReplay;

    private volatile ReplicaStatus status;
    private volatile Optional<Configuration> configuration;
    private volatile boolean impaired;

    /** Not part of {@link #impaired}: the leader may be to blame, so this replica must still help to depose it. */
    private volatile boolean isFarBehind;

    /**
     * Creates a replica that continues from what is on disk.
     *
     * @param self its node in the protocol; see {@link NodeNames}
     * @param mailbox receives the inputs; see {@link Options#mailbox}
     * @param machine a state in which nothing is applied, and whose {@code condense} the adapter uses
     * @param services the other parts of the server that exchange messages with other servers
     * @param diskThread writes the log, one task at a time
     * @param background runs a few long tasks at the same time while the replica continues
     * @param pace how fast this replica sends snapshots to others, and writes checkpoints
     * @param millis a clock that runs during a turn. It may jump
     * @throws DiskException if what is on disk is not complete, or belongs to another protocol
     */
    public Replica(
            NodeId self,
            ProtocolAdapter<S, E, M> adapter,
            Mailbox<Input> mailbox,
            Storage storage,
            SnapshotStore snapshots,
            AppliedState<?, ?> machine,
            Network network,
            List<Service> services,
            Executor diskThread,
            Executor background,
            Pace pace,
            Tracer<S, E, M> tracer,
            RandomGenerator random,
            LongSupplier millis,
            Options options) {
        this.millis = millis;
        this.self = self;
        this.adapter = adapter;
        this.machine = machine;
        this.snapshots = snapshots;
        this.network = network;
        this.options = options;
        this.mailbox = mailbox;
        disk = new Persistence<>(
                self,
                adapter,
                storage,
                pace,
                new BackgroundTask<>(diskThread, this::wake),
                new BackgroundTask<>(background, this::wake));
        driver = new ProtocolDriver<>(self, adapter, options.headStart(), disk, network, tracer, random);
        compaction =
                new Compaction(self, machine, snapshots, options, random, new BackgroundTask<>(background, this::wake));
        transfers = new SnapshotTransfers(self, snapshots, network, options.pieceBytes(), pace, background, this::wake);
        catchUps = new CatchUps(machine);
        Supplier<Set<NodeId>> servers =
                () -> voters().stream().map(NodeNames::server).collect(Collectors.toSet());
        stalls = new StalledLeaderCheck(NodeNames.server(self), servers, network);
        complaints = new Complaints(NodeNames.server(self), servers, network);
        held = new HeldMessages<>(self, adapter, snapshots, transfers, driver.alarms());
        loader = new StateLoader(
                self, machine, snapshots, options.headStart(), new BackgroundTask<>(background, this::wake));
        cleanup = new SnapshotCleanup(self, snapshots, new BackgroundTask<>(background, this::wake));
        scrubber = new SnapshotScrubber(self, snapshots, new BackgroundTask<>(background, this::wake));
        health = new DiskHealth(self, disk, snapshots, driver::start);
        throttle = new FollowerThrottle(options.turnBytes());
        this.services = Stream.concat(Stream.of(transfers, catchUps, stalls, complaints), services.stream())
                .toList();
        requests = new ClientRequests<>(self, adapter, driver, machine, compaction, options);
        S state = driver.state();
        if (driver.status().snapshotIndex() > 0) {
            loader.loadNow(driver.status().snapshotIndex(), adapter.log().snapshot(state));
        }
        status = ReplicaStatus.of(self, adapter.name(), driver.status(), health.isSilent(), machine, List.of());
        configuration = adapter.features().configuration(state);
        impaired = driver.status().recovering();
        replayUntil = driver.status().lastIndex();
        recordedBeforeReplay = -disk.recoveredBytes();
        LOG.info("{}: recovered from disk: {}", self, status);
    }

    /**
     * Records in an empty storage that a node takes the place of one that has lost its data. The storage must be closed
     * and opened again before a replica continues from it.
     *
     * @param term the highest term, ballot or epoch that the other nodes have seen since the data was lost
     */
    public static <S, E, M> void replace(
            NodeId self, ProtocolAdapter<S, E, M> adapter, Storage storage, long term, Tracer<S, E, M> tracer) {
        E event = adapter.log().replace(self, term);
        S initial = adapter.protocol().initial(self);
        Encoder record = new Encoder();
        adapter.codec()
                .changes(initial, event, adapter.protocol().step(initial, event).state(), record);
        storage.append(record.view());
        tracer.replaced(initial, event, storage.position());
        storage.sync();
    }

    @Override
    public Mailbox<Input> mailbox() {
        return mailbox;
    }

    @Override
    public ReplicaStatus status() {
        return status;
    }

    @Override
    public Optional<Configuration> configuration() {
        return configuration;
    }

    @Override
    public boolean isImpaired() {
        return impaired || isFarBehind;
    }

    /** @throws DiskException if the disk failed; the replica cannot be used any more */
    @Override
    public long turn(long now) {
        driver.alarms().now(now);
        long dueAt = started ? Math.min(now, nextTurnAt) : now;
        complaints.turnBegins(dueAt - lastTurnAt, now - dueAt);
        lastTurnAt = now;
        again = false;
        if (!started) {
            started = true;
            driver.start();
        }
        // With a slow disk, what earlier turns have left over would grow without a limit.
        if (inboxBytes() < Options.DEFAULT.turnBytes()) {
            mailbox.drain(inbox, options.turn() - inbox.size());
        }
        watchDisk(now);
        if (!isBackedUp()) {
            runCore(now);
        } else {
            takeInputsOfServices(now);
        }
        write(now);
        driver.release();
        apply();
        scrubber.turn(now, coreLeads(), helping && compaction.hasFailed() && hasDamagedSnapshot(driver.state()));
        report();
        long next = nextOwnTurn(now);
        for (Service service : services) {
            next = Math.min(next, service.turn(now));
        }
        flush();
        nextTurnAt = again || !(isBackedUp() || (mailbox.isEmpty() && inbox.isEmpty())) ? now : Math.max(now, next);
        return nextTurnAt;
    }

    private long inboxBytes() {
        return inbox.stream().mapToLong(Input::bytes).sum();
    }

    private void runCore(long now) {
        resignIfStalled(now);
        compact();
        held.release(driver.state(), inbox);
        while (!inbox.isEmpty() && !isBackedUp()) {
            take(inbox.poll());
        }
        takeInputsOfServices(now);
        requests.submit();
        help();
        if (!health.isSilent()) {
            driver.ring();
        }
    }

    private void takeInputsOfServices(long now) {
        services.forEach(service -> service.inputs(now).forEach(this::take));
    }

    /** Whether so much waits for the disk, or to be applied, that the core must pause. A silent replica adds nothing to it. */
    private boolean isBackedUp() {
        return !health.isSilent()
                && (disk.pendingBytes() >= options.turnBytes()
                        || (!status.leads()
                                && (backlog.growth(disk.recordedBytes()) > BACKLOG_TURNS * options.turnBytes()
                                        || throttle.pauses(loggedBytes())
                                        || replaysFullLog()
                                        || (isRebuilding() && !isUnappliedLogShort()))));
    }

    /** Suppose that such a log could grow like any backlog. Each restart would add to it, until no start succeeds. */
    private boolean replaysFullLog() {
        return machine.applied() < replayUntil
                && replayBytes() > options.quota()
                && !compaction.hasRoomForReplay(replayBytes())
                && machine.applied() < driver.status().commitIndex()
                && !mustLoad();
    }

    /** A count that grows by the memory of each new entry. */
    private long loggedBytes() {
        return disk.recordedBytes() + (driver.status().lastIndex() - options.headStart()) * AppliedState.CHARACTERS;
    }

    private long replayBytes() {
        return disk.recordedBytes() - recordedBeforeReplay + overhead(true);
    }

    /** The memory that entries take beside their records: those that are being received, and perhaps the own ones. */
    private long overhead(boolean withOwnLog) {
        long own = withOwnLog ? driver.status().lastIndex() - driver.status().snapshotIndex() : 0;
        return (own + receivedLog.entries(catchUpIndex())) * AppliedState.ENTRY_BYTES;
    }

    private long catchUpIndex() {
        return adapter.log().catchUpIndex(self, driver.state());
    }

    private long nextOwnTurn(long now) {
        return health.isSilent() || isBackedUp()
                ? Math.min(health.next(now), throttle.next(now, loggedBytes()))
                : Math.min(health.next(now), Math.min(driver.alarms().next(), requests.next(now)));
    }

    /** Answers to reads, and what the services have sent, must not wait for the next turn. */
    private void flush() {
        network.flush();
    }

    // Inputs.

    private void take(Input input) {
        switch (input) {
            case Input.Received received -> receive(received);
            case Input.Submit submit -> requests.add(submit);
            case Input.Read read -> requests.add(read);
            case Input.Announce announce -> requests.add(announce);
            case Input.Transfer transfer -> requests.transfer(transfer);
            case Input.Configure configure -> configure(configure);
            case Input.Barrier barrier -> {
                held.drop();
                driver.afterSteps(barrier.task());
            }
        }
    }

    private void configure(Input.Configure change) {
        Optional<Configuration> now = adapter.features().configuration(driver.state());
        if (driver.status().term() == change.term()
                && now.filter(change.members()::hasMembersOf).isPresent()) {
            adapter.features().configure(self, change.member(), change.role()).ifPresent(driver::step);
        }
    }

    private void receive(Input.Received input) {
        if (health.isSilent()) {
            return;
        }
        Envelope<M> envelope;
        try {
            Decoder in = new Decoder(input.payload());
            Service.Kind kind = Service.Kind.read(in);
            if (kind != Service.Kind.PROTOCOL) {
                services.stream().filter(one -> one.kind() == kind).forEach(one -> deliver(input, one));
                return;
            }
            envelope = Envelope.read(in, adapter.codec());
        } catch (MalformedException | IllegalArgumentException e) {
            LOG.warn(
                    "{}: dropped a malformed message of {} bytes from {}: {}",
                    self,
                    input.payload().remaining(),
                    input.from(),
                    e.getMessage());
            return;
        }
        M message = envelope.message();
        if (!adapter.log().receivers(message).contains(self)) {
            // It may be meant for an earlier data folder of this server.
            return;
        }
        E event = adapter.log().receive(self, message);
        if (stalls.abstains()
                || !adapter.timing().takes(event, driver.alarms().now())
                || held.holdBehind(message, input, compaction::hasRoomForMessages)) {
            return;
        }
        Step<S, M> step = adapter.protocol().step(driver.state(), event);
        Optional<List<Command>> missing = held.missing(step.state());
        if (missing.isPresent()) {
            held.hold(missing.get(), driver.state(), message, event, input);
        } else {
            driver.received(message, envelope.clock(), event, step);
        }
    }

    private static void deliver(Input.Received input, Service service) {
        Decoder in = new Decoder(input.payload());
        Service.Kind.read(in);
        service.receive(input.from(), in);
    }

    private Set<NodeId> voters() {
        return configuration.map(Configuration::voters).orElse(adapter.founders());
    }

    private void resignIfStalled(long now) {
        S state = driver.state();
        ReplicatedLog<S, E, M> log = adapter.log();
        boolean canHelp = !transfers.isFetchingAny()
                && held.snapshot().isEmpty()
                && !isBehind()
                && !impaired
                && voters().contains(self);
        boolean writesWait = log.awaitsQuorum(self, state) || writesWaitForSnapshot();
        stalls.lookAsLeader(now, status.commitIndex(), writesWait, log.rounds(state));
        stalls.lookAsFollower(now, log.catchUpIndex(self, state), canHelp && !compaction.isOverdue());
        boolean isInterrupted = canHelp
                && !stalls.abstains()
                && (complaints.isLeaderPaused() || services.stream().anyMatch(Service::lacksALeader));
        complaints.look(now, status, isInterrupted, stalls.isReady());
        boolean leads = coreLeads();
        if (stalls.leadsTooLongWithoutState(now, leads, mustLoad())) {
            resign("it is still loading a snapshot");
        } else if (stalls.mustResign()) {
            resign("writes or reads stalled, and a majority of the others is ready; check its links and disk");
        } else if (leads && complaints.mustResign()) {
            resign("a majority of the servers gets its answers too late; check its links, disk, load and pauses");
        } else if (leads && scrubber.mustResign()) {
            resign("it cannot replace its damaged snapshot; check its disk");
        }
    }

    /** The {@link #status} shows a resignation only when the disk has caught up. */
    private boolean coreLeads() {
        return driver.status().leader().equals(Optional.of(self));
    }

    private boolean writesWaitForSnapshot() {
        return needsSnapshotDisk() && requests.hasCommandsToSubmit();
    }

    private void resign(String why) {
        LOG.warn("{}: resigned as leader at index {}: {}", self, status.commitIndex(), why);
        stalls.resigned();
        scrubber.resigned();
        driver.step(adapter.log().resign(self));
    }

    // Snapshots.

    /** Whether the replica has no state to which it could apply its log. */
    private boolean mustLoad() {
        return isLogReplaced() || machine.isLoading();
    }

    /** Whether another replica's snapshot has replaced the log, and is not loaded yet. */
    private boolean isLogReplaced() {
        return driver.status().snapshotIndex() > machine.applied();
    }

    /** Whether the core collects its leader's log beside its own, as Zab does until it has all of it. */
    private boolean receivesLog() {
        return catchUpIndex() > driver.status().lastIndex() || receivesSnapshot();
    }

    /** Whether that log begins with another snapshot. */
    private boolean receivesSnapshot() {
        List<Command> own = adapter.log().snapshot(driver.state());
        for (List<Command> one : adapter.log().snapshots(driver.state())) {
            if (!one.isEmpty() && !one.equals(own)) {
                return true;
            }
        }
        return false;
    }

    private void watchReceivedLog() {
        long index = catchUpIndex();
        boolean isCatchingUp = index > driver.status().commitIndex();
        // After a truncation, that log may have fewer entries than the own one, but longer ones.
        if (receivesLog() || (isCatchingUp && index < driver.status().lastIndex())) {
            limitReceivedLog();
        } else if (!isCatchingUp) {
            long last = driver.status().lastIndex();
            if (receivedLog.entries(last) > 0 && !isLogReplaced() && !isUnappliedLogShort()) {
                // It has adopted a long log, which counts like one from its disk until it is applied.
                long bytes = receivedLog.bytes(last, disk.recordedBytes());
                replayUntil = last;
                recordedBeforeReplay = disk.recordedBytes() + overhead(true) - bytes;
            }
            receivedLog.ended();
        }
    }

    private void limitReceivedLog() {
        receivedLog.look(
                adapter.log().snapshots(driver.state()), catchUpIndex(), disk.recordedBytes(), this::keptLogBytes);
        // If the leader offers the same log again, it really keeps that much, and may need this follower to go on.
        long slack = receivedLog.attempts() * (options.memory() / SHORT_LOGS_IN_MEMORY);

        if (compaction.exceedsCap(receivedLog.bytes(catchUpIndex(), disk.recordedBytes()) - slack)) {
            LOG.warn("{}: begins to catch up again, because the log of its leader grew too long meanwhile", self);
            receivedLog.brokenOff();
            driver.step(adapter.log().resign(self));
        }
    }

    /** The memory of the own entries that the received ones extend. After a restart, they are not applied, and not counted yet. */
    private long keptLogBytes() {
        long last = receivesSnapshot() ? 0 : Math.min(driver.status().lastIndex(), catchUpIndex());
        return LongStream.rangeClosed(driver.status().snapshotIndex() + 1, last)
                .mapToObj(index -> adapter.log().command(driver.state(), index))
                .flatMap(Optional::stream)
                .mapToLong(command -> AppliedState.ENTRY_BYTES + command.name().length())
                .sum();
    }

    private boolean isRebuilding() {
        return !loader.loading().isIdle() && !isLogReplaced();
    }

    /** What was recorded while the log could not be applied. */
    private long unappliedBytes() {
        return disk.recordedBytes() - recordedBeforeLoad + overhead(isLogReplaced());
    }

    private boolean isUnappliedLogShort() {
        return unappliedBytes() < options.memory() / SHORT_LOGS_IN_MEMORY;
    }

    private boolean canLoad() {
        long index = driver.releasedStatus().snapshotIndex();
        // A state that made room for two logs cannot return while a checkpoint has the first.
        boolean waits = machine.isLoading()
                && loader.loading().isIdle()
                && disk.keepsLogBefore(index)
                && !isUnappliedLogShort();
        return index > machine.applied() && !waits;
    }

    private boolean needsSnapshotDisk() {
        return compaction.isOverdue()
                || transfers.isSaving()
                || (canLoad() && !snapshots.isBuildingState())
                || (compaction.isWriting() && hasDamagedSnapshot(driver.state()));
    }

    private void help() {
        Set<NodeId> others = transfers.fetching();
        catchUps.fetching(others);
        if (helping || !others.isEmpty()) {
            driver.fetching(others);
        }
        helping = !others.isEmpty();
    }

    private void load() {
        // A snapshot that is being written needs the old state. Together with the new one, that is too much memory.
        if (compaction.isWriting()) {
            return;
        }
        S state = driver.released();
        if (canLoad()) {
            loader.load(driver.releasedStatus().snapshotIndex(), adapter.log().snapshot(state));
        } else if (!mustLoad() && receivesSnapshot()) {
            long unapplied = machine.applied() < replayUntil ? replayBytes() : unappliedBytes();
            if (!compaction.hasRoomForState(unapplied) && !hasDamagedSnapshot(state)) {
                LOG.info("{}: dropped its state, to make room for the log of its leader", self);
                machine.drop();
            }
        } else if (needsDroppedState()) {
            recordedBeforeLoad = disk.recordedBytes();
            long first = driver.releasedStatus().snapshotIndex();
            // It may have completed a snapshot while it could not compact its log.
            Optional<Compaction.Written> newer = compaction
                    .written()
                    .filter(own -> own.index() > first
                            && !snapshots.isDamaged(List.of(own.reference().command())));
            loader.rebuild(
                    newer.map(Compaction.Written::index).orElse(first),
                    newer.map(own -> List.of(own.reference().command()))
                            .orElse(adapter.log().snapshot(state)),
                    index -> adapter.log().command(state, index));
        }
    }

    /** Whether it goes on with its own log after all, or must write a snapshot before it can hear a leader again. */
    private boolean needsDroppedState() {
        return machine.isLoading()
                && !isLogReplaced()
                && !isRebuilding()
                && (driver.status().leader().isPresent() || (health.isSilent() && compaction.hasFailed()));
    }

    private Set<Command> neededSnapshots() {
        Set<Command> needed = new HashSet<>();
        driver.liveSnapshots().forEach(needed::addAll);
        held.snapshot().ifPresent(needed::add);
        compaction.last().ifPresent(snapshot -> needed.add(snapshot.command()));
        transfers.fetched().forEach(snapshot -> needed.add(snapshot.command()));
        return needed;
    }

    private void wake() {
        again = true;
        mailbox.wake();
    }

    /**
     * Suppose that the log were compacted while another replica fetches the snapshot. That one would then lack the next
     * entries, and need the next snapshot, perhaps for ever. So compaction waits, as in etcd, but only while there is room.
     */
    private void compact() {
        compaction.dropDamaged(driver::liveSnapshots);
        boolean isDamaged = hasDamagedSnapshot(driver.state());
        if ((isDamaged || compaction.hasFailed()) && !mustLoad()) {
            compaction.replace(driver.alarms().now());
        } else if (!mustLoad()) {
            compaction.mark(helping);
        }
        Optional<Compaction.Written> due = isDamaged
                ? compaction.written()
                : compaction.due().filter(next -> !(catchUps.need(next.index()) && compaction.canWait()));
        if (due.isPresent() && due.get().index() <= driver.status().commitIndex()) {
            machine.referTo(due.get().reference());
            driver.step(adapter.log().compact(self, due.get().index()));
            // Zab compacts nothing while it receives a log.
            if (driver.status().snapshotIndex() >= due.get().index()) {
                compaction.done();
            }
        }
    }

    private boolean hasDamagedSnapshot(S state) {
        return snapshots.isDamaged(adapter.log().snapshot(state));
    }

    // The disk.

    private void watchDisk(long now) {
        try {
            disk.poll();
        } catch (DiskFullException e) {
            driver.takeBack();
            giveUp(DiskHealth.FULL, requireNonNull(e.getMessage()));
        }
        // Also while the core pauses, because it may wait for this very snapshot.
        compaction.poll();
        // A leader that sends so far ahead does not wait for this follower.
        boolean mustSlowDown = compaction.isShortOfMemory() && mailbox.bytes() + inboxBytes() < Mailbox.MAX_BYTES / 4;
        throttle.look(now, mustSlowDown, snapshots.streamed(), loggedBytes());
        watchReceivedLog();
        recordedBeforeLoad =
                isLogReplaced() || receivesLog() || isRebuilding() ? recordedBeforeLoad : disk.recordedBytes();

        // Silence helps only if a task will free memory meanwhile.
        long unapplied = isLogReplaced() || compaction.isWriting() ? unappliedBytes() : 0;
        boolean isLogTooLong = compaction.failsTooLong()
                || (!status.leads() && (compaction.fillsMemory(unapplied, isLogReplaced()) || compaction.isLogFull()));
        disk.hurry(isLogTooLong || (isLogReplaced() && !canLoad()));
        // Falling silent forgets the backlog. So a disk that works now and then would let a waiting replay grow each
        // time.
        boolean replayWaits = machine.applied() < replayUntil && compaction.isWriting();
        if ((isLogTooLong || replayWaits) && health.isSilent()) {
            health.staySilent(now);
        } else if (isLogTooLong) {
            giveUp("completes no snapshot", "the log is too long");
        }
        health.look(now, needsSnapshotDisk(), transfers.isReading())
                .ifPresent(hang -> giveUp(hang, "no progress for seconds"));
        services.forEach(service -> service.waitsForDisk(health.logWaited()));
        services.forEach(service -> service.fetchesSnapshot(held.snapshot().isPresent()));
        if (transfers.hasFailed()) {
            // Its refusals would keep a leader in office that can commit nothing.
            stuckAt = machine.applied();
            giveUp(DiskHealth.FULL, "no space for a snapshot");
            cleanup.ranOutOfSpace();
        }
    }

    private void giveUp(String sickness, String detail) {
        health.fallSilent(sickness, detail, driver.alarms().now());
        driver.restart();
        requests.giveUp();
    }

    private void write(long now) {
        driver.flushTrace();
        S state = driver.state();
        if (disk.isIdle() && !disk.isWritingCheckpoint()) {
            compaction.checkpointEnded();
            if (cleanup.havePiledUp()) {
                disk.requestCheckpoint();
            }
        }
        if (disk.isCheckpointDue(state, health.isSilent(), now) && !receivesLongLog()) {
            long replayed = (machine.weight() - machine.weightAtRestore()) * AppliedState.CHARACTERS;
            long unapplied = machine.applied() < replayUntil && !isLogReplaced()
                    ? Math.max(0, replayBytes() - replayed)
                    : unappliedBytes();
            compaction.checkpointBegan(
                    driver.status().snapshotIndex(), driver.status().lastIndex(), unapplied);
            cleanup.checkpointing(adapter.log().snapshots(state));
            disk.checkpoint(state, now);
        } else {
            disk.sync(state);
        }
    }

    /** If the core gave that log up, a slow checkpoint would keep it in memory beside the next one. */
    private boolean receivesLongLog() {
        return receivedLog.bytes(catchUpIndex(), disk.recordedBytes()) > options.memory() / SHORT_LOGS_IN_MEMORY;
    }

    // Effects.

    private void apply() {
        S state = driver.released();
        Status released = driver.releasedStatus();
        if (isLogReplaced()) {
            compaction.logReplaced(driver.status().snapshotIndex());
            replayUntil = driver.status().lastIndex();
            recordedBeforeReplay = recordedBeforeLoad;
        }
        boolean isReplay = machine.applied() < replayUntil;
        // The log alone can build a second state beside that of a snapshot. Its writer wakes the replica.
        boolean lacksMemory = compaction.holdsBack(
                backlog.lastsLong(driver.alarms().now()) || (isReplay && isBehind() && !mustLoad()), isReplay);
        if (loader.hasReached(released.snapshotIndex()) && !lacksMemory) {
            long start = machine.weight();
            long began = millis.getAsLong();
            long took = 0;
            while (machine.applied() < released.commitIndex()
                    && machine.weight() - start < options.applied()
                    && took < APPLY_MILLIS) {
                Optional<Command> command = adapter.log().command(state, machine.applied() + 1);
                machine.apply(command);
                compaction.appliedEntry();
                command.ifPresent(requests::applied);
                // Each applied entry lets a new one into the log.
                if (!isReplay || compaction.hasRoomForReplay(replayBytes())) {
                    command.ifPresent(backlog::applied);
                }
                took = Math.abs(millis.getAsLong() - began);
            }
            compaction.appliedFor(took);
            again |= isBehind();
            boolean isOverworked = isBehind() && machine.weight() - start < options.applied();
            requests.overworked(isOverworked);
            if (isOverworked) {
                services.forEach(service -> service.overworked(driver.alarms().now()));
            }
        }
        backlog.look(driver.alarms().now(), isBehind() && !mustLoad(), disk.recordedBytes());
        transfers.cancelIf(snapshot -> machine.hasPassed(snapshot) && !held.needs(snapshot, driver.state()));
        cleanUp();
        load();
    }

    /** Also between two loads: each snapshot may be replaced before it is loaded. */
    private void cleanUp() {
        if (disk.hasNewCheckpoint(driver.alarms().now())) {
            cleanup.checkpointed();
        }
        if (loader.loading().isIdle()) {
            cleanup.turn(this::neededSnapshots);
        }
    }

    /** Whether the state lacks committed entries. */
    private boolean isBehind() {
        return machine.applied() < driver.releasedStatus().commitIndex() || machine.isLoading();
    }

    /** Answers reads, fails the waiting requests if the leadership was lost, and publishes the status. */
    private void report() {
        requests.answer(!isBehind());
        S state = driver.released();
        Status released = driver.releasedStatus();
        ReplicaStatus now = ReplicaStatus.of(self, adapter.name(), released, health.isSilent(), machine, alarms());
        // A server without a majority tries again and again to lead, in higher and higher terms. That is no news.
        if (!now.leader().equals(status.leader()) || (now.leader().isPresent() && now.term() != status.term())) {
            LOG.info(
                    "{}: leadership changed: term {}, leader {}, last index {}, commit index {}",
                    self,
                    now.term(),
                    now.leader().map(NodeId::name).orElse("unknown"),
                    now.lastIndex(),
                    now.commitIndex());
        }
        status = now;
        // A change that waits for the disk has begun, too. An operator must not take the old members for the last word.
        Optional<Configuration> newest = adapter.features().configuration(driver.state());
        configuration = adapter.features().configuration(state).map(known -> known.before(newest.orElseThrow()));
        isFarBehind = services.stream().anyMatch(Service::isFarBehind);
        impaired = health.alarm().isPresent()
                || stuckAt == machine.applied()
                || released.recovering()
                || backlog.lastsLong(driver.alarms().now());
    }

    private List<String> alarms() {
        List<String> all = new ArrayList<>();
        health.alarm().ifPresent(all::add);
        if (all.isEmpty() && stuckAt == machine.applied()) {
            all.add("the disk had no space for the snapshot that it needs");
        }
        if (stalls.isStalled() && writesWaitForSnapshot()) {
            all.add("writes wait for a snapshot, because the disk is slow");
        }
        if (backlog.lastsLong(driver.alarms().now())) {
            all.add("it is behind with applying its log");
        }
        if (machine.isLoading() && !isLogReplaced()) {
            all.add("it has dropped its state, to make room for the log of a leader");
        }
        if (hasDamagedSnapshot(driver.released())) {
            all.add("its snapshot is damaged; do not stop it before it has written a new one");
        }
        if (configuration.filter(now -> !now.contains(self)).isPresent()) {
            all.add("it is no member, as far as its log goes; see `quorate admin list`");
        }
        health.checkpointAlarm().ifPresent(all::add);
        compaction.alarm().ifPresent(all::add);
        requests.alarm().ifPresent(all::add);
        services.forEach(service -> all.addAll(service.alarms()));
        return all;
    }
}
