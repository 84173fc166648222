package dev.quorate.server.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.Races;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replica starts tasks and picks up their results, while another thread runs them. */
@Tag("races")
@Tag("full")
public class BackgroundTaskRaceTest {
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private final BackgroundTask<Integer> task = new BackgroundTask<>(waiting::add, () -> {});
    private int started;
    private int results;

    @Operation(nonParallelGroup = "replica")
    public void turn() {
        task.poll().ifPresent(number -> results += number == started ? 1 : 0);
        if (task.isIdle()) {
            int number = ++started;
            task.start(() -> number);
        }
    }

    @Operation(nonParallelGroup = "background")
    public void run() {
        Optional.ofNullable(waiting.poll()).ifPresent(Runnable::run);
    }

    @Validate
    public void noneIsLost() {
        run();
        assertEquals(started, results + task.poll().stream().count());
    }

    @Test
    void eachResultArrivesOnce() {
        Races.check(getClass());
    }
}
