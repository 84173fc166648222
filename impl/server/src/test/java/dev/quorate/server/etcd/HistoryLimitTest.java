package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryLimitTest {
    private static final long QUOTA = 100_000;

    private static State apply(State state, Request request) {
        return StateMachine.apply(state, new Submission(0, 0, request)).state();
    }

    @Test
    void aKeyThatIsChangedForeverNeverFillsTheServer() {
        HistoryLimit limit = new HistoryLimit(QUOTA);
        State state = StateMachine.initial();
        int compactions = 0;
        for (int i = 0; i < 1_000; i++) {
            state = apply(state, Put.of("key", String.valueOf(i).repeat(300)));
            for (Submission compaction : limit.due(state, 0)) {
                state = apply(state, compaction.request());
                limit.applied(compaction, state);
                compactions++;
            }
            assertTrue(state.summary().bytes() < QUOTA, "after " + i);
        }
        assertTrue(compactions > 1 && compactions < 50, compactions + " compactions");
    }

    @Test
    void keysWithoutAHistoryAreNotCompactedAgainAndAgain() {
        HistoryLimit limit = new HistoryLimit(QUOTA);
        State state = apply(StateMachine.initial(), Put.of("key", "v".repeat(80_000)));
        assertEquals(1, limit.due(state, 0).size());
        assertEquals(List.of(), limit.due(state, 0));
        assertEquals(List.of(), limit.due(apply(state, Put.of("other", "small")), 0));
    }
}
