package dev.quorate.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts.Ack;
import dev.quorate.judge.adapter.RaftFacts.AppendEntries;
import dev.quorate.judge.adapter.RaftFacts.BufferLog;
import dev.quorate.judge.adapter.RaftFacts.Fetch;
import dev.quorate.judge.adapter.RaftFacts.Flush;
import dev.quorate.judge.adapter.RaftFacts.Heartbeat;
import dev.quorate.judge.adapter.RaftFacts.Promise;
import dev.quorate.judge.adapter.RaftFacts.RequestVote;
import dev.quorate.judge.adapter.RaftFacts.StoreLog;
import dev.quorate.judge.adapter.RaftFacts.StoreSnapshot;
import dev.quorate.judge.adapter.RaftFacts.StoreTerm;
import dev.quorate.judge.adapter.RaftFacts.Vote;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Traits.Design;
import dev.quorate.judge.adapter.Write;
import dev.quorate.judge.rules.Config;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule is broken by a short story, and designs that differ from Figure 2 pass. */
class RefereeTest {
    private static final Entry A = Entry.of(1, "c1");
    private static final Entry B = Entry.of(1, "c2");

    private Referee referee;

    RefereeTest() {
        beginWith();
    }

    private void beginWith(Design... design) {
        referee = new Referee(
                new Setup(5, 3, 0),
                Traits.of(Traits.Delivery.DATAGRAMS, Traits.Feature.REPLIES).withDesign(design));
        referee.expect(new Event(Verb.PROPOSE, 1, 1), 1);
        referee.expect(new Event(Verb.PROPOSE, 1, 2), 1);
    }

    private void saw(int node, Fact fact) {
        referee.saw(node, fact, new int[6]);
    }

    private void sends(int from, int to, Summary message) {
        saw(from, new Letter(0, from, to, "", message, new int[6]));
    }

    private void stores(int node, Write write) {
        saw(node, new Fact.Stored(write));
    }

    private void votes(int voter, int candidate, int term) {
        stores(voter, new StoreTerm(term, candidate));
        sends(voter, candidate, new Vote(term));
    }

    private void asks(int candidate, int term, int lastIndex, int lastTerm) {
        stores(candidate, new StoreTerm(term, candidate));
        sends(candidate, 1, new RequestVote(term, lastIndex, lastTerm));
    }

    private void n1LeadsWith(Entry... entries) {
        asks(1, 1, 0, 0);
        votes(2, 1, 1);
        stores(1, new StoreLog(1, List.of(entries)));
    }

    private void acknowledges(int node, int term, Entry... log) {
        if (referee.monitor().storedAt(node).term() < term) {
            stores(node, new StoreTerm(term, 0));
        }
        stores(node, new StoreLog(1, List.of(log)));
        sends(node, 1, new Ack(term, log.length));
    }

    private void assertBroken(String... rules) {
        List.of(1, 2, 3).forEach(referee::stepEnded);
        assertEquals(
                List.of(rules),
                referee.noted().stream().map(noted -> noted.rule().title()).toList(),
                () -> referee.noted().toString());
    }

    @Test
    void aLeaderAndOneFollowerMayCommit() {
        aLeaderAndOneFollowerCommit();
    }

