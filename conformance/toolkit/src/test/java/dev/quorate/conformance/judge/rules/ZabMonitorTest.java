package dev.quorate.conformance.judge.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.conformance.judge.adapter.Entry;
import dev.quorate.conformance.judge.adapter.ZabFacts.Ack;
import dev.quorate.conformance.judge.adapter.ZabFacts.AckEpoch;
import dev.quorate.conformance.judge.adapter.ZabFacts.NewLeader;
import dev.quorate.conformance.judge.adapter.ZabFacts.Propose;
import dev.quorate.conformance.judge.adapter.ZabFacts.StoreEpochs;
import dev.quorate.conformance.judge.adapter.ZabFacts.StoreHistory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Designs and mistakes that our own Zab and its planted bugs do not have. */
class ZabMonitorTest {
    private static final StoreHistory FIRST = new StoreHistory(1, List.of(Entry.of(1, "c1")));

    private final List<Rule> notes = new ArrayList<>();
    private final Monitor monitor = Rules.ZAB.monitor(Config.of(3), breach -> notes.add(breach.rule()));

    private static void assertBreaks(Rule rule, Executable report) {
        assertEquals(rule, assertThrows(Breach.class, report).rule());
    }

    /** The leader stores both epochs at once, and sends its transaction before it stores it. */
    @BeforeEach
    void n1LeadsAndOnlyN2HasItsTransaction() {
        monitor.stored(2, new StoreEpochs(1, 0));
        monitor.sent(2, 1, new AckEpoch(1, 0, 0, 0));
        monitor.stored(1, new StoreEpochs(1, 1));
        monitor.stored(2, new StoreEpochs(1, 1));
        monitor.sent(1, 2, new Propose(1, 1, List.of("c1")));
        monitor.stored(2, FIRST);
    }

    private void n2AcceptsTheNextEpochOfN3() {
        monitor.stored(3, new StoreEpochs(2, 0));
        monitor.stored(2, new StoreEpochs(2, 1));
        monitor.sent(2, 3, new AckEpoch(2, 1, 1, 1));
    }

    @Test
    void aLeaderMayBeginWithTheHistoryOfAFollower() {
        n2AcceptsTheNextEpochOfN3();
        monitor.sent(3, 2, new NewLeader(2, 1, 1));
        monitor.stored(2, new StoreEpochs(2, 2));
        monitor.sent(2, 3, new Ack(2, 0));
        assertBreaks(ZabRule.REPLICATED, () -> monitor.committed(2, 1));
        monitor.stored(3, FIRST);
        monitor.stored(3, new StoreEpochs(2, 2));
        assertEquals("c1", monitor.committed(2, 1));
        assertEquals(List.of(), notes);
    }

    @Test
    void aLeaderMustNotBeginWithAnEarlierHistory() {
        n2AcceptsTheNextEpochOfN3();
        assertBreaks(ZabRule.LATEST_OF_QUORUM, () -> monitor.sent(3, 2, new NewLeader(2, 0, 0)));
    }

    @Test
    void aServerMayRepeatItselfButPromisesNothingNewToAnEarlierLeader() {
        n2AcceptsTheNextEpochOfN3();
        monitor.sent(2, 3, new AckEpoch(2, 1, 1, 1));
        monitor.sent(2, 1, new Ack(1, 1));
        monitor.sent(1, 2, new Propose(1, 2, List.of("c2")));
        monitor.stored(2, new StoreHistory(2, List.of(Entry.of(1, "c2"))));
        assertEquals(List.of(), notes);
        assertBreaks(ZabRule.NO_LATER_EPOCH, () -> monitor.sent(2, 1, new Ack(1, 2)));
        assertBreaks(ZabRule.NEW_EPOCH, () -> monitor.sent(2, 1, new AckEpoch(2, 1, 1, 2)));
    }

    @Test
    void aServerMustNotReportItsAcceptedEpochAsTheCurrentOne() {
        assertBreaks(ZabRule.ADOPTED, () -> monitor.sent(2, 3, new AckEpoch(3, 2, 1, 1)));
        assertBreaks(ZabRule.ADOPTED, () -> monitor.sent(3, 2, new AckEpoch(3, 2, 0, 0)));
    }

    @Test
    void anEpochMustBeOnDisk() {
        monitor.sent(3, 2, new AckEpoch(2, 0, 0, 0));
        assertEquals(List.of(ZabRule.EPOCH_ON_DISK), notes);
    }

    @Test
    void aLeaderUsesEachZxidOnceAndSkipsNone() {
        assertBreaks(ZabRule.LEADS_ONCE, () -> monitor.sent(1, 3, new Propose(1, 1, List.of("c2"))));
        assertBreaks(ZabRule.LEADS_ONCE, () -> monitor.sent(1, 3, new Propose(1, 3, List.of("c2"))));
        assertBreaks(ZabRule.FROM_LEADER, () -> monitor.sent(2, 1, new Ack(1, 2)));
    }
}
