package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.conformance.server.watches.NumberedOrder;
import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.zookeeper.Request.Exists;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetChildren;
import dev.quorate.conformance.server.watches.zookeeper.Request.GetData;
import dev.quorate.conformance.server.watches.zookeeper.Request.Sync;
import dev.quorate.conformance.server.watches.zookeeper.Request.WatchTree;
import dev.quorate.conformance.server.watches.zookeeper.Request.Write;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Reads;
import dev.quorate.zookeeper.Session;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.StateMachine;
import dev.quorate.zookeeper.StateMachine.Applied;
import dev.quorate.zookeeper.Transaction;
import java.util.List;
import java.util.Optional;

/** Executes the transactions of a history in the order of their zxids, and compares each reply with the state at its zxid. */
final class Replay implements NumberedOrder.Model<Request, Answer> {
    private static final long INITIAL = 0;

    private final Numbering numbering;
    private final List<Observation> history;
    private final NumberedOrder order;
    private final Changes changes = new Changes();
    private State state = StateMachine.initial();

    private Replay(List<Observation> history, NumberedOrder order) {
        this.history = history;
        this.order = order;
        numbering = new Numbering(history);
        for (int i = 0; i < numbering.sessions(); i++) {
            state = StateMachine.apply(state, new Transaction.OpenSession("", 0))
                    .state();
        }
    }

    /** Returns when each znode has changed. */
    static Changes run(List<Observation> history, List<PlacedRequest<Request, Answer>> requests, NumberedOrder order) {
        Replay replay = new Replay(history, order);
        order.replay(requests, replay.numbering.zxids, replay);
        return replay.changes;
    }

    @Override
    public void advance(long zxid, Optional<PlacedRequest<Request, Answer>> writer) {
        if (writer.isPresent() && zxid <= INITIAL) {
            order.disagrees(writer.get(), "no change", "it has changed the tree");
        } else if (writer.isPresent()) {
            Applied applied = apply(writer.get());
            state = applied.state();
            applied.outcome().changes().forEach(change -> changes.add(zxid, change));
            compare(writer.get(), applied.outcome().answer());
        } else if (zxid != INITIAL) {
            state = StateMachine.apply(state, new Transaction.NoOp()).state();
        }
    }

    @Override
    public void read(PlacedRequest<Request, Answer> request) {
        compare(request, answer(request));
    }

    private Applied apply(PlacedRequest<Request, Answer> request) {
        long session = numbering.session(history.get(request.line() - 1).session());
        long written = state.sessions().get(session).map(Session::written).orElse(0L);
        return StateMachine.apply(
                state,
                request.request() instanceof Write write
                        ? new Transaction.Write(session, session, written + 1, 0, List.of(), write.operation())
                        : new Transaction.CloseSession(session, session));
    }

    /** The answer to a request that changes nothing. */
    private Answer answer(PlacedRequest<Request, Answer> placed) {
        Request request = placed.request();
        return switch (request) {
            case GetData get -> Reads.getData(state, get.path(), List.of());
            case Exists exists -> Reads.exists(state, exists.path(), List.of());
            case GetChildren get -> Reads.getChildren(state, get.path(), List.of());
            case Sync _, WatchTree _ -> new Answer.Checked();
            default -> apply(placed).outcome().answer();
        };
    }

    private void compare(PlacedRequest<Request, Answer> request, Answer computed) {
        Answer expected = numbering.translate(computed);
        Optional<Answer> actual = request.answer().map(Stats::withoutTimes);
        if (actual.isPresent() ? !actual.get().equals(expected) : Zxids.isFailure(expected)) {
            order.disagrees(request, expected, actual.map(Answer::toString).orElse("it has changed the tree"));
        }
    }
}
