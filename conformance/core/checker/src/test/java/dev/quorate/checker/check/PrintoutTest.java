package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the file that gets a long output. */
class PrintoutTest {
    @Test
    void halfASurrogatePairIsWrittenAsAQuestionMark(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("printed.txt");
        try (Printout printout = new Printout(file, 1)) {
            List.of("first", Character.toString(0xD83D), "last").forEach(printout::add);
        }
        assertEquals(List.of("first", "?", "last"), Files.readAllLines(file));
    }
}
