package dev.quorate.harness.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.PersistentList;
import dev.quorate.harness.binding.LogView.Committed;
import dev.quorate.harness.binding.LogView.Ghost;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The properties that simulations derive from a log notice a wrong entry, also in a log of several blocks. */
class LogViewTest {
    private static final LogView<Log, Integer> VIEW =
            new LogView<>(s -> 1, s -> false, Log::committed, s -> 0, Log::entries);

    private record Log(int committed, PersistentList<Integer> entries) {}

    private static final PersistentList<Integer> HUNDRED =
            PersistentList.from(IntStream.rangeClosed(1, 100).boxed().toList());

    private static final Ghost<Integer> COMMITTED = new Ghost<>(
            0,
            PersistentList.from(
                    HUNDRED.stream().map(entry -> new Committed<>(entry, 1)).toList()),
            List.of(),
            Map.of());

    private static ClusterStep<Log, String, Ghost<Integer>> step(Log before, Log after) {
        return new ClusterStep<>(List.of(new NodeId("n1")), List.of(after), 0, before, "a step", COMMITTED, COMMITTED);
    }

    @Test
    void agreementEndsAtTheFirstChangedEntry() {
        assertEquals(40, VIEW.agreement(new Log(0, HUNDRED), new Log(0, HUNDRED.with(40, 0))));
        assertEquals(98, VIEW.agreement(new Log(0, HUNDRED), new Log(0, HUNDRED.with(98, 0))));
        assertEquals(70, VIEW.agreement(new Log(0, HUNDRED), new Log(0, HUNDRED.first(70))));
        assertEquals(100, VIEW.agreement(new Log(0, HUNDRED), new Log(0, HUNDRED.plus(101))));
    }

    @Test
    void aWrongCommittedEntryViolatesStateMachineSafety() {
        Log before = new Log(20, HUNDRED);
        assertTrue(VIEW.stateMachineSafety(step(before, new Log(100, HUNDRED)), COMMITTED));
        assertFalse(VIEW.stateMachineSafety(step(before, new Log(100, HUNDRED.with(60, 0))), COMMITTED));
        assertFalse(VIEW.stateMachineSafety(step(new Log(100, HUNDRED), new Log(100, HUNDRED.with(10, 0))), COMMITTED));
    }

    @Test
    void aLostEntryIsNoticed() {
        Log before = new Log(100, HUNDRED);
        assertTrue(VIEW.holdsAll(step(before, before), 0, COMMITTED, COMMITTED, by -> true));
        assertFalse(VIEW.holdsAll(step(before, new Log(0, HUNDRED.first(50))), 0, COMMITTED, COMMITTED, by -> true));
        assertFalse(VIEW.holdsAll(step(before, new Log(0, HUNDRED.with(50, 0))), 0, COMMITTED, COMMITTED, by -> true));
    }
}
