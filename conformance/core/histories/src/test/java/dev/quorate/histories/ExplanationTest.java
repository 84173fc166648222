package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The whole story that a violation tells. An explanation must claim nothing that the history does not show. */
class ExplanationTest {
    private static final Datum NIL = Datum.nil();

    private final History.Builder history = new History.Builder("h");

    @Test
    void aStaleReadNamesTheWriteAndWhatReplacedIt() {
        write(0, 1).write(0, 2).read(1, 1).write(1, 4);
        assertStory("""
                process 1: read -> 1 (lines 5-6) fits nowhere
                process 0: write 1 (lines 1-2) made this result possible
                then process 0: write 2 (lines 3-4) replaced it, and had ended before this operation began
                no read has ever returned what that operation wrote: an acknowledged write was lost
                the search placed 2 of 4 operations; then the object holds 2""");
        assertInvolved(1, 3);
        assertEquals(
                List.of(2, 4, 6),
                List.of(finding().placed(), finding().total(), finding().line()));
    }

    @Test
    void aWriteThatAnotherProcessHasReadIsNotLost() {
        write(0, 1).write(0, 2).read(2, 2).read(1, 1);
        assertWhy("""
                process 0: write 1 (lines 1-2) made this result possible
                then process 0: write 2 (lines 3-4) replaced it, and had ended before this operation began""");
    }

    /** The first read returned the same value, but before the write. The others are no reads, or have no result. */
    @Test
    void onlyALaterReadShowsThatAWriteWasNotLost() {
        write(0, 2).read(1, 2).write(0, 1).write(0, 2).read(1, 1).write(1, 3);
        history.invoke(2, "read", NIL).info(2);
        assertWhy("""
                process 0: write 1 (lines 5-6) made this result possible
                then process 0: write 2 (lines 7-8) replaced it, and had ended before this operation began
                no read has ever returned what that operation wrote: an acknowledged write was lost""");
    }

    @Test
    void aProcessMissesItsOwnWrite() {
        write(0, 1).read(0, NIL);
        assertWhy("""
                this was right at the start
                then process 0: write 1 (lines 1-2) replaced it, and had ended before this operation began
                this violates read your writes: both are of process 0""");
        assertInvolved(1);
    }

    @Test
    void aProcessReadsAnOlderValueThanBefore() {
        write(0, 1).read(1, 1);
        history.invoke(0, "write", 2);
        read(2, 2).read(1, 2).read(1, 1);
        assertWhy("""
                process 0: write 1 (lines 1-2) made this result possible
                then process 0: write 2, with unknown outcome (line 5) replaced it
                this violates monotonic reads: before, process 1: read -> 2 (lines 8-9) saw a newer state""");
        assertInvolved(1, 5, 8);
    }

    @Test
    void anUpdateViolatesNoGuaranteeOfReads() {
        write(0, 1).write(0, 2);
        history.invoke(0, "cas", List.of(1, 3)).ok(0, true);
        assertWhy("""
                process 0: write 1 (lines 1-2) made this result possible
                then process 0: write 2 (lines 3-4) replaced it, and had ended before this operation began""");
    }

    @Test
    void anOwnWriteAfterTheReplacementIsNoRead() {
        write(0, 1).write(0, 2).write(1, 3).read(1, 1);
        assertWhy("""
                process 0: write 1 (lines 1-2) made this result possible
                then process 0: write 2 (lines 3-4) replaced it, and had ended before this operation began
                no read has ever returned what that operation wrote: an acknowledged write was lost""");
    }

    @Test
    void theOperationsAtTheSameTimeAreListed() {
        write(0, 1);
        for (int process = 1; process <= 4; process++) {
            history.invoke(process, "read", NIL);
        }
        history.invoke(0, "read", NIL).ok(0, 7);
        for (int process = 1; process <= 4; process++) {
            history.ok(process, 8);
        }
        assertStory("""
                process 0: read -> 7 (lines 7-8) fits nowhere
                no operation that could have taken effect before explains this result
                the search placed 1 of 6 operations; then the object holds 1
                at the same time, these do not fit either: process 1: read -> 8 (lines 3-9), \
                process 2: read -> 8 (lines 4-10), process 3: read -> 8 (lines 5-11) and 1 more""");
        assertInvolved();
    }

