package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BudgetTest {
    @Test
    void allSearchesShareTheConfigurations() {
        Budget budget = new Budget(new SearchLimits(Duration.ofMinutes(1), 3));
        Budget slice = budget.slice(10);
        assertTrue(budget.takeConfiguration() && slice.takeConfiguration() && slice.takeConfiguration());
        assertFalse(budget.isSpent());
        assertFalse(slice.takeConfiguration());
        assertTrue(budget.isSpent());
        assertEquals("the limit of 3 configurations", budget.exceeded());
        budget.giveBack(2);
        assertFalse(budget.isSpent());
        assertTrue(slice.takeConfiguration());
    }

    @Test
    void aSliceEndsBeforeTheBudget() {
        Budget slice = new Budget(new SearchLimits(Duration.ofMinutes(1), 100)).slice(1);
        assertTrue(slice.takeConfiguration());
        assertFalse(slice.takeConfiguration());
        slice.extend(1);
        assertTrue(slice.takeConfiguration());
        assertFalse(slice.isSpent());
        assertEquals("no answer before another object was found to be wrong", slice.exceeded());
    }

    @Test
    void theTimeIsLimitedToo() {
        Budget budget = new Budget(new SearchLimits(Duration.ZERO, 100));
        assertTrue(budget.isSpent());
        assertEquals("the time limit", budget.exceeded());
    }

    @Test
    void theStandardLimitFitsIntoTheHeap() {
        assertTrue(
                SearchLimits.standard().configurations() < Runtime.getRuntime().maxMemory() / 150);
    }
}
