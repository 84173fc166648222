package dev.quorate.zookeeper;

import dev.quorate.zookeeper.Answer.Closed;
import dev.quorate.zookeeper.Answer.Connected;
import dev.quorate.zookeeper.Answer.Deleted;
import dev.quorate.zookeeper.Answer.Ignored;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.Transaction.CloseSession;
import dev.quorate.zookeeper.Transaction.DeleteUnused;
import dev.quorate.zookeeper.Transaction.MoveSession;
import dev.quorate.zookeeper.Transaction.OpenSession;
import dev.quorate.zookeeper.Transaction.SetConfiguration;
import dev.quorate.zookeeper.Transaction.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedSet;
import org.pcollections.TreePSet;

/**
 * ZooKeeper's tree and sessions: the state machine that a replicated log drives. All methods are pure functions.
 *
 * <p>Read it beside {@code specs/zookeeper/Tree.tla}: the spec's operators on states are methods of the same name, in
 * the same order, here or in {@link Operations}, which contains the clients' writes.
 */
public final class StateMachine {
    private StateMachine() {}

    /** The state after a transaction, and what the transaction has done. */
    public record Applied(State state, Outcome outcome) {}

    /** The state before the first transaction. */
    public static State initial() {
        return State.INITIAL;
    }

    static Applied failed(State s, ErrorCode error) {
        return new Applied(s, Outcome.failed(error));
    }

    /** A change of a znode that exists. */
    static Change change(State s, Kind kind, String path) {
        return new Change(kind, path, s.tree().get(path).orElseThrow().content().acl());
    }

    private static Applied connect(State s, long id, String password, int timeout, PSortedSet<String> ephemerals) {
        return new Applied(
                s.with(id, new Session(password, timeout, s.zxid(), 0, ephemerals)),
                Outcome.of(new Connected(id, password, s.zxid(), timeout)));
    }

    private static Applied openSession(State s, OpenSession open) {
        return connect(s, s.zxid(), open.password(), open.timeout(), TreePSet.empty());
    }

    private static Applied moveSession(State s, MoveSession move) {
        return s.sessions()
                .get(move.session())
                .filter(session -> session.password().equals(move.password()))
                .map(session -> connect(s, move.session(), move.password(), move.timeout(), session.ephemerals()))
                .orElseGet(() -> failed(s, ErrorCode.SESSION_EXPIRED));
    }

    /** Deletes a znode that exists and has no children. */
    static Applied remove(State s, String path) {
        return new Applied(
                s.delete(path),
                Outcome.of(
                        new Deleted(),
                        change(s, Kind.DELETED, path),
                        change(s, Kind.CHILDREN_CHANGED, Path.parent(path))));
    }

    private static Applied write(State s, Write write) {
        Optional<Session> session = s.sessions().get(write.session());
        if (session.isEmpty()) {
            return failed(s, ErrorCode.SESSION_EXPIRED);
        } else if (session.get().connection() != write.connection()) {
            return failed(s, ErrorCode.SESSION_MOVED);
        } else if (write.number() != session.get().written() + 1) {
            return new Applied(s, Outcome.of(new Ignored()));
        }
        return new Operations(write)
                .execute(s.with(write.session(), session.get().wrote(write.number())), write.operation());
    }

    private static Applied closeSession(State s, CloseSession close) {
        Optional<Session> session = s.sessions().get(close.session());
        if (session.isEmpty()) {
            return failed(s, ErrorCode.SESSION_EXPIRED);
        } else if (session.get().connection() != close.connection()) {
            return failed(s, ErrorCode.SESSION_MOVED);
        }
        State t = s;
        List<Change> changes = new ArrayList<>();
        for (String path : session.get().ephemerals()) {
            Applied removed = remove(t, path);
            t = removed.state();
            changes.addAll(removed.outcome().changes());
        }
        return new Applied(t.withoutSession(close.session()), new Outcome(new Closed(), List.copyOf(changes)));
    }

    private static Applied deleteUnused(State s, DeleteUnused delete) {
        return s.isUnused(delete.path(), delete.time())
                ? remove(s, delete.path())
                : new Applied(s, Outcome.of(new Ignored()));
    }

    private static Applied setConfiguration(State s, SetConfiguration set) {
        Node node = s.tree().get(State.CONFIGURATION).orElseThrow();
        Content content = node.content().withData(Optional.of(set.data()), -1, s.zxid(), set.time());
        Tree tree = s.tree().with(State.CONFIGURATION, node.withContent(content));
        return new Applied(s.with(tree), Outcome.of(new Ignored(), change(s, Kind.DATA_CHANGED, State.CONFIGURATION)));
    }

    /** Applies a transaction. Every transaction takes a zxid, even if it fails. */
    public static Applied apply(State s, Transaction transaction) {
        State t = s.nextZxid();
        return switch (transaction) {
            case Write write -> write(t, write);
            case OpenSession open -> openSession(t, open);
            case MoveSession move -> moveSession(t, move);
            case CloseSession close -> closeSession(t, close);
            case DeleteUnused delete -> deleteUnused(t, delete);
            case SetConfiguration set -> setConfiguration(t, set);
            default -> new Applied(t, Outcome.of(new Ignored()));
        };
    }
}
