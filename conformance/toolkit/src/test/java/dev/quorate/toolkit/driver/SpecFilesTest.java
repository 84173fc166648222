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
    @CsvSource({
        "EXTENDS New, Other.tla",
        "INSTANCE New, Other.tla",
        "EXTENDS Naturals, New.tla",
        "N == INSTANCE New, New.tla"
    })
    void theModuleOfAConfigurationCountsOnlyIfItUsesTheSpec(String line, String root, @TempDir Path folder)
            throws IOException {
        Path spec = Files.writeString(folder.resolve("New.tla"), "---- MODULE New ----\n====\n");
        Files.writeString(folder.resolve("Other.tla"), "---- MODULE Other ----\n" + line + "\n====\n");
        Files.createFile(folder.resolve("Other.cfg"));
        assertEquals(
                folder.resolve(root),
                SpecFiles.find(spec, Optional.of("Other.cfg"), List.of()).module());
    }

    @ParameterizedTest
    @CsvSource({"Max == 2, MC.tla", "Max == 3, New.tla"})
    void aCopyOfTheSpecCountsOnlyIfAllItsModulesAreUpToDate(String copied, String root, @TempDir Path folder)
            throws IOException {
        Path copy = Files.createDirectory(folder.resolve("copy"));
        Path spec = Files.writeString(folder.resolve("New.tla"), "---- MODULE New ----\nEXTENDS Base\n====\n");
        Files.copy(spec, copy.resolve("New.tla"));
        Files.writeString(folder.resolve("Base.tla"), "---- MODULE Base ----\nMax == 2\n====\n");
        Files.writeString(copy.resolve("Base.tla"), "---- MODULE Base ----\n" + copied + "\n====\n");
        Files.writeString(copy.resolve("MC.tla"), "---- MODULE MC ----\nEXTENDS New\n====\n");
        Files.createFile(copy.resolve("MC.cfg"));
        assertEquals(
                Path.of(root),
                SpecFiles.find(spec, Optional.of("copy/MC.cfg"), List.of())
                        .module()
                        .getFileName());
    }
}
