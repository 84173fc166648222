package dev.quorate.forwarding;

import java.util.Map;

/**
 * What a node knows of the replicated state.
 *
 * @param applied the index of the last entry that it has applied
 * @param sessions ZooKeeper's sessions or etcd's leases, by id. Only {@link Event.Look} reads all of them
 */
public record View(long applied, Keeper keeper, Map<Long, Session> sessions, Silences silences) {
    /**
     * The last leader that has taken over by an entry in the log.
     *
     * @param number counts the takeovers
     * @param term the term, ballot or epoch of that leader; 0 before the first takeover
     */
    public record Keeper(long number, long term) {}

    /**
     * A session.
     *
     * @param stamp changes when the session moves, or when another one gets its id
     * @param timeout in the unit of the clock
     */
    public record Session(long stamp, long timeout) {}

    /**
     * The sessions that were neither opened nor renewed since the last takeover.
     *
     * @param clock keepers advance it by at most the time that has passed
     * @param since for each of these sessions, what the clock showed at the first takeover after it was opened or renewed
     */
    public record Silences(long clock, Map<Long, Long> since) {}
}
