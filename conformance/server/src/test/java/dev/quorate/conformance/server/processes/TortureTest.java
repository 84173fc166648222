package dev.quorate.conformance.server.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.processes.Torture.Counts;
import dev.quorate.conformance.server.processes.Torture.Options;
import dev.quorate.conformance.server.processes.Torture.Result;
import dev.quorate.histories.Verdict;
import dev.quorate.suite.bugs.BugCatalog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters of processes, killed and cut off for a few seconds; a minute of it is the command's: {@code quorate torture}. */
@Tag("long")
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class TortureTest {
    private static final int SECONDS = 12;
    private static final int SECONDS_WITH_FAULT = 10;
    private static final int RUNS_WITH_FAULT = 4;
    private static final int KILLS = 3;
    private static final int ANSWERS = 50;
    private static final int ANSWERS_WITH_FAULT = 300;
    private static final int RATE = 120;

    /** A failure names the logs in it. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final List<String> told = new ArrayList<>();

    private Result torture(
            String protocol, int seconds, Predicate<Counts> enough, long seed, long stateBytes, String classPath)
            throws IOException {
        return Torture.run(
                new Options(
                        protocol,
                        3,
                        seconds,
                        enough,
                        seed,
                        8,
                        RATE,
                        stateBytes,
                        Files.createDirectory(folder.resolve("run-" + seed)),
                        classPath,
                        Repository.CATALOG.library(),
                        TlcOptions.DEFAULT),
                told::add);
    }

    private static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    @Test
    void aClusterKeepsWhatItPromisesThoughItsServersAreKilledStoppedAndCutOff() throws IOException {
        aClusterKeepsWhatItPromisesThoughItsServersAreKilledStoppedAndCutOff("raft");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"multi-paxos", "zab"})
    void aClusterKeepsWhatItPromisesThoughItsServersAreKilledStoppedAndCutOff(String protocol) throws IOException {
        Result result = torture(
                protocol,
                SECONDS,
                counts -> counts.kills() >= KILLS && counts.answered() > ANSWERS && hasNewServer(counts),
                1,
                0,
                classPath());
        String story = checkedStory(result);
        assertEquals(protocol.equals("zab") ? 2 : 1, result.validations().size(), story);
        assertTrue(
                result.validations().values().stream().allMatch(one -> one.status() == Status.OK && one.lines() > 50),
                story);
        assertTrue(result.counts().kills() >= KILLS && result.counts().answered() > ANSWERS, story);
        assertTrue(hasNewServer(result.counts()), story);
        assertTrue(
                ProcessHandle.current()
                        .descendants()
                        .noneMatch(process ->
                                process.info().commandLine().orElse("").contains(folder.toString())),
                "a process is left");
    }

    private static boolean hasNewServer(Counts counts) {
        return counts.lostDisks() + counts.removals() >= 1;
    }

    private String checkedStory(Result result) {
        String story = String.join("\n", told) + "\n" + findings(result);
        assertEquals(List.of(), result.problems(), story);
        assertEquals(Verdict.YES, result.history().verdict(), story);
        return story;
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aClusterKeepsALargeStateThoughItsDisksAreEmptiedOneAfterTheOther(String protocol) throws IOException {
        Predicate<Counts> enough =
                counts -> counts.fullDisks() >= 1 && counts.answered() > ANSWERS && hasNewServer(counts);
        Result result = torture(protocol, 2 * SECONDS, enough, 1, 50 << 20, classPath());
        String story = checkedStory(result);
        assertTrue(enough.test(result.counts()), story);
    }

    @Tag("full")
    @Test
    void aLogThatIsNotSavedIsFound() throws IOException {
        assertFound("unsaved-log");
    }

    @Tag("full")
    @Test
    void aVoteThatIsNotSavedIsFound() throws IOException {
        assertFound("unsaved-vote");
    }

    /** For faults that show within seconds. Those that need a rare order of events are in PlantedBugsTest. */
    private void assertFound(String fault) throws IOException {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        BugCatalog.find("server/" + fault).orElseThrow().plant().writeTo(classes);
        boolean found = false;
        // Processes are not the seed's alone: what one run does not show, another does.
        for (int seed = 3; seed < 3 + RUNS_WITH_FAULT && !found; seed++) {
            found = isFound(torture(
                    "raft",
                    SECONDS_WITH_FAULT,
                    counts -> counts.answered() > ANSWERS_WITH_FAULT,
                    seed,
                    0,
                    classes + File.pathSeparator + classPath()));
        }
        assertTrue(found, () -> fault + " is not found:\n" + String.join("\n", told));
    }

    private static boolean isFound(Result result) {
        return result.history().verdict() == Verdict.NO
                || result.validations().values().stream().anyMatch(one -> one.status() == Status.FAILED);
    }

    @Tag("full")
    @Test
    void aServerThatEndsByItselfIsToldOf() throws IOException {
        Result result = torture(
                "raft", 1, counts -> true, 1, 0, folder.resolve("nothing").toString());
        assertTrue(
                result.problems().stream().anyMatch(problem -> problem.contains("exited with status 1")),
                () -> result.problems().toString());
    }

    @Tag("full")
    @Test
    void writingALargeStateEndsIfNoServerAnswers() throws IOException {
        LocalServer absent = LocalServer.onFreePorts(1, folder).get(0);
        try (BulkData bulkData = new BulkData(List.of(absent.endpoint()), 1)) {
            assertFalse(bulkData.fill(Duration.ZERO));
        }
    }

    private static String findings(Result result) {
        StringBuilder findings = new StringBuilder();
        result.problems().forEach(problem -> findings.append(problem).append('\n'));
        result.history().objects().stream()
                .flatMap(object -> object.finding().stream())
                .forEach(finding -> findings.append(finding.story()).append('\n'));
        result.validations()
                .forEach((spec, one) ->
                        findings.append(spec).append(": ").append(one.story()).append('\n'));
        return findings.toString();
    }
}
