package dev.quorate.suite.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.trace.FlowFigure;
import dev.quorate.harness.trace.MessageFlow;
import dev.quorate.harness.trace.Narrative;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the figure that {@code quorate show} draws for a trace. */
class FlowFigureTest {
    @Test
    void aRoundOfPaxosLooksLikeTheFigureInTheTextbooks() {
        assertEquals("""
                                 Proposer  Acceptor          Learner
                       client    p1        a1  a2  a3        l1
                1      X-------->|         |   |   |         |    ClientRequest, value v1
                3-5    |         X-------->|-->|-->|         |    Prepare, ballot 1
                6-7    |         |<--------X---X...x         |    Promise, ballot 1, acceptedBallot 0
                8-10   |         X-------->|-->|-->|         |    Accept, ballot 1, value v1
                11-14  |         |<--------X---X---x-------->|    Accepted, ballot 1, value v1
                13-14  |<--------X---------------------------X    Response

                ...x  does not arrive in this trace""".lines().toList(), rows("basic-paxos/first-round-is-successful"));
    }

    @Test
    void aMessageThatWasOvertakenHasTwoRows() {
        List<String> rows = rows("raft/endless-split-vote");
        assertTrue(rows.get(1).startsWith("2   X.........|    RequestVote, term 1 ("), rows.get(1));
        assertTrue(rows.get(1).contains("arrives in step 7"), rows.get(1));
        assertTrue(rows.stream()
                .anyMatch(row -> row.startsWith("7   |........>|    RequestVote, term 1 (sent in step 2)")));
        assertTrue(rows.contains("and so on for ever, from after step 2"));
    }

    @Test
    void aStepThatMovesUpIsExplained() {
        assertTrue(rows("raft/figure-8").contains("Step 16 stands above step 14 because neither affects the other."));
    }

    @Tag("full")
    @Test
    void everyTraceFitsTheTerminalAndShowsEachStepThatReceivesAMessage() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Repository.ROOT.resolve("traces"))) {
            files = all.filter(file -> file.toString().endsWith(".itf.json")).toList();
        }
        assertTrue(files.size() > 200, "traces: " + files.size());
        for (Path file : files) {
            Trace trace = Itf.read(file);
            List<MessageFlow.Row> rows = MessageFlow.of(trace);
            if (rows.stream().anyMatch(row -> !row.arrows.isEmpty())) {
                FlowFigure.of(file.toString(), trace)
                        .forEach(line -> assertTrue(line.length() <= 100, file + ": " + line));
            }
            for (int i = 1; i < trace.states().size(); i++) {
                int step = i;
                Map<String, Value> event =
                        Words.fields(trace.states().get(i).event().orElseThrow());
                boolean isReceipt = event.containsKey("node") && event.containsKey("message");
                // A message from a node to itself has no arrow.
                if (isReceipt
                        && !event.get("node")
                                .equals(Words.fields(event.get("message")).get("from"))) {
                    assertTrue(
                            rows.stream().anyMatch(row -> row.steps.contains(step)),
                            () -> file + ": step " + step + " is missing");
                }
            }
        }
    }

    @Test
    void aTraceWithoutMessagesIsToldStepByStep() {
        Trace.Header header =
                new Trace.Header("counter", "model", "Counts.", Map.of(), Optional.empty(), OptionalInt.empty());
        Value event = Value.record(Map.of("type", Value.of("Count")));
        List<Map<String, Value>> states =
                List.of(Map.of("x", Value.of(0), "event", event), Map.of("x", Value.of(1), "event", event));
        Trace trace = Trace.of(header, states, OptionalInt.empty());
        assertEquals(
                List.of("counter/model: Counts.", "0  the initial state", "     x = 0", "1  Count", "     /\\ x' = 1"),
                FlowFigure.of("counter/model", trace));
    }

    @Test
    void aTraceWhoseSenderHasNoColumnOfItsOwnIsToldStepByStep() {
        Trace.Header header =
                new Trace.Header("store", "model", "Writes.", Map.of(), Optional.empty(), OptionalInt.empty());
        Value event = Value.record(Map.of("type", Value.of("Write"), "node", Value.model("client")));
        Value fromOutside = ValueParser.parse("[type |-> \"Receive\", node |-> n1, message |-> [from |-> c1]]");
        for (Value each : List.of(event, fromOutside)) {
            Value nodes = Value.function(Map.of(each.field("node").orElseThrow(), Value.of(0)));
            Map<String, Value> state = Map.of("nodes", nodes, "event", each);
            Trace trace = Trace.of(header, List.of(state, state), OptionalInt.empty());
            assertEquals(Narrative.of("store/model", trace), FlowFigure.of("store/model", trace));
        }
    }

    private static List<String> rows(String trace) {
        List<String> lines =
                FlowFigure.of(trace, Itf.read(Repository.ROOT.resolve("traces").resolve(trace + ".itf.json")));
        return lines.subList(lines.indexOf("") + 1, lines.size());
    }
}
