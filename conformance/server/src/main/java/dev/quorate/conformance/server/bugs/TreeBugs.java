package dev.quorate.conformance.server.bugs;

import dev.quorate.bugs.Bug;
import dev.quorate.bugs.Original;
import dev.quorate.bugs.Planted;
import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Closed;
import dev.quorate.zookeeper.Answer.Connected;
import dev.quorate.zookeeper.Answer.Failed;
import dev.quorate.zookeeper.Node;
import dev.quorate.zookeeper.Operation.Multi;
import dev.quorate.zookeeper.Operations;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.Session;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction.CloseSession;
import dev.quorate.zookeeper.Transaction.MoveSession;
import dev.quorate.zookeeper.Transaction.Write;
import org.pcollections.TreePSet;

/** Bugs of ZooKeeper's tree and sessions. */
@Planted(
        in = StateMachine.class,
        spec = "tree",
        simulate = {})
public final class TreeBugs {
    private TreeBugs() {}

    @Bug(
            value = "A client that comes back gets a new session, and is not told. Its ephemeral znodes vanish.",
            method = "moveSession",
            model = "watches/new-session",
            seen = "ClickHouse/ClickHouse#116690 a lost session is silently replaced by a new one")
    public static Applied newSession(State s, MoveSession move) {
        return new Applied(
                s.with(s.zxid(), new Session(move.password(), move.timeout(), s.zxid(), 0, TreePSet.empty())),
                Outcome.of(new Connected(s.zxid(), move.password(), s.zxid(), move.timeout())));
    }

    @Bug(
            value = "The pzxid of a znode stays the same when a child is deleted.",
            method = "delete",
            in = Node.class,
            model = "tree/only-creations-count",
            seen = "ClickHouse/ClickHouse#115457 cversion and pzxid differ from ZooKeeper's")
    public static Node onlyCreationsCount(Original<Node> delete, Node parent, String name, long zxid) {
        return delete.call(name, parent.pzxid());
    }

    @Bug(
            value = "New data of a child change the cversion and the pzxid of its parent.",
            method = "replace",
            in = Node.class,
            model = "tree/data-count-for-parent",
            seen = "ClickHouse/ClickHouse#115457 cversion and pzxid differ from ZooKeeper's")
    public static Node dataCountForParent(Original<Node> replace, Node parent, String name, Node before, Node child) {
        Node replaced = replace.call(name, before, child);
        long zxid = child.content().mzxid();
        boolean hasNewData = zxid != before.content().mzxid();
        return hasNewData ? Node.of(replaced.content(), replaced.created() + 1, zxid, replaced.children()) : replaced;
    }

    @Bug(
            value = "The next sequence number is the number of children that there are now.",
            method = "created",
            in = Node.class,
            model = "tree/number-again")
    public static int numberAgain(Node parent) {
        return parent.children().size();
    }

    @Bug(
            value = "A session ends, but its ephemeral znodes stay.",
            method = "closeSession",
            model = "tree/forgotten-ephemerals")
    public static Applied forgottenEphemerals(Original<Applied> closeSession, State s, CloseSession close) {
        Applied applied = closeSession.call(s, close);
        return applied.outcome().answer() instanceof Closed
                ? new Applied(s.withoutSession(close.session()), Outcome.of(new Closed()))
                : applied;
    }

    @Bug(
            value = "A write may overtake an earlier one of the same client. The earlier one is lost.",
            method = "write",
            model = "tree/overtaken")
    public static Applied overtaken(Original<Applied> write, State s, Write next) {
        return write.call(
                s.sessions()
                        .get(next.session())
                        .filter(session -> next.number() > session.written())
                        .map(session -> s.with(next.session(), session.wrote(next.number() - 1)))
                        .orElse(s),
                next);
    }

    @Bug(
            value = "A write of an old connection is executed after the session has moved.",
            method = "write",
            model = "tree/old-connection")
    public static Applied oldConnection(Original<Applied> write, State s, Write next) {
        return write.call(
                s,
                s.sessions()
                        .get(next.session())
                        .map(session -> new Write(
                                next.session(),
                                session.connection(),
                                next.number(),
                                next.time(),
                                next.identities(),
                                next.operation()))
                        .orElse(next));
    }

    @Bug(
            value = "If one of several operations fails, those before it have taken effect.",
            method = "multi",
            in = Operations.class,
            model = "tree/partial-multi")
    public static Applied partialMulti(Original<Applied> multi, State s, Multi all) {
        Applied applied = multi.call(s, all);
        for (int done = all.operations().size(); done > 0; done--) {
            Applied some = multi.call(s, new Multi(all.operations().subList(0, done)));
            if (some.outcome().answer() instanceof Answers each
                    && each.answers().stream().noneMatch(Failed.class::isInstance)) {
                return new Applied(some.state(), applied.outcome());
            }
        }
        return applied;
    }
}
