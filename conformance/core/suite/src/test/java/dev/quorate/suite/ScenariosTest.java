package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Trace;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.scenario.Playback;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.harness.trace.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Plays the committed scenarios. If a change of a protocol is intended, {@code quorate show --record} updates them. */
class ScenariosTest {
    private static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(Repository.ROOT.resolve("traces/scenarios"))) {
            return all.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
        }
    }

    private static ScenarioFile read(Path file) throws IOException {
        return ScenarioFile.of(file.getFileName().toString(), Files.readString(file));
    }

    @TestFactory
    Stream<DynamicTest> theNodesDoWhatIsRecorded() throws IOException {
        return files().stream()
                .map(file -> dynamicTest(file.getFileName().toString(), () -> {
                    ScenarioFile scenario = read(file);
                    Playback playback = scenario.play();
                    assertAll(
                            () -> assertEquals(List.of(), playback.problems()),
                            () -> assertEquals(Files.readString(file), playback.text()),
                            () -> assertTrue(
                                    scenario.description().matches(".*[.:] .*\\."),
                                    "a scenario begins with two or three sentences about what it shows"));
                }));
    }

    @Test
    void everyProtocolHasAScenario() throws IOException {
        Set<String> played = new TreeSet<>();
        for (Path file : files()) {
            Files.readString(file)
                    .lines()
                    .filter(line -> line.startsWith("protocol "))
                    .forEach(line -> played.add(line.substring("protocol ".length())));
        }
        assertEquals(new TreeSet<>(Binding.specs()), played);
    }

    @Test
    void anUnknownMessageIsRefusedWithTheNamesOfTheKnownOnes() {
        String text = "protocol raft\nnodes n1 n2 n3\ntimeout n1\ndeliver n1->n2 Gossip\n";
        String why = assertThrows(
                        BadInputException.class,
                        () -> ScenarioFile.of("my.txt", text).play())
                .getMessage();
        assertTrue(why.contains("unknown message \"Gossip\"; there are RequestVote,"), why);
    }

    @Test
    @Tag("long")
    void theSpecsAllowEveryStep() throws IOException {
        for (Path file : files()) {
            Playback playback = read(file).play();
            assertEquals(List.of(), playback.log().check(Repository.CATALOG.library(), TlcOptions.DEFAULT));
            Trace trace = playback.trace().get();
            assertTrue(Replay.of(trace, file.toString()).isAsExpected(trace), "a trace can be replayed: " + file);
        }
    }

    @Test
    @Tag("long")
    void tlcNamesTheStepThatTheSpecDoesNotAllow(@TempDir Path specs) throws IOException {
        for (String file : List.of(
                "raft/Raft.tla",
                "raft/models/TraceRaft.tla",
                "raft/models/TraceRaft.cfg",
                "abstract/TraceLog.tla",
                "abstract/ReplicatedLog.tla")) {
            Files.copy(
                    Repository.ROOT.resolve("specs").resolve(file),
                    specs.resolve(Path.of(file).getFileName()));
        }
        Path raft = specs.resolve("Raft.tla");
        Files.writeString(raft, Files.readString(raft).replace("= s.currentTerm + 1", "= s.currentTerm + 2"));
        Playback playback = ScenarioFile.of("my.txt", "protocol raft\nnodes n1 n2 n3\nrestart n1\ntimeout n1\n")
                .play();
        List<String> problems = playback.log().check(List.of(specs), TlcOptions.DEFAULT);
        assertEquals("my.txt:4: the spec does not allow what the code does", problems.get(0));
        assertTrue(problems.contains("  differs   nodes[n1].currentTerm: the spec 2, the log 1"), problems::toString);
    }
}
