package dev.quorate.server.zookeeper;

/**
 * Decides for how long a server may answer a client without a word from the leader. All times are in nanoseconds.
 *
 * <p>A client sends something within each third of its timeout, and takes each answer as a sign that its session lasts for two
 * more thirds. Suppose that a server answers a ping, and loses its power before it tells the leader. The leader's timer has then
 * run for a third already. So the leader waits a tick longer than the timeout, and a server answers for at most a third and a
 * tick after the last sign that the leader has confirmed.
 */
final class SignsOfLife {
    /** ZooKeeper's client sleeps for half of this before it tells the application that it is disconnected. */
    private static final long NOTICE = 200_000_000;

    private final long tick;
    private long confirmed;

    /** The first sign after the confirmed one. */
    private long next;

    private long last;

    /** @param now before the session is opened or moved here, which starts its timer */
    SignsOfLife(long tick, long now) {
        this.tick = tick;
        confirmed = now;
        next = now;
        last = now;
    }

    /** How long the leader waits for a sign of life. */
    static long patience(long timeout, long tick) {
        return timeout + tick + NOTICE;
    }

    /**
     * Notes a sign that is on its way to the leader.
     *
     * @param contact the leader has confirmed all signs before this time
     */
    void add(long now, long contact) {
        if (next <= contact) {
            confirmed = confirmedBy(contact);
            next = now;
        }
        last = now;
    }

    /** Whether the client may get a reply or an event. */
    boolean mayAnswer(long now, long timeout, long contact) {
        return now - tick - timeout / 3 <= confirmedBy(contact);
    }

    /** Whether it may stay connected. A client that was late with its ping waits until the leader has confirmed that. */
    boolean mayStay(long now, long timeout, long contact) {
        return now - tick <= contact || mayAnswer(now, timeout, contact);
    }

    /** Whether a sign is still on its way to the leader. */
    boolean isUnconfirmed(long contact) {
        return last > contact;
    }

    private long confirmedBy(long contact) {
        if (last <= contact) {
            return last;
        }
        return next <= contact ? next : confirmed;
    }
}
