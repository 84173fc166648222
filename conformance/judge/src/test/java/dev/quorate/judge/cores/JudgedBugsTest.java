package dev.quorate.judge.cores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.bugs.BugSource;
import dev.quorate.suite.bugs.KnownBug;
import dev.quorate.suite.bugs.PlantedBugsTest;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats what the judge has found in our cores. */
class JudgedBugsTest extends PlantedBugsTest {
    @Override
    protected BugSource source() {
        return new JudgedBugs();
    }

    /** The judge allows every safe design. So it must find each bug that is not excused here. */
    @Test
    void theJudgeFindsTheBugsOfRaft() {
        Set<String> excused = Set.of(
                // These cost time, memory or availability. They break no rule of safety.
                "raft/ignored-term",
                "raft/leader-stands",
                "raft-complete/commands-during-transfer",
                "raft-complete/disloyal-pre-vote",
                "raft-complete/learner-ahead",
                "raft-complete/no-flow-control",
                "raft-complete/removed-leader",
                "raft-complete/slow-backtracking",
                "raft-complete/standing-learner",
                // A miss: this one does return stale reads. Only a free walk finds them.
                "raft-complete/abort-restores-lease",
                // No harm is known: the quorum that commits a change has heard from the leader later than the old one.
                "raft-complete/lease-outlives-membership");
        assertEquals(
                excused,
                BUGS.stream()
                        .filter(bug -> bug.family().spec().startsWith("raft"))
                        .filter(bug -> RECORDED.of(bug, new JudgeLayer()).isEmpty())
                        .map(KnownBug::name)
                        .collect(Collectors.toSet()),
                "run `quorate bugs NAME --record judge`");
    }

    @Tag("long")
    @Test
    void theJudgeLooksOnlyAtRaftAndNamesTheBrokenRule() {
        Map<String, KnownBug> bugs = BUGS.stream().collect(Collectors.toMap(KnownBug::name, bug -> bug));
        JudgeLayer judge = new JudgeLayer();
        assertFalse(judge.applies(bugs.get("abd/blind-write")));
        KnownBug bug = bugs.get("raft/any-log-wins");
        assertTrue(judge.applies(bug));
        assertEquals("UpToDate", judge.find(bug).orElseThrow().what());
    }
}