    @Test
    void theOrderThatPlacesTheMostOperationsIsShown() {
        history.invoke(3, "read", NIL).invoke(1, "write", 1).invoke(2, "write", 2);
        read(0, 9).history.ok(1, 1).ok(2, 2).ok(3, 8);
        read(0, 1).read(0, 2);
        assertStory("""
                process 0: read -> 9 (lines 4-5) fits nowhere
                no operation that could have taken effect before explains this result
                the search placed 2 of 6 operations; then the object holds 2
                at the same time, these do not fit either: process 3: read -> 8 (lines 1-8)""");
    }

    /** A short proof may end the search before it has tried the write. */
    @Test
    void anOperationThatWouldFitIsNotListed() {
        history.invoke(1, "write", 1);
        History whole = read(0, 9).history.ok(1, 1).build();
        Timeline<Datum> timeline = Timeline.of(whole, new RegisterModel(false, NIL), whole.operations());
        LinearizationSearch.Dead<Datum> dead = new LinearizationSearch.Dead<>(2, 0, NIL, List.of(0, 1));
        List<String> story =
                Explanation.of(timeline, dead, List.of(), Optional.empty()).story();
        assertEquals("the search placed 0 of 2 operations; then the object holds nil", story.getLast());
    }

    @Test
    void aLongResultLeavesRoomForItsLines() {
        read(0, "a".repeat(1000));
        assertEquals(
                "process 0: read -> \"" + "a".repeat(80) + "… (lines 1-2) fits nowhere",
                finding().story().get(0));
    }

    @Test
    void aFaultTakesALine() {
        write(0, 1).history.fault("kill", "server 1").invoke(1, "read", NIL).ok(1, 2);
        assertEquals(5, finding().line());
    }

    @Test
    void theLatestOperationsWithUnknownOutcomeAreListed() {
        history.invoke(7, "write", 7).info(7).invoke(8, "write", 8).info(8).invoke(0, "read", NIL);
        history.invoke(9, "write", 9).info(9).ok(0, 1).invoke(1, "write", 1).info(1);
        assertStory("""
                process 0: read -> 1 (lines 5-8) fits nowhere
                no operation that could have taken effect before explains this result
                the search placed 0 of 5 operations; then the object holds nil
                no earlier operation with an unknown outcome helps: \
                process 9: write 9, with unknown outcome (lines 6-7), \
                process 8: write 8, with unknown outcome (lines 3-4), \
                process 7: write 7, with unknown outcome (lines 1-2)""");
    }

    @Test
    void aValueOutOfOrderNamesItsOrigin() {
        history.invoke(0, "append", "x", "a")
                .ok(0, NIL)
                .invoke(0, "append", "x", "b")
                .ok(0, NIL);
        history.invoke(1, "get", "x", NIL).ok(1, "b");
        assertWhy("""
                no operation that could have taken effect before explains this result
                the value comes from process 0: append "x" "b" (lines 3-4)""");
        assertInvolved(3);
    }

    @Test
    void nilHasNoOrigin() {
        history.invoke(0, "write", NIL)
                .ok(0, NIL)
                .invoke(0, "cas", List.of(1, 2))
                .ok(0, NIL);
        assertWhy("no operation that could have taken effect before explains this result");
    }

    private ExplanationTest write(int process, int value) {
        history.invoke(process, "write", value).ok(process, value);
        return this;
    }

    private ExplanationTest read(int process, Object value) {
        history.invoke(process, "read", NIL).ok(process, value);
        return this;
    }

    private Finding finding() {
        History whole = history.build();
        return Checker.of(Objects.modelFor(whole))
                .check(whole)
                .wrong()
                .get(0)
                .finding()
                .orElseThrow();
    }

    private void assertStory(String story) {
        assertEquals(story, String.join("\n", finding().story()));
    }

    private void assertWhy(String why) {
        assertEquals(why, String.join("\n", finding().why()));
    }

    private void assertInvolved(Integer... lines) {
        assertEquals(
                List.of(lines),
                finding().involved().stream()
                        .map(RecordedOperation::invokedLine)
                        .toList());
    }
}
