package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Connected;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Notified;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Replied;
import dev.quorate.conformance.server.watches.zookeeper.Observation.Unanswered;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetChildren;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetData;
import dev.quorate.conformance.server.watches.zookeeper.Request.Write;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Change.Kind;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Operation.Create;
import dev.quorate.zookeeper.Operation.SetData;
import dev.quorate.zookeeper.Reads;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Writes a history as a correct server would cause it, unless a test asks for something else. */
final class Recording {
    final List<Observation> history = new ArrayList<>();

    /** The states by zxid. The first two transactions open sessions. */
    private final TreeMap<Long, State> states = new TreeMap<>();

    private long clock;

    Recording() {
        State state = StateMachine.initial();
        for (int i = 0; i < 2; i++) {
            state = StateMachine.apply(state, new Transaction.OpenSession("", 0))
                    .state();
        }
        states.put(state.zxid(), state);
    }

    static Operation create(String path, String data) {
        return new Create(path, Optional.of(data), Acl.OPEN, CreateMode.PERSISTENT, -1);
    }

    static Operation set(String path, String data) {
        return new SetData(path, Optional.of(data), Operation.ANY_VERSION);
    }

    private Applied apply(long session, Operation operation) {
        State last = states.lastEntry().getValue();
        long number = last.sessions().get(session).orElseThrow().written() + 1;
        Applied applied =
                StateMachine.apply(last, new Transaction.Write(session, session, number, 7, List.of(), operation));
        states.put(applied.state().zxid(), applied.state());
        return applied;
    }

    /** Returns the write's zxid. */
    long write(long session, Operation operation) {
        Applied applied = apply(session, operation);
        reply(
                session,
                new Write(operation),
                applied.state().zxid(),
                applied.outcome().answer());
        return applied.state().zxid();
    }

    /** The client never hears that the write has taken effect. */
    void writeWithoutReply(long session, Operation operation) {
        history.add(new Unanswered(session, clock++, new Write(operation)));
        apply(session, operation);
    }

    /** The cluster acknowledges a write, and forgets it. */
    void forgottenWrite(long session, Operation operation) {
        State before = states.lastEntry().getValue();
        long zxid = write(session, operation);
        states.put(zxid, StateMachine.apply(before, new Transaction.NoOp()).state());
    }

    /** A write that never reaches the leader. */
    void lostWrite(long session, Operation operation) {
        history.add(new Unanswered(session, clock++, new Write(operation)));
    }

    /** A server answers from the state at a zxid. */
    void get(long session, String path, long zxid) {
        get(session, path, zxid, zxid);
    }

    /** A server answers from the state at a zxid, but says that it is another one. */
    void get(long session, String path, long zxid, long said) {
        reply(session, new GetData(path, true), said, Reads.getData(states.get(zxid), path, List.of()));
    }

    void list(long session, String path, long zxid) {
        reply(session, new GetChildren(path, true), zxid, Reads.getChildren(states.get(zxid), path, List.of()));
    }

    void exists(long session, String path, long zxid) {
        reply(session, new Request.Exists(path, true), zxid, Reads.exists(states.get(zxid), path, List.of()));
    }

    void reply(long session, Request request, long zxid, Answer answer) {
        history.add(new Replied(session, clock++, clock++, request, zxid, answer));
    }

    void event(long session, Kind kind, String path, long zxid) {
        history.add(new Notified(session, zxid, kind, path));
    }

    void reconnect(long session) {
        history.add(new Connected(session));
    }

    long zxid() {
        return states.lastKey();
    }

    /** The lines with problems. */
    List<Integer> problems() {
        return HistoryChecker.check(history).stream().map(Problem::line).toList();
    }
}
