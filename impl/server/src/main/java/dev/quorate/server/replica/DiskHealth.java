package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.server.snapshots.SnapshotStore;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica silent while its disk is full or hangs: it neither receives messages nor runs its timers. Times are in
 * microseconds.
 *
 * <p>A full disk is treated like a crash. Suppose that the replica then went on at once. Its history is as good as any, so it
 * can win the next election, and fail at its first write. With Zab, it wins every time if it has the highest id.
 *
 * <p>Suppose that it went on while a snapshot hangs. A leader would take no commands, but its heartbeats would prevent an
 * election. A follower's refusals would keep a leader in office that can commit nothing.
 */
public final class DiskHealth {
    static final String FULL = "is full";

    private static final Logger LOG = LoggerFactory.getLogger(DiskHealth.class);

    /** How often a silent replica tries its disk again. Others can elect a leader in that time. */
    private static final long SILENT_MICROS = 2_000_000;

    /** A write of the log that takes this long is worth an alarm. */
    private static final long SLOW_MICROS = 1_000_000;

    /** How often a replica looks at the clock while it waits for its log. */
    private static final long LOOK_MICROS = 100_000;

    /** A checkpoint without progress for this long is worth an alarm. At its end, it syncs and deletes large files. */
    private static final long CHECKPOINT_MICROS = 30_000_000;

    private final NodeId self;
    private final Persistence<?, ?, ?> disk;
    private final Runnable resumed;
    private final HangDetector log;
    private final HangDetector checkpoints;
    private final HangDetector ownSnapshots;

    /**
     * Reads for others are watched apart. Suppose that they counted as progress of this replica's own snapshot. A follower
     * without space fetches again and again, and would hide that its leader's writes hang.
     */
    private final HangDetector pieceReads;

    /** Why the replica is silent, as the end of "the disk". */
    private Optional<String> sickness = Optional.empty();

    /** When the disk was last found to be so. */
    private long sickAt;

    /** @param resumed called when the silence ends */
    DiskHealth(NodeId self, Persistence<?, ?, ?> disk, SnapshotStore snapshots, Runnable resumed) {
        this.self = self;
        this.disk = disk;
        this.resumed = resumed;
        log = new HangDetector(disk::finished);
        checkpoints = new HangDetector(disk::checkpointBytes);
        ownSnapshots = new HangDetector(snapshots::streamed);
        pieceReads = new HangDetector(snapshots::pieces);
    }

    /** Called in each turn. Returns how the disk hangs, if the replica must fall silent now. */
    Optional<String> look(long now, boolean awaitsSnapshot, boolean readsPieces) {
        watchLog(now);
        checkpoints.look(now, disk.isWritingCheckpoint());
        ownSnapshots.look(now, awaitsSnapshot);
        pieceReads.look(now, readsPieces);
        if (log.hangs() || ownSnapshots.hangs() || pieceReads.hangs()) {
            sickAt = now;
            return isSilent()
                    ? Optional.empty()
                    : Optional.of(log.hangs() ? "hangs on the log" : "hangs on a snapshot");
        } else if (isSilent() && now - sickAt >= SILENT_MICROS && disk.isIdle()) {
            sickAt = now;
            disk.reserveSpace(this::resume, () -> sickness = Optional.of(FULL));
        }
        return Optional.empty();
    }

    private void watchLog(long now) {
        boolean wasSlow = isSlow();
        log.look(now, !disk.isIdle());
        if (isSlow() && !wasSlow) {
            LOG.warn("{}: the disk is slow: a write or sync of the log has not ended after a second", self);
        }
    }

    private boolean isSlow() {
        return log.waited() > SLOW_MICROS;
    }

    void fallSilent(String how, String detail, long now) {
        if (!isSilent()) {
            LOG.error("{}: the disk {}; commands will fail until it works again: {}", self, how, detail);
        }
        sickness = Optional.of(how);
        sickAt = now;
    }

    /** Lets the silence last until the next look, at least. */
    void staySilent(long now) {
        sickAt = Math.max(sickAt, now + LOOK_MICROS - SILENT_MICROS);
    }

    private void resume() {
        sickness = Optional.empty();
        resumed.run();
        LOG.info("{}: the disk works again; commands succeed", self);
    }

    boolean isSilent() {
        return sickness.isPresent();
    }

    /** For how long the log has waited for the disk; 0 once the replica has given it up. */
    long logWaited() {
        return isSilent() ? 0 : log.waited();
    }

    Optional<String> alarm() {
        return sickness.map(how -> "the disk " + how + ", so all commands fail")
                .or(() -> isSlow()
                        ? Optional.of("the disk has not finished a write of the log for over a second")
                        : Optional.empty());
    }

    /** Nobody waits for a checkpoint, but without one, the disk fills up. */
    Optional<String> checkpointAlarm() {
        return checkpoints.waited() > CHECKPOINT_MICROS
                ? Optional.of("the disk has not finished a write of a checkpoint for seconds")
                : Optional.empty();
    }

    /** When the next look is due. */
    long next(long now) {
        if (!disk.isIdle()) {
            return now + LOOK_MICROS;
        }
        return isSilent() ? sickAt + SILENT_MICROS : Alarms.NEVER;
    }
}
