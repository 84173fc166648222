package dev.quorate.suite.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that updates spread as fast as theory predicts. */
class SpreadTest {
    private static final int RUNS = 20;

    @ParameterizedTest
    @EnumSource
    void roundsGrowAsInTheory(Exchange exchange) {
        for (int nodes : List.of(10, 100, 1000)) {
            double mean = Spread.of(nodes, exchange, RUNS, 1).mean();
            assertEquals(Spread.theory(exchange, nodes), mean, 1.5, () -> exchange + ", " + nodes + " nodes");
        }
    }

    @Test
    void pushPullIsFasterThanPullAndPullIsFasterThanPush() {
        double push = Spread.of(1000, Exchange.PUSH, RUNS, 1).mean();
        double pull = Spread.of(1000, Exchange.PULL, RUNS, 1).mean();
        double both = Spread.of(1000, Exchange.PUSH_PULL, RUNS, 1).mean();
        assertTrue(both + 3 < pull && pull + 3 < push, () -> both + ", " + pull + ", " + push);
    }

    @Test
    void oneNodeNeedsNoRoundAndTwoNeedOneIfBothAct() {
        for (Exchange exchange : Exchange.values()) {
            assertEquals(0, Epidemic.rounds(1, exchange, 1), exchange::toString);
            assertEquals(1, Epidemic.rounds(2, exchange, 1), exchange::toString);
        }
        assertThrows(IllegalArgumentException.class, () -> Epidemic.rounds(0, Exchange.PUSH, 1));
    }

    /** A node that receives the update in one round can send it only in the next. */
    @Test
    void exchangesOfARoundHappenAtTheSameTime() {
        for (int seed = 0; seed < 200; seed++) {
            assertTrue(Epidemic.rounds(4, Exchange.PUSH, seed) >= 2, "one push, then two");
            assertTrue(Epidemic.rounds(9, Exchange.PUSH, seed) >= 4, "2, 4, 8, 9");
        }
    }

    @Test
    void equalSeedsGiveEqualRuns() {
        Spread spread = Spread.of(100, Exchange.PUSH, RUNS, 7);
        assertEquals(spread, Spread.of(100, Exchange.PUSH, RUNS, 7));
        assertNotEquals(spread, Spread.of(100, Exchange.PUSH, RUNS, 70));
        assertTrue(spread.max() > spread.mean(), "runs differ");
    }
}
