package dev.quorate.suite.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.TextFile;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.harness.walk.Walk;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.Walks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Makes the same mistake in spec and code. Conformance is blind to that, so a search without a script must find it. */
@Tag("long")
class WrongDesignsTest {
    @TempDir
    Path folder;

    /** The last tier takes one of each spec. CI repeats the walks without TLC, in {@link PlantedBugsTest}. */
    static Stream<KnownBug> designs() {
        Set<String> specs = new HashSet<>();
        return BugCatalog.all().stream()
                .filter(bug -> bug.about().inSpec().length > 0)
                .filter(bug -> Boolean.getBoolean("quorate.full")
                        || specs.add(bug.family().spec()));
    }

    @Tag("full")
    @Tag("sized")
    @ParameterizedTest(name = "{0}")
    @MethodSource("designs")
    void aWalkFindsItAndTlcConfirmsIt(KnownBug bug) throws IOException {
        BugFinding found = new BugChecks(Repository.CATALOG, Repository.ROOT)
                .confirm(
                        bug,
                        Findings.recorded()
                                .of(bug, CoreLayer.WALK)
                                .orElseThrow(() -> new AssertionError("run `quorate bugs " + bug + " --record WALK`")))
                .orElseThrow(() -> new AssertionError("no walk finds it any more"));
        Binding<?, ?, ?> code = bug.binding();
        Walk<?, ?, ?> walk = new Walks(code, 1)
                .get(Long.parseLong(found.where().replace("walk ", "")))
                .shrunk();
        WalkSpec.Answer answer = changed(code, bug.about().inSpec()).follow(walk);
        assertTrue(
                answer.violated().contains(found.what().replaceFirst("^Lease", "WithClocksLease")),
                () -> answer + "\n" + walk.scenario());
        assertEquals(
                List.of(found.what()),
                ScenarioFile.of("walk", walk.scenario())
                        .play(code, name -> true)
                        .violated());
    }

    @Test
    void theSimulationOfTlcNoticesAWrongSpec() throws IOException {
        WalkSpec spec = changed(Binding.of("multi-paxos-complete").orElseThrow(), "ballot < s.ballot", "FALSE");
        assertTrue(spec.simulate(1, 100, 400, trace -> {}).property().isPresent());
    }

    /** A copy of a protocol's modules, with pairs of a text and its replacement applied to the complete spec. */
    private WalkSpec changed(Binding<?, ?, ?> code, String... edits) throws IOException {
        Model model =
                WalkSpec.of(code, Repository.CATALOG.library()).orElseThrow().model();
        Map<String, String> modules = new TreeMap<>();
        Map<String, Path> files = Catalog.modulesAround(model.module());
        read(model.name(), files, modules);
        for (int i = 0; i < edits.length; i += 2) {
            String old = edits[i];
            List<String> places = modules.keySet().stream()
                    .filter(name -> !name.startsWith("MC"))
                    .flatMap(name -> Pattern.compile(old, Pattern.LITERAL)
                            .matcher(modules.get(name))
                            .results()
                            .map(match -> name))
                    .toList();
            assertEquals(1, places.size(), () -> old + " occurs in " + places);
            modules.put(places.get(0), modules.get(places.get(0)).replace(old, edits[i + 1]));
        }
        for (Map.Entry<String, String> module : modules.entrySet()) {
            Files.writeString(folder.resolve(module.getKey() + ".tla"), module.getValue());
        }
        Files.copy(model.file(), folder.resolve(model.file().getFileName()));
        return WalkSpec.of(code, List.of(folder, Repository.ROOT.resolve("specs/abstract")))
                .orElseThrow();
    }

    /** Reads a module, and those of ours that it uses. */
    private static void read(String name, Map<String, Path> files, Map<String, String> modules) {
        if (files.containsKey(name) && modules.putIfAbsent(name, TextFile.read(files.get(name))) == null) {
            Pattern.compile("(?:EXTENDS|INSTANCE) (\\w+(?:, \\w+)*)")
                    .matcher(modules.get(name))
                    .results()
                    .flatMap(match -> Arrays.stream(match.group(1).split(", ")))
                    .forEach(used -> read(used, files, modules));
        }
    }
}
