package dev.quorate.torture.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.BugFinding;
import dev.quorate.suite.bugs.Findings;
import dev.quorate.suite.bugs.KnownBug;
import dev.quorate.suite.bugs.Layer;
import dev.quorate.suite.cli.FailureReportsTest;
import dev.quorate.suite.cli.Run;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants each bug of the server. The layers that have found it before must still do so, and find nothing in the correct code. */
class BuggyReplicasTest {
    private static final Findings RECORDED = Findings.recorded();

    static Stream<Arguments> findings() {
        return BugCatalog.all().stream()
                .filter(bug -> bug.name().startsWith("server/"))
                .flatMap(bug -> Stream.of(Layer.REPLICAS, Layer.RACES)
                        .flatMap(layer -> RECORDED.of(bug, layer).stream())
                        .map(finding -> Arguments.of(bug, finding)));
    }

    @Test
    void theCorrectCodeHasNoViolation() {
        assertEquals(0, BuggyReplicas.find("raft", 1, 10).length, "a violation");
    }

    @ParameterizedTest
    @MethodSource("findings")
    @Tag("long")
    void isFoundByTheSameProperty(KnownBug bug, BugFinding known) {
        assertEquals(
                Optional.of(known.what()),
                new BuggyReplicas().confirm(bug, known).map(BugFinding::what));
    }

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
                "--history",
                history);
        for (String line : List.of(
                "violated  the history of key .* is not linearizable",
                "event     .* get .* -> .* fits nowhere",
                "          then .* replaced it.*",
                "repeat    quorate simulate raft --replicas .* --run 1",
                "trace     quorate history .*history.jsonl")) {
            assertTrue(run.text().lines().anyMatch(each -> each.matches("    " + line)), line + " in\n" + run.text());
        }
        assertEquals(1, run.status());
        Run.of("history", history).assertEnds(1, "fits nowhere");
    }

    @Test
    void theStoryOfABugShowsTheFailure() {
        Run run = Run.of("bugs", "server/stale-reader");
        run.assertEnds(0, "fits nowhere");
        assertTrue(run.text().lines().count() <= 25, run::text);
    }
}
