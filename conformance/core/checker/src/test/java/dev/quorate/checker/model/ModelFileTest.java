package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    @Test
    void aHugeNumberOfWorkersIsBadInput() {
        assertThrows(BadInputException.class, () -> read("\\* @workers 3000000000"));
    }
}
