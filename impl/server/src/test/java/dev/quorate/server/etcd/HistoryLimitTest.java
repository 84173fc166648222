package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Reads;
import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryLimitTest {
    private static final long QUOTA = 100_000;

    private static State apply(State state, Request request) {
        return StateMachine.apply(state, new Submission(0, 0, request)).state();
    }

    @Test
    void aKeyThatIsChangedForeverNeverFillsTheServer() {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State state = StateMachine.initial();
        int compactions = 0;
        for (int i = 0; i < 1_000; i++) {
            state = apply(state, Put.of("key", String.valueOf(i).repeat(300)));
            for (Submission compaction : limit.due(state, 0)) {
                state = apply(state, compaction.request());
                compactions++;
            }
            assertTrue(state.summary().bytes() < QUOTA, "after " + i);
        }
        // A write adds at most 1,111 bytes of history. A compaction starts at 70 % of the quota, and frees a quarter
        // of the history: 16 writes. Freeing more would save compactions, but would end more watches that lag behind.
        assertTrue(compactions > 1 && compactions <= 1_000 / 16, compactions + " compactions");
    }

    /** Before each page, other clients write 500 bytes. A whole read takes 20 pages. */
    @ParameterizedTest
    @ValueSource(ints = {0, 40_000, 71_000})
    void aPagedReadIsNotOvertaken(int liveBytes) {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State state = apply(StateMachine.initial(), Put.of("live", "v".repeat(liveBytes)));
        for (int page = 0; page < 1_000; page++) {
            state = tidy(limit, apply(state, Put.of("key", "v".repeat(290))), 0);
            long firstPage = Math.max(2, state.revision() - 20);
            assertEquals(Optional.empty(), Reads.unreadable(state, firstPage), "page " + page);
            assertTrue(state.summary().bytes() < QUOTA, "page " + page);
        }
    }

    @Test
    void leasesLeaveLessRoomForTheHistory() {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State state = StateMachine.initial();
        for (int lease = 1; lease <= 250; lease++) {
            state = apply(state, new Request.Grant(lease, 60));
        }
        for (int i = 0; i < 200; i++) {
            state = tidy(limit, apply(state, Put.of("key", "v".repeat(500))), 0);
            assertTrue(state.summary().bytes() < QUOTA, "after " + i);
        }
    }

    private static State tidy(HistoryLimit limit, State state, long millis) {
        List<Submission> due = limit.due(state, millis);
        return due.isEmpty() ? state : apply(state, due.get(0).request());
    }

    @Test
    void keysWithoutAHistoryAreNotCompactedAgainAndAgain() {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State state = apply(StateMachine.initial(), Put.of("key", "v".repeat(80_000)));
        assertEquals(List.of(), limit.due(state, 0));
        assertEquals(List.of(), limit.due(apply(state, Put.of("other", "small")), 0));
    }

    @Test
    void aLargeStateForgetsRevisionsThatAreFiveMinutesOld() {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State old = tidy(limit, apply(StateMachine.initial(), Put.of("key", "v".repeat(80_000))), 0);
        State later = tidy(limit, apply(old, Put.of("other", "small")), 299_999);
        assertEquals(-1, later.store().compacted());
        assertEquals(old.revision(), tidy(limit, later, 300_000).store().compacted());
    }

    @Test
    void aCompactionOnItsWayIsNotUrgentAgain() {
        HistoryLimit limit = new HistoryLimit(() -> QUOTA);
        State state = StateMachine.initial();
        while (!limit.isUrgent(state)) {
            state = apply(state, Put.of("key", "v".repeat(1_000)));
        }
        assertEquals(1, limit.due(state, 0).size());
        assertFalse(limit.isUrgent(state));
    }
}
