package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.harness.trace.Replay;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Replays the committed traces on the Java code. */
class TracesTest {
    @TestFactory
    Stream<DynamicTest> theCodeFollowsEveryTraceButRefusesPlantedBugs() {
        return Repository.TRACES.files().stream()
                .map(file ->
                        dynamicTest(Repository.TRACES.root().relativize(file).toString(), () -> replay(file)));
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
