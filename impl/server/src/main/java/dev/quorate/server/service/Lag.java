package dev.quorate.server.service;

/**
 * Notices that a server hears its leader, but does not reach the leader's state, as when it fetches one snapshot after the
 * other. Its clients would wait without an error, while other servers could answer them.
 */
final class Lag {
    /** In microseconds. A lease of 10 s, renewed after a third, outlasts this. */
    private static final long LIMIT = 5_000_000;

    /** The snapshot will interrupt the clients anyway. */
    private static final long LIMIT_WHILE_FETCHING = 1_000_000;

    private long awaited;
    private long since;
    private boolean isLong;

    /** Called in each turn, with the last applied index, and the last one that the leader has named, or 0. */
    void look(long now, long applied, long leaders, boolean isFetching) {
        if (applied < awaited) {
            isLong |= now - since > (isFetching ? LIMIT_WHILE_FETCHING : LIMIT);
        } else {
            // Otherwise a server that stays this far behind would take clients again and again.
            isLong &= awaited == 0 || now - since > LIMIT / 2;
            awaited = leaders;
            since = now;
        }
    }

    boolean isLong() {
        return isLong;
    }
}
