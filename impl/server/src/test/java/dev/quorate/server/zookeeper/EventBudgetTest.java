package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventBudgetTest {
    private long millis;
    private final List<Runnable> afterSockets = new ArrayList<>();
    private final EventBudget budget = new EventBudget(() -> millis * 1_000_000, afterSockets::add);

    /** Returns how many changes of a transaction are sent. */
    private int send(int changes, int millisForEach) {
        budget.resume();
        int sent = 0;
        while (sent < changes && budget.allowsChange()) {
            millis += millisForEach;
            sent++;
        }
        return sent;
    }

    @Test
    void transactionsShareTheTimeUntilTheSocketsAreRead() {
        assertEquals(1_001, send(1_001, 1));
        assertEquals(501, send(1_000, 1));
        assertEquals(0, send(1, 1));
        afterSockets.forEach(Runnable::run);
        assertEquals(1_000, send(1_000, 1));
    }

    @Test
    void aPauseDisconnectsNobody() {
        assertEquals(3, send(3, 5_000));
    }
}
