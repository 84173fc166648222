package dev.quorate.suite.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.simulation.Simulator.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BugChecksTest {
    @TempDir
    private Path home;

    /** Only the deleted result is looked for again. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "basic-paxos/forgotten-promise, replay",
        "basic-paxos/forgotten-promise, conform",
        "basic-paxos/forgotten-promise, simulate",
        "basic-paxos/forgotten-promise, validate",
        "basic-paxos/stale-promise, histories",
        "sessions/repeated-request, histories",
        "zab-complete/delivery-before-quorum, walk"
    })
    void aDeletedResultIsRecordedAgain(String name, String layer) throws IOException {
        Files.createSymbolicLink(
                home.resolve("traces"), Repository.ROOT.resolve("traces").toAbsolutePath());
        List<String> recorded = Files.readAllLines(Findings.file(Repository.ROOT, new CoreBugs()));
        Path file = Findings.file(home, new CoreBugs());
        Files.createDirectories(file.getParent());
        String line = name + " | " + layer + " | ";
        Files.write(
                file, recorded.stream().filter(each -> !each.startsWith(line)).toList());
        List<String> progress = new ArrayList<>();

        new BugChecks(Repository.CATALOG, home)
                .record(
                        List.of(bug(name)),
                        Stream.of(CoreLayer.CONFORM, BugCatalog.layer(layer))
                                .distinct()
                                .toList(),
                        progress::add);

        assertEquals(1, progress.size(), progress::toString);
        assertEquals(outcomes(recorded), outcomes(Files.readAllLines(file)));
    }

    @Test
    void aSimulationThatViolatesAPropertySavesTheLogOfThatRun() {
        KnownBug bug = bug("basic-paxos/forgotten-promise");
        Options options = BugSimulation.of(bug).get(0).options(100_000);
        Simulated simulated = Simulated.of(
                bug.binding(), options, Optional.empty(), Optional.empty(), Optional.empty(), home, line -> {});
        assertEquals(Status.FAILED, simulated.status());
        long run = simulated.result().runs();
        assertTrue(simulated.problems().get(0).contains("--run " + run), simulated.problems()::toString);
        assertTrue(home.resolve("basic-paxos-run-" + run + ".ndjson").toFile().length() > 0);
    }

    private static KnownBug bug(String name) {
        return BugCatalog.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The place of a find may change with the traces and the models. */
    private static List<String> outcomes(List<String> lines) {
        return lines.stream()
                .map(line -> line.replaceFirst("^([^|]+\\|[^|]+)\\|.*\\|.*", "$1| found"))
                .toList();
    }
}
