package dev.quorate.checker.folder;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which configurations count as having behaviours. */
class RecordedResultTest {
    @Test
    void aKeywordInsideTheNameOfAConstantDoesNotCount(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("Bank.cfg");
        assertFalse(RecordedResult.hasBehaviours(Files.writeString(file, "CONSTANT INITIAL_BALANCE = 0")));
        assertTrue(RecordedResult.hasBehaviours(Files.writeString(file, "INIT Init NEXT Next")));
    }
}
