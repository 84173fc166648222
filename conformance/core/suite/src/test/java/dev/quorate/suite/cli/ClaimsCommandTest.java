package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and exit status of {@code quorate claims} and {@code quorate show --delays}. */
class ClaimsCommandTest {
    private static final String TRACES = Repository.ROOT.resolve("traces").toString();

    @TempDir
    private Path folder;

    @BeforeEach
    void linkASpec() throws IOException {
        Path specs = Files.createDirectory(folder.resolve("specs"));
        Files.createSymbolicLink(
                specs.resolve("abstract"),
                Repository.ROOT.resolve("specs/abstract").toAbsolutePath());
    }

    @Test
    void aCorrectClaimPasses() throws IOException {
        Path report = folder.resolve("report.json");
        Run run = claims(claim("check consensus/small", "verified", ""), "--json", report.toString());
        assertEnds(0, run, "claims: 1 of 1 as expected");
        assertTrue(Files.readString(report).contains("\"found\" : \"verified\""));
        assertEnds(0, run, "Something.\n    true: checked in every state of a bounded model\n");
        assertTrue(Files.readString(report).contains("\"isTrue\" : true"));
    }

    @Test
    void aClaimAboutGossipIsMeasured() throws IOException {
        String claim = claim("spread --nodes 10,100", "means within 1.5 rounds of theory", "");
        assertEnds(0, claims(claim.replace("checked", "counted")), "claims: 1 of 1 as expected");
    }

    /** Many names state the lesson, and the sentence states its opposite. */
    @Test
    void theVerdictFollowsTheSentenceAndNotTheName() {
        Run run = run("claims", "--list", "cap/consensus-is-not-available");
        assertEnds(0, run, "its clients still get answers.\n    false: there is a counterexample\n");
        assertFalse(run.text().contains("refuted"), run::text);
    }

    @Test
    void anUnexpectedResultIsNeitherTrueNorFalse() throws IOException {
        Path report = folder.resolve("report.json");
        Run run = claims(claim("check consensus/small", "violates Agreement", ""), "--json", report.toString());
        assertEnds(1, run, "Something.\n    unknown: ", "expected: violates Agreement; found: verified");
        assertTrue(Files.readString(report).contains("\"isTrue\" : null"));
    }

    @Test
    void aClaimWithAnotherResultFails() throws IOException {
        assertEnds(
                1,
                claims(claim(
                        "show --delays " + TRACES + "/basic-paxos/first-round-is-successful.itf.json",
                        "4 message delays",
                        "")),
                "found: 5 message delays");
        assertEnds(
                1,
                claims(claim("simulate raft --seed 1 --steps 20000", "not linearizable", "")),
                "found: linearizable");
    }

    @Test
    void aCommandThatReachesALimitLeavesItsClaimUndecided() throws IOException {
        String history = folder.resolve("history.jsonl").toString();
        assertEnds(0, run("simulate", "raft", "--seed", "1", "--steps", "2000", "--history", history));
        assertEnds(
                3,
                claims(claim("history --configurations 1 " + history, "linearizable", "")),
                "found: not known to be linearizable");
    }

    @Test
    void aTraceThatTheCodeDoesNotFollowFails() throws IOException {
        Path trace = Files.createDirectory(folder.resolve("traces")).resolve("wrong.itf.json");
        String text = Files.readString(Path.of(TRACES, "raft", "first-commit.itf.json"));
        // In the last state, every node has committed the entry. The changed trace says otherwise.
        int last = text.lastIndexOf("\"commitIndex\": {\"#bigint\": \"1\"}");
        Files.writeString(trace, text.substring(0, last) + "\"commitIndex\": 0" + text.substring(last + 31));
        Run run = claims(claim("check consensus/small", "verified", "  trace: wrong\n"));
        assertEnds(1, run, "the Java code does not follow the trace");
    }

    @Tag("long")
    @Test
    void badInputIsReportedInOneMessage() throws IOException {
        assertEnds(2, claims(claim("cheque raft/small", "verified", "")), "invalid command \"cheque raft/small\"");
        assertEnds(2, claims(claim("demo", "verified", "")), "cannot decide a claim");
        assertEnds(2, claims(claim("check raft/tiny", "verified", "")), "raft/tiny");
        assertEnds(2, claims(claim("check consensus/small", "verified", "  trace: none\n")), "none.itf.json");
        assertEnds(2, run("claims", "--home", folder.resolve("none").toString()), "claims.yaml: there is no such file");
        assertEnds(2, run("show", "--delays", "none"), "there is no trace, scenario or spec none");
        assertEnds(2, run("show", "none"), "there is no trace, scenario or spec none");
        assertEnds(2, run("show", "raft/figur8"), "did you mean \"raft/figure-8\"?");
        assertEnds(2, run("show", "split-vote"), "did you mean \"raft/split-vote\"?");
        assertEnds(
                2,
                run("show", "--delays", TRACES + "/fast-leader-election/half-quorum.itf.json"),
                "the code does not reach state");
        assertEnds(2, run("show", "--delays", TRACES + "/raft/two-leaders.itf.json"), "no client sends a request");
    }

    @Test
    void messageDelaysOfARequestAreCounted() {
        assertEnds(0, run("show", "--delays", "fast-paxos/two-delays"), "2 message delays");
        assertEnds(
                0, run("show", "--delays", TRACES + "/multi-paxos-complete/first-commit.itf.json"), "3 message delays");
    }

    private static String claim(String command, String finds, String trace) {
        return "- id: some/claim\n  claim: Something.\n  source: somebody\n  command: " + command + "\n  finds: "
                + finds + "\n  verdict: checked\n" + trace;
    }

    private Run claims(String text, String... more) throws IOException {
        Path file = folder.resolve("specs/claims.yaml");
        Files.writeString(file, text);
        String[] arguments = new String[more.length + 3];
        arguments[0] = "claims";
        arguments[1] = "--home";
        arguments[2] = folder.toString();
        System.arraycopy(more, 0, arguments, 3, more.length);
        return run(arguments);
    }

    private static void assertEnds(int status, Run run, String... messages) {
        run.assertEnds(status, messages);
    }

    private static Run run(String... arguments) {
        return Run.of(arguments);
    }

    @Test
    void withoutTheProverAProvedClaimIsUndecided() {
        Run.of("claims", "consensus/votes-at-any-size").assertEnds(3, "`quorate prove` is not on the class path");
    }
}
