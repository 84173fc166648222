package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelFileTest {
    @TempDir
    private Path specs;

    private Model read(String text) throws IOException {
        Path models = Files.createDirectories(specs.resolve("clock/models"));
        Files.writeString(specs.resolve("clock/Clock.tla"), "CONSTANTS Hours, Label");
        String tags = "\\* @module Clock\n\\* @expect verified\n";
        return ModelFile.read(Files.writeString(models.resolve("small.cfg"), tags + text));
    }

    @Test
    void aStringMayLookLikeAnAssignment() throws IOException {
        Model model = read("CONSTANTS Label = \"zone=utc\" Hours = 12");
        assertEquals(
                Map.of("Label", Value.of("zone=utc"), "Hours", Value.of(12)),
                model.configuration().constants());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CONSTANTS\n    Hours = 12\n    Label = \"Hours = 1\"\nINVARIANT Safe",
                "CONSTANTS Hours=12 Label = \"Hours = 1\" INVARIANT Safe",
                "CONSTANT Label = \"Hours = 1\"\nCONSTANT\n\tHours <- Twelve INVARIANT Safe",
                "INVARIANT Safe CONSTANTS Label = \"Hours = 1\" (* Hours = 6 *)\n  Hours = {1,\n  2} \\* at the end"
            })
    void aConstantGetsANewValueWhereverItIsAssigned(String text) throws IOException {
        Model.Configuration changed =
                read(ModelFile.withValues(text, Map.of("Hours", Value.of(24)))).configuration();
        assertEquals(Map.of("Label", Value.of("Hours = 1"), "Hours", Value.of(24)), changed.constants());
        assertEquals(List.of("Safe"), changed.invariants());
    }

    @Test
    void aNewValueKeepsTheNextAssignment() {
        assertEquals(
                "CONSTANT N = 9\nF(1, 2) = 3",
                ModelFile.withValues("CONSTANT N = 1 F(1, 2) = 3", Map.of("N", Value.of(9))));
    }

    @Test
    void aHugeNumberOfWorkersIsBadInput() {
        assertThrows(BadInputException.class, () -> read("\\* @workers 3000000000"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Hours = 12            | expected a TLC configuration, found "Hours = 12"
            CONSTANT Hours = {12  | constant Hours:
            """)
    void textThatWeCannotParseIsRefusedUnlessItIsForPlainTlc(String text, String problem) {
        String message = assertThrows(BadInputException.class, () -> read(text)).getMessage();
        assertTrue(message.contains("small.cfg: " + problem), message);

        Model plain = ModelFile.readPlain(
                specs.resolve("clock/models/small.cfg"),
                "clock",
                specs.resolve("clock/Clock.tla"),
                Expectation.VERIFIED);
        assertEquals(Map.of(), plain.configuration().constants());
    }

    @Test
    void aKeywordInsideTheNameOfAConstantNamesNoBehaviours() {
        assertFalse(ModelFile.hasBehaviours("CONSTANT INITIAL_BALANCE = 0"));
        assertTrue(ModelFile.hasBehaviours("INIT Init NEXT Next"));
    }
}
