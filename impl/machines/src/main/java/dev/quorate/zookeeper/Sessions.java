package dev.quorate.zookeeper;

import static java.util.Objects.requireNonNull;

import dev.quorate.silence.SilentSessions;
import dev.quorate.summary.Hash;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The sessions that have not ended.
 *
 * @param byId the sessions by number
 * @param keeper the number of the leader that times them; 0 if no leader has taken over yet
 * @param term the term of that leader
 * @param digest a 64-bit hash of them, without their ephemeral znodes, which are in the tree
 */
public record Sessions(PSortedMap<Long, Session> byId, long keeper, long term, SilentSessions silent, long digest) {
    public static final Sessions NONE = new Sessions(TreePMap.empty(), 0, 0, SilentSessions.NONE, 0);

    private static final long SESSION = 4;
    private static final long KEEPER = 6;

    /** The session with this number, if it has not ended. */
    public Optional<Session> get(long id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Sessions with(long id, Session session) {
        boolean moves =
                silent.since().containsKey(id) && requireNonNull(byId.get(id)).connection() != session.connection();
        return new Sessions(
                byId.plus(id, session),
                keeper,
                term,
                moves ? silent.without(id) : silent,
                digest - digest(id) + digest(id, session));
    }

    Sessions with(SilentSessions changed) {
        return new Sessions(byId, keeper, term, changed, digest);
    }

    Sessions without(long id) {
        return new Sessions(byId.minus(id), keeper, term, silent.without(id), digest - digest(id));
    }

    Sessions keep(long newKeeper, long newTerm) {
        return new Sessions(
                byId,
                newKeeper,
                newTerm,
                silent,
                digest - keeperDigest(keeper, term) + keeperDigest(newKeeper, newTerm));
    }

    /** States from before the first takeover keep their digests. */
    private static long keeperDigest(long keeper, long term) {
        return keeper == 0 ? 0 : new Hash(KEEPER).add(keeper).add(term).end();
    }

    private long digest(long id) {
        return get(id).map(session -> digest(id, session)).orElse(0L);
    }

    private static long digest(long id, Session session) {
        return new Hash(SESSION)
                .add(id)
                .add(session.password())
                .add(session.timeout())
                .add(session.connection())
                .add(session.written())
                .end();
    }
}
