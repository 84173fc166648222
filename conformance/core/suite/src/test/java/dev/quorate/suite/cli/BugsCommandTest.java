package dev.quorate.suite.cli;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BugsCommandTest {
    @Test
    void theListNamesTheLayersAndTheReports() {
        Run.of("bugs", "raft")
                .assertEnds(
                        0, "raft/forgotten-vote  (found by model check, replay", "github.com/", "mistakes, reported");
    }

    @Test
    void theMatrixTellsFindsFromMisses() {
        Run run = Run.of("bugs", "basic-paxos/stale-promise", "--matrix");
        new Run(run.status(), run.text().replaceAll(" +", " "))
                .assertEnds(
                        0,
                        "basic-paxos/stale-promise - - - x - x\n",
                        "finds 0 0 0 0 1 0 1\n",
                        "is the only one to find 0 0 0 0 0 0 0\n",
                        "replay is never the only one.");
    }

    @Test
    void anUnknownLayerIsRefusedByItsPlainName() {
        Run.of("bugs", "raft", "--record", "MODEL_CHEK").assertEnds(2, "layer model chek: expected one of model check");
    }

    @Tag("long")
    @Test
    void aStoryShowsTheSpecTheCodeTheBugAndTheWayThere() {
        Run.of("bugs", "basic-paxos/forgotten-promise")
                .assertEnds(
                        0,
                        "the spec",
                        "the code",
                        "the bug",
                        "Found by conform basic-paxos/one-acceptor",
                        "differs",
                        "The shortest way there");
    }
}
