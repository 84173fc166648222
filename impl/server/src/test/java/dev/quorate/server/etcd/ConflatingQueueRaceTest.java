package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.Races;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica hands its states to the thread of the watches. */
@Tag("races")
@Tag("full")
public class ConflatingQueueRaceTest {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final List<Integer> shown = new ArrayList<>(List.of(0));
    private final List<Integer> kept = new ArrayList<>();
    private final ConflatingQueue<Integer> queue = new ConflatingQueue<>(tasks::add, shown::add);
    private int revision;

    @Operation(nonParallelGroup = "replica")
    public void apply() {
        queue.add(++revision);
    }

    @Operation(nonParallelGroup = "replica")
    public void compact() {
        kept.add(revision);
        queue.keepLast();
        apply();
    }

    @Operation(nonParallelGroup = "port")
    public void show() {
        Optional.ofNullable(tasks.poll()).ifPresent(Runnable::run);
    }

    @Validate
    public void statesArriveInOrder() {
        while (!tasks.isEmpty()) {
            show();
        }
        assertEquals(List.copyOf(new TreeSet<>(shown)), shown);
        assertTrue(shown.containsAll(kept) && shown.contains(revision));
    }

    @Test
    void noKeptStateIsSkippedNorTheLast() {
        Races.check(getClass());
    }
}
