package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.Repository;
import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.raft.Message;
import dev.quorate.raft.Message.RequestVote;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import dev.quorate.suite.bugs.BugCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a developer reads when the code has a bug. */
@Tag("long")
public class FailureReportsTest {
    @TempDir
    private Path folder;

    /** Fails in the first election, so before any client is served. */
    public static Step<Node, Message> noBallotBox(NodeId n, Node s, RequestVote m) {
        if (m.term() > 0) {
            throw new IllegalStateException("no ballot box");
        }
        return Step.to(s);
    }

    /** Ignores candidates, which conform finds first, and fails later. */
    public static Step<Node, Message> noMail(NodeId n, Node s, Message m) {
        if (m instanceof Message.AppendEntriesReply) {
            throw new IllegalStateException("no mail");
        }
        return Step.to(s);
    }

    /** Fails inside the JDK. */
    public static Step<Node, Message> noFirstVoter(NodeId n, Node s, RequestVote m) {
        return Step.to(Optional.<Node>empty().orElseThrow());
    }

    private static PlantedBug exception() {
        return planted("handleRequestVote", "noBallotBox");
    }

    private static PlantedBug planted(String method, String bug) {
        return PlantedBug.of(
                Raft.class,
                method,
                Arrays.stream(FailureReportsTest.class.getMethods())
                        .filter(each -> each.getName().equals(bug))
                        .findFirst()
                        .orElseThrow());
    }

    /** Runs a command with a bug. */
    public static Run run(PlantedBug bug, String... arguments) {
        String result = (String)
                bug.call("dev.quorate.", Value.class, FailureReportsTest.class, "inCopy", String.join("\n", arguments));
        return new Run(result.charAt(0) - '0', result.substring(1));
    }

    /** Runs a command in a copy of our classes, which shares only the JDK's types with the test. */
    public static String inCopy(String arguments) {
        Run run = Run.of(arguments.split("\n", -1));
        return run.status() + run.text();
    }

    @Test
    void aSimulationReportsAnExceptionBeforeTheFirstRequest() {
        Run run = run(exception(), "simulate", "raft", "--seed", "1", "--steps", "20000");
        run.assertEnds(1, "the code throws java.lang.IllegalStateException: no ballot box at");
    }

    @Tag("full")
    @Test
    void anExceptionInTheJdkIsTracedToTheCodeThatCallsIt() {
        PlantedBug bug = planted("handleRequestVote", "noFirstVoter");
        String place = "No value present at\n              " + FailureReportsTest.class.getName() + ".noFirstVoter(";
        Run simulation = run(bug, "simulate", "raft", "--seed", "1", "--steps", "20000");
        simulation.assertEnds(1, place);
        simulation.assertEnds(1, "event     n2 receives RequestVote from n4: ");
        simulation.assertEnds(1, "when      step 2 of run 1\n");
        run(bug, "conform", "raft/refinement", "--output", folder.toString()).assertEnds(1, place);
    }

    @Tag("full")
    @Test
    void aViolationInALongRunFitsOnAScreen() {
        PlantedBug bug = BugCatalog.find("raft/never-truncates").orElseThrow().plant();
        Run run = run(bug, "simulate", "raft", "--seed", "1", "--steps", "20000");
        run.assertEnds(1, "violated  LogMatching");
        run.assertEnds(1, ".log: before has ");
        List<String> lines = run.text().lines().toList();
        assertTrue(lines.size() <= 25, run::text);
        lines.forEach(line -> assertTrue(line.length() <= 120, line));
    }

    @Tag("full")
    @Test
    void conformReportsTheGravestDifferenceAndCountsTheOthers() {
        Run run = run(planted("receive", "noMail"), "conform", "raft/refinement", "--output", folder.toString());
        run.assertEnds(1, "differ in 824 local transitions: Receive AppendEntriesReply, Receive ");
        run.assertEnds(1, "the code throws java.lang.IllegalStateException: no mail at");
    }

    /** Here, the spec lets a node receive a RequestVote only before it has voted. The code also answers later ones. */
    @Test
    void conformFindsCodeThatActsOnAMessageThatTheSpecDoesNotAccept() throws IOException {
        Path specs = Repository.ROOT.resolve("specs");
        Path guarded =
                Files.createDirectories(folder.resolve("specs/raft/models")).getParent();
        Files.copy(specs.resolve("abstract/ReplicatedLog.tla"), guarded.resolve("ReplicatedLog.tla"));
        Files.copy(specs.resolve("raft/Raft.tla"), guarded.resolve("Raft.tla"));
        Files.writeString(
                guarded.resolve("MCRaft.tla"),
                Files.readString(specs.resolve("raft/models/MCRaft.tla"))
                        .replace(
                                "\\/ Receive(m) /\\",
                                "\\/ (m.type = \"RequestVote\" => nodes[m.to].votedFor = None) /\\ Receive(m) /\\"));
        Files.writeString(guarded.resolve("models/guarded.cfg"), """
                \\* @module MCRaft
                \\* @expect verified
                \\* @distinct 69
                CONSTANTS
                    Node = {n1, n2}
                    Command = {a}
                    None = None
                    MaxTerm = 1
                    MaxLog = 0
                    MaxEntries = 0
                    MaxInFlight = 2
                SPECIFICATION MCSpec
                VIEW View
                CONSTRAINT Bounds
                CHECK_DEADLOCK FALSE
                """);
        Run run = Run.of("conform", "raft/guarded", "--home", folder.toString(), "--output", folder.toString());
        run.assertEnds(1, "the spec does not enable this event here, but the code does something");
    }

    @Test
    void conformTellsTheSpecFromTheCode() {
        Run run = run(exception(), "conform", "raft/refinement", "--output", folder.toString());
        run.assertEnds(1, "spec ok, code FAILED");
        run.assertEnds(1, "the code throws java.lang.IllegalStateException: no ballot box at");
    }

    @Test
    void aTraceOfAnEventThatTheSpecForbidsFailsWhenItIsReplayed() {
        PlantedBug bug = BugCatalog.find("raft/leader-stands").orElseThrow().plant();
        Run run = run(bug, "conform", "raft/two-nodes", "--output", folder.toString());
        run.assertEnds(1, "the spec does not enable this event here");
        String trace = run.text()
                .lines()
                .filter(line -> line.strip().startsWith("trace "))
                .map(line -> line.replaceAll(".*quorate conform ", ""))
                .findFirst()
                .orElseThrow();
        Run replay = run(bug, "conform", trace);
        replay.assertEnds(1, "violated");
        assertEquals(0, Run.of("conform", trace).status(), "the correct code follows the trace");
    }
}
