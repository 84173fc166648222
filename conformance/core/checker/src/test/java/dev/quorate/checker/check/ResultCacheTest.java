package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that only changed models are checked again. */
@Tag("long")
class ResultCacheTest {
    private static final Path COUNTERS = Path.of("src/test/resources/specs/counters");

    @TempDir
    private Path folder;

    private Path cfg;
    private int checks;

    @BeforeEach
    void copySpec() throws IOException {
        cfg = Files.createDirectories(folder.resolve("models")).resolve("small.cfg");
        Files.copy(COUNTERS.resolve("models/small.cfg"), cfg);
        Files.copy(COUNTERS.resolve("Counters.tla"), folder.resolve("Counters.tla"));
    }

    @Test
    void anUnchangedModelIsCheckedOnce() {
        ModelOutcome first = run(true);
        ModelOutcome second = run(true);
        assertEquals(1, checks);
        assertEquals(Status.OK, second.status());
        assertEquals(first.result().distinct(), second.result().distinct());
        assertTrue(second.checkedOn().isPresent());
        run(false);
        assertEquals(2, checks, "with --fresh");
    }

    @Test
    void aCachedResultKeepsItsNotes() {
        Checks plain = Repository.checks(TlcOptions.DEFAULT);
        Model model = ModelFile.read(cfg);
        ResultCache cache = new ResultCache(folder.resolve("checked"), true, plain);
        cached(cache, model, () -> plain.check(model, line -> {}).withNote("a warning"));
        assertEquals(List.of("a warning"), run(true).problems());
    }

    @Test
    void aChangedModelIsCheckedAgain() throws IOException {
        run(true);
        Files.writeString(folder.resolve("Counters.tla"), "\n\\* More.", StandardOpenOption.APPEND);
        run(true);
        assertEquals(2, checks, "after a change of the module");
        Files.writeString(cfg, Files.readString(cfg).replace("@distinct 14", "@distinct 15"));
        assertEquals(Status.FAILED, run(true).status());
        assertEquals(Status.FAILED, run(true).status());
        assertEquals(4, checks, "a failure is not cached");
    }

    @Test
    void aResultDoesNotCountIfAFileWasEditedDuringTheCheck() throws IOException {
        Path module = folder.resolve("Counters.tla");
        String text = Files.readString(module);
        Checks plain = Repository.checks(TlcOptions.DEFAULT);
        Model model = ModelFile.read(cfg);
        cached(new ResultCache(folder.resolve("checked"), true, plain), model, () -> {
            assertDoesNotThrow(() -> Files.writeString(module, text + "\\* More."));
            return plain.check(model, line -> {});
        });
        Files.writeString(module, text);
        ResultCache later = new ResultCache(folder.resolve("checked"), true, plain);
        assertTrue(cached(later, model, () -> plain.check(model, line -> {}))
                .checkedOn()
                .isEmpty());
    }

    @Test
    void aResultDoesNotCountIfTheModelWasEditedBeforeItsTurn() throws IOException {
        Checks plain = Repository.checks(TlcOptions.DEFAULT);
        Model model = ModelFile.read(cfg);
        Files.writeString(cfg, Files.readString(cfg).replace("@distinct 14", "@distinct 15"));
        cached(new ResultCache(folder.resolve("checked"), true, plain), model, () -> plain.check(model, line -> {}));
        assertEquals(Status.FAILED, run(true).status());
    }

    @Test
    void aReplayDoesNotCountIfItsTraceWasEditedMeanwhile() throws IOException {
        Path trace = Files.writeString(folder.resolve("figure-8.itf.json"), "{}");
        ResultCache.Stored stored = replays(Status.class, trace);
        Files.writeString(trace, "{ }");
        stored.store(List.of());
        Files.writeString(trace, "{}");
        assertTrue(replays(Status.class, trace).results().isEmpty());
    }

