package dev.quorate.server.replica;

/**
 * Lets the log of a follower that is short of memory grow only as fast as its snapshot advances. If the leader needs its
 * acknowledgements, that slows the clients down. Suppose that it took all until its memory is full. It would have to fall
 * silent, although its disk is just a little slower than the leader's. Times are in microseconds.
 */
final class FollowerThrottle {
    /** Half an election timeout. The leader must not miss this follower. */
    private static final long LONGEST_PAUSE = 250_000;

    /** A snapshot that advances by no step in this time is not worth the wait. */
    private static final long STEP_MICROS = 1_000_000;

    private static final long LOOK_MICROS = 10_000;

    private final long stepBytes;

    /** The count of streamed bytes at the last step. */
    private long streamedBefore;

    private long steppedAt = Long.MIN_VALUE;
    private long ranAt;

    /** The count of recorded bytes beyond which the core pauses. */
    private long allowed = Long.MAX_VALUE;

    /** @param stepBytes the progress of a snapshot counts in steps of at least this size */
    FollowerThrottle(long stepBytes) {
        this.stepBytes = stepBytes;
    }

    /**
     * Called at the start of each turn.
     *
     * @param streamed {@link SnapshotStore#streamed}
     * @param recorded a count of bytes that grows with the log
     */
    void look(long now, boolean isShortOfMemory, long streamed, long recorded) {
        long most = recorded + stepBytes / Compaction.SNAPSHOT_TO_LOG;
        long earned = 0;
        if (streamed - streamedBefore >= stepBytes) {
            earned = (streamed - streamedBefore) / Compaction.SNAPSHOT_TO_LOG;
            streamedBefore = streamed;
            steppedAt = now;
        }
        if (!isShortOfMemory || steppedAt < now - STEP_MICROS) {
            allowed = Long.MAX_VALUE;
        } else if (now - ranAt >= LONGEST_PAUSE) {
            allowed = most;
        } else {
            allowed = Math.min(allowed, most) + earned;
        }
        ranAt = pauses(recorded) ? ranAt : now;
    }

    boolean pauses(long recorded) {
        return recorded > allowed;
    }

    /** When the next look is due. The writer of a snapshot does not announce its progress. */
    long next(long now, long recorded) {
        return pauses(recorded) ? now + LOOK_MICROS : Alarms.NEVER;
    }
}
