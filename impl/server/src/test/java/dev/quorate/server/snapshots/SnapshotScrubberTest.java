package dev.quorate.server.snapshots;

import static dev.quorate.server.snapshots.SnapshotScrubber.EVERY_MICROS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.replica.MemoryDisk;
import dev.quorate.server.turns.BackgroundTask;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a leader resigns because of its damaged snapshots. */
class SnapshotScrubberTest {
    private final BackgroundTask<List<String>> checking = new BackgroundTask<>(Runnable::run, () -> {});
    private final SnapshotScrubber scrubber = new SnapshotScrubber(
            new NodeId("n1"), SnapshotStore.open(new MemoryDisk(), Path.of("data"), Pace.UNLIMITED), checking);
    private long now;

    private boolean resignsAtAFinding(long afterMicros, boolean leads) {
        now += afterMicros;
        checking.start(() -> List.of("a block does not match its checksum"));
        scrubber.turn(now, leads, false);
        return scrubber.mustResign();
    }

    @Test
    void itResignsEverMoreRarelyEvenIfEachTransferTakesAnHour() {
        List<Integer> resignations = IntStream.rangeClosed(1, 9)
                .filter(finding -> {
                    scrubber.resigned();
                    return resignsAtAFinding(EVERY_MICROS, true);
                })
                .boxed()
                .toList();
        assertEquals(List.of(2, 4, 8), resignations);
    }

    @Test
    void aCleanCheckBetweenTwoFindingsForgivesTheFirst() {
        assertFalse(resignsAtAFinding(EVERY_MICROS, true));
        assertFalse(resignsAtAFinding(2 * EVERY_MICROS, true));
    }

    @Test
    void findingsAsAFollowerDoNotDelayIt() {
        IntStream.range(0, 9).forEach(finding -> assertFalse(resignsAtAFinding(1, false)));
        assertFalse(resignsAtAFinding(1, true));
        assertTrue(resignsAtAFinding(1, true));
    }

    @Test
    void theDemandLastsAsLongAsItLeads() {
        resignsAtAFinding(1, true);
        resignsAtAFinding(1, true);
        scrubber.turn(++now, true, false);
        assertTrue(scrubber.mustResign());
        scrubber.turn(++now, false, false);
        assertFalse(scrubber.mustResign());
    }
}
