package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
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

    @Test
    void aFileThatCannotBeWrittenIsNamed(@TempDir Path folder) {
        try (Printout printout = new Printout(folder, 1)) {
            String message = assertThrows(
                            UncheckedIOException.class,
                            () -> List.of("first", "left out", "last").forEach(printout::add))
                    .getMessage();
            assertTrue(message.startsWith(folder + ": cannot write the file: "), message);
        }
    }
}
