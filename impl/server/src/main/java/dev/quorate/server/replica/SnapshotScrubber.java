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

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScrubber.class);

    private final NodeId node;
    private final SnapshotStore snapshots;
    private final BackgroundTask<List<String>> checking;
    private long hour = Long.MAX_VALUE;

    SnapshotScrubber(NodeId node, SnapshotStore snapshots, BackgroundTask<List<String>> checking) {
        this.node = node;
        this.snapshots = snapshots;
        this.checking = checking;
    }

    void turn(long now) {
        for (String finding : checking.poll().orElse(List.of())) {
            LOG.error("{}: found a damaged snapshot; check the disk: {}", node, finding);
        }
        if (now / EVERY_MICROS > hour) {
            snapshots.suspectAll();
        }
        hour = now / EVERY_MICROS;
        if (checking.isIdle() && snapshots.hasSuspects()) {
            checking.start(snapshots::check);
        }
    }
}
