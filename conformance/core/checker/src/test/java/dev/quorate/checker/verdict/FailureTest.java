package dev.quorate.checker.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureTest {
    @Test
    void aFailureNamesEventStateAndDifferences() {
        Value initial = ValueParser.parse("[term |-> 0, log |-> <<>>, role |-> \"Follower\"]");
        Value before = ValueParser.parse("[term |-> 2, log |-> <<>>, role |-> \"Leader\"]");
        Value event = ValueParser.parse(
                "[type |-> \"Receive\", node |-> n2, message |-> [type |-> \"Vote\", from |-> n1, to |-> n2, term |-> 3]]");
        assertEquals(
                List.of(
                        "violated  the code does not do what the spec does",
                        "event     n2 receives Vote from n1: term 3",
                        "state     n2 has role Leader, term 2",
                        "differs   nodes[n2].term: the spec 3, the code 2",
                        "repeat    quorate conform raft/small",
                        "trace     quorate conform target/x.itf.json"),
                Failure.of("the code does not do what the spec does")
                        .event(event)
                        .state(Failure.state("n2", before, initial))
                        .differs(List.of("nodes[n2].term: the spec 3, the code 2"))
                        .repeat("quorate conform raft/small")
                        .trace(Path.of("target/x.itf.json"), "quorate conform")
                        .lines());
    }

    /** The largest failure of a simulation, and that of a history. */
    @Test
    void aFailureFitsOnAScreen() {
        String text = "a long text ".repeat(100);
        List<String> many = Collections.nCopies(30, text);
        Failure simulated = Failure.of(text).event(text).state(text).differs(many);
        many.forEach(simulated::node);
        assertFits(simulated.when(text).repeat("x").trace("x"));
        assertFits(Failure.of(text).event(text).because(many).repeat("x").trace("x"));
    }

    @Test
    void aLongCommandCanBePasted() {
        String command = "quorate" + " --option".repeat(50);
        assertEquals(
                "repeat    " + command, Failure.of("x").repeat(command).lines().get(1));
    }

    private static void assertFits(Failure failure) {
        assertTrue(failure.lines().size() <= 25, () -> failure.lines().size() + " lines: " + failure);
        failure.lines().forEach(line -> assertTrue(line.length() <= Failure.WIDTH, line));
    }
}
