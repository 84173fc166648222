package dev.quorate.conformance.server.watches.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.conformance.server.watches.Problem;
import dev.quorate.conformance.server.watches.etcd.Observation.Ended;
import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What clients saw of three servers of etcd 3.4.23, while one was cut off from the others for 45 seconds. There, etcd ended
 * watch 1 and refused watch 3. Watch 100 did not require a leader, and stayed open and silent.
 */
class SilentWatchesTest {
    private static final KeyRange ALL = new KeyRange("\0", "\0");

    /** The revision of the only write after the cut. */
    private static final long MISSED = 3;

    private List<Observation> history;
    private Replied last;

    @BeforeEach
    void read() throws IOException {
        history = new ArrayList<>(Observation.FILE.read(Path.of("src/test/resources/etcd-cut-off.jsonl")));
        last = (Replied) history.getLast();
    }

    private void assertSilent(Integer... watches) {
        assertEquals(
                List.of(watches),
                HistoryChecker.check(history).stream()
                        .map(problem -> ((Watching) history.get(problem.line() - 1)).watch())
                        .toList());
    }

    @Test
    void etcdKeepsThePromise() {
        assertSilent();
    }

    @Test
    void aRunningWatchThatDoesNotEndIsFound() {
        history.remove(new Ended(1));
        assertEquals(
                List.of(new Problem(
                        1, "watch 1 requires a leader, but has neither reported revision 3 nor ended within 30 s")),
                HistoryChecker.check(history));
    }

    @Test
    void aNewWatchThatHangsIsFound() {
        history.remove(new Ended(3));
        assertSilent(3);
    }

    @Test
    void oldProgressIsNoExcuse() {
        history.remove(new Ended(1));
        history.add(new Reported(1, last.end(), MISSED - 1, List.of()));
        assertSilent(1);
    }

    @Test
    void aWatchHasTimeAfterTheWrite() {
        history.remove(new Ended(1));
        history.remove(last);
        assertSilent();
    }

    @Test
    void aWatchHasTimeAfterItsStart() {
        long deadline = last.end() - SilentWatches.PATIENCE.toNanos();
        history.add(new Watching(5, deadline, ALL, MISSED, true));
        history.add(new Watching(6, deadline + 1, ALL, MISSED, true));
        assertSilent(5);
    }

    @Test
    void aWatchWithNothingToReportMayBeSilent() {
        history.add(new Watching(5, 0, KeyRange.of("other"), MISSED, true));
        history.add(new Watching(6, 0, ALL, MISSED + 1, true));
        assertSilent();
    }
}
