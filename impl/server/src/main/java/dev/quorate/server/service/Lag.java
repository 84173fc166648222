package dev.quorate.server.service;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Notices that a server hears its leader, but does not reach the leader's state, as when it fetches one snapshot after the
 * other. Its clients would wait without an error, while other servers could answer them.
 */
final class Lag {
    /** In microseconds. A lease of 10 s, renewed after a third, outlasts this. */
    static final long LIMIT = 4_000_000;

    /** For a server that would take clients back, or whose snapshot will interrupt them anyway. */
    private static final long SHORT_LIMIT = 1_000_000;

    /** An index that the leader has named at some time. */
    private record Goal(long index, long since) {}

    private final Deque<Goal> unreached = new ArrayDeque<>();
    private boolean isLong;

    /** Called in each turn, with the last applied index, and the last one that the leader has named, or 0. */
    void look(long now, long applied, long leaders, boolean isFetching) {
        while (!unreached.isEmpty() && unreached.getFirst().index() <= applied) {
            unreached.removeFirst();
        }
        if (leaders > (unreached.isEmpty() ? applied : unreached.getLast().index())) {
            unreached.add(new Goal(leaders, now));
        }
        isLong = !unreached.isEmpty()
                && now - unreached.getFirst().since() > (isFetching || isLong ? SHORT_LIMIT : LIMIT);
    }

    boolean isLong() {
        return isLong;
    }
}
