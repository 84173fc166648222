package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.trace.Replay;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Replays the committed traces on the Java code. */
class TracesTest {
    @TestFactory
    Stream<DynamicTest> theCodeFollowsEveryTraceButRefusesPlantedBugs() {
        return Repository.TRACES.files().stream()
                .map(file ->
                        dynamicTest(Repository.TRACES.root().relativize(file).toString(), () -> replay(file)));
    }

    @Test
    void aMessageThatNoNodeHasSentIsRefused() {
        assertRefused(Optional.of(Value.record(Map.of("type", Value.of("Lose")))), "no node sends");
        assertRefused(Optional.empty(), "the state has no event");
    }

    /** After the event, the nodes are in their initial states, but there are messages. */
    private static void assertRefused(Optional<Value> event, String why) {
        Trace trace = Itf.read(Repository.TRACES.root().resolve("raft/two-leaders.itf.json"));
        Trace.State first = trace.states().get(0);
        Map<String, Value> invented = new TreeMap<>(first.values());
        invented.put("network", trace.states().get(1).values().get("network"));
        List<Trace.State> states = List.of(first, new Trace.State(event, invented));
        Trace wrong = new Trace(trace.header(), trace.variables(), states, trace.loop());
        BadInputException refusal = assertThrows(BadInputException.class, () -> Replay.of(wrong, "it"));
        assertTrue(refusal.getMessage().contains(why), refusal::getMessage);
    }

    private static void replay(Path file) {
        Trace trace = Itf.read(file);
        assertFalse(trace.header().description().isBlank(), "a trace needs a description");
        Replay replay = Replay.of(trace, file.toString());
        assertTrue(
                replay.isAsExpected(trace),
                () -> "expected the code to leave the trace at state "
                        + trace.header().refusedAt() + ", but it did at " + replay.divergedAt() + ": "
                        + replay.differences());
        boolean stands = trace.loop().equals(OptionalInt.of(trace.states().size() - 1));
        assertTrue(replay.nodeSteps() > 0 || stands, "a trace needs a step of a node, unless it shows an endless wait");
    }
}
