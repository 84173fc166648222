package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output, files and exit status of {@code quorate spread}. */
class SpreadCommandTest {
    @TempDir
    private Path folder;

    @Test
    void theResultsAreWrittenAsJson() throws IOException {
        Path json = folder.resolve("spread.json");
        Run.of("spread", "--nodes", "10,100", "--runs", "3", "--json", json.toString())
                .assertEnds(0, "spread: 2 cluster sizes, 3 runs of each exchange, ");
        JsonNode measured = JsonMapper.builder().build().readTree(json.toFile()).get("spreads");
        assertEquals(6, measured.size());
        assertEquals(3, measured.get(0).get("rounds").size());
        assertEquals("push-pull", measured.get(5).get("exchange").asText());
        assertEquals(6.40, measured.get(5).get("theory").asDouble(), 0.01);
    }

    @Test
    void invalidOptionsAreBadInput() {
        Run.of("spread", "--nodes", "0").assertEnds(2, "--nodes 0: expected 1 to 1000000");
        Run.of("spread", "--runs", "0").assertEnds(2, "--runs 0: expected 1 or more");
        Run.of("spread", "--json", folder.resolve("none/a.json").toString()).assertEnds(2, "there is no such folder");
        Run.of("spread", "--nodes", "ten").assertEnds(2, "Invalid value for option '--nodes'");
    }
}