    private void aLeaderAndOneFollowerCommit() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken();
    }

    @Test
    void aLeaderMaySendBeforeItFlushesButMayNotCountItself() {
        n1LeadsWith();
        stores(1, new BufferLog(1, List.of(A, B)));
        stores(1, new Flush(1));
        acknowledges(2, 1, A, B);
        sends(1, 2, new Heartbeat(1, 1));
        assertBroken();
        sends(1, 2, new Heartbeat(1, 2));
        assertBroken("Replicated");
    }

    @Test
    void twoFollowersCommitWithoutTheDiskOfTheLeader() {
        n1LeadsWith();
        sends(1, 2, new AppendEntries(1, 0, 0, List.of(A), 0));
        acknowledges(2, 1, A);
        acknowledges(3, 1, A);
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken();
    }

    @Test
    void aVoteMayAnswerARequestFromBeforeARestartButElectsNoShorterLog() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        stores(3, new BufferLog(1, List.of(A)));
        sends(3, 2, new RequestVote(2, 1, 1));
        referee.expect(new Event(Verb.RESTART, 3, 0), 2);
        asks(3, 2, 0, 0);
        votes(2, 3, 2);
        assertBroken();
        sends(3, 2, new Heartbeat(2, 0));
        assertBroken("Elected");
    }

    @Test
    void aFetchAcknowledgesOnlyIfTheLeaderHasItsEntry() {
        n1LeadsWith(A);
        sends(2, 1, new Fetch(1, 1, 7));
        stores(2, new StoreLog(1, List.of(A)));
        assertThrows(RuntimeException.class, () -> referee.monitor().committed(2, 1));
        sends(2, 1, new Fetch(1, 1, 1));
        assertEquals("c1", referee.monitor().committed(1, 1));
        assertBroken();
    }

    @Test
    void anAppointedLeaderNeedsNoVoteOnItsDisk() {
        stores(2, new StoreTerm(1, 0));
        sends(2, 3, new Promise(1));
        stores(1, new StoreTerm(1, 0));
        sends(1, 2, new Heartbeat(1, 0));
        assertBroken();
    }

    @ParameterizedTest
    @CsvSource({"2, ''", "3, Elected"})
    void aCoordinatorMustAppointALeaderThatHasWhatThePromisersOwe(int appointed, String broken) {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        for (int node : List.of(2, 3)) {
            stores(node, new StoreTerm(2, 0));
            sends(node, 3, new Promise(2));
        }
        sends(appointed, 1, new Heartbeat(2, 0));
        assertBroken(broken.isEmpty() ? new String[0] : new String[] {broken});
    }

    @ParameterizedTest
    @CsvSource({"2, 'needs n2, which has acknowledged entry 1 of term 1'", "3, 'only {n3} have voted for it'"})
    void aWrongLogAndMissingPromisesAreDifferentCauses(int firstPromiser, String ending) {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        for (int node = firstPromiser; node <= 3; node++) {
            stores(node, new StoreTerm(2, 0));
            sends(node, 3, new Promise(2));
        }
        sends(3, 1, new Heartbeat(2, 0));
        String message = referee.noted().get(0).breach().getMessage();
        assertTrue(message.endsWith(ending), message);
    }

    @Test
    void aLeaderThatIsNotElectedHasNotVotedForItself() {
        stores(1, new StoreTerm(1, 0));
        sends(1, 2, new Heartbeat(1, 0));
        assertBroken("Elected");
    }

    @Test
    void anEarlyCommitDoesNotHideALaterBreach() {
        n1LeadsWith(A);
        sends(1, 2, new Heartbeat(1, 1));
        saw(2, new Fact.Applied(1, "c2"));
        assertBroken("Replicated", "AppliesCommitted");
    }

    @Test
    void whatFollowsFromAnEarlyCommitIsNoFurtherBreach() {
        n1LeadsWith(A);
        saw(1, new Fact.Applied(1, "c1"));
        asks(2, 2, 0, 0);
        votes(3, 2, 2);
        stores(2, new StoreLog(1, List.of(Entry.of(2, "c2"))));
        acknowledges(3, 2, Entry.of(2, "c2"));
        saw(2, new Fact.Applied(1, "c2"));
        assertBroken("Replicated", "Agreement");
    }

    /** n2 leads term 2 without the entries of term 1, and applies c2 at index 1. */
    private void n2Overwrites() {
        asks(2, 2, 0, 0);
        votes(3, 2, 2);
        sends(2, 3, new Heartbeat(2, 0));
        stores(2, new StoreLog(1, List.of(Entry.of(2, "c2"))));
        acknowledges(3, 2, Entry.of(2, "c2"));
        saw(2, new Fact.Applied(1, "c2"));
    }

    @Test
    void aSuccessBeforeTheCommitCanBeLost() {
        n1LeadsWith(A);
        saw(1, new Fact.Succeeded(1, "c1"));
        assertBroken("SuccessAfterCommit");
        n2Overwrites();
        assertBroken("SuccessAfterCommit", "Durability");
    }

    @Test
    void aWrongCommitIsBlamedAlthoughItsReplyComesFirst() {
        n1LeadsWith(A);
        saw(1, new Fact.Succeeded(1, "c1"));
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken("Replicated", "SuccessAfterCommit");
    }

    @Test
    void aStateMachineThatSurvivesARestartShowsNoCommitIndex() {
        aLeaderAndOneFollowerCommit();
        assertEquals(1, referee.knownCommit(1));
        referee.expect(new Event(Verb.RESTART, 1, 0), 2);
        saw(1, new Fact.Restored(1));
        assertEquals(0, referee.knownCommit(1));
    }

    @Test
    void anOldConfigurationCountsUntilAllHealthyMembersHavePassedIt() {
        aLeaderAndOneFollowerCommit();
        Entry four = Entry.config(1, List.of(1, 2, 3, 4));
        stores(1, new StoreLog(2, List.of(four, B)));
        List.of(2, 4).forEach(node -> acknowledges(node, 1, A, four, B));
        List.of(2, 4).forEach(node -> saw(node, new Fact.Applied(1, "c1")));
        List.of(1, 2, 4).forEach(node -> saw(node, new Fact.Applied(3, "c2")));
        assertBroken();
        assertEquals(List.of(Config.of(4)), referee.configsWithout(NodeSet.of(3)));
        assertEquals(List.of(Config.of(3), Config.of(4)), referee.configsWithout(NodeSet.of(2)));
    }

    @Test
    void aFollowerStoresTheTermOfALeaderThatItHasNotVotedFor() {
        n1LeadsWith(A);
        stores(3, new StoreLog(1, List.of(A)));
        sends(3, 1, new Ack(1, 1));
        assertBroken("AckOnDisk");
    }

    @Test
    void aLeaderThatNamesAWrongPreviousEntryIsToBlame() {
        n1LeadsWith(A);
        n2Overwrites();
        sends(2, 1, new AppendEntries(2, 1, 1, List.of(), 0));
        assertBroken("LogMatching");
    }

    @Test
    void discardingTheEntireLogLeavesTheSnapshot() {
        aLeaderAndOneFollowerCommit();
        stores(2, new StoreSnapshot(1, 1));
        stores(2, new StoreLog(1, List.of()));
        assertBroken();
    }

    @Test
    void aCandidateThatUnderstatesItsLogHasNotMiscounted() {
        n1LeadsWith(A);
        asks(1, 2, 0, 0);
        votes(3, 1, 2);
        sends(1, 3, new Heartbeat(2, 0));
        String message = referee.noted().get(0).breach().getMessage();
        assertTrue(message.startsWith("n1 has asked for votes with"), message);
    }

    @ParameterizedTest
    @CsvSource({"2, ''", "0, Elected"})
    void aCandidateMayAskBeforeItsTermIsOnDisk(int lastIndex, String broken) {
        n1LeadsWith(A, B);
        acknowledges(3, 1, A);
        sends(2, 3, new RequestVote(2, 1, 1));
        votes(3, 2, 2);
        referee.expect(new Event(Verb.RESTART, 2, 0), 2);
        stores(2, new StoreLog(1, List.of(A, B).subList(0, lastIndex)));
        asks(2, 2, lastIndex, Math.min(1, lastIndex));
        sends(2, 3, new Heartbeat(2, 0));
        assertBroken(broken.lines().toArray(String[]::new));
    }

    @Test
    void anEmptyLogMayEndWithANegativeTerm() {
        asks(1, 1, 0, -1);
        votes(2, 1, 1);
        sends(1, 2, new AppendEntries(1, 0, -1, List.of(A), 0));
        assertBroken();
    }

    @Test
    void anEntryThatComesBackToItsFormerLeaderDoesNotSpoilAWaitingVote() {
        n1LeadsWith();
        stores(1, new BufferLog(1, List.of(A)));
        acknowledges(2, 1, A);
        referee.expect(new Event(Verb.RESTART, 1, 0), 2);
        asks(3, 2, 0, 0);
        stores(1, new StoreTerm(2, 3));
        asks(2, 3, 1, 1);
        votes(3, 2, 3);
        sends(2, 1, new AppendEntries(3, 0, 0, List.of(A), 0));
        stores(1, new StoreTerm(3, 0));
        stores(1, new StoreLog(1, List.of(A)));
        sends(1, 3, new Vote(2));
        assertBroken();
    }

    @ParameterizedTest
    @CsvSource({"true, ReadQuorum", "false, ''"})
    void aNodeThatHadLeftTheTermConfirmsNoRead(boolean hadLeft, String broken) {
        aLeaderAndOneFollowerCommit();
        stores(2, new StoreTerm(hadLeft ? 2 : 1, 1));
        referee.expect(new Event(Verb.READ, 1, 3), 9);
        stores(2, new StoreTerm(3, 0));
        referee.saw(1, new Fact.Answered(3, 1), new int[] {0, 11, 10, 0, 0, 0});
        assertBroken(broken.lines().toArray(String[]::new));
    }

    @Test
    void aQuorumOfAnObsoleteConfigurationConfirmsNoRead() {
        aLeaderAndOneFollowerCommit();
        Entry four = Entry.config(1, List.of(1, 2, 3, 4));
        Entry five = Entry.config(1, List.of(1, 2, 3, 4, 5));
        stores(1, new StoreLog(2, List.of(four)));
        List.of(2, 4).forEach(node -> acknowledges(node, 1, A, four));
        stores(1, new StoreLog(3, List.of(five)));
        List.of(2, 4).forEach(node -> acknowledges(node, 1, A, four, five));
        referee.expect(new Event(Verb.READ, 1, 3), 9);
        referee.saw(1, new Fact.Answered(3, 1), new int[] {0, 11, 10, 0, 0, 0});
        assertBroken("ReadQuorum");
    }

    @Test
    void aFalseAcknowledgementComesBeforeLaterFactsOfItsStep() {
        aLeaderAndOneFollowerCommit();
        sends(3, 1, new Ack(1, 1));
        saw(3, new Fact.Applied(1, "c2"));
        assertBroken("AckInLog", "AppliesCommitted", "Agreement");
    }

    @Test
    void aWriteIsLostEvenIfTheLeaderHasRestarted() {
        n1LeadsWith(A);
        n2Overwrites();
        referee.expect(new Event(Verb.RESTART, 2, 0), 2);
        saw(1, new Fact.Succeeded(1, "c1"));
        assertBroken("SuccessAfterCommit", "Durability");
    }

    @Test
    void aWriteIsNotLostIfARestartedLeaderWillApplyIt() {
        beginWith(Design.OTHER_QUORUMS);
        n1LeadsWith(A);
        saw(1, new Fact.Applied(1, "c2"));
        referee.expect(new Event(Verb.RESTART, 1, 0), 2);
        saw(2, new Fact.Applied(1, "c1"));
        saw(2, new Fact.Succeeded(1, "c1"));
        assertBroken("Agreement");
    }

    @Test
    void aSuccessForAnotherCommandIsALostWrite() {
        n1LeadsWith(A);
        n2Overwrites();
        saw(2, new Fact.Succeeded(1, "c2"));
        assertBroken();
        saw(1, new Fact.Succeeded(1, "c1"));
        assertBroken("SuccessAfterCommit", "Durability");
    }

    @Test
    void aDeposedLeaderThatAppliesAndTellsLosesAWrite() {
        beginWith(Design.OTHER_QUORUMS);
        n1LeadsWith(A);
        n2Overwrites();
        saw(2, new Fact.Succeeded(1, "c2"));
        saw(1, new Fact.Applied(1, "c1"));
        saw(1, new Fact.Succeeded(1, "c1"));
        assertBroken("Durability");
    }

    @Test
    void aWriteIsAlsoLostWhereTheLeaderHasANoOp() {
        beginWith(Design.OTHER_QUORUMS);
        n1LeadsWith(A);
        sends(2, 3, new Heartbeat(2, 0));
        saw(2, new Fact.Applied(2, "c2"));
        saw(1, new Fact.Applied(1, "c1"));
        saw(1, new Fact.Succeeded(1, "c1"));
        assertBroken("Durability");
    }

    @Test
    void aWriteThatOnlyAFollowerLacksIsNotLost() {
        n1LeadsWith(A);
        n2Overwrites();
        saw(2, new Fact.Succeeded(1, "c2"));
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken("AppliesCommitted", "Agreement");
    }

    @Test
    void aReadSeesASuccessThatNobodyHasApplied() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        saw(1, new Fact.Succeeded(1, "c1"));
        referee.expect(new Event(Verb.LEASE_READ, 1, 3), 9);
        saw(1, new Fact.Answered(3, 0));
        assertBroken("FreshReads");
    }

    @ParameterizedTest
    @CsvSource({"0", "1"})
    void aRefusedCommandIsNeverApplied(int first) {
        List<Fact> facts = List.of(new Fact.Refused("c1"), new Fact.Applied(1, "c1"));
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        saw(1, facts.get(first));
        assertBroken();
        saw(1, facts.get(1 - first));
        assertBroken("FinalRefusals");
    }

    @Test
    void aFalseAcknowledgementIsToBlameAndNotTheDiskOrTheNextElection() {
        n1LeadsWith(A);
        sends(2, 1, new Ack(1, 1));
        referee.stepEnded(2);
        saw(1, new Fact.Applied(1, "c1"));
        saw(1, new Fact.Succeeded(1, "c1"));
        n2Overwrites();
        assertBroken("AckInLog", "Durability");
    }

    @Test
    void anAcknowledgementJustBeforeItsWriteIsAMatterOfTheDisk() {
        n1LeadsWith(A);
        sends(2, 1, new Ack(1, 1));
        stores(2, new StoreLog(1, List.of(A)));
        referee.stepEnded(2);
        assertBroken("AckOnDisk");
    }

    @Test
    void aSecondVoteIsNotBlamedOnTheDisk() {
        n1LeadsWith();
        asks(3, 1, 0, 0);
        votes(2, 3, 1);
        assertBroken("OneVote");
    }

    @Test
    void aLaterBreachIsMarked() {
        n1LeadsWith();
        stores(2, new StoreTerm(1, 0));
        asks(3, 1, 0, 0);
        votes(2, 3, 1);
        assertBroken("VoteOnDisk", "OneVote");
        assertTrue(referee.noted().get(1).what().endsWith("(perhaps a consequence of VoteOnDisk)"));
    }

    @ParameterizedTest
    @CsvSource({"3, ''", "2, OwnTerm"})
    void anOlderEntryIsCommittedIfAllHaveIt(int copies, String broken) {
        n1LeadsWith(A);
        asks(1, 2, 1, 1);
        votes(2, 1, 2);
        sends(1, 2, new Heartbeat(2, 0));
        for (int node = 2; node <= copies; node++) {
            acknowledges(node, 2, A);
        }
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken(broken.isEmpty() ? new String[0] : new String[] {broken});
    }

    @Test
    void aSingleChangeMustWaitForTheLeadersFirstCommit() {
        n1LeadsWith(Entry.config(1, List.of(1, 2)));
        assertBroken("Established");
    }

    @Test
    void aJointChangeNeedNotWait() {
        n1LeadsWith(new Entry(1, "", List.of(1, 2), List.of(1, 2, 3)));
        assertBroken();
        assertTrue(referee.isOutsideTheRules());
    }

    @Test
    void appliedConfigurationsAreJudgedByHarmFromTheFirstChangeOn() {
        beginWith(Design.APPLIED_CONFIGURATIONS);
        Entry change = Entry.config(1, List.of(1, 2, 3, 5));
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        saw(1, new Fact.Applied(1, "c1"));
        assertFalse(referee.isOutsideTheRules());
        stores(1, new StoreLog(2, List.of(change)));
        acknowledges(2, 1, A, change);
        sends(1, 2, new Heartbeat(1, 2));
        assertEquals(change.voters(), referee.monitor().config().voters());
        n2Overwrites();
        assertBroken("Agreement");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "1, true"})
    void firstEntriesNeedNoLeaderIfTheyAreDeclared(int term, boolean isSnapshot) {
        Write first = isSnapshot
                ? new StoreSnapshot(1, term)
                : new StoreLog(1, List.of(Entry.config(term, List.of(1, 2, 3))));
        referee.expect(new Event(Verb.START, 1, 0), 1);
        assertThrows(IllegalArgumentException.class, () -> stores(1, first));
        beginWith(Design.FIRST_ENTRIES);
        referee.expect(new Event(Verb.START, 1, 0), 1);
        stores(1, first);
        referee.expect(new Event(Verb.TICK, 1, 0), 2);
        asks(1, 2, 1, term);
        votes(2, 1, 2);
        Write second = new StoreLog(2, List.of(Entry.of(2, "c1")));
        stores(1, second);
        stores(2, first);
        stores(2, second);
        sends(2, 1, new Ack(2, 2));
        referee.stepEnded(2);
        saw(1, new Fact.Applied(2, "c1"));
        assertBroken();
    }

    @Test
    void firstEntriesAreNoPendingChange() {
        beginWith(Design.FIRST_ENTRIES);
        referee.expect(new Event(Verb.START, 1, 0), 1);
        stores(1, new StoreLog(1, List.of(Entry.config(1, List.of(1, 2)), Entry.config(1, List.of(1, 2, 3)))));
        referee.expect(new Event(Verb.TICK, 1, 0), 2);
        asks(1, 2, 2, 1);
        votes(2, 1, 2);
        stores(1, new StoreLog(3, List.of(new Entry(2, "", List.of(1, 2), List.of(1, 2, 3)))));
        assertBroken();
    }

    @Test
    void aNodeWithoutADiskMustStillKeepItsEntries() {
        beginWith(Design.NO_DISK);
        sends(1, 2, new RequestVote(1, 0, 0));
        sends(2, 1, new Vote(1));
        stores(1, new BufferLog(1, List.of(A)));
        stores(2, new BufferLog(1, List.of(A)));
        sends(2, 1, new Ack(1, 1));
        saw(1, new Fact.Applied(1, "c1"));
        assertBroken();
        stores(2, new BufferLog(1, List.of()));
        assertBroken("KeepsEntries");
    }

    @Test
    void aPromiseClosesEarlierTerms() {
        n1LeadsWith(A);
        stores(2, new StoreTerm(2, 0));
        sends(2, 3, new Promise(2));
        acknowledges(2, 1, A);
        assertBroken("NoLaterVote");
    }

    @Test
    void aVoteForAShorterLogIsAllowedUntilTheEntryIsAcknowledged() {
        n1LeadsWith(A);
        stores(2, new StoreLog(1, List.of(A)));
        asks(3, 2, 0, 0);
        votes(2, 3, 2);
        assertBroken();
        votes(1, 3, 2);
        assertBroken("UpToDate");
    }

    @Test
    void aVoteMustBeOnDiskFirst() {
        asks(1, 1, 0, 0);
        sends(2, 1, new Vote(1));
        assertBroken("VoteOnDisk");
    }

    @Test
    void aVoteMustStayOnDisk() {
        n1LeadsWith();
        stores(2, new StoreTerm(1, 0));
        assertBroken("VoteOnDisk");
    }

    @Test
    void anAcknowledgedEntryMustBeFlushed() {
        n1LeadsWith(A);
        stores(2, new BufferLog(1, List.of(A)));
        sends(2, 1, new Ack(1, 1));
        assertBroken("AckOnDisk");
    }

    @Test
    void anAcknowledgedEntryMayGoOnlyIfALaterLeaderLacksIt() {
        n1LeadsWith(A);
        asks(3, 2, 0, 0);
        votes(2, 3, 2);
        sends(3, 1, new Heartbeat(2, 0));
        stores(1, new StoreLog(1, List.of()));
        assertBroken();
        stores(3, new StoreLog(1, List.of(Entry.noOp(2))));
        stores(3, new StoreLog(1, List.of()));
        assertBroken("KeepsEntries");
    }

    @Test
    void aRestartLosesWhatWasNotFlushed() {
        n1LeadsWith(A);
        stores(2, new BufferLog(1, List.of(A)));
        referee.expect(new Event(Verb.RESTART, 2, 0), 2);
        stores(2, new Flush(1));
        sends(2, 1, new Ack(1, 1));
        referee.stepEnded(2);
        assertBroken("AckInLog");
    }

    @Test
    void aSnapshotReplacesEntriesOnlyIfTheyAreCommitted() {
        stores(3, new StoreTerm(1, 0));
        n1LeadsWith(A, B);
        acknowledges(2, 1, A);
        stores(3, new StoreSnapshot(1, 1));
        sends(3, 1, new Ack(1, 1));
        assertBroken();
        stores(1, new StoreSnapshot(2, 1));
        assertBroken("Replicated");
    }

    @Test
    void aFollowerStoresOnlyWhatALeaderHasMade() {
        n1LeadsWith(A, B);
        stores(3, new StoreLog(1, List.of(B)));
        assertBroken("LogMatching");
    }

    @Test
    void aLeaderDoesNotRewriteItsLog() {
        n1LeadsWith(A);
        sends(1, 2, new AppendEntries(1, 0, 0, List.of(B), 0));
        assertBroken("LeadsOnce");
    }

    @Test
    void aJointConfigurationMayReplaceSeveralVoters() {
        Entry joint = new Entry(1, "", List.of(1, 4, 5), List.of(1, 2, 3));
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        stores(1, new StoreLog(2, List.of(joint)));
        acknowledges(2, 1, A, joint);
        acknowledges(4, 1, A, joint);
        stores(1, new StoreLog(3, List.of(Entry.config(1, List.of(1, 4, 5)))));
        assertBroken();
    }

    @Test
    void aSingleConfigurationMayNot() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        stores(1, new StoreLog(2, List.of(Entry.config(1, List.of(1, 4, 5)))));
        assertBroken("SmallChange");
    }

    @Test
    void aSkippedCommandBreaksARuleAndIsHarm() {
        n1LeadsWith(A, B);
        acknowledges(2, 1, A, B);
        saw(1, new Fact.Applied(1, "c1"));
        saw(2, new Fact.Applied(2, "c2"));
        assertBroken("AppliesCommitted", "Agreement");
    }

    @Test
    void aStateThatSurvivesARestartShowsNoSnapshot() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        saw(2, new Fact.Restored(1));
        assertEquals(0, referee.uses(Traits.Feature.SNAPSHOTS));
        stores(2, new StoreSnapshot(1, 1));
        assertEquals(1, referee.uses(Traits.Feature.SNAPSHOTS));
    }

    @Test
    void aRestoredStateMaySkipCommandsButNotRepeatThem() {
        n1LeadsWith(A, B);
        acknowledges(2, 1, A, B);
        saw(1, new Fact.Applied(1, "c1"));
        saw(2, new Fact.Restored(1));
        saw(2, new Fact.Applied(2, "c2"));
        assertBroken();
        saw(2, new Fact.Applied(2, "c2"));
        assertBroken("AppliesCommitted", "Agreement");
    }

    @ParameterizedTest
    @CsvSource({"9, ''", "8, ReadQuorum"})
    void aReadNeedsNewsFromAfterItsBeginning(int heardOfStep, String broken) {
        referee.expect(new Event(Verb.READ, 1, 3), 9);
        referee.saw(1, new Fact.Answered(3, 0), new int[] {0, 10, heardOfStep, 0, 10, 10});
        assertBroken(broken.isEmpty() ? new String[0] : new String[] {broken});
    }

    @ParameterizedTest
    @CsvSource({"-1", "1"})
    void aReadOfAStateThatNobodyHasMakesNoSense(int index) {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        referee.expect(new Event(Verb.LEASE_READ, 1, 3), 9);
        assertThrows(IllegalArgumentException.class, () -> saw(1, new Fact.Answered(3, index)));
        assertBroken();
    }

    @ParameterizedTest
    @CsvSource({"-1", "0", "6", "9"})
    void aVoterThatIsNoNodeMakesNoSense(int voter) {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        assertThrows(
                IllegalArgumentException.class,
                () -> stores(1, new StoreLog(2, List.of(Entry.config(1, List.of(1, 2, 3, voter))))));
        assertBroken();
    }

    @Test
    void aLogThatEndsBeforeItsBeginningMakesNoSense() {
        assertThrows(IllegalArgumentException.class, () -> asks(1, 1, -1, 0));
    }

    @Test
    void aLeaseReadNeedsNoQuorumButMustBeFresh() {
        n1LeadsWith(A);
        acknowledges(2, 1, A);
        referee.expect(new Event(Verb.LEASE_READ, 3, 3), 8);
        saw(1, new Fact.Applied(1, "c1"));
        // No client knows of the command, until r6 shows it.
        referee.expect(new Event(Verb.LEASE_READ, 3, 5), 9);
        saw(3, new Fact.Answered(5, 0));
        referee.expect(new Event(Verb.LEASE_READ, 1, 6), 9);
        saw(1, new Fact.Answered(6, 1));
        referee.expect(new Event(Verb.LEASE_READ, 3, 4), 9);
        saw(3, new Fact.Answered(3, 0));
        assertBroken();
        saw(3, new Fact.Answered(4, 0));
        assertBroken("FreshReads");
    }
}
