package dev.quorate.course.player;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.harness.trace.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class ScenarioTest {
    private static final Command COMMAND = new Command("x");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft/figure-8",
                "raft-complete/coverage/small-01",
                "multi-paxos-complete/gap-filled",
                "multi-paxos/coverage/small-01",
                "basic-paxos/first-round-is-successful",
                "fast-paxos/collision",
                "zab-complete/two-leaders",
                "zab/coverage/discovery-04"
            })
    void eachStepOfATraceIsOfferedAndLeadsToTheSameState(String name) {
        Trace trace = Committed.trace(name);
        assertEquals(
                nodes(Committed.atNodes(trace)),
                nodes(Committed.atNodes(Committed.again(trace).trace(0))));
    }

    private static List<Value> nodes(List<Trace.State> states) {
        return states.stream().map(state -> state.values().get("nodes")).toList();
    }

    @Test
    void theViolatedPropertyIsNamed() {
        // The property of the model follows from this one, and is violated later.
        Scenario<?, ?, ?, ?> figure8 = Scenario.of(Committed.trace("raft/figure-8"));
        assertEquals(
                Optional.of("LeaderCompleteness"),
                figure8.violated(figure8.violatedAt().orElseThrow()));
    }

    @Test
    void aNodeWithAReplacedDiskMayForgetWhatItHasPromised() {
        Trace trace = Committed.trace("zab-complete/coverage/replaced-03");
        assertEquals(OptionalInt.empty(), Scenario.of(trace).violatedAt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "raft-complete", "multi-paxos", "multi-paxos-complete", "zab", "zab-complete"})
    void oneRunReplacesALeaderThatHasCrashedOrIsCutOff(String protocol) {
        for (int size : new int[] {3, 5}) {
            // A node of Multi-Paxos gives its pre-vote only after its own timeout. The one that completes a quorum
            // wins.
            String first = protocol.equals("multi-paxos-complete") ? "n" + (size / 2 + 1) : "n1";
            for (String fault : List.of("crash " + first, "partition " + first)) {
                Scenario<?, ?, ?, ?> scenario = Scenario.afresh(protocol, size);
                assertEndsWith(" " + first + " leads.", scenario.take("run"));
                scenario.take("propose " + first + " a");
                scenario.take(fault);
                String reason = scenario.take("run");
                assertTrue(reason.matches(".* for a while. (?!" + first + ")n[1-5] leads."), reason);
                assertTrue(isReplayed(scenario));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"raft/first-commit, 5;crash n1", "zab/truncated, 24;crash n3"})
    void aRunGoesOnToTheElectionInATrace(String name, String link) {
        Scenario<?, ?, ?, ?> scenario = Scenario.of(Committed.trace(name));
        scenario.follow(link);
        assertEndsWith(" leads.", scenario.take("run"));
    }

    @Test
    void aLeaderOfZabIsNamedOnlyWithFollowers() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("zab", 3);
        for (int runs = 0; runs < 4; runs++) {
            if (scenario.take("run").endsWith(" leads.")) {
                String nodes =
                        nodes(scenario.trace(scenario.current()).states()).toString();
                assertTrue(nodes.split("Broadcast").length > 2, nodes);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"zookeeper-old-leader, 30;heal, n2", "multi-paxos-leader, 25;cut n2 n3, n3"})
    void aDeposedLeaderIsNotNamed(String name, String link, String leader) throws IOException {
        assertEndsWith(" " + leader + " leads.", runAfter(name, link));
    }

    @ParameterizedTest
    @CsvSource({"paxos-gap, 12", "zookeeper-old-leader, 40;run;heal n1 *"})
    void aRunGoesOnUntilALeaderCanCommit(String name, String link) throws IOException {
        assertEndsWith(" leads.", runAfter(name, link));
    }

    @ParameterizedTest
    @CsvSource({"zab-recovery, 35;cut n2 n3", "zab-two-epochs, 18;timeout n2"})
    void aNodeOfZabGoesOnLookingUntilTheOracleNamesALeader(String name, String link) throws IOException {
        assertEndsWith(" leads.", runAfter(name, link));
    }

    private static String runAfter(String name, String link) throws IOException {
        Scenario<?, ?, ?, ?> scenario =
                Scenario.of(Committed.scenario(Repository.TRACES.root().resolve("scenarios/" + name + ".txt")));
        scenario.follow(link);
        return scenario.take("run");
    }

    @Test
    void aPrimaryThatWaitsIsNotCalledMissing() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("primary-backup", 3);
        scenario.follow("1;crash n2;crash n3;propose n1 a");
        String reason = scenario.take("run");
        assertFalse(reason.contains("lead") || reason.contains("majority"), reason);
    }

    @Test
    void aRunSaysWhyNobodyLeads() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("raft", 3);
        scenario.follow("1;crash n1;crash n2");
        assertEndsWith(" No node can reach a majority.", scenario.take("run"));
    }

    @Test
    void aRunWaitsForAFollowerThatCannotReachTheLeader() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("raft", 3);
        scenario.follow("1;run;propose n1 a;partition n3;run");
        assertEquals("Candidate", role(scenario, "n3"));
    }

    @Test
    void aLateMessageArrivesOnlyWhenTheReaderSaysSo() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("raft", 3);
        scenario.follow("1;timeout n1;delay n1->n2 RequestVote");
        assertEndsWith(" n1 leads. A late message waits until you deliver it.", scenario.take("run"));
        scenario.take("deliver n1->n2 RequestVote");
        assertTrue(isReplayed(scenario));
    }

    @Test
    void messagesAreLostCopiedAndCutOffAsTheReaderSays() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("raft", 5);
        scenario.follow("1;cut n1 n2;timeout n1;drop n1->n3 RequestVote;duplicate n1->n4 RequestVote;crash n5;heal");
        assertEquals(
                List.of("deliver n1->n4 RequestVote", "deliver n4->n1 RequestVoteReply"),
                lines(scenario).stream()
                        .filter(line -> line.startsWith("deliver"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-old-leader", "zab-broadcast"})
    void aReaderContinuesAScenarioFromTheStateThatItShows(String name) throws IOException {
        assertSameScenes(Repository.TRACES.root().resolve("scenarios/" + name + ".txt"));
    }

    @ParameterizedTest
    @MethodSource("dev.quorate.course.player.Committed#scenarios")
    @Tag("full")
    void andEveryOtherScenario(Path file) throws IOException {
        assertSameScenes(file);
    }

    /** The page has only the trace of a scenario, and must find the same crashes, links and messages in it. */
    private static void assertSameScenes(Path file) throws IOException {
        Trace trace = Committed.scenario(file);
        Scenario<?, ?, ?, ?> scenario = Scenario.of(trace);
        assertEquals(trace.states().size(), scenario.size());
        List<Trace.State> again = scenario.trace(0).states();
        for (int i = 0; i < scenario.size(); i++) {
            assertEquals(
                    trace.states().get(i).values().get("scene"),
                    again.get(i).values().get("scene"),
                    "state " + i);
        }
    }

    /** Some traces reach states for which neither the code nor its timers were meant, such as those of planted bugs. */
    @Test
    @Tag("full")
    void aReaderCanCrashANodeAndLetItRunInEveryTrace() {
        for (Path file : Traces.files(Repository.TRACES.root())) {
            Scenario<?, ?, ?, ?> scenario = Scenario.of(Itf.read(file));
            int size = scenario.size();
            for (int states : new int[] {size, (size + 1) / 2}) {
                scenario.follow(String.valueOf(states));
                String crash = lines(scenario).stream()
                        .filter(line -> line.startsWith("crash"))
                        .findFirst()
                        .orElseThrow();
                assertDoesNotThrow(
                        () -> scenario.follow(states + ";" + crash + ";run"), file + " after " + states + " states");
                scenario.trace(0);
            }
        }
    }

    @Test
    void theTimersRunUntilATimeoutAndAMessageRestartsThem() {
        Scenario<?, ?, ?, ?> scenario = Scenario.afresh("raft", 3);
        // The shortest timeout is 150 ms. The timers of n1 and n2 run for 187.5 and 225 ms.
        scenario.follow("1;timeout n3;stabilize;crash n2");
        List<Trace.State> states = scenario.trace(0).states();
        assertEquals("(n1 :> 0 @@ n2 :> 0 @@ n3 :> 0)", timers(states.get(0)));
        assertEquals("(n1 :> 80 @@ n2 :> 67 @@ n3 :> 0)", timers(states.get(1)));
        assertEquals("(n1 :> 1)", timers(states.getLast()));
    }

    private static String timers(Trace.State state) {
        return ((Value.Rec) state.values().get("scene")).fields().get("timers").toString();
    }

    @Test
    void aLinkLeadsToTheSameScenario() {
        Trace trace = Committed.trace("raft/figure-8");
        Scenario<?, ?, ?, ?> scenario = Scenario.of(trace);
        assertEquals("", scenario.link());
        scenario.goTo(20);
        scenario.take("crash n3");
        scenario.take("run");
        scenario.goTo(24);
        scenario.take("restart n3");
        scenario.take("run");
        assertEquals("21;crash n3;run@3;restart n3;run", scenario.link());
        Scenario<?, ?, ?, ?> other = Scenario.of(trace);
        other.follow(scenario.link());
        assertEquals(Itf.print(scenario.trace(0)), Itf.print(other.trace(0)));
    }

    @Test
    void aLinkThatDoesNotFitIsRefused() {
        Scenario<?, ?, ?, ?> scenario = Scenario.of(Committed.trace("raft/figure-8"));
        for (String link : List.of("999", "x", "-1", "21;", "21;crash n9", "21;propose ", "21;run@999", "21;run@")) {
            assertThrows(BadInputException.class, () -> scenario.follow(link), link);
        }
    }

    private static void assertEndsWith(String end, String reason) {
        assertTrue(reason.endsWith(end), reason);
    }

    private static List<String> lines(Scenario<?, ?, ?, ?> scenario) {
        return scenario.offers(COMMAND).stream().<String>map(Offer::line).toList();
    }

    private static String role(Scenario<?, ?, ?, ?> scenario, String node) {
        Trace now = scenario.trace(scenario.size() - 1);
        Value state = now.states().get(0).values().get("nodes").asMappings().get(Value.model(node));
        return ((Value.Str) ((Value.Rec) state).fields().get("role")).value();
    }

    private static boolean isReplayed(Scenario<?, ?, ?, ?> scenario) {
        Trace saved = Itf.parse(Itf.print(scenario.trace(0)), "saved");
        return Replay.of(saved, "saved").divergedAt().equals(OptionalInt.empty());
    }
}
