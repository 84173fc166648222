package dev.quorate.mutants;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import dev.quorate.checker.Repository;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.mutants.Mutation.Survivor;
import dev.quorate.mutants.Mutation.Target;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few protocols stand for all. {@code quorate mutants} has the others. */
class MutationTest {
    /** A mutant survives if it is neither noticed nor explained, so a check that gets worse fails. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"basic-paxos", "zab"})
    void theStepsOfASpecNoticeMutantsOfTheCode(String spec) {
        Run.of("mutants", "--only", "code", spec).assertEnds(0, "0 survive  ok");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void theModelsOfASpecNoticeItsMutants(String spec) {
        Run.of("mutants", "--only", "spec", spec).assertEnds(0, "0 survive  ok");
    }

    @Tag("long")
    @Test
    void theModelsOfASmallSpecNoticeItsMutants() {
        theModelsOfASpecNoticeItsMutants("dns-cache");
    }

    @Tag("full")
    @Test
    void aResumedSearchTakesTheKeptResults(@TempDir Path folder) throws IOException {
        String[] command = {"mutants", "--only", "spec", "dns-cache", "--resumable", folder.toString()};
        Run.of(command).assertEnds(0, "0 survive  ok");
        Path file = folder.resolve("dns-cache.txt");
        List<String> lines = new ArrayList<>(Files.readAllLines(file));
        String noticed = lines.stream()
                .skip(1)
                .filter(line -> !line.contains("\t"))
                .findFirst()
                .orElseThrow();
        lines.set(lines.indexOf(noticed), noticed + "\tDnsCache.tla:1\t");
        Files.write(file, lines);
        Run.of(command).assertEnds(1, "1 survive  FAILED", "DnsCache.tla:1: " + noticed);
    }

    /** Mutants need the engine. Other commands fall back to TLC, and are only slower. */
    @Tag("full")
    @Test
    void theEngineRecordsTheStepsOfRaftsScripts() {
        assertDoesNotThrow(() -> new ModelChecker(Repository.model("raft-complete/pairs"), Repository.CATALOG.library())
                .steps(SpecSteps.Kind.PROTOCOL));
    }

    /** Nothing is explained here, so this also checks the mutants of the code. */
    @Tag("full")
    @Test
    void survivorsAndOutdatedExplanationsAreReported() {
        String spec = "raft";
        Explanations explanations =
                new Explanations(Map.of(spec, Map.of("code", Map.of("Raft.removed: a change", "Equivalent."))));
        Mutation mutation =
                Mutation.of(spec, Target.CODE, Repository.CATALOG, explanations, Optional.empty(), line -> {});
        assertEquals(List.of("Raft.removed: a change"), mutation.outdated());
        assertEquals(
                Explanations.read(Repository.ROOT.resolve("specs/mutants.yaml"))
                        .of(spec, Target.CODE)
                        .keySet(),
                mutation.survivors().stream().map(Survivor::name).collect(Collectors.toSet()));
        assertEquals(mutation.mutants() - 1, mutation.killed());
    }

    @Test
    void theReportOfPitIsComparedWithTheExplanations(@TempDir Path folder) throws IOException {
        String mutation = """
                <mutation detected='%s'><sourceFile>Bits.java</sourceFile><mutatedClass>a.Bits</mutatedClass>
                <mutatedMethod>lambda$has$3</mutatedMethod><lineNumber>%d</lineNumber><indexes><index>1</index></indexes>
                <description>replaced true for a/Bits::lambda$has$3</description></mutation>""";
        Path report = Files.writeString(
                folder.resolve("mutations.xml"),
                "<mutations>" + mutation.formatted(false, 30) + mutation.formatted(true, 4)
                        + mutation.formatted(false, 20) + "</mutations>");
        Map<String, String> explained = Map.of(
                "Bits.has: replaced true #2", "Equivalent.",
                "Bits$Inner.gone: a change", "Outdated.",
                "BitsOfOthers.has: a change", "This class was not asked for.");
        assertEquals(
                new Mutation(
                        "histories/Bits",
                        Target.CODE,
                        3,
                        1,
                        List.of(),
                        List.of(new Survivor("Bits.has: replaced true #3", "Bits.java:30", "")),
                        List.of("Bits$Inner.gone: a change")),
                TestedCode.of("histories/Bits", Repository.ROOT)
                        .orElseThrow()
                        .judge(
                                "histories/Bits",
                                PitReport.read(report),
                                new Explanations(Map.of("histories", Map.of("code", explained)))));
    }

    @Test
    void keptResultsAreNotCheckedAgain(@TempDir Path folder) {
        SpecMutant noticed = new SpecMutant("Raft.Max: a >= b", "Raft.tla", 1, "");
        SpecMutant missed = new SpecMutant("Raft.Min: a <= b", "Raft.tla", 2, "");
        Optional<Survivor> survivor = Optional.of(new Survivor(missed.name(), "Raft.tla:2", ""));
        KeptResults first = new KeptResults(folder.resolve("raft.txt"), "the first version");
        first.of(noticed, mutant -> Optional.empty());
        first.of(missed, mutant -> survivor);

        KeptResults next = new KeptResults(folder.resolve("raft.txt"), "the first version");
        assertEquals(Optional.empty(), next.of(noticed, mutant -> fail("checked again")));
        assertEquals(survivor, next.of(missed, mutant -> fail("checked again")));
        assertThrows(BadInputException.class, () -> new KeptResults(folder.resolve("raft.txt"), "the next version"));
    }

    @Tag("long")
    @Test
    void badInputIsReportedInOneMessage() {

        Run.of("mutants", "raaft").assertEnds(2, "there is no Java code for \"raaft\"");
        Run.of("mutants", "histories/Raft").assertEnds(2, "there is no class \"Raft\" in conformance/core/histories/");
        Run.of("mutants", "--only", "spec", "histories").assertEnds(2, "histories has no spec");
        Run.of("mutants", "--only", "tests").assertEnds(2, "--only");
    }
}
