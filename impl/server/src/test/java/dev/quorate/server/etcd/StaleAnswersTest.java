package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Receiver;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import dev.quorate.server.service.ReplicatedService;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.lock.LockRequest;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls every method at a server that is cut off, and has not noticed yet. Whatever it answers may be stale. */
class StaleAnswersTest {
    private final Set<String> answered = new TreeSet<>();
    private final List<Runnable> reads = new ArrayList<>();
    private final List<MessageLite> sent = new ArrayList<>();
    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final Methods methods = new Methods();
    private ReplicatedService.Listener<Submission, Answer, State> port;
    private State state = StateMachine.initial();
    private Runnable applyLast;

    private final class CutOff implements ReplicatedService<Submission, Answer, State> {
        @Override
        public void listen(Listener<Submission, Answer, State> listener) {
            port = listener;
            for (Request each : List.of(new Request.Grant(1, 60), new Request.Put("a/1", "", 1, false, false, false))) {
                state = StateMachine.apply(state, new Submission(0, 0, each)).state();
            }
            listener.serving(state);
        }

        @Override
        public void submit(Submission submission, Consumer<Answer> done) {
            applyLast = () -> done.accept(apply(submission.request()));
            // The server has begun to serve before it was cut off.
            if (submission.request() instanceof Request.Open) {
                done.accept(
                        StateMachine.apply(StateMachine.initial(), submission).answer());
            }
        }

        @Override
        public void sync(Runnable caughtUp) {
            reads.add(caughtUp);
        }

        @Override
        public void touch(long session) {}

        @Override
        public void ask(long session) {}

        @Override
        public boolean isFull() {
            return false;
        }
    }

    private record NotingCall(String path, Set<String> answered, List<MessageLite> sent) implements StubCall {
        @Override
        public void send(MessageLite message) {
            answered.add(path.substring(path.indexOf('/') + 1));
            sent.add(message);
        }

        @Override
        public void fail(StatusException why) {}
    }

    @BeforeEach
    void callEveryMethod() {
        EtcdPort.serve(methods, new CutOff(), new OneServer(), FrontEndHost.of(thread.eventLoop()), Runnable::run);
        thread.runPendingTasks();
        methods.requests().forEach((path, empty) -> {
            Call call = new NotingCall(path, answered, sent);
            call.attempt(() -> methods.begin(path, call).received(filled(empty)));
            thread.runPendingTasks();
        });
    }

    /** A client that watches from the header's revision must see the resignation. */
    @Test
    void aLeaderComesWithARevisionInWhichItLed() {
        List.copyOf(reads).forEach(Runnable::run);
        Submission resignation = new Submission(0, 0, new Request.Revoke(1));
        var later = StateMachine.apply(state, resignation);
        port.applied(resignation, later.answer(), later.state());
        thread.runPendingTasks();
        assertEquals(
                List.of(state.revision()),
                sent.stream()
                        .filter(LeaderResponse.class::isInstance)
                        .map(each -> ((LeaderResponse) each).getHeader().getRevision())
                        .toList());
    }

    @Test
    void anObserverThatWasTooSlowHearsOfTheLeaderOnceItReadsAgain() {
        AtomicBoolean reading = new AtomicBoolean();
        List<MessageLite> heard = new ArrayList<>();
        Receiver<Message> observer = methods.begin("v3electionpb.Election/Observe", new SlowCall(reading, heard));
        observer.received(filled(LeaderRequest.getDefaultInstance()));
        thread.runPendingTasks();
        List.copyOf(reads).forEach(Runnable::run);
        thread.runPendingTasks();
        assertEquals(List.of(), heard);
        reading.set(true);
        observer.ready();
        thread.runPendingTasks();
        assertEquals("a/1", ((LeaderResponse) heard.get(0)).getKv().getKey().toStringUtf8());
    }

    private record SlowCall(AtomicBoolean reading, List<MessageLite> heard) implements StubCall {
        @Override
        public void send(MessageLite message) {
            heard.add(message);
        }

        @Override
        public boolean isReady() {
            return reading.get();
        }
    }

    private Answer apply(Request request) {
        Submission submission = new Submission(0, 0, request);
        var applied = StateMachine.apply(state, submission);
        state = applied.state();
        port.applied(submission, applied.answer(), state);
        thread.runPendingTasks();
        return applied.answer();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaitingClientGetsTheLockOnlyIfItsLeaseStillLasts(boolean lasts) {
        apply(new Request.Grant(2, 60));
        String path = "v3lockpb.Lock/Lock";
        methods.begin(path, new NotingCall(path, answered, sent))
                .received(LockRequest.newBuilder()
                        .setName(ByteString.copyFromUtf8("a"))
                        .setLease(2)
                        .build());
        thread.runPendingTasks();
        applyLast.run();
        thread.runPendingTasks();
        apply(new Request.Revoke(1));
        if (!lasts) {
            // The others have long done this.
            apply(new Request.Revoke(2));
        }
        List.copyOf(reads).forEach(Runnable::run);
        thread.runPendingTasks();
        assertEquals(lasts, answered.contains("Lock"));
    }

    @Test
    void onlyQuestionsAboutTheServerItselfNeedNoMajority() {
        // A client can ask for a linearizable list of members, as with etcd.
        assertEquals(
                Set.of("Alarm", "AuthDisable", "AuthStatus", "Defragment", "Hash", "HashKV", "MemberList", "Status"),
                answered);

        answered.clear();
        List.copyOf(reads).forEach(Runnable::run);
        thread.runPendingTasks();
        assertTrue(
                answered.containsAll(Set.of("Range", "Leader", "Observe", "LeaseLeases", "LeaseKeepAlive")),
                answered::toString);
    }

    /** A request about the name and the lease that the server has. */
    private static Message filled(Message empty) {
        Message.Builder request = empty.toBuilder();
        for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
            if (field.getType() == FieldDescriptor.Type.BYTES) {
                request.setField(field, ByteString.copyFromUtf8("a"));
            } else if (field.getType() == FieldDescriptor.Type.INT64) {
                request.setField(field, 1L);
            }
        }
        return request.build();
    }
}
