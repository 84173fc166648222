package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultimap;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A client sends many requests without waiting for their answers. */
class GreedyClientTest {
    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final List<Runnable> helper = new ArrayList<>();
    private final FrontEnd frontEnd =
            new FrontEnd(null, new OneServer(), FrontEndHost.of(thread.eventLoop()), helper::add);
    private State state = StateMachine.initial();

    private record NotingCall(Object connection, int number, Consumer<Object> answered) implements Call {
        @Override
        public void send(MessageLite message) {
            answered.accept(connection);
        }

        @Override
        public void end() {}

        @Override
        public void fail(StatusException why) {
            throw new AssertionError(why);
        }

        @Override
        public boolean isReady() {
            return true;
        }
    }

    @Test
    void connectionsTakeTurnsAtLongAnswers() {
        List<Object> answered = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            frontEnd.aside(new NotingCall(i < 3 ? "greedy" : "other", i, answered::add), Empty::getDefaultInstance);
        }
        while (!helper.isEmpty()) {
            helper.remove(0).run();
            thread.runPendingTasks();
        }
        assertEquals(List.of("greedy", "other", "greedy", "greedy"), answered);
    }

    @Test
    void locksNeedNotLookAtTheStateBeforeEachCompaction() {
        List<Long> seen = new ArrayList<>();
        frontEnd.addListeners(List.of(new FrontEnd.Listener() {
            @Override
            public void reached(State reached) {
                seen.add(reached.store().compacted());
            }
        }));
        for (int i = 0; i < 1000; i++) {
            apply(Request.Put.of("a", ""));
            apply(new Request.Compact(state.revision()));
        }
        thread.runPendingTasks();
        assertTrue(seen.size() < 500 && seen.contains(state.revision()), seen::toString);
    }

    @Test
    void withTooManyLeasesOnlyGrantsFail() {
        Request grant = new Request.Grant(1, 60);
        RequestChecks.checkWrite(grant, false, 99_999);
        RequestChecks.checkWrite(Request.Put.of("a", ""), false, 100_000);
        assertThrows(StatusException.class, () -> RequestChecks.checkWrite(grant, false, 100_000));
    }

    private void apply(Request request) {
        Submission submission = new Submission(0, 0, request);
        state = StateMachine.apply(state, submission).state();
        frontEnd.applied(submission, null, state);
    }

    @Test
    void conditionsCountTheKeysThatAreStillOnTheirWay() {
        Compare onRange = new Compare.Value(new KeyRange("a", "b"), Compare.Result.EQUAL, "");
        Request conditions = new Request.Txn(Collections.nCopies(128, onRange), List.of(), List.of());
        Request puts = new Request.Txn(List.of(), Collections.nCopies(10_000, Request.Put.of("a", "")), List.of());
        open(List.of(conditions, puts));
        assertThrows(StatusException.class, () -> open(List.of(puts, conditions)));
        assertThrows(StatusException.class, () -> open(Collections.nCopies(100, conditions)));
    }

    private void open(List<Request> requests) {
        RequestCost open = RequestCost.NONE;
        for (Request request : requests) {
            open = open.plus(RequestCost.inLog(request, state.store(), ImmutableMultimap.of(), open));
        }
    }
}
