package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.etcd.LockRecipe;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedWithdrawalsTest {
    private final FailedWithdrawals failed = new FailedWithdrawals(3L * (FailedWithdrawals.OVERHEAD_BYTES + 1));

    /** The revisions of one round of attempts, which all fail again. */
    private List<Long> retry(long nanosEach) {
        List<Long> tried = new ArrayList<>();
        failed.retry(() -> tried.size() * nanosEach, (recipe, written) -> {
            tried.add(written);
            failed.add(recipe, written);
        });
        return tried;
    }

    @Test
    void aKeyIsTriedOnceWithItsLastPut() {
        List.of(5, 7, 6, 4).forEach(revision -> failed.add(new LockRecipe("a", 1), revision));
        assertEquals(List.of(7L), retry(0));
    }

    @Test
    void theOldestAreGivenUpAndSlowOnesTakeTurns() {
        List.of(1, 2, 3, 4).forEach(lease -> failed.add(new LockRecipe("a", lease), lease));
        assertEquals(List.of(2L, 3L), retry(FailedWithdrawals.RETRY_NANOS / 2));
        assertEquals(List.of(4L, 2L, 3L), retry(0));
    }
}
