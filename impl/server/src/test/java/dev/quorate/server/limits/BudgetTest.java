package dev.quorate.server.limits;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BudgetTest {
    @ParameterizedTest
    @ValueSource(longs = {96L << 20, 768L << 20, 32L << 30})
    void allLimitsTogetherFitIntoTheHeap(long heap) {
        Budget all = Budget.of(heap);
        long sum = 2 * all.quota() + all.log() + all.requests() + all.answers() + all.watches() + 2 * all.messages();
        assertTrue(sum <= heap - heap / 16 && all.writes() <= all.requests(), all::toString);
    }
}
