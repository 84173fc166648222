package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which versions and which results are sequentially consistent. */
class SequentialTest {
    private final History.Builder history = new History.Builder("h");

    @Test
    void anotherProcessMayReadAnOldValue() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(0, "write", 2).ok(0, 2, 2);
        history.invoke(1, "read", nil()).ok(1, 1, 1).invoke(1, "read", nil()).ok(1, 2, 2);
        assertEquals(Verdict.YES, verdict());
        assertEquals(
                Verdict.NO,
                Checker.of(new RegisterModel(false, Datum.nil()))
                        .check(history.build())
                        .verdict());
    }

    @Test
    void aProcessNeverReadsAnOlderVersion() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(0, "write", 2).ok(0, 2, 2);
        history.invoke(1, "read", nil()).ok(1, 2, 2).invoke(1, "read", nil()).ok(1, 1, 1);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 7-8: process 1: read -> 1 has version 1, but the process had already seen version 2:"
                + " this violates monotonic reads");
    }

    @Test
    void aProcessReadsItsOwnWrites() {
        history.invoke(0, "write", 1).ok(0, 1, 5).invoke(0, "read", nil()).ok(0, nil(), 0);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 3-4: process 0: read -> nil has version 0, but the process had already seen version 5:"
                + " this violates read your writes");
    }

    @Test
    void anUpdateComesAfterWhatItsProcessHasRead() {
        history.invoke(0, "read", nil()).ok(0, nil(), 0).invoke(0, "write", 1).ok(0, 1, 0);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 3-4: process 0: write 1 has version 0, but the process had already seen version 0:"
                + " this violates writes follow reads");
    }

    @Test
    void theUpdatesOfAProcessTakeEffectInTheirOrder() {
        history.invoke(0, "write", 1).ok(0, 1, 2).invoke(0, "write", 2).ok(0, 2, 1);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 3-4: process 0: write 2 has version 1, but the process had already seen version 2:"
                + " this violates monotonic writes");
    }

    @Test
    void theVersionsOfAProcessNeverDecreaseEvenIfItsKeysDiffer() {
        history.invoke(0, "put", "x", "1").ok(0, nil(), 1);
        history.invoke(0, "put", "x", "2").ok(0, nil(), 2);
        history.invoke(0, "put", "y", "3").ok(0, nil(), 3);
        history.invoke(1, "get", "x", nil()).ok(1, "1", 1);
        history.invoke(1, "get", "y", nil()).ok(1, "3", 3);
        assertEquals(Verdict.YES, verdict());
        history.invoke(1, "get", "x", nil()).ok(1, "2", 2);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aReadMayBeginBeforeTheWriteThatItSees() {
        history.invoke(1, "read", nil()).invoke(0, "write", 1).ok(0, 1, 1).ok(1, 1, 1);
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aVersionHasOneValue() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(1, "read", nil()).ok(1, 3, 1);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 3-4: process 1: read -> 3 at version 1 is wrong: at that version the object holds 1");
        assertEquals("    since lines 1-2: process 0: write 1 at version 1", story().get(1));
    }

    @Test
    void twoUpdatesHaveDifferentVersions() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(1, "write", 2).ok(1, 2, 1);
        assertEquals(Verdict.NO, verdict());
        assertStory("lines 3-4: process 1: write 2 has version 1, like another update");
    }

    @Test
    void versionsCountTheUpdatesOfAllKeysTogether() {
        history.invoke(0, "put", "x", "1")
                .ok(0, nil(), 1)
                .invoke(0, "put", "y", "2")
                .ok(0, nil(), 2);
        history.invoke(1, "get", "y", nil())
                .ok(1, "2", 2)
                .invoke(1, "get", "x", nil())
                .ok(1, "1", 2);
        assertEquals(Verdict.YES, verdict());
        history.invoke(2, "get", "y", nil())
                .ok(2, "2", 2)
                .invoke(2, "get", "x", nil())
                .ok(2, nil(), 2);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void anUpdateWithUnknownOutcomeIsPlacedWhereItIsSeen() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(1, "write", 7).info(1);
        history.invoke(0, "read", nil()).ok(0, 7, 2);
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "write", 2).ok(0, 2, 3).invoke(0, "read", nil()).ok(0, 7, 4);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void anUpdateWithUnknownOutcomeComesAfterWhatItsProcessHasSeen() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(1, "read", nil()).ok(1, 1, 1);
        history.invoke(1, "write", 7).info(1).invoke(0, "read", nil()).ok(0, 7, 1);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void severalUpdatesWithUnknownOutcomeMayLeadToAResult() {
        history.invoke(0, "write", 1).ok(0, 1, 1);
        history.invoke(1, "cas", List.of(1, 2))
                .info(1)
                .invoke(2, "cas", List.of(2, 3))
                .info(2);
        history.invoke(0, "read", nil()).ok(0, 3, 3);
        assertEquals(Verdict.YES, verdict());
    }

    /** The second append fits without the first one. Only the read shows that the first one came before it. */
    @Test
    void anUpdateWithUnknownOutcomeMayBeSeenOnlyAfterTheNextUpdate() {
        history.invoke(1, "append", "x", "a")
                .info(1)
                .invoke(0, "append", "x", "b")
                .ok(0, nil(), 2);
        history.invoke(0, "get", "x", nil()).ok(0, "ab", 2);
        assertEquals(Verdict.YES, verdict());
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register", "key-value"})
    void aCorrectStoreIsConsistentAndOneThatLosesUpdatesIsNot(String model) {
        int keys = model.equals("key-value") ? 3 : 0;
        for (int seed = 0; seed < 10; seed++) {
            History right = new RandomHistory(model, 200, 4, keys, 0, 20, RandomHistory.Fault.NONE, seed).make();
            assertEquals(Verdict.YES, check(right, SearchLimits.standard()).verdict(), right::name);
        }
        History wrong = new RandomHistory(model, 200, 4, keys, 0, 20, RandomHistory.Fault.LOST_UPDATE, 1).make();
        assertEquals(Verdict.NO, check(wrong, SearchLimits.standard()).verdict());
    }

    @Test
    void theViolationWithTheLowestVersionIsReported() {
        history.invoke(0, "put", "x", "1").ok(0, nil(), 1);
        history.invoke(0, "get", "x", nil()).ok(0, "1", 1);
        history.invoke(0, "get", "x", nil()).ok(0, "2", 3);
        history.invoke(1, "get", "y", nil()).ok(1, "2", 2);
        assertEquals(
                List.of(
                        "lines 7-8: process 1: get \"y\" -> \"2\" at version 2 is wrong: at that version the object has no value",
                        "    since the start"),
                story());
        Finding finding = report().objects().get(0).finding().orElseThrow();
        assertEquals(history.build().operations().get(3), finding.stuck());
        assertEquals(List.of(2, 4), List.of(finding.placed(), finding.total()));
    }

    @Test
    void aValueMayComeFromAnUpdateWithUnknownOutcome() {
        history.invoke(1, "write", 7).info(1);
        history.invoke(0, "read", nil()).ok(0, 7, 1).invoke(0, "read", nil()).ok(0, nil(), 1);
        assertEquals("    since lines 1-2: process 1: write 7, with unknown outcome", story().get(1));
    }

    @Test
    void aSearchThatReachesItsLimitIsUndecided() {
        history.invoke(0, "write", 1).ok(0, 1, 1).invoke(0, "write", 2).ok(0, 2, 2);
        HistoryReport report = check(history.build(), new SearchLimits(Duration.ofMinutes(1), 1));
        assertEquals(Verdict.UNKNOWN, report.verdict());
        assertEquals(
                "the search reached the limit of 1 configurations at line 4",
                report.objects().get(0).finding().orElseThrow().story().get(0));
    }

    @Test
    void aSingleUpdateWithUnknownOutcomeIsNoCombination() {
        history.invoke(0, "write", 1)
                .ok(0, 1, 1)
                .invoke(1, "cas", List.of(2, 3))
                .info(1);
        history.invoke(0, "read", nil()).ok(0, 3, 3);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void noCombinationOfWritesExplainsAValueThatNobodyHasWritten() {
        history.invoke(1, "write", 5).info(1).invoke(2, "write", 6).info(2);
        history.invoke(0, "read", nil()).ok(0, 3, 3);
        assertEquals(Verdict.NO, verdict());
    }

    /** Both explain the first read, but only the write can explain the second one. */
    @Test
    void anUpdateWithUnknownOutcomeIsKeptForWhereOnlyItHelps() {
        history.invoke(0, "write", 1).ok(0, 1, 1);
        history.invoke(1, "write", 7).info(1).invoke(2, "cas", List.of(1, 7)).info(2);
        history.invoke(0, "read", nil()).ok(0, 7, 2).invoke(0, "write", 2).ok(0, 2, 3);
        history.invoke(0, "read", nil()).ok(0, 7, 4);
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "read", nil()).ok(0, 9, 4);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aResponseWithoutAVersionIsRejected() {
        history.invoke(0, "write", 1).ok(0, 1);
        assertTrue(assertThrows(InvalidHistoryException.class, this::verdict)
                .getMessage()
                .contains("h:2: expected a version"));
    }

    private static Datum nil() {
        return Datum.nil();
    }

    private static HistoryReport check(History history, SearchLimits limits) {
        return new Checker(Optional.empty(), Consistency.SEQUENTIAL, limits, false, Optional.empty()).check(history);
    }

    private HistoryReport report() {
        return check(history.build(), SearchLimits.standard());
    }

    private Verdict verdict() {
        return report().verdict();
    }

    private List<String> story() {
        return report().objects().get(0).finding().orElseThrow().story();
    }

    private void assertStory(String first) {
        assertEquals(first, story().get(0));
    }
}
