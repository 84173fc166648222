package dev.quorate.suite.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.harness.trace.Narrative;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the text that {@code quorate show --steps} prints for a trace. */
class NarrativeTest {
    @Test
    void eachStepShowsChangesAndMessages() {
        List<String> lines = narrative("fast-leader-election/half-quorum");
        assertEquals(
                List.of(
                        "fast-leader-election/half-quorum: Planted fault: half of the servers form a quorum, so a"
                                + " server elects itself.",
                        "0  the initial state",
                        "     allLeaders = {}"),
                lines.subList(0, 3));
        assertEquals(
                """
                1  n1: LookForLeader epoch 1 zxid [counter 1, epoch 1]
                     epoch = 1
                     round = 1
                     vote = [epoch 1, leader n1, zxid [counter 1, epoch 1]]
                     zxid = [counter 1, epoch 1]
                     sends Notification to n2: round 1, state Looking, vote [epoch 1, leader n1, zxid [counter 1, epoch 1]]
                     (new in allVotes: [round 1, server n1, vote [epoch 1, leader n1, zxid [counter 1, epoch 1]]])
                   the code without the fault does not do this:
                2  n1: Decide
                     state = Leading
                     (new in allLeaders: [round 1, server n1, vote [epoch 1, leader n1, zxid [counter 1, epoch 1]]])""".lines().toList(),
                lines.stream().dropWhile(line -> !line.startsWith("1")).toList());
    }

    @Test
    void anEndlessTraceSaysWhereItsLoopStarts() {
        List<String> lines = narrative("raft/endless-split-vote");
        assertEquals("and so on for ever, from after step 2", lines.getLast());
    }

    @Test
    void messagesOnChannelsAreShownOnce() {
        List<String> lines = narrative("zab-complete/sync-asks-no-quorum");
        assertTrue(
                lines.contains("19  n3 receives Propose from n2: transaction [command a, zxid [counter 1, epoch 2]]"));
        assertTrue(lines.contains("      sends Ack to n2: zxid [counter 1, epoch 2]"));
        assertEquals(
                1,
                lines.stream().filter(line -> line.contains("sends Propose")).count(),
                "a message that stays in a channel is shown once");
        assertTrue(lines.contains("23  Sync client c2 server n1"), "a step of a client is shown, too");
    }

    @Test
    void eachReadSaysWhatItReturns() {
        assertEquals(
                List.of("the read at n1 returns c1", "the read at n2 returns no value", "the read at n3 returns c1"),
                narrative("majority-register/new-old-new").stream()
                        .map(String::strip)
                        .filter(line -> line.startsWith("the read"))
                        .toList());
    }

    @Test
    void aViolationSaysWhatIsLost() {
        assertTrue(narrative("raft/figure-8")
                .contains("n1 committed a of term 1 at index 1. Now n1 has a of term 2 there."));
        assertTrue(narrative("primary-backup/lost-write")
                .contains("n1 committed a at index 1. Now n2 has nothing there."));
    }

    private static List<String> narrative(String name) {
        return Narrative.of(name, Itf.read(Repository.ROOT.resolve("traces").resolve(name + ".itf.json")));
    }
}
