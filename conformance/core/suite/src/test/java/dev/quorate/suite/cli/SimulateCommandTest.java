package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and exit status of {@code quorate simulate}. */
class SimulateCommandTest {
    @TempDir
    private Path folder;

    @Tag("long")
    @Test
    void theSameSeedGivesTheSameValidLog() throws IOException {
        Path one = folder.resolve("one.ndjson");
        Path other = folder.resolve("other.ndjson");
        assertEnds(0, run("simulate", "raft", "--seed", "3", "--steps", "5000", "--log", one.toString()), "runs");
        assertEnds(0, run("simulate", "raft", "--seed", "3", "--steps", "5000", "--log", other.toString()), "runs");
        assertEquals(-1, Files.mismatch(one, other), "byte for byte");
        assertEnds(0, validate(one), "conform: 1 log");
    }

    @Tag("full")
    @Test
    void aLogWithCompactionsAndReadsIsValidAndHasShortLines() throws IOException {
        Path log = folder.resolve("log.ndjson");
        assertEnds(
                0,
                run(
                        "simulate",
                        "zab-complete",
                        "--seed",
                        "3",
                        "--steps",
                        "3000",
                        "--reads",
                        "quorum",
                        "--log",
                        log.toString()),
                "runs");
        List<String> lines = Files.readAllLines(log);
        assertTrue(lines.stream().anyMatch(line -> line.contains("\"type\":\"Compact\"")), "a server compacts");
        assertTrue(lines.stream().anyMatch(line -> line.contains("\"confirmed\":")), "a read is confirmed");
        String last = lines.stream()
                .filter(line -> line.contains("\"type\":\"ClientRequest\""))
                .reduce((one, other) -> other)
                .orElseThrow();
        assertTrue(last.contains("\"history\":{\"#changes\":{\"transactions\":{\"#keep\":"), last);
        assertTrue(last.length() < 1000, last);
        assertEnds(0, run("conform", "zab-complete", log.toString()), "conform: 1 log");
    }

    @Tag("long")
    @Test
    void aChangedFieldInALogIsFound() throws IOException {
        Path log = folder.resolve("log.ndjson");
        assertEnds(0, run("simulate", "raft", "--seed", "4", "--steps", "5000", "--log", log.toString()), "runs");
        List<String> lines = new ArrayList<>(Files.readAllLines(log));
        int broken = 2000;
        while (!lines.get(broken).contains("\"success\":true")) {
            broken++;
        }
        lines.set(broken, lines.get(broken).replaceFirst("\"success\":true", "\"success\":false"));
        Files.write(log, lines);
        Run run = validate(log);
        assertEnds(1, run, "log.ndjson:" + (broken + 1));
        assertTrue(run.text().contains("success"), run::text);
    }

    @Tag("long")
    @Test
    void localReadsAreSequentiallyConsistentButNotLinearizable() {
        assertEnds(0, simulateReads("raft", "local", "--steps", "50000"), "sequentially consistent: ok");
        assertEnds(
                1, simulateReads("raft", "local", "--steps", "50000", "--consistency", "linearizable"), "fits nowhere");
        assertEnds(
                0, simulateReads("multi-paxos-complete", "local", "--steps", "50000"), "sequentially consistent: ok");
    }

    @Test
    void aRegisterHasNoVersionsToCheckItsOrderBy() {
        assertEnds(2, run("simulate", "abd", "--consistency", "sequential"), "abd has none");
    }

    @Tag("full")
    @Test
    void readsFromAnyNodeAreNotSequentiallyConsistent() {
        assertEnds(0, simulateReads("raft", "any", "--steps", "50000"), "client requests: ok");
        assertEnds(
                1,
                simulateReads("raft", "any", "--steps", "50000", "--consistency", "sequential"),
                "not sequentially consistent");
    }

