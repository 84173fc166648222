package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Compact;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.StubCall;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchProgressRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client watches a key, and the server reaches new states. */
class WatchHubTest {
    // The numbers of fields that jetcd's classes lack.
    private static final int WATCH_ID = 7;
    private static final int TAKES_FRAGMENTS = 8;
    private static final int IS_FRAGMENT = 7;

    private final EmbeddedChannel thread = new EmbeddedChannel();
    private final OneServer server = new OneServer();
    private final FrontEnd frontEnd =
            new FrontEnd(new IdleService<>(), server, FrontEndHost.of(thread.eventLoop()), Runnable::run);
    private final WatchHub hub = new WatchHub(frontEnd);
    private final SlowCall call = new SlowCall();
    private final WatchStream stream = new WatchStream(hub, frontEnd, call);
    private State state = StateMachine.initial();

    private static final class SlowCall implements StubCall {
        private final List<WatchResponse> sent;
        private boolean isReady = true;

        SlowCall() {
            this(new ArrayList<>());
        }

        SlowCall(List<WatchResponse> sent) {
            this.sent = sent;
        }

        @Override
        public void send(MessageLite message) {
            WatchResponse response = (WatchResponse) message;
            // A client may continue after the header's revision.
            response.getEventsList().stream()
                    .mapToLong(event -> event.getKv().getModRevision())
                    .max()
                    .ifPresent(last -> assertEquals(last, response.getHeader().getRevision()));
            sent.add(response);
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void attempt(Runnable step) {
            step.run();
        }
    }

    @BeforeEach
    void watch() {
        hub.reached(state);
        stream.received(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build());
        thread.runPendingTasks();
        call.sent.clear();
    }

    private void apply(Request request) {
        state = StateMachine.apply(state, new Submission(0, 0, request)).state();
    }

    private void reach() {
        hub.reached(state);
        thread.runPendingTasks();
    }

    private List<Long> revisions() {
        return call.sent.stream()
                .flatMap(response -> response.getEventsList().stream())
                .map(event -> event.getKv().getModRevision())
                .toList();
    }

    @Test
    void eventsOfSeveralStatesArriveInOrder() {
        apply(Put.of("a", "first"));
        apply(Put.of("b", "other"));
        apply(Put.of("a", "second"));
        reach();
        assertEquals(List.of(2L, 4L), revisions());
    }

