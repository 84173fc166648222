package dev.quorate.server.snapshots;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.BackgroundTask;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of snapshots: every hour, and when another replica has received a damaged copy. While the replica runs,
 * it has its state in memory, and can write it again. At the next start, that would be too late.
 */
public final class SnapshotScrubber {
    public static final long EVERY_MICROS = 3_600_000_000L;

    /**
     * Another finding within this time means that writing the snapshot again has not helped. An hourly check falls into it,
     * so it does not matter how long a transfer takes.
     */
    private static final long AGAIN_MICROS = EVERY_MICROS * 3 / 2;

    /** A snapshot that stays damaged for this long counts as found again. */
    private static final long UNMENDED_MICROS = 3_000_000;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScrubber.class);

    private final NodeId node;
    private final SnapshotStore snapshots;
    private final BackgroundTask<List<String>> checking;
    private long hour = Long.MAX_VALUE;
    private long foundAt;
    private int foundInARow;
    private boolean mustResign;

    public SnapshotScrubber(NodeId node, SnapshotStore snapshots, BackgroundTask<List<String>> checking) {
        this.node = node;
        this.snapshots = snapshots;
        this.checking = checking;
    }

    /**
     * Whether a leader must make way, because its new snapshots are damaged, too. It still commits, but a follower that needs
     * a snapshot would never catch up. Nobody else may be able to lead, so it does that only at its 2nd, 4th, 8th, …
     * finding as a leader.
     */
    public boolean mustResign() {
        return mustResign;
    }

    public void resigned() {
        mustResign = false;
    }

    /**
     * Reports what the last check has found, and starts the next one when it is due.
     *
     * @param isStuck whether another replica needs the damaged snapshot, and no new one could be written
     */
    public void turn(long now, boolean leads, boolean isStuck) {
        List<String> findings = checking.poll().orElse(List.of());
        findings.forEach(finding -> LOG.error("{}: found a damaged snapshot; check the disk: {}", node, finding));
        if (leads && (!findings.isEmpty() || (isStuck && now - foundAt >= UNMENDED_MICROS))) {
            foundInARow = now - foundAt < AGAIN_MICROS ? foundInARow + 1 : 1;
            foundAt = now;
            mustResign |= foundInARow > 1 && Integer.bitCount(foundInARow) == 1;
        }
        // It lasts, because the core pauses while much waits for the disk.
        mustResign &= leads;
        if (now / EVERY_MICROS > hour) {
            snapshots.suspectAll();
        }
        hour = now / EVERY_MICROS;
        if (checking.isIdle() && snapshots.hasSuspects()) {
            checking.start(snapshots::check);
        }
    }
}
