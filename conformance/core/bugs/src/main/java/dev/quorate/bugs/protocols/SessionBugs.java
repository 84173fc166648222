package dev.quorate.bugs.protocols;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.core.Command;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Answer.Ignored;
import dev.quorate.kv.Answer.Outdated;
import dev.quorate.kv.Answer.Registered;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Entry.Restore;
import dev.quorate.kv.Session;
import dev.quorate.kv.State;
import dev.quorate.kv.StateMachine;
import dev.quorate.kv.StateMachine.Applied;
import java.util.SplittableRandom;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** Bugs of the replicated store and of its client sessions. */
@Planted(in = StateMachine.class, spec = "sessions", simulate = "3 chaos think=30 client-timeout=100 sessions=2")
public final class SessionBugs {
    private static final SplittableRandom CLOCK = new SplittableRandom(1);

    private SessionBugs() {}

    private static State with(State s, PSortedMap<Long, Session> sessions) {
        return new State(s.applied(), s.registered(), sessions, s.store());
    }

    /** A state in which a session has just been opened. */
    private static State opened(State s, long id) {
        return with(s, s.sessions().plus(id, new Session(Math.max(1, s.applied()), 0, new Registered(id))));
    }

    @Bug(
            value = "A request that is repeated takes effect again.",
            method = "serve",
            seen = "CurvineIO/curvine#676 a deletion that is repeated after a failover is done twice")
    public static Applied repeatedRequest(Original<Applied> serve, State s, Request q) {
        Session session = s.sessions().get(q.session());
        boolean repeated = session != null && session.sequence() == q.sequence();
        return serve.call(repeated ? opened(s, q.session()) : s, q);
    }

    @Bug(
            value = "A request that arrives after a later one of the same client takes effect.",
            method = "serve",
            model = "sessions/execute-late")
    public static Applied lateRequest(Original<Applied> serve, State s, Request q) {
        Session session = s.sessions().get(q.session());
        boolean late = session != null && session.sequence() > q.sequence();
        return serve.call(late ? opened(s, q.session()) : s, q);
    }

    @Bug(
            value = "A client whose session has expired gets a new one, so its last request takes effect again.",
            method = "serve",
            model = "sessions/expired-is-new",
            seen = "redpanda-data/redpanda#22687 a producer that was forgotten may go on with any number")
    public static Applied expiredIsNew(Original<Applied> serve, State s, Request q) {
        return serve.call(s.sessions().containsKey(q.session()) ? s : opened(s, q.session()), q);
    }

    @Bug(
            value = "A request that is repeated gets the answer of today, not the one that it got before.",
            method = "answerAgain",
            model = "sessions/answer-anew")
    public static Applied newAnswer(Original<Applied> answerAgain, State s, Request q) {
        return new Applied(
                answerAgain.call(s, q).state(),
                new Done(s.applied() + 1, s.store().execute(q.operation()).outcome()));
    }

    @Bug(
            value = "A request that is repeated gets no answer, because it counts as outdated.",
            method = "answerAgain",
            seen = "redpanda-data/redpanda#3039 a repeated record is refused as out of order")
    public static Applied repeatedIsOutdated(Original<Applied> answerAgain, State s, Request q) {
        return new Applied(answerAgain.call(s, q).state(), new Outdated());
    }

    @Bug(value = "A client that only repeats a request loses its session.", method = "answerAgain")
    public static Applied unrenewedSession(Original<Applied> answerAgain, State s, Request q) {
        Applied applied = answerAgain.call(s, q);
        return new Applied(with(applied.state(), s.sessions()), applied.answer());
    }

    @Bug(value = "An outdated request gets the answer of a later one.", method = "passOver")
    public static Applied wrongAnswer(Original<Applied> passOver, State s, Request q) {
        return new Applied(
                passOver.call(s, q).state(), s.sessions().get(q.session()).answer());
    }

    @Bug(value = "A client whose session has expired believes that its request was outdated.", method = "refuse")
    public static Applied expiredIsOutdated(Original<Applied> refuse, State s) {
        return new Applied(refuse.call(s).state(), new Outdated());
    }

    @Bug(value = "The session that was used last expires.", method = "leastRecentlyUsed")
    public static Long activeSessionExpires(PSortedMap<Long, Session> sessions) {
        return sessions.entrySet().stream()
                .max((one, other) ->
                        Long.compare(one.getValue().used(), other.getValue().used()))
                .orElseThrow()
                .getKey();
    }

    @Bug(value = "There is one session more than allowed.", method = "expire")
    public static PSortedMap<Long, Session> oneSessionTooMany(
            Original<PSortedMap<Long, Session>> expire, PSortedMap<Long, Session> sessions) {
        PSortedMap<Long, Session> fewer = sessions.minus(sessions.firstKey());
        return expire.call(fewer).equals(fewer) ? sessions : expire.call(sessions);
    }

    @Bug(value = "Two clients get the same session.", method = "nextSession", model = "sessions/name-again")
    public static long sharedSession(State s) {
        return s.sessions().size() + 1L;
    }

    @Bug(
            value = "A snapshot does not contain the sessions, so requests take effect again after it.",
            method = "restore",
            model = "sessions/snapshot-of-store")
    public static Applied snapshotWithoutSessions(Original<Applied> restore, State s, Restore snapshot) {
        return restore.call(s, new Restore(with(snapshot.state(), TreePMap.empty())));
    }

    @Bug(
            value = "Each replica decides by its own clock when a session expires.",
            method = "apply",
            model = "sessions/own-clock",
            seen = "milvus-io/talon#165 two coordinators disagree on which leases have expired")
    public static Applied ownClock(Original<Applied> apply, State s, Command command) {
        Applied applied = apply.call(s, command);
        PSortedMap<Long, Session> sessions = applied.state().sessions();
        return sessions.isEmpty() || CLOCK.nextInt(20) > 0
                ? applied
                : new Applied(with(applied.state(), sessions.minus(sessions.firstKey())), applied.answer());
    }

    @Bug(value = "A no-op does not count as a command.", method = "ignore")
    public static Applied uncountedNoOp(State s) {
        return new Applied(s, new Ignored());
    }

    @Bug(value = "An answer names the command before its own.", method = "execute")
    public static Applied wrongIndex(Original<Applied> execute, State s, Request q) {
        Applied applied = execute.call(s, q);
        Done done = (Done) applied.answer();
        return new Applied(applied.state(), new Done(done.index() - 1, done.outcome()));
    }
}
