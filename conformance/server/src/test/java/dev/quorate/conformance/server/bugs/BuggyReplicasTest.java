package dev.quorate.conformance.server.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.cli.FailureReportsTest;
import dev.quorate.suite.cli.Run;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The simulation of whole servers explains a bug. {@code PlantedBugsTest} plants them all. */
class BuggyReplicasTest {

    @Tag("long")
    @Test
    void aWrongReadIsExplained(@TempDir Path folder) {
        String history = folder.resolve("history.jsonl").toString();
        Run run = FailureReportsTest.run(
                BugCatalog.find("server/stale-reader").orElseThrow().plant(),
                "simulate",
                "raft",
                "--replicas",
                "--seed",
                "1",
                "--steps",
                "200",
                "--profile",
                "calm",
                "--set",
                "zookeeper=0",
                "--history",
                history);
        for (String line : List.of(
                "violated  the history of key .* is not linearizable",
                "event     .* get .* -> .* fits nowhere",
                "          then .* replaced it.*",
                "repeat    quorate simulate raft --replicas .* --run 1 --set zookeeper=0.0",
                "trace     quorate history .*history.jsonl")) {
            assertTrue(run.text().lines().anyMatch(each -> each.matches("    " + line)), line + " in\n" + run.text());
        }
        assertEquals(1, run.status());
        Run.of("history", history).assertEnds(1, "fits nowhere");
    }

    @Tag("full")
    @Test
    void theStoryOfABugShowsTheFailure() {
        Run run = Run.of("bugs", "server/stale-reader");
        run.assertEnds(0, "fits nowhere");
        assertTrue(run.text().lines().count() <= 25, run::text);
    }

    @Tag("long")
    @Test
    void theMatrixHasTheLayersOfTheServer() {
        Run.of("bugs", "raft/forgotten-vote", "--matrix")
                .assertEnds(0, "It checks what surrounds the protocol", "It tries orders of threads");
    }
}
