package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecFilesTest {
    @ParameterizedTest
    @CsvSource({"EXTENDS New, Other.tla", "INSTANCE New, Other.tla", "EXTENDS Naturals, New.tla"})
    void theModuleOfAConfigurationCountsOnlyIfItUsesTheSpec(String line, String root, @TempDir Path folder)
            throws IOException {
        Path spec = Files.writeString(folder.resolve("New.tla"), "---- MODULE New ----\n====\n");
        Files.writeString(folder.resolve("Other.tla"), "---- MODULE Other ----\n" + line + "\n====\n");
        Files.createFile(folder.resolve("Other.cfg"));
        assertEquals(
                folder.resolve(root),
                SpecFiles.find(spec, Optional.of("Other.cfg"), List.of()).module());
    }
}
