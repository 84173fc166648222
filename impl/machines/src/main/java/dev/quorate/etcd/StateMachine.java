package dev.quorate.etcd;

import dev.quorate.etcd.Answer.Done;
import dev.quorate.etcd.Answer.Failed;
import dev.quorate.etcd.Answer.Granted;
import dev.quorate.etcd.Answer.Ignored;
import dev.quorate.etcd.Answer.Opened;
import dev.quorate.etcd.Answer.Unread;
import dev.quorate.etcd.Request.Bounded;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.Expire;
import dev.quorate.etcd.Request.Grant;
import dev.quorate.etcd.Request.KeepLeases;
import dev.quorate.etcd.Request.Open;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.Request.Revoke;
import java.util.Optional;

/**
 * etcd's keys and leases: the state machine that a replicated log drives. All methods are pure functions.
 *
 * <p>Read it beside {@code specs/etcd/Etcd.tla}: the spec's operators on states are methods of the same name, in the same
 * order, here or in {@link Transaction}, which contains the operations on keys.
 */
public final class StateMachine {
    private StateMachine() {}

    /** The state after a request, and the answer. */
    public record Applied(State state, Answer answer) {}

    /** The state before the first request. */
    public static State initial() {
        return State.INITIAL;
    }

    private static Applied failed(State s, ErrorCode error) {
        return new Applied(s, new Failed(s.revision(), error));
    }

    private static Applied done(State s) {
        return new Applied(s, new Done(s.revision()));
    }

    private static Applied compact(State s, long revision) {
        if (revision > s.revision()) {
            return failed(s, ErrorCode.FUTURE_REVISION);
        } else if (revision <= s.store().compacted()) {
            return failed(s, ErrorCode.COMPACTED);
        }
        return done(s.with(s.store().compact(revision)));
    }

    private static Applied grant(State s, Grant grant) {
        if (grant.ttl() > RequestValidation.MAX_TTL) {
            return failed(s, ErrorCode.LEASE_TTL_TOO_LARGE);
        } else if (grant.lease() == 0 || s.leases().get(grant.lease()).isPresent()) {
            return failed(s, ErrorCode.LEASE_EXISTS);
        }
        State t = s.with(s.leases().grant(grant.lease(), grant.ttl()));
        return new Applied(t, new Granted(s.revision(), grant.lease(), grant.ttl()));
    }

    /** Deletes the keys of a lease, all with the same revision. */
    private static Applied revoke(State s, long id) {
        Optional<Lease> lease = s.leases().get(id);
        if (lease.isEmpty()) {
            return failed(s, ErrorCode.LEASE_NOT_FOUND);
        }
        State t = s;
        for (String key : lease.get().keys()) {
            t = t.with(KeyValue.deleted(key, s.revision() + 1));
        }
        return done(t.with(t.leases().end(id)));
    }

    private static Applied expire(State s, Expire expire) {
        return expire.keeper() == s.leases().keeper()
                ? revoke(s, expire.lease())
                : new Applied(s, new Ignored(s.revision()));
    }

    private static Applied open(State s) {
        State t = s.with(s.connections().open());
        return new Applied(t, new Opened(s.revision(), t.connections().opened()));
    }

    static Applied execute(State s, Request request) {
        return switch (request) {
            case Operation operation -> Transaction.withoutReads(s).execute(operation);
            case Bounded bounded ->
                Cost.of(bounded.operation(), s.store()).exceeds(bounded.limit())
                        ? failed(s, ErrorCode.TOO_EXPENSIVE)
                        : execute(s, bounded.operation());
            case Compact compact -> compact(s, compact.revision());
            case Grant grant -> grant(s, grant);
            case Revoke revoke -> revoke(s, revoke.lease());
            case Expire expire -> expire(s, expire);
            case KeepLeases keep -> done(s.with(s.leases().keep(keep.keeper())));
            case Open _ -> open(s);
            default -> new Applied(s, new Ignored(s.revision()));
        };
    }

    /** Applies a command of the log, and computes its whole answer. */
    public static Applied apply(State s, Submission submission) {
        Applied applied = applyWithoutReads(s, submission);
        if (applied.answer() instanceof Unread unread) {
            Operation operation = submission.request() instanceof Bounded bounded
                    ? bounded.operation()
                    : (Operation) submission.request();
            Transaction again = new Transaction(unread.before(), Reads::range);
            return new Applied(applied.state(), again.execute(operation).answer());
        }
        return applied;
    }

    /**
     * Applies a command as a replica does: if it reads keys, the answer is {@link Unread}. Suppose that every replica
     * computed every answer. One that is too large would stop all of them, and again at each restart (etcd #18667).
     */
    public static Applied applyWithoutReads(State s, Submission submission) {
        long connection = submission.connection();
        if (connection == 0) {
            return execute(s, submission.request());
        } else if (!s.connections().isOpen(connection)) {
            return failed(s, ErrorCode.CONNECTION_CLOSED);
        } else if (!s.connections().isNext(connection, submission.number())) {
            return new Applied(s, new Ignored(s.revision()));
        }
        return execute(s.with(s.connections().submitted(connection, submission.number())), submission.request());
    }
}
