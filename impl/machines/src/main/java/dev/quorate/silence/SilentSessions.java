package dev.quorate.silence;

import dev.quorate.summary.Hash;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The sessions or leases that were neither opened nor renewed since a leader has last taken over. These are the {@code
 * silences} of {@code specs/forwarding/ForwardingLog.tla}.
 *
 * @param clock in microseconds; leaders advance it by at most the time that has passed
 * @param since for each of them, what the clock showed when its silence began
 * @param digest a hash of both; 0 for {@link #NONE}, so that states from before this record keep their digests
 */
public record SilentSessions(long clock, PSortedMap<Long, Long> since, long digest) {
    public static final SilentSessions NONE = new SilentSessions(0, TreePMap.empty(), 0);

    /** Distinguishes these hashes from others in the state. */
    private static final long SILENCE = 7;

    /** Sets the clock. */
    public SilentSessions at(long reading) {
        return new SilentSessions(reading, since, digest - clock + reading);
    }

    /** Lets the silence of these sessions begin now, unless it has begun before. */
    public SilentSessions withAll(Set<Long> sessions) {
        SilentSessions all = this;
        for (long session : sessions) {
            all = all.with(session, clock);
        }
        return all;
    }

    /** Adds a session with the beginning of its silence, unless it is silent already. */
    public SilentSessions with(long session, long begun) {
        return since.containsKey(session)
                ? this
                : new SilentSessions(clock, since.plus(session, begun), digest + hash(session, begun));
    }

    /** Ends the silence of these sessions. */
    public SilentSessions withoutAll(Set<Long> sessions) {
        SilentSessions rest = this;
        for (long session : sessions) {
            rest = rest.without(session);
        }
        return rest;
    }

    /** Ends the silence of a session, if it is silent. */
    public SilentSessions without(long session) {
        return since.containsKey(session)
                ? new SilentSessions(clock, since.minus(session), digest - hash(session, since.get(session)))
                : this;
    }

    private static long hash(long session, long begun) {
        return new Hash(SILENCE).add(session).add(begun).end();
    }
}
