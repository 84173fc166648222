package dev.quorate.conformance.judge.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.Accept;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.Accepted;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.Promise;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.StorePromise;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.StoreProposal;
import dev.quorate.conformance.judge.adapter.MultiPaxosFacts.StoreSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Designs and mistakes that our own Multi-Paxos and its planted bugs do not have. */
class MultiPaxosMonitorTest {
    private final List<Rule> notes = new ArrayList<>();
    private final Monitor monitor = Rules.MULTI_PAXOS.monitor(Config.of(3), breach -> notes.add(breach.rule()));

    private static void assertBreaks(Rule rule, Executable report) {
        assertEquals(rule, assertThrows(Breach.class, report).rule());
    }

    /** The first ballot needs no phase 1. */
    @BeforeEach
    void n1ProposesTwoCommands() {
        monitor.sent(1, 2, new Accept(1, 1, List.of("c1", "c2")));
        monitor.stored(1, new StoreProposal(1, 1, "c1"));
        monitor.stored(1, new StoreProposal(1, 2, "c2"));
    }

    @Test
    void slotsAreChosenInAnyOrderButCommittedInOrder() {
        monitor.stored(2, new StoreProposal(1, 2, "c2"));
        assertBreaks(MultiPaxosRule.CHOSEN, () -> monitor.committed(1, 2));
        assertBreaks(MultiPaxosRule.CHOSEN, () -> monitor.stored(1, new StoreSnapshot(2)));
        monitor.stored(2, new StoreProposal(1, 1, "c1"));
        monitor.sent(2, 1, new Accepted(1, 1, 2));
        assertEquals("c2", monitor.committed(1, 2));
        assertEquals(List.of(), notes);
    }

    @Test
    void aWriteAfterAHigherPromiseIsAllowedButDoesNotCount() {
        monitor.stored(2, new StorePromise(2));
        monitor.stored(2, new StoreProposal(1, 1, "c1"));
        assertEquals(List.of(), notes);
        assertBreaks(MultiPaxosRule.CHOSEN, () -> monitor.committed(1, 1));
        assertBreaks(MultiPaxosRule.NO_HIGHER_PROMISE, () -> monitor.sent(2, 1, new Accepted(1, 1, 1)));
    }

    @Test
    void onlyAnAcceptanceThatIsNeededMustBeOnDisk() {
        monitor.stored(2, new StoreProposal(1, 1, "c1"));
        monitor.sent(3, 1, new Accepted(1, 1, 1));
        assertEquals(List.of(), notes);
        monitor.sent(3, 1, new Accepted(1, 1, 2));
        assertEquals(List.of(MultiPaxosRule.PROPOSAL_ON_DISK), notes);
    }

    @Test
    void aPromiseMustBeOnDisk() {
        monitor.sent(2, 3, new Promise(3));
        assertEquals(List.of(MultiPaxosRule.PROMISE_ON_DISK), notes);
    }

    @Test
    void aNodeAcceptsOnlyProposals() {
        assertBreaks(MultiPaxosRule.PROPOSED, () -> monitor.sent(2, 1, new Accepted(1, 1, Long.MAX_VALUE)));
    }
}
