package dev.quorate.checker.compiler.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.compiler.search.Checkpoints.Resume;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search that continues from a checkpoint must end as if it had never stopped. */
class CheckpointsTest {
    private static final String SPEC = """
            ---- MODULE S ----
            EXTENDS Naturals, Sequences
            VARIABLES q, n
            Early == n = 0 /\\ n' = 1 /\\ q' = q
            Add == Len(q) < 9 /\\ \\E v \\in {"a", "b", "c"} : q' = Append(q, [v |-> v]) /\\ n' = n
            Drop == q # <<>> /\\ q' = Tail(q) /\\ n' = n
            Spec == q = <<>> /\\ n = 0 /\\ [][Early \\/ Add \\/ Drop]_<<q, n>> /\\ WF_n(Early)
            Mixed == ~(n = 1 /\\ q = [i \\in 1..9 |-> [v |-> "c"]])
            Starts == <>(n = 1)
            Fills == <>(Len(q) = 9)
            ====""";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "'', 300000",
        "INVARIANT Mixed, 300000",
        "INVARIANT Mixed, 900000000",
        "PROPERTY Starts, 300000",
        "PROPERTY Fills, 900000000"
    })
    void theResultIsThatOfAWholeSearch(String properties, long bytes) throws IOException {
        Model model = model(properties);
        TlcResult whole = check(model, Resume.NEVER, bytes, _ -> {});
        assertEquals(2, Catalog.list(folder).size());
        // Early cannot fire any more, and the last states are in several pages.
        for (int saves : List.of(1, 11)) {
            kill(model, saves, bytes);
            TlcResult resumed = check(model, Resume.ALWAYS, bytes, _ -> {});
            assertEquals(facts(whole), facts(resumed));
        }
    }

    @Test
    void aCheckpointOfAnotherModelIsNeitherUsedNorDeleted() throws IOException {
        kill(model(""), 9, Long.MAX_VALUE);
        Model other = model("INVARIANT Mixed");

        assertEquals(
                Verdict.INVALID,
                check(other, Resume.ALWAYS, Long.MAX_VALUE, _ -> {}).verdict());
        TlcResult result =
                check(other, Resume.IF_IT_FITS, Long.MAX_VALUE, line -> assertFalse(line.contains("continuing")));
        assertEquals(Optional.of("Mixed"), result.property());
        assertEquals(
                Verdict.VERIFIED,
                check(model(""), Resume.ALWAYS, Long.MAX_VALUE, _ -> {}).verdict());
    }

    private Model model(String properties) throws IOException {
        Path configuration = Files.writeString(folder.resolve("S.cfg"), "SPECIFICATION Spec " + properties);
        return ModelFile.readPlain(
                configuration, "s", Files.writeString(folder.resolve("S.tla"), SPEC), Expectation.VERIFIED);
    }

    private Path file() {
        return folder.resolve("checkpoint");
    }

    private void kill(Model model, int saves, long bytes) {
        AtomicInteger left = new AtomicInteger(saves);
        assertThrows(
                CancellationException.class,
                () -> check(model, Resume.NEVER, bytes, line -> {
                    if (line.contains("saved") && left.decrementAndGet() == 0) {
                        throw new CancellationException();
                    }
                }));
    }

    private TlcResult check(Model model, Resume resume, long bytes, Consumer<String> progress) {
        Extras extras = new Extras(
                Optional.of(new Checkpoints.Plan(file(), Duration.ofNanos(1), resume)),
                Optional.empty(),
                false,
                _ -> {});
        Options options =
                new Options(OptionalInt.of(2), Long.MAX_VALUE, bytes, Long.MAX_VALUE, false, progress, extras);
        return new ModelChecker(model, List.of()).with(options).check();
    }

    private static List<?> facts(TlcResult result) {
        return List.of(
                result.verdict(),
                result.generated(),
                result.distinct(),
                result.depth(),
                result.trace(),
                result.loop(),
                result.details());
    }
}
