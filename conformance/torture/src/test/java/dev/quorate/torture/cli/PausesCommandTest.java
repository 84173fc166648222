package dev.quorate.torture.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short run of {@code quorate bench pauses}, and what it refuses. */
class PausesCommandTest {
    @Tag("full")
    @Test
    void theLongestTurnOfAReplicaIsMeasured(@TempDir Path folder) throws IOException {
        Path json = folder.resolve("report.json");
        Run.of(
                        "bench",
                        "pauses",
                        "--state",
                        "5MB",
                        "--seconds",
                        "1",
                        "--data",
                        folder.resolve("data").toString(),
                        "--json",
                        json.toString())
                .assertEnds(0, "5MB");
        JsonNode report = JsonMapper.builder().build().readTree(json.toFile()).get("5MB");
        assertTrue(report.get("p50").asDouble() > 0, report::toString);
        assertTrue(report.get("turn").asDouble() > 1, report::toString);
    }

    @Test
    void whatCannotBeMeasuredIsBadInput() {
        Run.of("bench", "pauses", "--rate", "0").assertEnds(2, "--rate 0: expected 1 to 5000");
        Run.of("bench", "pauses", "--state", "5MB,much").assertEnds(2, "--state much: expected a size");
        Run.of("bench", "pauses", "--protocol", "paxoss")
                .assertEnds(2, "--protocol paxoss: expected one of multi-paxos, raft, zab");
    }
}
