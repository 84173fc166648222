package dev.quorate.conformance.server.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.Load;
import dev.quorate.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a load does, and what it counts. */
@Tag("long")
class LoadTest {
    /** For busy machines. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static Level measure(FakeTarget target, int clients, int readPercent) {
        return measure(target, new Workload(readPercent, clients, 0), TIMEOUT);
    }

    private static Level measure(FakeTarget target, Workload workload, Duration timeout) {
        try (target;
                Load load = workload.start(target, 100, 10)) {
            load.measure();
            Await.sleep(500);
            return LoadMain.level(load.stop(timeout));
        }
    }

    @Test
    void eachClientWaitsForItsAnswerBeforeItAsksAgain() {
        FakeTarget target = new FakeTarget(Duration.ofMillis(5), 0);
        Level level = measure(target, 8, 0);
        assertEquals(0, target.overlaps.get());
        assertEquals(0, level.get(Column.ERRORS), level.trouble());
        assertTrue(
                level.get(Column.PER_SECOND) > 0 && level.get(Column.PER_SECOND) < 8 * 200,
                "8 clients, 5 ms and more: " + level);
    }

    @Test
    void latencyIsFromTheQuestionToTheAnswer() {
        Level level = measure(new FakeTarget(Duration.ofMillis(40), 0), 2, 0);
        assertTrue(level.get(Column.P50_MILLIS) >= 38, "40 ms and more: " + level);
        assertTrue(level.get(Column.P50_MILLIS) <= level.get(Column.P99_MILLIS)
                && level.get(Column.P99_MILLIS) <= level.get(Column.P999_MILLIS)
                && level.get(Column.P999_MILLIS) <= level.get(Column.MAX_MILLIS) + 1e-9);
    }

    @Test
    void aServiceThatAnswersAtOnceDoesNotFillTheStack() {
        try (FakeTarget target = new FakeTarget(Duration.ZERO, 0);
                Load load = new Workload(0, 1, 0).start(target, 100, 10)) {
            Await.until("there were more requests than a stack has frames", () -> target.puts.get() > 100_000);
            assertEquals(Optional.empty(), load.stop(TIMEOUT).failure());
        }
    }

    @Test
    void atASteadyRateAClientDoesNotWaitForAnswers() {
        try (FakeTarget target = new FakeTarget(Duration.ofDays(1), 0);
                Load load = new Workload(0, 1, 100).start(target, 100, 10)) {
            Await.until("requests overlap", () -> target.overlaps.get() > 3);
            assertTrue(load.stop(Duration.ZERO).errors() > 3);
        }
    }

    @Test
    void clientsKeepToTheirRate() {
        long start = System.nanoTime();
        AtomicInteger sent = new AtomicInteger();
        Load.Client client = Load.Client.blocking(sent::incrementAndGet);
        try (Load load = Load.start(List.of(client, client), Load.Rate.atMost(100))) {
            Await.until("both have sent some", () -> sent.get() >= 22);
            assertEquals(Optional.empty(), load.stop(TIMEOUT).failure());
        }
        assertTrue(System.nanoTime() - start >= 200_000_000, "two at once, and 20 in a fifth of a second");
    }

    @Test
    void afterAnErrorAClientGoesOnAndTheErrorIsCounted() {
        FakeTarget target = new FakeTarget(Duration.ofMillis(1), 5);
        Level level = measure(target, 4, 0);
        assertTrue(level.get(Column.ERRORS) > 0 && level.get(Column.PER_SECOND) > 0, level.toString());
        assertTrue(level.trouble().contains("planted failure"), level.trouble());
    }

    @Test
    void everyKeyIsWrittenThoughSomeWritesFail() {
        try (FakeTarget target = new FakeTarget(Duration.ofMillis(1), 50)) {
            LoadMain.fill(target, 200, 10);
            assertEquals(200, target.keys.size());
            assertTrue(target.puts.get() > 200, "some were repeated: " + target.puts);
        }
    }

    @Test
    void whatIsNeverAnsweredIsAnError() {
        Level level = measure(new FakeTarget(Duration.ofDays(1), 0), new Workload(0, 3, 0), Duration.ofMillis(300));
        assertEquals(3, level.get(Column.ERRORS));
        assertEquals(0, level.get(Column.PER_SECOND));
        assertTrue(level.trouble().contains("no answer"), level.trouble());
    }

    @Test
    void readsAreAsManyOfAHundredAsAskedFor() {
        FakeTarget target = new FakeTarget(Duration.ZERO, 0);
        measure(target, 1, 30);
        double share = 100.0 * target.gets.get() / (target.gets.get() + target.puts.get());
        assertEquals(30, share, 3);
        assertEquals(100, target.keys.size(), "all keys are written");
    }

    @Test
    void aLineCarriesALevel() {
        Level level =
                new Level(Map.of(Column.PER_SECOND, 1234.5, Column.ERRORS, 2.0), "java.io.IOException: refused = yes");
        assertEquals(level, Level.of(level.line()));
    }
}
