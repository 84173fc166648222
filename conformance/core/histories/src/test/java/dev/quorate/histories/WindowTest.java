package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.histories.RandomHistory.Fault;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The small part of a history that {@code --save} writes must show the fault that the report names. */
class WindowTest {
    private static final Datum NIL = Datum.nil();

    private final History.Builder history = new History.Builder("h");

    @ParameterizedTest
    @CsvSource({
        "register, 0, STALE_READ",
        "register, 5, STALE_READ",
        "cas-register, 0, STALE_READ",
        "cas-register, 5, LOST_UPDATE",
        "key-value, 0, STALE_READ",
        "key-value, 0, LOST_UPDATE"
    })
    void aHistoryShrinksToAHandfulOfOperations(String model, int values, Fault fault) {
        for (int seed = 0; seed < 3; seed++) {
            assertShrinks(new RandomHistory(model, 400, 4, model.equals("key-value") ? 2 : 0, values, 0, fault, seed));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"register, 200000, 0, 1", "cas-register, 200000, 5, 0"})
    void soDoesALongOne(String model, int operations, int values, int timeouts) {
        assertShrinks(new RandomHistory(model, operations, 8, 0, values, timeouts, Fault.STALE_READ, 3));
    }

    private static void assertShrinks(RandomHistory random) {
        Checker checker = Checker.of(Models.named(random.model()).orElseThrow());
        HistoryReport report = checker.check(random.make());
        History small = Checker.smallest(report, report.wrong().get(0));
        assertTrue(small.operations().size() <= 16, () -> small.operations().size() + " operations of " + random);
        assertEquals(line(report), line(checker.check(small)), () -> "the fault of " + random);
    }

    private static int line(HistoryReport report) {
        assertEquals(Verdict.NO, report.verdict());
        return report.wrong().get(0).finding().orElseThrow().line();
    }

    /** The read alone would be wrong, too, but only because the other appends are missing. */
    @Test
    void whatIsLeftIsWrongWhateverTheRemovedUpdatesDid() {
        for (String suffix : List.of("a", "b", "c")) {
            history.invoke(0, "append", "x", suffix).ok(0, NIL);
        }
        history.invoke(1, "get", "x", NIL).ok(1, "bc");
        assertPart("process 0: append \"x\" \"a\"", "process 1: get \"x\" -> \"bc\"");
    }

    @Test
    void theUpdateWhoseValueWasReadStays() {
        history.invoke(0, "append", "x", "a")
                .ok(0, NIL)
                .invoke(0, "append", "x", "b")
                .ok(0, NIL);
        history.invoke(1, "get", "x", NIL).ok(1, "b");
        assertPart("process 0: append \"x\" \"a\"", "process 0: append \"x\" \"b\"", "process 1: get \"x\" -> \"b\"");
    }

    /** The first write of 1 would explain the last read if it could take effect at any time. */
    @Test
    void whatWasOverwrittenLongBeforeIsLeftOut() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 0).ok(0, 0);
        history.invoke(0, "cas", List.of(0, 1))
                .ok(0, true)
                .invoke(0, "write", 2)
                .ok(0, 2);
        history.invoke(1, "read", NIL).ok(1, 1);
        assertPart("process 0: write 0", "process 0: cas [0 1] -> true", "process 0: write 2", "process 1: read -> 1");
    }

    @Test
    void whatIsCalledAfterTheFaultIsLeftOut() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 2);
        history.invoke(1, "read", NIL).ok(1, 2).invoke(1, "read", NIL).ok(1, 1);
        history.ok(0, 2).invoke(0, "write", 1).ok(0, 1);
        assertPart("process 0: write 1", "process 0: write 2", "process 1: read -> 2", "process 1: read -> 1");
    }

    /** Without its response, the comparison might have written what the read returned. */
    @Test
    void anOperationThatIsOpenAtTheFaultKeepsItsResult() {
        history.invoke(0, "cas", List.of(NIL, 2))
                .invoke(1, "read", NIL)
                .ok(1, 2)
                .ok(0, false);
        assertPart("process 1: read -> 2");
    }

    private void assertPart(String... operations) {
        History whole = history.build();
        HistoryReport report = Checker.of(Objects.modelFor(whole)).check(whole);
        assertEquals(
                List.of(operations),
                Checker.smallest(report, report.wrong().get(0)).operations().stream()
                        .map(RecordedOperation::toString)
                        .toList());
    }
}
