package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import dev.quorate.etcd.Answer;
import dev.quorate.etcd.Compare;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.etcd.Transaction;
import dev.quorate.forwarding.Decision;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.testing.Await;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client sends many requests without waiting for their answers. */
class GreedyClientTest {
    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final List<Runnable> helper = new ArrayList<>();
    private final FrontEnd frontEnd =
            new FrontEnd(new AtOnce(), new OneServer(), FrontEndHost.of(thread.eventLoop()), helper::add);
    private State state = StateMachine.initial();
    private boolean isFull;
    private long room = Long.MAX_VALUE;

    /** A cluster that applies each request at once. */
    private final class AtOnce implements ReplicatedService<Submission, Answer, State> {
        @Override
        public void submit(Submission submission, Consumer<Answer> answered) {
            var applied = StateMachine.apply(state, submission);
            state = applied.state();
            answered.accept(applied.answer());
        }

        @Override
        public void listen(Listener<Submission, Answer, State> listener) {}

        @Override
        public void sync(Runnable caughtUp) {
            caughtUp.run();
        }

        @Override
        public void touch(long session) {}

        @Override
        public void ask(long session) {}

        @Override
        public boolean isFull() {
            return isFull;
        }

        @Override
        public boolean hasRoom(long growth) {
            return growth <= room;
        }
    }

    /** A call whose connection is so busy that its turn never comes. */
    private record NotingCall(Object connection, int number, Consumer<Object> answered) implements StubCall {
        @Override
        public void send(MessageLite message) {
            answered.accept(connection);
        }

        @Override
        public void attemptInTurn(Runnable step) {}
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

    private record SmallCall(long maxAnswerBytes, List<StatusException> failures) implements StubCall {
        @Override
        public void fail(StatusException why) {
            failures.add(why);
        }
    }

    @Test
    void aWaitingAnswerDoesNotKeepOldLeasesForEver() {
        state = state.keep(1, 1);
        frontEnd.serving(state);
        thread.runPendingTasks();
        frontEnd.aside(new NotingCall("slow", 0, any -> {}), Empty::getDefaultInstance);
        List<StatusException> failures = new ArrayList<>();
        frontEnd.aside(new SmallCall(20_000, failures), Empty::getDefaultInstance);
        for (int lease = 1; lease <= 50; lease++) {
            if (lease == 30) {
                assertEquals(List.of(), failures);
            }
            apply(new Request.Grant(lease, 60));
            apply(new Request.Revoke(lease));
            thread.runPendingTasks();
        }
        assertEquals(1, failures.size());
    }

    @Test
    void aWaitingAnswerFailsWhenASnapshotIsLoaded() {
        apply(Request.Put.of("a", ""));
        frontEnd.aside(new NotingCall("slow", 0, any -> {}), Empty::getDefaultInstance);
        List<StatusException> failures = new ArrayList<>();
        frontEnd.aside(new SmallCall(20_000, failures), Empty::getDefaultInstance);
        frontEnd.loading();
        frontEnd.turnEnded();
        thread.runPendingTasks();
        assertEquals(
                List.of(Errors.unknownOutcome().getMessage()),
                failures.stream().map(Exception::getMessage).toList());
    }

    @Test
    void openWritesMustFitIntoTheOtherServers() {
        room = 15_000;
        frontEnd.serving(state);
        thread.runPendingTasks();
        Request put = Request.Put.of("a", "x".repeat(10_000));
        Call call = new NotingCall("greedy", 1, any -> {});
        frontEnd.submit(put, call, any -> {});
        assertThrows(StatusException.class, () -> frontEnd.submit(put, call, any -> {}));
        thread.runPendingTasks();
        frontEnd.submit(put, call, any -> {});
    }

    @Test
    void aWriteThatHasWaitedForTheStateKeepsToTheQuota() {
        List<StatusException> failures = new ArrayList<>();
        frontEnd.submit(Request.Put.of("a", ""), new SmallCall(1000, failures), any -> {});
        isFull = true;
        frontEnd.serving(state);
        thread.runPendingTasks();
        assertEquals(
                List.of(Errors.noSpace().getMessage()),
                failures.stream().map(Exception::getMessage).toList());
    }

    /** It may hold a whole state, and a connection may have thousands of reads before it. */
    @Test
    void theAnswerToAWriteDoesNotWaitForItsConnection() {
        List<Answer> answers = new ArrayList<>();
        frontEnd.serving(state);
        frontEnd.submit(Request.Put.of("a", ""), new NotingCall("busy", 1, any -> {}), answers::add);
        thread.runPendingTasks();
        assertEquals(1, answers.size());
    }