    @Test
    void watchesBeginAndGoOnWhileASnapshotIsLoaded() {
        apply(Put.of("b", "early"));
        apply(Put.of("c", "early"));
        reach();
        hub.dropped();
        stream.received(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("b"))
                        .setStartRevision(1))
                .build());
        thread.runPendingTasks();
        apply(Put.of("a", "in the snapshot"));
        reach();
        assertEquals(List.of(4L, 2L), revisions());
    }

    @Test
    void aServerThatIsCutOffEndsAPatientWatchOnlyIfItIsSick() {
        RequireLeader guard = new RequireLeader(frontEnd);
        guard.check("etcdserverpb.Watch/Watch", true, call);
        frontEnd.interrupted("a test");
        thread.runPendingTasks();
        for (int second = 0; second < 10; second++) {
            guard.secondPassed();
        }
        server.isImpaired = true;
        guard.secondPassed();
        guard.secondPassed();
        assertEquals(
                Errors.notServing().getMessage(),
                assertThrows(AssertionError.class, guard::secondPassed)
                        .getCause()
                        .getMessage());
    }

    /** The digits of each number say what happens next: a put, a compaction, or a turn of the port's thread. */
    @Test
    void eachEventArrivesOnceHoweverFarTheReplicaIsAheadOfThePort() {
        frontEnd.addListeners(List.of(hub));
        frontEnd.applied(new Submission(0, 0, new Request.NoOp()), null, state);
        for (int schedule = 0; schedule < 3 * 3 * 3 * 3 * 3; schedule++) {
            for (char step : Integer.toString(schedule, 3).toCharArray()) {
                if (step == '0') {
                    thread.runPendingTasks();
                } else {
                    Request request = step == '1' ? Put.of("a", "next") : new Compact(state.revision());
                    apply(request);
                    frontEnd.applied(new Submission(0, 0, request), null, state);
                }
            }
        }
        thread.runPendingTasks();
        assertEquals(LongStream.rangeClosed(2, state.revision()).boxed().toList(), revisions());
    }

    /** Opens another stream, with 4,000 watches of all keys. */
    private SlowCall greedyClient(long fromRevision) {
        SlowCall greedy = new SlowCall();
        WatchStream other = new WatchStream(hub, frontEnd, greedy);
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setRangeEnd(ByteString.copyFrom(new byte[1]))
                        .setStartRevision(fromRevision))
                .build();
        Collections.nCopies(4_000, create).forEach(other::received);
        while (fromRevision == 0 && thread.runScheduledPendingTasks() >= 0) {
            thread.runPendingTasks();
        }
        greedy.sent.clear();
        return greedy;
    }

    @Test
    void clientsThatAreBehindTakeTurns() {
        call.isReady = false;
        apply(Put.of("a", "first"));
        reach();
        SlowCall greedy = greedyClient(1);
        call.isReady = true;
        stream.ready();
        thread.runScheduledPendingTasks();
        thread.runScheduledPendingTasks();
        assertEquals(List.of(2L), revisions());
        assertTrue(greedy.sent.size() < 4_000);
    }

    @Test
    void progressWaitsForAWatchThatHasFallenBehindAgain() {
        WatchRequest progress = WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build();
        stream.received(progress);
        call.isReady = false;
        apply(Put.of("a", "first"));
        reach();
        stream.received(progress);
        call.isReady = true;
        stream.ready();
        thread.runPendingTasks();
        assertEquals(
                List.of(0, 1, 0),
                call.sent.stream().map(WatchResponse::getEventsCount).toList());
    }

    @Test
    void aSlowClientHearsOfAllEventsLater() {
        call.isReady = false;
        apply(Put.of("a", "first"));
        reach();
        apply(Put.of("a", "second"));
        reach();
        call.isReady = true;
        stream.ready();
        thread.runPendingTasks();
        assertEquals(List.of(2L, 3L), revisions());
    }

    /** The server has installed a snapshot, which does not contain the first event any more. */
    @Test
    void aClientIsToldThatEventsAreGone() {
        apply(Put.of("a", "first"));
        apply(Put.of("a", "second"));
        apply(Put.of("a", "third"));
        apply(new Compact(4));
        reach();
        assertEquals(
                List.of(4L),
                call.sent.stream().map(WatchResponse::getCompactRevision).toList());
    }

    @Test
    void aWatchFromANegativeRevisionEndsAsCompactedAsInEtcd() {
        WatchCreateRequest create =
                WatchCreateRequest.newBuilder().setStartRevision(-1).build();
        stream.received(WatchRequest.newBuilder().setCreateRequest(create).build());
        thread.runPendingTasks();

        assertEquals(
                List.of("etcdserver: mvcc: required revision has been compacted"),
                call.sent.stream().map(WatchResponse::getCancelReason).toList());
    }

    @Test
    void watchesBeyondTheBudgetAreRefusedUntilOthersEnd() {
        WatchCreateRequest.Builder large = watchOf("k".repeat(1 << 20));
        for (long bytes = 0; bytes <= frontEnd.budget().watches(); bytes += 1 << 20) {
            create(large);
        }
        assertEquals(1, call.sent.stream().filter(WatchResponse::getCanceled).count());
        stream.received(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(1))
                .build());
        create(large);
        assertEquals("", call.sent.getLast().getCancelReason());
    }

    private void create(WatchCreateRequest.Builder watch) {
        stream.received(WatchRequest.newBuilder().setCreateRequest(watch).build());
        thread.runPendingTasks();
    }

    private static WatchCreateRequest.Builder watchOf(String key) {
        return WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    @Test
    void aWatchWithATakenIdOrAnEmptyRangeIsRefusedAndTheStreamGoesOn() {
        create(watchOf("b").setUnknownFields(Messages.flag(WATCH_ID)));
        create(watchOf("c").setUnknownFields(Messages.flag(WATCH_ID)));
        create(watchOf("c").setRangeEnd(ByteString.copyFromUtf8("c")));
        assertEquals(
                List.of(
                        "1 false ",
                        "-1 true mvcc: duplicate watch ID provided on the WatchStream",
                        "-1 true mvcc: watcher range is empty"),
                call.sent.stream()
                        .filter(WatchResponse::getCreated)
                        .map(each -> each.getWatchId() + " " + each.getCanceled() + " " + each.getCancelReason())
                        .toList());
        apply(Put.of("b", "watched"));
        apply(Put.of("c", "not watched"));
        reach();
        assertEquals(List.of(2L), revisions());
    }

    @ParameterizedTest
    @CsvSource({"NOPUT, 3", "NODELETE, 2"})
    void aFilterLeavesOutItsKindOfEvents(WatchCreateRequest.FilterType filter, long left) {
        create(watchOf("b").addFilters(filter));
        apply(Put.of("b", "short-lived"));
        apply(new Request.DeleteRange(KeyRange.of("b"), false));
        reach();
        assertEquals(List.of(left), revisions());
    }

    @ParameterizedTest
    @CsvSource({"true, '[1, 0]'", "false, [0]"})
    void aLongRevisionIsDividedOnlyIfTheClientTakesFragments(boolean takesFragments, String flags) {
        String value = "v".repeat(KeyService.MAX_BYTES * 2 / 3);
        apply(Put.of("b1", value));
        apply(Put.of("b2", value));
        reach();
        WatchCreateRequest.Builder watch =
                watchOf("b").setRangeEnd(ByteString.copyFromUtf8("c")).setPrevKv(true);
        create(takesFragments ? watch.setUnknownFields(Messages.flag(TAKES_FRAGMENTS)) : watch);
        call.sent.clear();
        apply(new Request.DeleteRange(new KeyRange("b", "c"), false));
        reach();
        assertEquals(List.of(4L, 4L), revisions());
        assertEquals(
                flags,
                call.sent.stream()
                        .map(response -> Messages.number(response.getUnknownFields(), IS_FRAGMENT))
                        .toList()
                        .toString());
    }

    @Test
    void aWatchThatIsBehindByMoreThanOneMessageGetsAllEvents() {
        for (int i = 0; i < 3; i++) {
            apply(Put.of("b", "v".repeat(KeyService.MAX_BYTES * 2 / 3)));
        }
        reach();
        create(watchOf("b").setStartRevision(1));
        while (thread.runScheduledPendingTasks() >= 0) {
            thread.runPendingTasks();
        }
        assertEquals(List.of(2L, 3L, 4L), revisions());
    }
}
