package dev.quorate.judge.cli;

import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExerciseFolderTest {
    @Tag("long")
    @Test
    void aFileInThePlaceOfTheFailuresIsRefusedBeforeTheSearch(@TempDir Path folder) throws IOException {
        Run.of("exercise", "--new", folder.toString()).assertEnds(0);
        Files.createFile(folder.resolve("failures"));
        Run.of("exercise", folder.toString()).assertEnds(2, "failures is not a folder that can be written");
    }
}