    @Test
    void norDoesTheRenewalOfALease() {
        thread.freezeTime();
        apply(new Request.Grant(1, 60));
        List<Long> seconds = new ArrayList<>();
        frontEnd.serving(state);
        new Renewals(frontEnd).renew(1, new NotingCall("busy", 1, any -> {}), seconds::add);
        thread.runPendingTasks();
        assertEquals(List.of(60L), seconds);
    }

    @Test
    void aLateAnswerToARenewalPromisesOnlyTheRestOfTheTime() {
        thread.freezeTime();
        apply(new Request.Grant(1, 10));
        frontEnd.serving(state);
        thread.runPendingTasks();
        List<Long> seconds = new ArrayList<>();
        new Renewals(frontEnd).renew(1, new NotingCall("slow", 1, any -> {}), seconds::add);
        thread.advanceTimeBy(3, TimeUnit.SECONDS);
        thread.runPendingTasks();
        assertEquals(List.of(7L), seconds);
    }

    @Test
    void aBurstOfRenewalsIsAnsweredAndLeavesRoomForOthers() {
        frontEnd.serving(state);
        thread.runPendingTasks();
        Methods methods = new Methods();
        new LeaseService(frontEnd, new Renewals(frontEnd)).addTo(methods);
        List<Object> answers = new ArrayList<>();
        for (int number = 0; number < 12; number++) {
            var stream =
                    methods.begin("etcdserverpb.Lease/LeaseKeepAlive", new NotingCall("large", number, answers::add));
            for (int i = 0; i < (number == 0 ? 30_000 : 5_000); i++) {
                stream.received(LeaseKeepAliveRequest.newBuilder().setID(i).build());
            }
        }
        assertFalse(frontEnd.hasTooManyRequests());
        thread.runPendingTasks();
        assertEquals(85_000, answers.size());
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
        RequestChecks.checkSpace(grant, false, 99_999);
        RequestChecks.checkSpace(Request.Put.of("a", ""), false, 100_000);
        assertThrows(StatusException.class, () -> RequestChecks.checkSpace(grant, false, 100_000));
    }

    @Test
    void aWideTransactionMustNotBeDeepToo() {
        List<Request.Operation> parts = Collections.nCopies(20_000, Request.Range.of(KeyRange.of("a")));
        RequestChecks.checkValid(txn(parts));
        Request.Txn deep = Stream.iterate(txn(parts), inner -> txn(List.of(inner)))
                .skip(40)
                .findFirst()
                .orElseThrow();
        assertThrows(StatusException.class, () -> RequestChecks.checkValid(deep));
    }

    @Tag("full")
    @Test
    void aLargerStoreAllowsNoLongerRequests() {
        state = StateMachine.apply(state, new Submission(0, 0, new Request.Grant(1, 60)))
                .state();
        for (int i = 0; i <= RequestChecks.MAX_DELETED; i++) {
            state = StateMachine.apply(state, new Submission(0, 0, leased("k" + i)))
                    .state();
        }
        KeyRange all = new KeyRange("k", "l");
        RequestChecks.checkDeletions(new Request.DeleteRange(new KeyRange("k1", "l"), false), state);
        RequestChecks.checkDeletions(leased("k0"), state);
        for (Request.Operation refused :
                List.<Request.Operation>of(new Request.DeleteRange(all, false), leased("new"))) {
            assertThrows(StatusException.class, () -> RequestChecks.checkDeletions(refused, state));
            assertThrows(StatusException.class, () -> RequestChecks.checkDeletions(txn(List.of(refused)), state));
        }

        List<Compare> twice = Collections.nCopies(2, new Compare.Value(all, Compare.Result.EQUAL, ""));
        assertThrows(StatusException.class, () -> open(List.of(new Request.Txn(twice, List.of(), List.of()))));
    }

    @Test
    void theReadsOfATransactionHaveATimeLimit() {
        AtomicLong nanos = new AtomicLong();
        var reader = new AnswerBudget(Long.MAX_VALUE, false).reader(() -> nanos.addAndGet(100_000_000));
        Transaction slow = new Transaction(state, reader);
        Request.Txn fifteen = txn(Collections.nCopies(15, Request.Range.of(KeyRange.of("a"))));
        slow.execute(fifteen);
        assertThrows(StatusException.class, () -> slow.execute(fifteen));
    }

