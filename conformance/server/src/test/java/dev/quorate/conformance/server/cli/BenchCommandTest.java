package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of {@code quorate bench} with real servers, and what it refuses. */
class BenchCommandTest {
    @TempDir
    private Path folder;

    /** Runs a short benchmark, and returns the rows of its only system. */
    private JsonNode measure(String options, String expected) throws IOException {
        Path json = folder.resolve("report.json");
        Path data = folder.resolve("data");
        Path foreign = Files.createDirectories(data.resolve("quorate-zab-1"));
        String brief = "bench --run-in 0 --warm-up 0 --seconds 1 --keys 100 " + options;
        Run.of(Stream.concat(
                                Stream.of(brief.split(" ", -1)),
                                Stream.of("--data", data.toString(), "--json", json.toString()))
                        .toArray(String[]::new))
                .assertEnds(0, expected);
        try (Stream<Path> left = Files.list(data)) {
            assertEquals(List.of(foreign), left.toList(), "only its own data are deleted");
        }
        return JsonMapper.builder()
                .build()
                .readTree(json.toFile())
                .get("systems")
                .iterator()
                .next();
    }

    @Tag("full")
    @Test
    void serversAreLoadedKilledAndBack() throws IOException {
        JsonNode slices =
                measure("--entries 1500 --keep-log --clients 4 --protocol zab", "after kill -9 of one server");
        JsonNode last = slices.get(slices.size() - 1).at("/rounds/0");
        assertTrue(last.get("entries").asLong() >= 1500, slices::toString);
        assertTrue(last.get("dataMegabytes").asDouble() > 0.15, "values of 100 bytes: " + slices);
        assertTrue(last.get("heapMegabytes").asDouble() > 1, slices::toString);
        assertTrue(last.get("recoveryOfAllSeconds").asDouble() > 0.1, slices::toString);
    }

    @Tag("full")
    @Test
    void theLongestTurnOfAReplicaIsMeasured() throws IOException {
        JsonNode report = measure("--state 5MB", "5MB").at("/0/rounds/0");
        assertTrue(report.get("p50Millis").asDouble() > 0, report::toString);
        assertTrue(report.get("turnMillis").asDouble() > 1, report::toString);
    }

    @Test
    void whatCannotBeMeasuredIsBadInput() {
        Run.of("bench", "--clients", "0").assertEnds(2, "--clients 0: expected 1 to 4096");
        Run.of("bench", "--rounds", "0").assertEnds(2, "--rounds 0: expected 1 to 100");
        Run.of("bench", "--reads", "101").assertEnds(2, "--reads 101: expected 0 to 100");
        Run.of("bench", "--seconds", "0").assertEnds(2, "--seconds 0: expected 1 to 3600");
        Run.of("bench", "--protocol", "paxoss")
                .assertEnds(2, "--protocol paxoss: expected one of multi-paxos, raft, zab");
        Run.of("bench", "--only", "etcd")
                .assertEnds(2, "--only etcd: expected one of quorate/raft; use --peers for other systems");
        Run.of("bench", "--entries", "0").assertEnds(2, "--entries 0: expected 1 to 1000000000");
        Run.of("bench", "--rate", "0").assertEnds(2, "--rate 0: expected 1 to 5000");
        Run.of("bench", "--state", "5MB,much").assertEnds(2, "--state much: expected a size");
        Run.of("bench", "--state", "5MB", "--entries", "9").assertEnds(2, "at most one of");
        Run.of("bench", "--state", "5MB", "--clients", "1,2").assertEnds(2, "take one number");
        Run.of("bench", "--entries", "9", "--reads", "100").assertEnds(2, "without writes");
        Run.of("bench", "--keep-log").assertEnds(2, "no effect without --entries");
        Run.of("bench", "--json", "none/such/file.json").assertEnds(2, "there is no such folder");
    }
}
