package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bundled TLC runs as it was published, so its word alone decides nothing. */
@Tag("long")
class SecondOpinionTest {
    @TempDir
    private Path folder;

    @Test
    void aPassThatIsDueToABugOfTlcDoesNotCount() {
        Path file = Path.of("src/test/resources/bundled-tlc/Bug1145.cfg").toAbsolutePath();
        ModelOutcome outcome = byTlc(file, file.resolveSibling("Bug1145.tla"));

        assertEquals(Status.ENGINE_ERROR, outcome.status());
        assertTrue(outcome.result().message().contains("TLC verified, engine violates"), outcome::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "ALIAS Shown, OK, ''",
        "POSTCONDITION Done, UNDECIDED, --tla2tools",
        "INVARIANT AsJson, UNDECIDED, --tla2tools",
        "POSTCONDITION Done INVARIANT Zero, FAILED, Zero"
    })
    void whatNeedsANewerTlcDoesNotPass(String checks, Status status, String told) throws IOException {
        Path module = Files.writeString(folder.resolve("Spec.tla"), """
                ---- MODULE Spec ----
                EXTENDS Json  VARIABLE x  Init == x = 0  Next == x' = 1
                Shown == [y |-> x]  Done == TRUE  AsJson == ToJson(x) # ""  Zero == x = 0
                ====
                """);
        ModelOutcome outcome =
                byTlc(Files.writeString(folder.resolve("Spec.cfg"), checks + " INIT Init NEXT Next"), module);

        assertEquals(status, outcome.status(), outcome::toString);
        assertTrue(outcome.toString().contains(told), outcome::toString);
    }

    private ModelOutcome byTlc(Path file, Path module) {
        Model model = ModelFile.readPlain(file, "own", module, Expectation.VERIFIED);
        Checks checks = new Checks(List.of(), TlcOptions.DEFAULT, folder, Engine.TLC);
        Criteria anyCount = new ExpectedResult(checks) {
            @Override
            public ModelOutcome judge(ModelOutcome found, Search search) {
                return found.result().property().isPresent() ? super.judge(found, search) : found;
            }
        };
        return checks.check(model, anyCount, _ -> {});
    }
}
