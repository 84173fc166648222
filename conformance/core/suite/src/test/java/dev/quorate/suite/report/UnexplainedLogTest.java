package dev.quorate.suite.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.validation.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what is kept of the log of a simulation. */
class UnexplainedLogTest {
    private static final String HEADER = "{\"format\":\"quorate-log\"}";
    private static final String INIT = "{\"event\":{\"type\":\"Init\"}}";

    @TempDir
    private Path folder;

    @Test
    void theRunUpToTheUnexplainedLineIsKept() throws IOException {
        Path log = folder.resolve("raft.ndjson");
        Path copy = UnexplainedLog.file(folder.resolve("output"), "raft");
        Files.write(log, List.of(HEADER, INIT, "first run", INIT, "{\"seq\":4}", "unexplained", "later"));

        List<String> story =
                UnexplainedLog.copy(log, copy, validation(Status.FAILED, "violated  it", "trace     " + log + ":6"));

        assertEquals(List.of("violated  it", "trace     " + copy + ":4"), story);
        assertEquals(List.of(HEADER, INIT, "{\"seq\":2}", "unexplained"), Files.readAllLines(copy));
    }

    @Test
    void anUndecidedLogIsKeptIfTheStoryNamesALine() throws IOException {
        Path log = Files.write(folder.resolve("raft.ndjson"), List.of(HEADER, INIT));
        Path copy = UnexplainedLog.file(folder, "raft");
        assertEquals(List.of(copy + ":2"), UnexplainedLog.copy(log, copy, validation(Status.UNDECIDED, log + ":2")));
        assertEquals(-1, Files.mismatch(log, copy));
    }

    @Test
    void nothingIsKeptOfAnExplainedLog() throws IOException {
        Path copy = UnexplainedLog.file(folder, "raft");
        assertEquals(List.of(), UnexplainedLog.copy(folder.resolve("raft.ndjson"), copy, validation(Status.OK)));
        assertFalse(Files.exists(copy));
    }

    private static Validation validation(Status status, String... story) {
        return new Validation(
                status, List.of(), 6, 4, 3, Map.of(), List.of(story), false, Duration.ZERO, Duration.ZERO);
    }
}
