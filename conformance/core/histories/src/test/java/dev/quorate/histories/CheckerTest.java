package dev.quorate.histories;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of what linearizable means, and of the limits of the search. */
class CheckerTest {
    private History.Builder history = new History.Builder("h");

    @Test
    void aReadSeesTheWriteBeforeIt() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(1, "read", nil()).ok(1, 1);
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aReadDoesNotSeeAValueThatWasOverwrittenBeforeItsCall() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 2).ok(0, 2);
        history.invoke(1, "read", nil()).ok(1, 1);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void duringAWriteAReadMaySeeEitherValue() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 2);
        history.invoke(1, "read", nil()).ok(1, 1).invoke(1, "read", nil()).ok(1, 2);
        history.ok(0, 2);
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void afterTheNewValueWasReadTheOldOneIsGone() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "write", 2);
        history.invoke(1, "read", nil()).ok(1, 2).invoke(2, "read", nil()).ok(2, 1);
        history.ok(0, 2);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aCompareAndSetSucceedsOnceForEachValue() {
        history.invoke(0, "write", 1).ok(0, 1);
        history.invoke(1, "cas", List.of(1, 2))
                .invoke(2, "cas", List.of(1, 3))
                .ok(1, true)
                .ok(2, true);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aDecisionIsMadeOnceAndIsAProposedValue() {
        history.invoke(0, "propose", 1).invoke(1, "propose", 2).ok(1, 2).ok(0, 2);
        history.invoke(2, "propose", 3).ok(2, 2);
        assertEquals(Verdict.YES, verdict());
        history.invoke(2, "propose", 3).ok(2, 3);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aProposalCannotReturnWithoutADecision() {
        history.invoke(0, "propose", 1).ok(0, nil());
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void theProposalOfAClientThatTimedOutMayWin() {
        history.invoke(0, "propose", 1).info(0).invoke(1, "propose", 2).ok(1, 1);
        assertEquals(Verdict.YES, verdict());
        history.invoke(1, "propose", 3).ok(1, 4);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aProposalCannotLoseToOneThatStartsLater() {
        history.invoke(0, "propose", 1).ok(0, 2).invoke(1, "propose", 2).ok(1, 2);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aFailedOperationHasNoEffect() {
        history.invoke(0, "write", 1).fail(0).invoke(0, "read", nil()).ok(0, nil());
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "read", nil()).ok(0, 1);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void anOperationWithUnknownOutcomeMayTakeEffectMuchLater() {
        history.invoke(0, "write", 1).info(0);
        history.invoke(1, "read", nil()).ok(1, nil()).invoke(1, "write", 2).ok(1, 2);
        history.invoke(1, "read", nil()).ok(1, 2).invoke(1, "read", nil()).ok(1, 1);
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void anOperationWithUnknownOutcomeTakesEffectAtMostOnce() {
        history.invoke(0, "write", 1).info(0);
        history.invoke(1, "read", nil()).ok(1, 1).invoke(1, "write", 2).ok(1, 2);
        history.invoke(1, "read", nil()).ok(1, 1);
        assertEquals(Verdict.NO, verdict());
    }

    /** The search first explains the first read by the pending write, and must then try another order. */
    @Test
    void anOperationWithUnknownOutcomeMayBeNeededLater() {
        history.invoke(9, "write", 1).info(9);
        history.invoke(0, "write", 1).invoke(1, "write", 2).ok(0, 1).ok(1, 2);
        history.invoke(0, "read", nil()).ok(0, 1).invoke(0, "write", 3).ok(0, 3);
        history.invoke(0, "read", nil()).ok(0, 1);
        history.invoke(0, "write", 2).ok(0, 2).invoke(0, "read", nil()).ok(0, 2);
        assertEquals(Verdict.YES, verdict());
    }

    /** The comparison fails with any value but one, and only the pending write can have set another. */
    @Test
    void aPendingWriteExplainsAFailedComparison() {
        history.invoke(0, "put", "x", "b")
                .ok(0, nil())
                .invoke(1, "put", "x", "a")
                .info(1);
        history.invoke(0, "cas", "x", List.of("b", "c")).ok(0, false);
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "get", "x", nil()).ok(0, "b");
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aPendingAppendAtTheEndExplainsARead() {
        history.invoke(0, "append", "x", "a")
                .ok(0, nil())
                .invoke(1, "append", "x", "b")
                .info(1);
        history.invoke(0, "get", "x", nil()).ok(0, "ab");
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aPendingDeleteExplainsWhatIsAppended() {
        history.invoke(0, "put", "x", "a")
                .ok(0, nil())
                .invoke(1, "delete", "x", nil())
                .info(1);
        history.invoke(0, "append", "x", "b")
                .ok(0, nil())
                .invoke(0, "get", "x", nil())
                .ok(0, "b");
        assertEquals(Verdict.YES, verdict());
    }

    /** Nothing can be appended to a number. So the append shows that the pending write took effect. */
    @Test
    void aPendingWriteExplainsAnAppend() {
        history.invoke(0, "put", "x", 1).ok(0, nil());
        history.invoke(1, "put", "x", "a").info(1);
        history.invoke(0, "append", "x", "b").ok(0, nil());
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void anOperationWithUnknownOutcomeTakesNoEffectBeforeItsCall() {
        history.invoke(1, "read", nil()).ok(1, 1).invoke(0, "write", 1).info(0);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void anEarlierOperationWithUnknownOutcomeDoesNotChangeThat() {
        history.invoke(2, "write", 9).info(2).invoke(1, "read", nil()).ok(1, 1);
        history.invoke(0, "write", 1).info(0);
        assertEquals(Verdict.NO, verdict());
        history = new History.Builder("h");
        history.invoke(2, "cas", List.of(8, 9)).info(2).invoke(1, "write", 0).ok(1, 0);
        history.invoke(1, "read", nil())
                .ok(1, 1)
                .invoke(0, "cas", List.of(0, 1))
                .info(0);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void severalOperationsWithUnknownOutcomeMayLeadToAResult() {
        for (int i = 1; i <= 3; i++) {
            history.invoke(i, "cas", List.of(i, i + 1)).info(i);
        }
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "read", nil()).ok(0, 4);
        assertEquals(Verdict.YES, verdict());
    }

    /** Nobody reads the first value alone. Still, it cannot have been replaced at once. */
    @Test
    void aValueMayBeSeenOnlyWithWhatIsAppended() {
        history.invoke(1, "put", "x", "a").invoke(0, "put", "x", "b").ok(0, nil());
        history.invoke(0, "get", "x", nil())
                .ok(0, "b")
                .invoke(0, "append", "x", "c")
                .ok(0, nil());
        history.invoke(0, "get", "x", nil()).ok(0, "ac").ok(1, nil());
        assertEquals(Verdict.YES, verdict());
    }

    /** Both numbers have the same hash code. The search must not take one state for the other. */
    @ParameterizedTest
    @CsvSource({"1, 4294967296", "4294967296, 1"})
    void concurrentWritesTakeEffectInEitherOrder(long last, long first) {
        history.invoke(0, "write", 1L).invoke(1, "write", 1L << 32).ok(0, 1L).ok(1, 1L << 32);
        history.invoke(0, "cas", List.of(last, first))
                .ok(0, true)
                .invoke(0, "read", nil())
                .ok(0, first);
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aCallThatIsOpenAtTheEndHasAnUnknownOutcome() {
        history.invoke(0, "write", 1).invoke(1, "read", nil()).ok(1, 1).invoke(2, "read", nil());
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aFailedCompareAndSetCountsOnlyIfItIsKnownToHaveCompared() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "cas", List.of(1, 2)).fail(0);
        assertEquals(Verdict.YES, verdict());
        Checker compared = new Checker(
                Optional.empty(), Consistency.LINEARIZABLE, SearchLimits.standard(), true, Optional.empty());
        assertEquals(Verdict.NO, compared.check(history.build()).verdict());
    }

    @Test
    void aCompareAndSetThatReturnsFalseHasCompared() {
        history.invoke(0, "write", 1).ok(0, 1).invoke(0, "cas", List.of(1, 2)).ok(0, false);
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void eachKeyIsASeparateObject() {
        history.invoke(0, "put", "x", "1")
                .invoke(1, "put", "y", "2")
                .ok(0, nil())
                .ok(1, nil());
        history.invoke(0, "get", "x", nil())
                .ok(0, "1")
                .invoke(0, "get", "y", nil())
                .ok(0, "1");
        HistoryReport report = report();
        assertEquals(
                List.of(Verdict.YES, Verdict.NO),
                report.objects().stream().map(ObjectReport::verdict).toList());
        assertEquals(Verdict.NO, report.verdict());
    }

    @Test
    void aPairOfKeyAndValueNamesTheObject() {
        history.invoke(0, "write", List.of("x", 1)).ok(0, List.of("x", 1));
        history.invoke(0, "write", List.of("y", 2)).ok(0, List.of("y", 2));
        history.invoke(0, "read", List.of("x", nil())).ok(0, List.of("x", 1));
        assertEquals(2, report().objects().size());
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aKeyWithoutAValueReadsAsNilOrAsTheEmptyString() {
        history.invoke(0, "get", "x", nil())
                .ok(0, "")
                .invoke(0, "get", "x", nil())
                .ok(0, nil());
        history.invoke(0, "append", "x", "a")
                .ok(0, nil())
                .invoke(0, "append", "x", "b")
                .ok(0, nil());
        history.invoke(0, "get", "x", nil())
                .ok(0, "ab")
                .invoke(0, "delete", "x", nil())
                .ok(0, nil());
        history.invoke(0, "get", "x", nil()).ok(0, nil());
        assertEquals(Verdict.YES, verdict());
    }

    @Test
    void aStringIsReadInTheOrderOfItsAppends() {
        history.invoke(0, "append", "x", "a")
                .invoke(1, "append", "x", "b")
                .ok(0, nil())
                .ok(1, nil());
        history.invoke(0, "get", "x", nil()).ok(0, "ba");
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "get", "x", nil()).ok(0, "ab");
        assertEquals(Verdict.NO, verdict());
    }

    @Test
    void aSearchThatReachesItsMemoryLimitReportsHowFarItCame() {
        History hard = RandomHistory.of("cas-register", 500, 10, RandomHistory.Fault.NONE, 1)
                .make();
        SearchLimits few = new SearchLimits(Duration.ofMinutes(1), 50);
        HistoryReport report =
                new Checker(Optional.empty(), Consistency.LINEARIZABLE, few, false, Optional.empty()).check(hard);
        assertEquals(Verdict.UNKNOWN, report.verdict());
        Finding finding = report.objects().get(0).finding().orElseThrow();
        assertTrue(finding.story().get(0).startsWith("the search reached the limit of 50 config"), finding::toString);
        assertTrue(finding.placed() > 0);
    }

    @Test
    void eachUndecidedObjectNamesTheLimit() {
        for (int i = 0; i < 800; i++) {
            history.invoke(0, "write", i % 8, i).ok(0, i);
        }
        SearchLimits few = new SearchLimits(Duration.ofMinutes(1), 50);
        HistoryReport report = new Checker(Optional.empty(), Consistency.LINEARIZABLE, few, false, Optional.empty())
                .check(history.build());
        for (ObjectReport object : report.objects()) {
            String reason = object.finding().orElseThrow().story().get(0);
            assertTrue(reason.startsWith("the search reached the limit of 50 config"), reason);
        }
    }

    /** The search looks at the clock only once in 1,024 steps. */
    @Test
    void aSearchWithoutTimeIsUndecided() {
        writeOneAfterTheOther(2000);
        SearchLimits none = new SearchLimits(Duration.ZERO, 1_000_000);
        HistoryReport report = new Checker(Optional.empty(), Consistency.LINEARIZABLE, none, false, Optional.empty())
                .check(history.build());
        assertEquals(Verdict.UNKNOWN, report.verdict());
        assertEquals(1023, report.objects().get(0).finding().orElseThrow().placed());
    }

    /** Each write takes one configuration, and the first round ends after 20,000. */
    @Test
    void aSearchContinuesWhereItHasPaused() {
        writeOneAfterTheOther(25_000);
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "read", nil()).ok(0, -1);
        assertEquals(Verdict.NO, verdict());
    }

    private void writeOneAfterTheOther(int writes) {
        for (int i = 0; i < writes; i++) {
            history.invoke(0, "write", i).ok(0, i);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReportSaysHowLongTheCheckTook(Consistency consistency) {
        history.invoke(0, "write", 1).ok(0, 1, 1);
        long start = System.nanoTime();
        Duration time = new Checker(Optional.empty(), consistency, SearchLimits.standard(), false, Optional.empty())
                .check(history.build())
                .time();
        assertTrue(!time.isNegative() && time.toNanos() <= System.nanoTime() - start, time::toString);
    }

    /**
     * The hard object needs more configurations than there are. One thread searches all objects, so the others are
     * starved unless each search pauses.
     */
    @Test
    void aHardObjectDoesNotKeepTheOthersWaiting() {
        readWhatNobodyWrote("first");
        for (int i = 0; i < 14; i++) {
            history.invoke(100 + i, "write", List.of("hard", i));
        }
        for (int i = 0; i < 14; i++) {
            history.ok(100 + i, List.of("hard", i));
        }
        for (int i = 0; i < 14; i++) {
            history.invoke(100 + i, "cas", List.of("hard", List.of(i, (i + 1) % 14)));
        }
        for (int i = 0; i < 14; i++) {
            history.ok(100 + i, List.of("hard", List.of(i, (i + 1) % 14)));
        }
        readWhatNobodyWrote("hard");
        readWhatNobodyWrote("last");
        SearchLimits few = new SearchLimits(Duration.ofMinutes(1), 30_000);
        Checker checker = new Checker(Optional.empty(), Consistency.LINEARIZABLE, few, false, Optional.empty());
        HistoryReport report =
                new ForkJoinPool(1).submit(() -> checker.check(history.build())).join();
        assertEquals(
                List.of(Verdict.NO, Verdict.UNKNOWN, Verdict.NO),
                report.objects().stream().map(ObjectReport::verdict).toList());
        assertEquals(
                List.of(Verdict.NO, Verdict.NO, Verdict.UNKNOWN),
                report.wrong().stream().map(ObjectReport::verdict).toList(),
                "proven violations come first");
    }

    @Test
    void anObjectThatIsDecidedLeavesItsMemoryToTheOthers() {
        for (int i = 0; i < 40; i++) {
            history.invoke(0, "write", List.of(i % 2, i)).ok(0, List.of(i % 2, i));
        }
        SearchLimits few = new SearchLimits(Duration.ofMinutes(1), 30);
        Checker checker = new Checker(Optional.empty(), Consistency.LINEARIZABLE, few, false, Optional.empty());
        HistoryReport report =
                new ForkJoinPool(1).submit(() -> checker.check(history.build())).join();
        assertEquals(Verdict.YES, report.verdict());
    }

    private void readWhatNobodyWrote(String key) {
        history.invoke(0, "read", List.of(key, nil())).ok(0, List.of(key, 99));
    }

    /** Each of these could take effect before any other. A naive search would try all subsets. */
    @Tag("long")
    @Test
    void manyOperationsWithUnknownOutcomeAreCheckedQuickly() {
        for (int i = 0; i < 100; i++) {
            history.invoke(1000 + i, "write", i).info(1000 + i);
            history.invoke(2000 + i, "cas", List.of(i % 7, i % 5)).info(2000 + i);
        }
        for (int i = 0; i < 100; i += 3) {
            history.invoke(0, "read", nil()).ok(0, i);
        }
        assertEquals(Verdict.YES, verdict());
        history.invoke(0, "read", nil()).ok(0, 1000);
        assertEquals(Verdict.NO, verdict());
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register", "key-value"})
    void aCorrectObjectIsLinearizableAndAFaultyOneIsNot(String model) {
        for (int seed = 0; seed < 20; seed++) {
            History right = RandomHistory.of(model, 300, 8, RandomHistory.Fault.NONE, seed)
                    .make();
            assertEquals(
                    Verdict.YES,
                    Checker.of(Models.named(model).orElseThrow()).check(right).verdict());
        }
        for (RandomHistory.Fault fault : List.of(RandomHistory.Fault.STALE_READ, RandomHistory.Fault.LOST_UPDATE)) {
            int caught = 0;
            for (int seed = 0; seed < 20; seed++) {
                // With few distinct values, a fault sometimes stays hidden.
                History wrong =
                        new RandomHistory(model, 300, 4, model.equals("key-value") ? 3 : 0, 0, 10, fault, seed).make();
                caught += Checker.of(Models.named(model).orElseThrow())
                                        .check(wrong)
                                        .verdict()
                                == Verdict.NO
                        ? 1
                        : 0;
            }
            assertTrue(caught >= 15, model + " with " + fault + ": caught in " + caught + " of 20 histories");
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"register", "cas-register", "key-value"})
    void aLongHistoryIsDecided(String model) {
        History right =
                RandomHistory.of(model, 20_000, 10, RandomHistory.Fault.NONE, 7).make();
        assertEquals(
                Verdict.YES,
                Checker.of(Models.named(model).orElseThrow()).check(right).verdict());
        History wrong = new RandomHistory(
                        model, 20_000, 10, model.equals("key-value") ? 10 : 0, 0, 2, RandomHistory.Fault.STALE_READ, 7)
                .make();
        assertEquals(
                Verdict.NO,
                Checker.of(Models.named(model).orElseThrow()).check(wrong).verdict());
    }

    private static Datum nil() {
        return Datum.nil();
    }

    private HistoryReport report() {
        return new Checker(Optional.empty(), Consistency.LINEARIZABLE, SearchLimits.standard(), false, Optional.empty())
                .check(history.build());
    }

    private Verdict verdict() {
        return report().verdict();
    }
}