    @Test
    void noStateIsKeptWhileASnapshotIsLoaded() {
        frontEnd.addListeners(List.of(new WatchHub(frontEnd)));
        apply(Request.Put.of("a", ""));
        WeakReference<State> old = new WeakReference<>(state);
        state = StateMachine.initial();

        frontEnd.loading();
        frontEnd.turnEnded();
        thread.runPendingTasks();

        Await.until("the state is garbage", () -> {
            System.gc();
            return old.get() == null;
        });
    }

    private static Request.Put leased(String key) {
        return new Request.Put(key, "", 1, false, false, false);
    }

    private static Request.Txn txn(List<Request.Operation> parts) {
        return new Request.Txn(List.of(), parts, List.of());
    }

    @Test
    void theNumbersOfLeasesCannotMakeTheirEndsCollide() {
        // A record multiplies by 31, and this is its inverse.
        long inverse = 0xBDEF7BDFL;
        LongStream hashes = LongStream.rangeClosed(1, 1000)
                .map(stamp -> new Decision.Expire(1, (-stamp * inverse) & 0xffffffffL, stamp).hashCode());
        assertEquals(1000, hashes.distinct().count());
    }

    private void apply(Request request) {
        Submission submission = new Submission(0, 0, request);
        state = StateMachine.apply(state, submission).state();
        frontEnd.applied(submission, null, state);
    }

    @Test
    void onlyAFewRequestsWithManyConditionsMayBeOpen() {
        open(Collections.nCopies(5, conditions(128)));
        assertThrows(StatusException.class, () -> open(Collections.nCopies(100, conditions(128))));
    }

    @Test
    void onlyOneRequestWithTheMostComparisonsMayBeOpen() {
        apply(keys(10_000));
        open(List.of(conditions(25), conditions(1)));
        assertThrows(StatusException.class, () -> open(Collections.nCopies(2, conditions(25))));
    }

    @Test
    void aConditionOnARangeTakesNoRoomFromOtherWrites() {
        assertTrue(RequestCost.inLog(conditions(1), state.store(), 0).bytes() < 2_000);
        open(Collections.nCopies(1_000, conditions(1)));
    }

    @Test
    void aServerThatIsBehindSubmitsNoConditionsOnTooManyKeys() {
        assertEquals(
                "etcdserver: the conditions of the txn request cover too many keys",
                submitAfter(keys(10_000), conditions(128)));
    }

    @Test
    void aServerThatIsBehindKeepsNoValueWithoutRoomForIt() {
        apply(Request.Put.of("a", ""));
        room = 100_000;
        Request keeping = new Request.Put("a", "", 0, false, true, false);
        assertEquals("etcdserver: too many requests", submitAfter(Request.Put.of("a", "x".repeat(200_000)), keeping));
    }

    @Test
    void aRequestThatWasMoreExpensiveThanExpectedButIsAllowedSucceeds() {
        assertEquals("applied", submitAfter(keys(10_000), conditions(1)));
    }

    /** Submits a request, which reaches the log after one that this server has not seen yet. Returns its outcome. */
    private String submitAfter(Request unseen, Request request) {
        frontEnd.serving(state);
        thread.runPendingTasks();
        state = StateMachine.apply(state, new Submission(0, 0, unseen)).state();
        long revision = state.revision();
        List<StatusException> failures = new ArrayList<>();
        frontEnd.submit(request, new SmallCall(1000, failures), any -> {});
        frontEnd.applied(new Submission(0, 0, unseen), null, state);
        thread.runPendingTasks();
        assertEquals(failures.isEmpty() ? revision + 1 : revision, state.revision());
        return failures.isEmpty() ? "applied" : failures.get(0).getMessage();
    }

    private static Request keys(int count) {
        return txn(LongStream.range(0, count)
                .<Request.Operation>mapToObj(i -> Request.Put.of("a" + i, ""))
                .toList());
    }

    private static Request conditions(int count) {
        Compare onRange = new Compare.Value(new KeyRange("a", "b"), Compare.Result.EQUAL, "");
        List<Request.Operation> put = List.of(Request.Put.of("z", ""));
        return new Request.Txn(Collections.nCopies(count, onRange), put, put);
    }

    private void open(List<Request> requests) {
        RequestCost open = RequestCost.NONE;
        for (Request request : requests) {
            open = open.plus(RequestCost.inLog(request, state.store(), 0));
        }
    }
}
