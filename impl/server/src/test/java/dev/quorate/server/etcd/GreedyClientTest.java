package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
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
    private int submissions;

    /** A cluster that applies each request at once. */
    private final class AtOnce extends IdleService<Submission, Answer, State> {
        @Override
        public void submit(Submission submission, Consumer<Answer> answered) {
            submissions++;
            var applied = StateMachine.apply(state, submission);
            state = applied.state();
            answered.accept(applied.answer());
        }

        @Override
        public void sync(Runnable caughtUp) {
            caughtUp.run();
        }

        @Override
        public boolean isFull() {
            return isFull;
        }
    }

    private record NotingCall(Consumer<Object> answered) implements StubCall {
        @Override
        public void send(MessageLite message) {
            answered.accept(message);
        }
    }

    private record SmallCall(long maxAnswerBytes, List<StatusException> failures) implements StubCall {
        @Override
        public void fail(StatusException why) {
            failures.add(why);
        }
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

    @Test
    void aLateAnswerToARenewalPromisesOnlyTheRestOfTheTime() {
        thread.freezeTime();
        apply(new Request.Grant(1, 10));
        frontEnd.serving(state);
        thread.runPendingTasks();
        List<Long> seconds = new ArrayList<>();
        new Renewals(frontEnd).renew(1, new NotingCall(any -> {}), seconds::add);
        thread.advanceTimeBy(3, TimeUnit.SECONDS);
        thread.runPendingTasks();
        assertEquals(List.of(7L), seconds);
    }

    @Test
    void aStreamIsNotReadWhileManyOfItsRenewalsWait() {
        frontEnd.serving(state);
        thread.runPendingTasks();
        Methods methods = new Methods();
        new LeaseService(frontEnd, new Renewals(frontEnd)).addTo(methods);
        List<Object> answers = new ArrayList<>();
        var stream = methods.begin("etcdserverpb.Lease/LeaseKeepAlive", new NotingCall(answers::add));
        int sent = 0;
        while (stream.wantsMore() && sent < 100_000) {
            stream.received(LeaseKeepAliveRequest.newBuilder().setID(sent++).build());
        }
        thread.runPendingTasks();
        assertTrue(sent < 100_000 && stream.wantsMore());
        assertEquals(sent, answers.size());
    }

    @Test
    void writesWaitInOrderWhileTheOpenOnesFillTheirBudget() {
        frontEnd.serving(state);
        thread.runPendingTasks();
        List<Integer> open = new ArrayList<>();
        List<Long> revisions = new ArrayList<>();
        submissions = 0;
        for (int i = 0; i < 20; i++) {
            frontEnd.submit(Request.Put.of("a", "x".repeat(1 << 20)), new NotingCall(_ -> {}), answer -> {
                open.add(submissions - revisions.size());
                revisions.add(answer.revision());
            });
        }
        thread.runPendingTasks();
        assertEquals(LongStream.rangeClosed(2, 21).boxed().toList(), revisions);
        assertEquals(4, Collections.max(open));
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
        assertTrue(open(Collections.nCopies(3, conditions(128))));
        assertFalse(open(Collections.nCopies(100, conditions(128))));
    }

    @Test
    void onlyOneRequestWithTheMostComparisonsMayBeOpen() {
        apply(keys(10_000));
        assertFalse(open(List.of(conditions(25))));
    }

    @Test
    void aConditionOnARangeTakesNoRoomFromOtherWrites() {
        assertTrue(RequestCost.inLog(conditions(1), state.store(), 0).bytes() < 2_000);
        assertTrue(open(Collections.nCopies(400, conditions(1))));
    }

    @Test
    void aServerThatIsBehindSubmitsNoConditionsOnTooManyKeys() {
        assertEquals(
                "etcdserver: the conditions of the txn request cover too many keys",
                submitAfter(keys(10_000), conditions(128)));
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

    /** Whether another write may follow these. */
    private boolean open(List<Request> requests) {
        return requests.stream()
                .map(request -> RequestCost.inLog(request, state.store(), 0))
                .reduce(RequestCost.NONE, RequestCost::plus)
                .leavesRoom(Budget.WITHOUT_QUOTA);
    }
}
