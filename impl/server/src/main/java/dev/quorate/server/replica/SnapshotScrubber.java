package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of snapshots: every hour, and when another replica has received a damaged copy. While the replica runs,
 * it has its state in memory, and can write it again. At the next start, that would be too late.
 */
final class SnapshotScrubber {
    static final long EVERY_MICROS = 3_600_000_000L;

    /** Another finding within this time means that writing the snapshot again has not helped. */
    private static final long AGAIN_MICROS = 600_000_000;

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

    SnapshotScrubber(NodeId node, SnapshotStore snapshots, BackgroundTask<List<String>> checking) {
        this.node = node;
        this.snapshots = snapshots;
        this.checking = checking;
    }

    /**
     * Whether a leader must make way, because its new snapshots are damaged, too. It still commits, but a follower that needs
     * a snapshot would never catch up. Nobody else may be able to lead, so only the 2nd, 4th, 8th, … finding counts.
     */
    boolean mustResign() {
        return mustResign;
    }

    /** @param isStuck whether another replica needs the damaged snapshot, and no new one could be written */
    void turn(long now, boolean isStuck) {
        List<String> findings = checking.poll().orElse(List.of());
        findings.forEach(finding -> LOG.error("{}: found a damaged snapshot; check the disk: {}", node, finding));
        boolean isFound = !findings.isEmpty() || (isStuck && now - foundAt >= UNMENDED_MICROS);
        if (isFound) {
            foundInARow = now - foundAt < AGAIN_MICROS ? foundInARow + 1 : 1;
            foundAt = now;
        }
        mustResign = isFound && foundInARow > 1 && Integer.bitCount(foundInARow) == 1;
        if (now / EVERY_MICROS > hour) {
            snapshots.suspectAll();
        }
        hour = now / EVERY_MICROS;
        if (checking.isIdle() && snapshots.hasSuspects()) {
            checking.start(snapshots::check);
        }
    }
}
