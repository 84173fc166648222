package dev.quorate.checker.tlc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
    @Test
    void workSaysHowFarItHasComeAlsoIfAnOuterLimitEndsMeanwhile() {
        Thread caller = Thread.currentThread();
        String result = TimeLimit.within(
                Optional.of(Duration.ZERO),
                () -> {
                    awaitInterrupt();
                    caller.interrupt();
                    awaitInterrupt();
                    return "so far";
                },
                () -> "nothing");
        assertTrue(Thread.interrupted());
        assertEquals("so far", result);
    }

    private static void awaitInterrupt() {
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
    }
}
