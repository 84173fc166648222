package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the output and exit status of {@code quorate history}. */
class HistoryCommandTest {
    private static final String RIGHT = """
            {"process":0,"type":"invoke","f":"write","value":1}
            {"process":0,"type":"ok","f":"write","value":1,"version":1}
            {"process":1,"type":"invoke","f":"read"}
            {"process":1,"type":"ok","f":"read","value":1,"version":1}
            """;
    private static final String STALE = RIGHT + """
            {"process":0,"type":"invoke","f":"write","value":2}
            {"process":0,"type":"ok","f":"write","value":2,"version":2}
            {"process":1,"type":"invoke","f":"read"}
            {"process":1,"type":"ok","f":"read","value":1,"version":1}
            """;

    @TempDir
    private Path folder;

    private Path right;
    private Path stale;

    @BeforeEach
    void writeHistories() throws IOException {
        Path histories = Files.createDirectory(folder.resolve("histories"));
        right = Files.writeString(histories.resolve("right.jsonl"), RIGHT);
        stale = Files.writeString(histories.resolve("stale.jsonl"), STALE);
    }

    @Test
    void aLinearizableHistoryPasses() throws IOException {
        Path json = folder.resolve("report.json");
        Run run = run("--json", json.toString(), right.toString());
        assertEnds(0, run, "history: 1 histories, 2 operations, 1 linearizable, 0 not, 0 unknown, ");
        assertTrue(Files.readString(json).contains("\"found\" : \"linearizable\""));
    }

    @Test
    void aStaleReadIsReportedAndSaved() throws IOException {
        Path json = folder.resolve("report.json");
        Run run = run(
                "--save",
                folder.resolve("saved").toString(),
                "--json",
                json.toString(),
                right.getParent().toString());
        assertEnds(1, run, "history: 2 histories, 6 operations, 1 linearizable, 1 not, 0 unknown, ");
        assertEnds(1, run, "event     process 1: read -> 1 (lines 7-8) fits nowhere");
        assertEnds(1, run, "then the object holds 2");
        assertTrue(Files.readString(json).contains("\"line\" : 8"));
        Path small = folder.resolve("saved/stale.jsonl.part.jsonl");
        assertTrue(Files.exists(small), run.text());
        assertEnds(1, run(small.toString()), "1 not");
    }

    @Test
    void aKeyCannotLeadOutOfTheFolderToSaveTo() throws IOException {
        Files.writeString(stale, STALE.replace("\"f\":", "\"key\":\"../a\",\"f\":"));
        assertEnds(1, run("--save", folder.resolve("saved").toString(), stale.toString()), "1 not");
        assertTrue(Files.exists(folder.resolve("saved/stale.jsonl-..a.part.jsonl")));
    }

    @Test
    void aFolderOfHistoriesIsNotTakenForTheOneToSaveTo() throws IOException {
        Files.copy(stale, folder.resolve("run.1.txt"));
        assertEnds(2, run("--save", folder.toString(), right.toString()), "--save would write beside");
    }

    @Test
    void aStaleReadIsSequentiallyConsistent() {
        assertEnds(0, run("--consistency", "sequential", stale.toString()), "1 sequentially consistent, 0 not");
    }

    @Test
    void theSequentialCheckDoesNotPretendToCheckFailedComparisons() {
        Run run = run("--consistency", "sequential", "--failed-cas-compared", right.toString());
        assertEnds(2, run, "--failed-cas-compared has no effect");
    }

    @Test
    void aSearchThatReachesItsLimitIsUndecided() throws IOException {
        // The read can never return 77. But each cas may follow a write, so there are many orders to try.
        List<String> calls = new ArrayList<>();
        for (int client = 0; client < 6; client++) {
            calls.add("{:process %d, :type :invoke, :f :write, :value %d}".formatted(client, client));
            calls.add("{:process 1%d, :type :invoke, :f :cas, :value [%d 5%d]}".formatted(client, client, client));
        }
        List<String> text = new ArrayList<>(calls);
        text.add("{:process 99, :type :invoke, :f :read, :value nil}");
        text.add("{:process 99, :type :ok, :f :read, :value 77}");
        calls.forEach(call -> text.add(call.replace("invoke", "ok")));
        Path hard = Files.write(folder.resolve("hard.edn"), text);
        assertEnds(3, run("--configurations", "100", hard.toString()), "the search reached the limit of 100");
        assertEnds(1, run(hard.toString()), "line");
    }

    @Test
    void anInvalidFileDoesNotKeepTheOthersFromBeingChecked() throws IOException {
        Files.writeString(right.resolveSibling("a.jsonl"), "{\"process\":");
        Path json = folder.resolve("report.json");
        Run run = run("--json", json.toString(), right.getParent().toString());
        assertEnds(2, run, "a.jsonl:1: expected a JSON object");
        assertEnds(2, run, "1 linearizable, 1 not, 0 unknown, 1 files refused");
        JsonNode histories =
                JsonMapper.builder().build().readTree(json.toFile()).findValue("results");
        assertEquals(
                List.of("a.jsonl", "right.jsonl", "stale.jsonl"),
                histories.findValuesAsText("name").stream()
                        .map(file -> Path.of(file).getFileName().toString())
                        .toList());
        assertTrue(histories.get(0).at("/problems/0").asText().contains("a.jsonl:1: expected a JSON object"));
        assertEquals("OK", histories.get(1).path("status").asText());
        assertEquals("FAILED", histories.get(2).path("status").asText());
    }

    @Test
    void aRegisterMayStartWithAnotherValue() throws IOException {
        Path read = Files.writeString(
                folder.resolve("initial.edn"),
                "{:process 0, :type :invoke, :f :read, :value nil}{:process 0, :type :ok, :f :read, :value 0}");
        assertEnds(1, run(read.toString()), "no operation that could have taken effect before explains this result");
        assertEnds(0, run("--initial", "0", read.toString()), "1 linearizable");
        assertEnds(2, run("--model", "consensus", "--initial", "0", read.toString()), "has no initial value to choose");
    }

    @Test
    void badInputNamesItsLine() throws IOException {
        Path torn = Files.writeString(folder.resolve("torn.jsonl"), RIGHT + "{\"process\":");
        assertEnds(2, run(torn.toString()), "torn.jsonl:5: expected a JSON object");
        assertEnds(2, run("--model", "consensus", right.toString()), "expected an operation of the model consensus");
        assertEnds(
                2, run("--model", "stack", right.toString()), "--model stack: expected one of register, cas-register");
        assertEnds(2, run("--format", "edn", right.toString()), "expected");
        assertEnds(2, run("--timeout", "soon", right.toString()), "expected a time such as 90s");
        assertEnds(2, run("--configurations", "0", right.toString()), "expected 1 or more");
        assertEnds(2, run(folder.resolve("none").toString()), "there is no such file");
        assertEnds(2, run(Files.createDirectory(folder.resolve("empty")).toString()), "this folder contains no files");
        assertEnds(2, run(), "Missing required parameter");
    }

    private static Run run(String... options) {
        List<String> arguments = new ArrayList<>(List.of("history"));
        arguments.addAll(List.of(options));
        return Run.of(arguments.toArray(String[]::new));
    }

    private static void assertEnds(int status, Run run, String message) {
        run.assertEnds(status, message);
    }
}