    @Tag("full")
    @Test
    void readsAfterASyncAreNotLinearizable() {
        // Few requests arrive. So a leader that is cut off may not notice, and still answers a sync.
        String[] idle = {
            "simulate",
            "zab-complete",
            "--seed",
            "1",
            "--reads",
            "sync",
            "--steps",
            "100000",
            "--nodes",
            "3",
            "--profile",
            "partitions",
            "--set",
            "clients=5",
            "--set",
            "think=1000",
            "--set",
            "skew=2"
        };
        assertEnds(0, run(idle), "sequentially consistent: ok");
        assertEnds(1, run(concat(idle, "--consistency", "linearizable")), "fits nowhere");
        assertEnds(2, simulateReads("raft", "sync"), "this protocol has none");
    }

    @Tag("long")
    @Test
    void quorumReadsAreLinearizable() {
        assertEnds(0, simulateReads("zab-complete", "quorum", "--steps", "50000"), "linearizable: ok");
    }

    @Tag("full")
    @Test
    void readsBehindAWriteAreLinearizable() {
        assertEnds(0, simulateReads("zab-complete", "behind-write", "--steps", "50000"), "linearizable: ok");
    }

    private static Run simulateReads(String spec, String how, String... more) {
        return run(concat(new String[] {"simulate", spec, "--seed", "5", "--reads", how}, more));
    }

    private static String[] concat(String[] some, String... more) {
        return Stream.of(some, more).flatMap(Stream::of).toArray(String[]::new);
    }

    @Test
    void theHistoryOfTheClientsCanBeChecked() {
        Path history = folder.resolve("history.json");
        assertEnds(
                0, run("simulate", "raft", "--seed", "6", "--steps", "20000", "--history", history.toString()), "ok");
        assertEnds(0, run("history", "--model", "key-value", history.toString()), "1 linearizable");
    }

    @Test
    void badInputIsReportedInOneMessage() {
        assertEnds(2, run("simulate", "craft"), "no Java code is bound to the spec \"craft\"");
        assertEnds(2, run("simulate", "raft", "--profile", "mayhem"), "there is no fault profile \"mayhem\"");
        assertEnds(2, run("simulate", "raft", "--set", "loss=2"), "expected a number from 0");
        assertEnds(2, run("simulate", "raft", "--set", "duplication=1"), "expected a number from 0.0 to 0.9");
        assertEnds(2, run("simulate", "raft", "--set", "lost=0.1"), "there is no setting \"lost\"");
        assertEnds(2, run("simulate", "raft", "--set", "loss"), "expected NAME=NUMBER");
        assertEnds(2, run("simulate", "raft", "--reads", "tea"), "expected log, quorum, lease, behind-write");
        assertEnds(2, run("simulate", "raft", "--nodes", "0"), "expected 1 to 30");
        assertEnds(2, run("simulate", "raft", "--steps", "-1"), "expected a whole number above 0");
        assertEnds(
                2, run("simulate", "raft", "--log", folder.resolve("none/log").toString()), "there is no such folder");
    }

    private static Run validate(Path log) {
        return run("conform", "raft", log.toString());
    }

    private static void assertEnds(int status, Run run, String message) {
        run.assertEnds(status, message);
    }

    private static Run run(String... arguments) {
        return Run.of(arguments);
    }

    @Tag("long")
    @Test
    void aWalkSaysWhetherTlcHasConfirmedIt() {
        assertEnds(
                0,
                run("simulate", "raft-complete", "--walk", "--seed", "1", "--run", "2", "--run-steps", "50"),
                "the spec allows the beginning of 1: ok");
        assertEnds(0, run("simulate", "raft", "--walk", "--seed", "1", "--steps", "1"), "only in Java");
    }

    @Test
    void aWalkRefusesWhatItCannotDo() {
        assertEnds(2, run("simulate", "abd", "--walk"), "abd has no free walks");
        assertEnds(
                0, run("simulate", "raft", "--walk", "--steps", "10", "--profile", "calm"), "--profile has no effect");
    }
}
