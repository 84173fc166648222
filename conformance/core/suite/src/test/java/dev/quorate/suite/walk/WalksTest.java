package dev.quorate.suite.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.Cluster;
import dev.quorate.harness.scenario.Playback;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.harness.walk.Walk;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.Walks;
import dev.quorate.suite.bugs.BugCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that free walks reach and check all that they should, and that their reports are true. */
@Tag("long")
class WalksTest {
    private static Binding<?, ?, ?> binding(String spec) {
        return Binding.of(spec).orElseThrow();
    }

    private static WalkSpec tlc(String spec) {
        return WalkSpec.of(binding(spec), Repository.CATALOG.library()).orElseThrow();
    }

    private static Stream<String> properties(Model model) {
        return Stream.concat(model.configuration().invariants().stream(), model.configuration().properties().stream());
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-complete", "multi-paxos-complete", "zab-complete"})
    void everyEventAndMessageOccurs(String spec) {
        Set<String> missing =
                new TreeSet<>(Binding.kinds(binding(spec).eventType()).keySet());
        missing.addAll(Binding.kinds(binding(spec).messageType()).keySet());
        missing.remove("Receive");
        for (int number = 1; number <= 100 && !missing.isEmpty(); number++) {
            missing.removeAll(
                    new Walks(binding(spec), 1).get(number).statistics().all().keySet());
        }
        assertEquals(Set.of(), missing);
    }

    /** Walks that only restart and time out would find nothing, and still pass. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "raft, elections won",
        "raft-complete, elections won",
        "multi-paxos-complete, elections won",
        "zab-complete, leaders established"
    })
    void manyWalksCommitAndChangeTheirLeader(String spec, String elections) {
        long busy = LongStream.rangeClosed(1, 20)
                .mapToObj(new Walks(binding(spec), 1)::get)
                .filter(walk -> walk.statistics().of(elections) > 1 && hasApplied(walk.cluster()))
                .count();
        assertTrue(busy >= 8, busy + " of 20");
    }

    private static <S> boolean hasApplied(Cluster<S, ?, ?, ?> cluster) {
        return cluster.states().stream()
                .anyMatch(
                        s -> !cluster.world().simulation().service().applied(s).isEmpty());
    }

    /** A property is a definition of the spec that some model checks. */
    @ParameterizedTest
    @CsvSource({
        "raft-complete, raft/RaftComplete raft/models/RaftCauses raft/models/MCRaftLease",
        "multi-paxos-complete, paxos/MultiPaxosComplete",
        "zab-complete, zab/ZabCompleteProperties"
    })
    void everyPropertyOfTheSpecIsChecked(String spec, String modules) {
        String text = Arrays.stream(modules.split(" "))
                .map(module -> TextFile.read(Repository.ROOT.resolve("specs/" + module + ".tla")))
                .collect(Collectors.joining());
        Set<String> ofSpec = Repository.CATALOG.models().stream()
                .filter(model -> model.spec().equals(spec))
                .flatMap(WalksTest::properties)
                .filter(name -> text.contains("\n" + name + " =="))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> ofTlc = properties(tlc(spec).model())
                .map(name -> name.replace("WithClocks", ""))
                .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(ofSpec, ofTlc);

        Walks walks = new Walks(binding(spec), 1, OptionalInt.empty(), 0);
        LongStream.rangeClosed(1, 20)
                .forEach(number -> walks.get(number)
                        .cluster()
                        .world()
                        .simulation()
                        .properties()
                        .forEach(property -> ofSpec.removeAll(property.names())));
        // In Java, the committed log can only grow. Other properties say that each node applies a prefix of it.
        assertEquals(Set.of("RefinesReplicatedLog"), ofSpec);
    }

    @Tag("sized")
    @ParameterizedTest
    @ValueSource(strings = {"raft-complete", "multi-paxos-complete", "zab-complete"})
    void aScenarioTakesTheStepsOfItsWalk(String spec) {
        Walks walks = new Walks(binding(spec), 2, OptionalInt.empty(), 300);
        for (int number = 1; number <= (Boolean.getBoolean("quorate.full") ? 5 : 1); number++) {
            Playback played =
                    ScenarioFile.of("walk", walks.get(number).scenario()).play();
            assertEquals(List.of(), played.problems());
            assertEquals(
                    lastNodes(walks.get(number).trace()),
                    lastNodes(played.trace().get()));
        }
    }

    private static Value lastNodes(Trace trace) {
        return trace.states().getLast().values().get("nodes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-complete", "multi-paxos-complete", "zab-complete"})
    @Tag("full")
    void theSpecAllowsAScenarioWithConstants(String spec) {
        Walks walks = new Walks(binding(spec), 3, OptionalInt.empty(), 300);
        for (int number = 1; number <= 3; number++) {
            Playback played =
                    ScenarioFile.of("walk", walks.get(number).scenario()).play();
            assertEquals(List.of(), played.log().check(Repository.CATALOG.library(), TlcOptions.DEFAULT));
        }
    }

    @ParameterizedTest
    @CsvSource({"raft/second-vote, 8", "raft/forgotten-vote, 16", "raft/false-acknowledgement, 20"})
    void aFailureShrinksToAShortScenario(String bug, int steps) {
        Walks walks = new Walks(BugCatalog.find(bug).orElseThrow().binding(), 1, OptionalInt.of(3), 200);
        Walk<?, ?, ?> shrunk =
                walks.get(walks.firstViolation(5000).orElseThrow()).shrunk();
        assertTrue(shrunk.choices().size() <= steps, shrunk::scenario);
        assertEquals(
                shrunk.violated().stream().toList(),
                ScenarioFile.of(bug, shrunk.scenario())
                        .play(walks.binding(), name -> true)
                        .violated());
    }

    @Test
    void aReportSaysThatTheSpecLacksABugOfTheCode(@TempDir Path folder) {
        Walks walks = new Walks(
                BugCatalog.find("raft-complete/sent-is-stored").orElseThrow().binding(), 1);
        long number = walks.firstViolation(100).orElseThrow();
        String report =
                walks.explain(number, Optional.of(tlc("raft-complete")), folder).toString();
        assertTrue(report.contains("the code does not do what the spec does"), report);
        assertTrue(report.contains("quorate simulate raft-complete --walk --seed 1 --run " + number), report);
        assertTrue(Files.exists(folder.resolve("raft-complete-walk-1-" + number + ".txt")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "constant Windows 2 | my:3: expected constant NAME VALUE",
                "constant Window many | my:3: expected a number",
                "constant Window 0 | my:3: expected a number above 0",
                "constant InitialVoters {n9} | my:3: InitialVoters: expected some of the nodes",
                "constant Leases 1 | my:3: expected true or false",
                "constant InitialVoters n1 | my:3: expected a set",
                "constant Window 1;constant Window 2 | my:4: Window has a value already",
                "timeout n1;constant Window 2 | my:4: constants come directly after the nodes"
            })
    void aWrongConstantIsRefused(String lines, String message) {
        ScenarioFile file = ScenarioFile.of("my", "protocol raft-complete\nnodes n1 n2\n" + lines.replace(';', '\n'));
        String actual = assertThrows(BadInputException.class, file::play).getMessage();
        assertTrue(actual.startsWith(message), actual);
    }
}
