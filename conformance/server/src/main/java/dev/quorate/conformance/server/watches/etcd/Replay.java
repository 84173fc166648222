package dev.quorate.conformance.server.watches.etcd;

import dev.quorate.conformance.server.watches.NumberedOrder;
import dev.quorate.conformance.server.watches.PlacedRequest;
import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Request.Operation;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.StateMachine.Applied;
import dev.quorate.etcd.Store;
import dev.quorate.etcd.Submission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes the writes of a history in the order of their revisions, and compares each reply with the state at its revision. */
final class Replay implements NumberedOrder.Model<Operation, Answer> {

    private final NumberedOrder order;

    /** The first line of the history that shows each revision. */
    private final Map<Long, Integer> lines = new HashMap<>();

    private State state = StateMachine.initial();

    private Replay(NumberedOrder order) {
        this.order = order;
    }

    /** Returns all changes. */
    static Store run(List<PlacedRequest<Operation, Answer>> requests, NumberedOrder order) {
        Replay replay = new Replay(order);
        requests.forEach(request -> replay.lines.putIfAbsent(request.number(), request.line()));
        order.replay(requests, List.of(), replay);
        return replay.state.store();
    }

    @Override
    public void advance(long revision, Optional<PlacedRequest<Operation, Answer>> write) {
        write.ifPresent(request -> state = execute(request).state());
        if (state.revision() != revision) {
            order.add(new Problem(
                    lines.get(revision),
                    "nobody has written revision " + (state.revision() + 1) + ", but there is revision " + revision));
        }
    }

    @Override
    public void read(PlacedRequest<Operation, Answer> request) {
        execute(request);
    }

    private Applied execute(PlacedRequest<Operation, Answer> request) {
        Applied applied = StateMachine.apply(state, new Submission(0, 0, request.request()));
        request.answer()
                .filter(actual -> !actual.equals(applied.answer()))
                .ifPresent(actual -> order.disagrees(request, applied.answer(), actual));
        return applied;
    }
}
