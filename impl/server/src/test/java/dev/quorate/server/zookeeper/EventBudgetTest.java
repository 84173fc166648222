package dev.quorate.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventBudgetTest {
    private long millis;
    private final List<Runnable> afterSockets = new ArrayList<>();
    private final EventBudget budget = new EventBudget(() -> millis * 1_000_000, afterSockets::add);

    /** Returns how many changes of a transaction are within the budget. */
    private int send(int changes, int millisForEach) {
        budget.resume();
        for (int sent = 0; sent < changes; sent++) {
            millis += millisForEach;
            if (!budget.allowsMore()) {
                return sent;
            }
        }
        return changes;
    }

    @Test
    void transactionsShareTheTimeUntilTheSocketsAreRead() {
        for (int i = 0; i < 1_000; i++) {
            assertEquals(1, send(1, 1));
        }
        assertEquals(500, send(1_000, 1));
        assertEquals(0, send(1, 1));
        afterSockets.forEach(Runnable::run);
        assertEquals(1_000, send(1_000, 1));
    }

    @Test
    void aPauseDisconnectsNobody() {
        assertEquals(3, send(3, 5_000));
    }
}
