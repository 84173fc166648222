package dev.quorate.server.replica;

import dev.quorate.core.NodeId;
import dev.quorate.core.ReplicatedLog.Status;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides when a leader tells its followers of a commit. One that has forwarded commands is told at once, because its clients
 * wait. The others may have watches. They learn it with the next command, or after a short delay if none comes.
 */
final class Announcements {
    private static final long DELAY_MICROS = 4000;

    private final ProtocolDriver<?, ?, ?> driver;
    private final Set<NodeId> waiting = new HashSet<>();
    private long commitIndex;
    private long dueAt = Alarms.NEVER;

    Announcements(ProtocolDriver<?, ?, ?> driver) {
        this.driver = driver;
    }

    /** This server is told of each commit, until the leader has nothing more to commit. */
    void awaitedBy(NodeId server) {
        waiting.add(server);
    }

    /**
     * Comes before the turn's proposals. Suppose that they carried the news instead. A follower would release it only after
     * its next fsync.
     *
     * @param hasMore whether commands wait for the log
     */
    void turn(boolean leads, boolean hasMore) {
        Status status = driver.status();
        long now = driver.alarms().now();
        if (!leads) {
            dueAt = Alarms.NEVER;
        } else if (now >= dueAt) {
            dueAt = Alarms.NEVER;
            driver.announce(any -> true);
        } else if (status.commitIndex() > commitIndex) {
            dueAt = Math.min(dueAt, now + DELAY_MICROS);
            if (!waiting.isEmpty()) {
                driver.announce(waiting::contains);
            }
        }
        commitIndex = status.commitIndex();
        if (!hasMore && commitIndex == status.lastIndex()) {
            waiting.clear();
        }
    }

    /** A proposal goes to all followers that keep up, with the commit index. */
    void proposed() {
        dueAt = Alarms.NEVER;
    }

    /** When the next turn is due. */
    long next() {
        return dueAt;
    }
}
