package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.raft.Event;
import dev.quorate.raft.Message;
import dev.quorate.raft.Node;
import dev.quorate.raft.Raft;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays scenarios as a person would write them, with and without mistakes. */
class ShowScenarioTest {
    private static final String ELECTION = """
            protocol raft
            nodes n1 n2 n3
            timeout n1
            """;

    @TempDir
    private Path folder;

    private Run play(String text, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("my.txt"), text);
        return Run.of(Stream.concat(Stream.of("show", file.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            timeot n1                        ! my.txt:4: unknown step "timeot"; there are
            timeot n1                        ! send-append-entries NODE PEER
            timeout n9                       ! my.txt:4: unknown node "n9"; there are n1, n2, n3
            timeout                          ! my.txt:4: expected timeout NODE
            deliver n2->n1                   ! no message on the way n2->n1; in the network: n1->n2 RequestVote, n1->n3
            deliver n1->n2 Vote              ! my.txt:4: "Vote" may mean RequestVote or RequestVoteReply
            deliver n1->n2 RequestVote age 3 ! unknown field "age"; there are from, to, term, lastLogIndex
            deliver                          ! expected a link, such as n1->n2
            expect n1 salary 3               ! my.txt:4: unknown field "salary"; there are currentTerm, votedFor
            expect n1 term                   ! my.txt:4: expected a value after "term"
            partition n1 | n1 n2             ! my.txt:4: expected partition NODE... | NODE..., with each node in one group
            cut n1 n1                        ! my.txt:4: a link has two different nodes, found n1 twice
            heal n1                          ! my.txt:4: expected heal
            propose n1 None                  ! my.txt:4: the name None is reserved
            expect n1 log [1:a               ! my.txt:4: a bracket has no partner
            """)
    void aMistakeIsNamedWithItsLineAndWhatIsPossible(String line, String message) {
        assertRefused(ELECTION + line, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            ''                               ! there is no scenario here; it begins with two lines such as
            protocol paxos                   ! my.txt:1: unknown protocol "paxos"; there are
            timeout n1                       ! my.txt:1: expected the protocol first, such as "protocol raft"
            protocol raft                    ! my.txt:1: expected the nodes here, such as "nodes n1 n2 n3"
            """)
    void aScenarioBeginsWithItsProtocolAndNodes(String text, String message) {
        assertRefused(text, message);
    }

    private static void assertRefused(String text, String message) {
        ScenarioFile file = ScenarioFile.of("my.txt", text);
        String found = assertThrows(BadInputException.class, file::play).getMessage();
        assertTrue(found.contains(message.strip()), found);
    }

    @Test
    void aFailedAssertionOfTheCodeIsNamedWithItsLine() {
        Raft raft = new Raft(Set.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3")));
        Protocol<Node, Event, Message> failing = new Protocol<>() {
            @Override
            public Node initial(NodeId node) {
                return raft.initial(node);
            }

            @Override
            public Step<Node, Message> step(Node state, Event event) {
                throw new AssertionError("planted");
            }
        };
        Binding<?, ?, ?> code = Binding.of("raft", Node.class, Event.class, Message.class, constants -> failing);
        ScenarioFile file = ScenarioFile.of("my.txt", ELECTION);
        BadInputException refusal = assertThrows(BadInputException.class, () -> file.play(code, property -> true));
        assertTrue(refusal.getMessage().startsWith("my.txt:3: the code throws"), refusal::getMessage);
    }

    @Test
    void aMistakeEndsWithStatus2() throws IOException {
        play(ELECTION + "timeot n1\n").assertEnds(2, "my.txt:4: unknown step \"timeot\"");
    }

    @Test
    void aWrongExpectationNamesTheFieldAndBothValues() throws IOException {
        Run run = play(ELECTION + "stabilize\nexpect n1 leader term 2 log []\n");
        run.assertEnds(1, "my.txt:5: n1 currentTerm: expected 2, actual 1");
        assertFalse(run.text().contains("n1 role: expected"), "only the field that differs");
    }

    @Test
    void aCrashedNodeDoesNothingUntilItRestarts() throws IOException {
        assertRefused(ELECTION + "crash n2\ntimeout n2\n", "n2 has crashed; \"restart n2\" starts it again");
        assertRefused(ELECTION + "crash n2\ndeliver n1->n2\n", "no message on the way n1->n2");
        play(ELECTION + "crash n2\nrestart n2\ntimeout n2\nstabilize\nexpect n2 term 1\n")
                .assertEnds(0, "n2: currentTerm 1, votedFor n2");
    }

    @Test
    void aViolatedPropertyFailsUnlessItIsRecorded() throws IOException {
        // n2 gets its new disk in too early a ballot, so it obeys the deposed leader.
        String steps = """
                protocol multi-paxos-complete
                nodes n1 n2 n3
                timeout n1
                stabilize
                partition n1
                restart n2
                timeout n3
                stabilize
                propose n3 b
                send-accept n3 n2 1
                stabilize
                replace n2 0
                partition n3
                send-commit n1 n2
                stabilize
                propose n1 a
                send-accept n1 n2 1
                stabilize
                """;
        play(steps).assertEnds(1, "n1 violated Consistency");
        play(ScenarioFile.of("my.txt", steps).play().text()).assertEnds(0, "n1 violated Consistency");
    }

    @Test
    void theExampleOfThePageWorksAsDescribed() throws IOException {
        String page =
                Files.readString(Repository.ROOT.resolve("docs/scenarios.md")).replace("\n    ", "\n");
        String example = page.substring(page.indexOf("# Two lines"), page.indexOf("After each line"));
        String output = page.substring(page.indexOf("deliver n1->n2\n>"), page.indexOf("\n\n## Steps"));
        play(example).assertEnds(0, output);
    }

    @Test
    void onlyALetterBeforeADigitNamesARoleOfPaxos() throws IOException {
        String alone =
                "protocol basic-paxos\nnodes %1$s %2$s %3$s\ncrash %3$s\npropose %1$s x\nstart %1$s\nstabilize\n";
        play(alone.formatted("paris", "athens", "ankara") + "expect paris learned x\n")
                .assertEnds(0, "learned x");
        play(alone.formatted("p1", "a1", "a2") + "expect a1 value none\n").assertEnds(0, "promised 1");
    }

    @Test
    void aFamousTracePointsToScenariosThatExist() throws IOException {
        Run.of("show", "basic-paxos/livelock").assertEnds(0, "paxos-duel`");
        Run.of("show", "dns-cache").assertEnds(0, "with narration\n  dns-stale-answer");
        for (String family : List.of("paxos", "raft", "replication")) {
            String models = Files.readString(Repository.ROOT.resolve("specs/" + family + "/models/faults.yaml"));
            Pattern.compile("`quorate\\s+show\\s+(\\S+)`")
                    .matcher(models)
                    .results()
                    .map(found -> Repository.ROOT.resolve("traces/scenarios/" + found.group(1) + ".txt"))
                    .forEach(file -> assertTrue(Files.exists(file), file::toString));
        }
    }

    @Test
    void aForgottenNameOfTheOutputDoesNotCostAScenario() throws IOException {
        Path mine = Files.writeString(folder.resolve("mine.txt"), ELECTION);
        play(ELECTION, "--html", mine.toString()).assertEnds(2, "--html would replace");
        play(ELECTION, "--trace", mine.toString()).assertEnds(2, "--trace would replace");
        assertEquals(ELECTION, Files.readString(mine));
        play(ELECTION, "raft/figure-8").assertEnds(2, "show scenarios and traces separately");
    }

    @Test
    void connectionsLoseNoSingleMessage() {
        assertRefused(
                "protocol zab-complete\nnodes n1 n2\nelect n1 n1\nelect n2 n1\ndrop n2->n1\n",
                "my.txt:5: zab-complete uses connections, which never drop a message");
    }

    @Test
    void whatIsRecordedIsComparedTheNextTime() throws IOException {
        play(ELECTION, "--record").assertEnds(0, "recorded");
        String recorded = Files.readString(folder.resolve("my.txt"));
        assertTrue(recorded.contains("\n> n1: currentTerm 1, votedFor n1, role Candidate"), recorded);
        Run again = play(recorded.replace("\n", "\r\n"));
        again.assertEnds(0, recorded);
        play(recorded.replace("votedFor n1", "votedFor n2"))
                .assertEnds(1, "my.txt:4: not as recorded\n  recorded  > n1: currentTerm 1, votedFor n2");
    }

    @Test
    void aScenarioCanBeReadFromAPipeAndSavedAsATrace() {
        InputStream in = System.in;
        try {
            System.setIn(new ByteArrayInputStream(ELECTION.getBytes(StandardCharsets.UTF_8)));
            Path trace = folder.resolve("my.itf.json");
            Run.of("show", "-", "--trace", trace.toString()).assertEnds(0, "RequestVote term 1");
            Run.of("show", trace.toString()).assertEnds(0, "RequestVote, term 1 (n1: Candidate)");
        } finally {
            System.setIn(in);
        }
    }

    @Tag("full")
    @Test
    void withoutAFileTheCommittedScenariosAreListed() {
        Run.of("show").assertEnds(0, "raft-figure-8 ");
        Run.of("show", "nonsense").assertEnds(2, "there is no trace, scenario or spec nonsense; `quorate show` lists");
    }
}
