package dev.quorate.server.snapshots;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.BackgroundTask;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the snapshots that nobody needs any more. A snapshot is kept until a checkpoint has replaced all records that
 * refer to it, because the end of the log may be lost.
 */
public final class SnapshotCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCleanup.class);

    private final NodeId node;
    private final SnapshotStore snapshots;
    private final BackgroundTask<Boolean> deleting;
    private boolean due;

    /** How many snapshots the last cleanup has left, or {@link #havePiledUp} has reported. */
    private int known = 1;

    // The snapshots that the checkpoint on disk refers to, and the one that is being written.
    private List<List<Command>> ofCheckpoint = List.of();
    private List<List<Command>> ofNextCheckpoint = List.of();

    public SnapshotCleanup(NodeId node, SnapshotStore snapshots, BackgroundTask<Boolean> deleting) {
        this.node = node;
        this.snapshots = snapshots;
        this.deleting = deleting;
    }

    /**
     * Whether two more snapshots have come without a cleanup; true once for each two. Usually, a new snapshot replaces a part
     * of the log, and a checkpoint follows. But one that was fetched may be out of date before it is used, again and again.
     */
    public boolean havePiledUp() {
        int count = snapshots.count();
        if (count < known + 2) {
            return false;
        }
        known = count;
        return true;
    }

    /** No more snapshots fit, so {@link #havePiledUp} must not wait for them. */
    public void ranOutOfSpace() {
        known = 1;
    }

    /** A checkpoint is being written that refers to these snapshots. */
    public void checkpointing(List<List<Command>> references) {
        ofNextCheckpoint = references;
    }

    /** That checkpoint is on disk. */
    public void checkpointed() {
        ofCheckpoint = ofNextCheckpoint;
        due = true;
    }

    /** Starts to delete old snapshots, if there may be any. */
    public void turn(Supplier<Set<Command>> needed) {
        try {
            deleting.poll();
        } catch (UncheckedIOException e) {
            // The next cleanup will find the files again.
            LOG.warn("{}: could not delete old snapshots: {}", node, e.getMessage());
        }
        if (due && deleting.isIdle()) {
            due = false;
            Set<Command> kept = new HashSet<>(needed.get());
            ofCheckpoint.forEach(kept::addAll);
            ofNextCheckpoint.forEach(kept::addAll);
            // If a synchronization of Zab has broken off, the next one needs the same snapshot.
            snapshots.newest().ifPresent(kept::add);
            snapshots.keep(kept);
            known = snapshots.count();
            deleting.start(() -> {
                snapshots.deleteRemoved();
                return true;
            });
        }
    }
}
