package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.snapshots.Pace;
import dev.quorate.server.snapshots.SnapshotCleanup;
import dev.quorate.server.snapshots.SnapshotScrubber;
import dev.quorate.server.snapshots.SnapshotStore;
import dev.quorate.server.snapshots.SnapshotTransfers;
import dev.quorate.server.turns.BackgroundTask;
import dev.quorate.server.turns.Network;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a replica does about snapshots. It writes one to compact its log, fetches and loads one when it is far behind, and
 * helps others to do so. Only for the replica's thread.
 */
public final class Snapshotting<S, E, M> {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshotting.class);

    final Compaction compaction;
    final SnapshotTransfers transfers;
    final CatchUps catchUps;
    final HeldMessages<S, E, M> held;
    final SnapshotScrubber scrubber;
    final SnapshotCleanup cleanup;
    private final StateLoader loader;
    private final NodeId self;
    private final ProtocolAdapter<S, E, M> adapter;
    private final ProtocolDriver<S, E, M> driver;
    private final Persistence<S, E, M> disk;
    private final AppliedState<?, ?> machine;
    private final SnapshotStore store;

    /** Whether others were fetching a snapshot in the last turn. */
    private boolean helping;

    /** The snapshots of the core when it last gave up a log that it was receiving. They say where that log began. */
    private List<List<Command>> givenUp = List.of();

    /**
     * Loads the snapshot with which the recovered log begins.
     *
     * @param wake lets the replica take a turn when a task in the background has ended
     */
    Snapshotting(
            NodeId self,
            ProtocolAdapter<S, E, M> adapter,
            ProtocolDriver<S, E, M> driver,
            Persistence<S, E, M> disk,
            AppliedState<?, ?> machine,
            SnapshotStore store,
            Network network,
            Executor background,
            Runnable wake,
            Pace pace,
            RandomGenerator random,
            ReplicaOptions options) {
        this.self = self;
        this.adapter = adapter;
        this.driver = driver;
        this.disk = disk;
        this.machine = machine;
        this.store = store;
        compaction = new Compaction(
                self, machine, store, options, random, new BackgroundTask<>(background, wake), this::logBytes);
        transfers = new SnapshotTransfers(self, store, network, options.pieceBytes(), pace, background, wake);
        catchUps = new CatchUps(machine);
        held = new HeldMessages<>(
                self,
                adapter,
                store,
                transfers,
                driver.alarms(),
                options.budget().messages());
        loader = new StateLoader(self, machine, store, options.headStart(), new BackgroundTask<>(background, wake));
        cleanup = new SnapshotCleanup(self, store, new BackgroundTask<>(background, wake));
        scrubber = new SnapshotScrubber(self, store, new BackgroundTask<>(background, wake));
        if (driver.status().snapshotIndex() > 0) {
            loader.loadNow(driver.status().snapshotIndex(), adapter.log().snapshot(driver.state()));
        }
    }

    /** Whether there is a state to which the released log can be applied. */
    boolean hasState() {
        return loader.hasReached(driver.releasedStatus().snapshotIndex());
    }

    /** Called in each turn, after applying. */
    void turn(long now, boolean leads) {
        transfers.cancelIf(snapshot -> machine.hasPassed(snapshot) && !held.needs(snapshot, driver.state()));
        cleanUp();
        load();
        scrubber.turn(now, leads, helping && compaction.hasFailed() && isDamaged(driver.state()));
    }

    /** Whether the log cannot go on before another replica's snapshot has arrived. */
    boolean isFetching() {
        return transfers.isFetchingAny() || held.snapshot().isPresent();
    }

    /** Whether the log has filled its budget, and a task is under way after which it can shrink. */
    boolean awaitsRoom() {
        return (compaction.isWriting() || disk.isWritingCheckpoint() || mustLoad()) && compaction.isLogFull();
    }

    /** The memory of the log, by its records and its number of entries. */
    private long logBytes() {
        return disk.storedBytes()
                + (driver.status().lastIndex() - driver.status().snapshotIndex()) * AppliedState.ENTRY_BYTES;
    }

    /** Whether another replica's snapshot has replaced the log, and is not loaded yet. */
    boolean mustLoad() {
        return driver.status().snapshotIndex() > machine.applied();
    }

    /**
     * Zab collects its leader's log beside its own, and compacts neither until it has all of it. Suppose that the follower is
     * hardly faster than the clients. That log would grow until it fills the heap. So the follower begins again, with the leader's
     * next snapshot. If it is offered the same one, the leader really keeps that much, and may need this follower to go on.
     */
    void limitReceivedLog() {
        S state = driver.state();
        if (logBytes() / 2 > compaction.maxLogBytes()
                && adapter.log().catchUpIndex(self, state) > driver.status().lastIndex()
                && !adapter.log().snapshots(state).equals(givenUp)) {
            LOG.warn("{}: begins to catch up again, because the log of its leader grew too long meanwhile", self);
            givenUp = adapter.log().snapshots(state);
            driver.step(adapter.log().resign(self));
        }
    }

    private boolean canLoad() {
        return driver.releasedStatus().snapshotIndex() > machine.applied();
    }

    boolean needsDisk() {
        return compaction.isOverdue()
                || transfers.isSaving()
                || (canLoad() && !store.isBuildingState())
                || (compaction.isWriting() && isDamaged(driver.state()));
    }

    void help() {
        Set<NodeId> others = transfers.fetching();
        catchUps.fetching(others);
        if (helping || !others.isEmpty()) {
            driver.fetching(others);
        }
        helping = !others.isEmpty();
    }

    private void load() {
        // A snapshot that is being written needs the old state. Together with the new one, that is too much memory.
        if (canLoad() && !compaction.isWriting()) {
            loader.load(driver.releasedStatus().snapshotIndex(), adapter.log().snapshot(driver.released()));
        }
    }

    private Set<Command> neededSnapshots() {
        Set<Command> needed = new HashSet<>();
        driver.liveSnapshots().forEach(needed::addAll);
        held.snapshot().ifPresent(needed::add);
        compaction.last().ifPresent(snapshot -> needed.add(snapshot.command()));
        transfers.fetched().forEach(snapshot -> needed.add(snapshot.command()));
        return needed;
    }

    /**
     * Suppose that the log were compacted while another replica fetches the snapshot. That one would then lack the next
     * entries, and need the next snapshot, perhaps for ever. So compaction waits, as in etcd, but only while there is room.
     */
    void compact() {
        compaction.dropDamaged(driver::liveSnapshots);
        boolean isDamaged = isDamaged(driver.state());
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

    boolean isDamaged(S state) {
        return store.isDamaged(adapter.log().snapshot(state));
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
}