    @Test
    void aResultCountsForOneVersionOfTlc() throws IOException {
        Path jar = Files.writeString(folder.resolve("tla2tools.jar"), "1.8.0");
        TlcOptions other = new TlcOptions(List.of(jar), Optional.empty(), Optional.empty(), OptionalInt.empty());
        run(true);
        run(true, other);
        assertEquals(2, checks, "with another TLC");
        run(true, other);
        assertEquals(2, checks);
        Files.writeString(jar, "1.8.1");
        run(true, other);
        assertEquals(3, checks, "with a changed TLC");
    }

    @Test
    void aModelThatReadsTheTimeIsAlwaysChecked() throws IOException {
        Path module = folder.resolve("Counters.tla");
        Files.writeString(
                module,
                Files.readString(module)
                        .replaceFirst("EXTENDS ", "EXTENDS TLC, ")
                        .replaceFirst("\\n(=+\\s*)$", "\nNow == JavaTime\n$1"));
        ModelOutcome first = run(true);
        assertEquals(Status.OK, first.status(), first.problems()::toString);
        run(true);
        assertEquals(2, checks);
    }

    @Test
    void aChangedTraceIsReplayedAgain() throws IOException {
        Path trace = Files.writeString(folder.resolve("figure-8.itf.json"), "{}");
        replays(Status.class, trace).store(List.of());
        assertTrue(replays(Status.class, trace).results().isPresent());
        assertTrue(replays(Checks.class, trace).results().isEmpty(), "with other code");
        Files.writeString(trace, "{ }");
        assertTrue(replays(Status.class, trace).results().isEmpty(), "after a change of the trace");
    }

    @Test
    void aLogIsCheckedAgainIfItsSpecHasChanged() throws IOException {
        Files.writeString(cfg.resolveSibling("TraceCounters.cfg"), "CONSTANT Node <- LogCluster");
        simulation(Checks.class).store(List.of());
        assertTrue(simulation(Checks.class).results().isPresent());
        Files.writeString(folder.resolve("Counters.tla"), "\n\\* More.", StandardOpenOption.APPEND);
        assertTrue(simulation(Checks.class).results().isEmpty());
    }

    @Test
    void theCodeOfAUserIsAlwaysChecked() {
        simulation(Test.class).store(List.of());
        assertTrue(simulation(Test.class).results().isEmpty());
    }

    @Test
    void storedResultsComeBackWithTheirDate() {
        Result result = new Result(
                Result.Kind.SIMULATION, "abd", "run", Status.OK, 1, Map.of("steps", 7L), Map.of(), List.of());
        simulation(Checks.class).store(List.of(result));
        Result known = simulation(Checks.class).results().orElseThrow().get(0);
        assertEquals(result.with(Result.UNCHANGED_SINCE, known.fact(Result.UNCHANGED_SINCE)), known);
        assertTrue(known.fact(Result.UNCHANGED_SINCE).matches(".*\\d.*"), known::toString);
    }

    private ResultCache.Stored simulation(Class<?> code) {
        Checks plain = new Checks(List.of(folder, cfg.getParent()), TlcOptions.DEFAULT, folder);
        return new ResultCache(folder.resolve("checked"), true, plain).simulation("abd", 100, code);
    }

    private ResultCache.Stored replays(Class<?> code, Path trace) {
        return new ResultCache(folder.resolve("checked"), true, Repository.checks(TlcOptions.DEFAULT))
                .replays("raft", List.of(trace), code);
    }

    private ModelOutcome run(boolean isUsed) {
        return run(isUsed, TlcOptions.DEFAULT);
    }

    private ModelOutcome run(boolean isUsed, TlcOptions tlc) {
        Model model = ModelFile.read(cfg);
        Checks versions = Repository.checks(tlc);
        return cached(new ResultCache(folder.resolve("checked"), isUsed, versions), model, () -> {
            checks++;
            return Repository.checks(TlcOptions.DEFAULT).check(model, line -> {});
        });
    }

    private ModelOutcome cached(ResultCache cache, Model model, Supplier<ModelOutcome> check) {
        return cache.of(model, "", List.of(Checks.class), List.of(), check);
    }
}
