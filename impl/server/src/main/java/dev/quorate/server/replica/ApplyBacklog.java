package dev.quorate.server.replica;

import dev.quorate.core.Command;

/**
 * Watches the entries that are committed, but not applied yet. A follower can log much faster than it applies. Suppose that it
 * took all that a leader with a faster processor sends. Its log would fill its heap.
 */
final class ApplyBacklog {
    private static final long LONG_MICROS = 1_000_000;

    /** The count of recorded bytes when there was no backlog, plus the bytes that were applied since. */
    private long appliedBytes;

    private long since = Long.MAX_VALUE;

    void applied(Command command) {
        appliedBytes += command.name().length();
    }

    /** Called in each turn, after applying. */
    void look(long now, boolean exists, long recordedBytes) {
        since = exists ? Math.min(since, now) : Long.MAX_VALUE;
        appliedBytes = exists ? appliedBytes : recordedBytes;
    }

    /** By how many bytes it has grown since it began. */
    long growth(long recordedBytes) {
        return since == Long.MAX_VALUE ? 0 : recordedBytes - appliedBytes;
    }

    /** Whether it has lasted for a second, as it may after a restart. As a leader, this replica could serve nobody. */
    boolean lastsLong(long now) {
        return now - LONG_MICROS > since;
    }
}
