package dev.quorate.kv;

import dev.quorate.core.Command;
import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Answer.Expired;
import dev.quorate.kv.Answer.Ignored;
import dev.quorate.kv.Answer.Outdated;
import dev.quorate.kv.Answer.Registered;
import dev.quorate.kv.Entry.Register;
import dev.quorate.kv.Entry.Request;
import dev.quorate.kv.Entry.Restore;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.PSortedMap;

/**
 * A key-value store with exactly-once client sessions: the state machine that a replicated log drives. All methods are
 * pure functions.
 *
 * <p>Read it beside {@code specs/abstract/Sessions.tla}: the spec's operators on states are methods of the same name
 * here, in the same order.
 *
 * <p>Sources: D. Ongaro, "Consensus: Bridging Theory and Practice" (2014), section 6.3; B. Liskov, J. Cowling,
 * "Viewstamped Replication Revisited" (2012), section 4.
 *
 * <p>A client first sends {@code register} until it learns its session ({@link Registered}). Then it sends one request
 * at a time, with the session and the next sequence number. It may repeat a request as often as it needs to, to any
 * replica, until it learns the result ({@link Done}). If the session has {@link Expired}, the client may open another
 * one, but it must not repeat its last request there, because that request may have taken effect. A server must accept
 * only these two kinds of entries from clients.
 */
@SuppressWarnings("NullAway") // Its maps are the spec's functions, read only within their domains.
public final class StateMachine {
    private final int maxSessions;

    /**
     * Creates a state machine.
     *
     * @param maxSessions the maximum number of sessions; it must be the same at all replicas and never change
     * @throws IllegalArgumentException if {@code maxSessions} is less than 1
     */
    public StateMachine(int maxSessions) {
        if (maxSessions < 1) {
            throw new IllegalArgumentException("expected at least one session, found " + maxSessions);
        }
        this.maxSessions = maxSessions;
    }

    /** The state after a command, and the answer to the command. */
    public record Applied(State state, Answer answer) {}

    /** The state before the first command. */
    public State initial() {
        return State.INITIAL;
    }

    /** Applies a command. One that is not an entry of this store, such as a protocol's no-op, is only counted. */
    public Applied apply(State s, Command command) {
        return result(s, Entry.read(command));
    }

    /** Applies commands one after the other. */
    public State applyAll(State s, Iterable<Command> commands) {
        State t = s;
        for (Command command : commands) {
            t = apply(t, command).state();
        }
        return t;
    }

    /**
     * Replaces commands by fewer ones that lead to the same state and the same sessions. Snapshots keep these.
     *
     * @param commands all commands applied so far, or an earlier result of this method and the commands applied since
     */
    public List<Command> condense(List<Command> commands) {
        return commands.isEmpty() ? List.of() : List.of(new Restore(applyAll(initial(), commands)).command());
    }

    // ---------------------------------------------------------------------------------------------------------------

    private static Long leastRecentlyUsed(PSortedMap<Long, Session> sessions) {
        return sessions.entrySet().stream()
                .min(Comparator.comparingLong(session -> session.getValue().used()))
                .map(Map.Entry::getKey)
                .orElseThrow();
    }

    private PSortedMap<Long, Session> expire(PSortedMap<Long, Session> sessions) {
        return sessions.size() <= maxSessions ? sessions : sessions.minus(leastRecentlyUsed(sessions));
    }

    private static long nextSession(State s) {
        return s.registered() + 1;
    }

    /** The state s after one more command, and the answer to it. */
    private static Applied after(State s, Answer answer) {
        return new Applied(new State(s.applied() + 1, s.registered(), s.sessions(), s.store()), answer);
    }

    /** The state s with session {@code id} updated by the command that is being applied. */
    private static State using(State s, long id, long sequence, Answer answer) {
        return new State(
                s.applied(),
                s.registered(),
                s.sessions().plus(id, new Session(s.applied() + 1, sequence, answer)),
                s.store());
    }

    private static Applied ignore(State s) {
        return after(s, new Ignored());
    }

    private Applied openSession(State s) {
        long id = nextSession(s);
        State t = using(s, id, 0, new Registered(id));
        return new Applied(
                new State(t.applied() + 1, t.registered() + 1, expire(t.sessions()), t.store()), new Registered(id));
    }

    private static Applied execute(State s, Request q) {
        Store.Executed executed = s.store().execute(q.operation());
        Answer answer = new Done(s.applied() + 1, executed.outcome());
        State t = using(s, q.session(), q.sequence(), answer);
        return after(new State(t.applied(), t.registered(), t.sessions(), executed.store()), answer);
    }

    private static Applied answerAgain(State s, Request q) {
        Answer answer = s.sessions().get(q.session()).answer();
        return after(using(s, q.session(), q.sequence(), answer), answer);
    }

    private static Applied passOver(State s, Request q) {
        Session session = s.sessions().get(q.session());
        return after(using(s, q.session(), session.sequence(), session.answer()), new Outdated());
    }

    private static Applied refuse(State s) {
        return after(s, new Expired());
    }

    private static Applied serve(State s, Request q) {
        Session session = s.sessions().get(q.session());
        if (session == null) {
            return refuse(s);
        } else if (q.sequence() > session.sequence()) {
            return execute(s, q);
        } else if (q.sequence() == session.sequence()) {
            return answerAgain(s, q);
        } else {
            return passOver(s, q);
        }
    }

    private Applied result(State s, Optional<Entry> entry) {
        if (entry.isEmpty()) {
            return ignore(s);
        } else if (entry.get() instanceof Register) {
            return openSession(s);
        } else if (entry.get() instanceof Request request) {
            return serve(s, request);
        } else {
            return restore(s, (Restore) entry.get());
        }
    }

    /** Takes over the state of a snapshot, but only as the first command. Later in the log it has no effect. */
    private static Applied restore(State s, Restore snapshot) {
        if (!s.equals(State.INITIAL)) {
            return ignore(s);
        }
        return new Applied(snapshot.state(), new Ignored());
    }
}
