package dev.quorate.etcd;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Only large models of {@code EtcdLocks.tla} have enough calls to reach this rule. */
class LockRecipeTest {
    private State state = StateMachine.initial();

    @Test
    void aKeyThatWasCreatedAgainDoesNotQueueAnEarlierCall() {
        LockRecipe lock = new LockRecipe("lock", 7);
        apply(new Request.Grant(7, 10));
        long first = apply(lock.put(""));
        apply(lock.put(""));
        assertTrue(lock.isQueued(state, first));
        apply(new Request.DeleteRange(KeyRange.of(lock.key()), false));
        long late = apply(lock.put(""));
        assertFalse(lock.isQueued(state, first));
        assertTrue(lock.isQueued(state, late));
    }

    private long apply(Request request) {
        state = StateMachine.apply(state, new Submission(0, 0, request)).state();
        return state.revision();
    }
}
