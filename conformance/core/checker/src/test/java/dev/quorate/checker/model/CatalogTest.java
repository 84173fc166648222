package dev.quorate.checker.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogTest {
    private static final String MODEL = "\\* @module A\n\\* @expect verified\n\\* @distinct 1\nSPECIFICATION Spec\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b.cfg",
                "a/b.cfg",
                "build/b.cfg",
                "b/model/b.cfg",
                "a/models/more/b.cfg",
                "group/b/models/b.cfg",
                "a/faults.yaml",
                "a/models/faults.yml",
                "a/models/quorate.yaml"
            })
    void aFileThatWouldNotBeReadIsRefused(String misplaced, @TempDir Path root) throws IOException {
        write(root.resolve("a/A.tla"), "---- MODULE A ----\nSpec == TRUE\n====\n");
        write(root.resolve("a/models/small.cfg"), MODEL);
        assertEquals(1, Catalog.read(root).models().size());

        write(root.resolve(misplaced), misplaced.endsWith(".cfg") ? MODEL : "");
        String message =
                assertThrows(BadInputException.class, () -> Catalog.read(root)).getMessage();
        assertTrue(message.startsWith(root.resolve(misplaced) + " would not be"), message);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
