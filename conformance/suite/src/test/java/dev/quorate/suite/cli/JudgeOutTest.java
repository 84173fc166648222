package dev.quorate.suite.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the option {@code --out} of {@code quorate judge}. */
class JudgeOutTest {
    @Test
    void aFolderThatCannotBeMadeIsRefusedBeforeTheSearch(@TempDir Path folder) throws IOException {
        Path out = Files.createFile(folder.resolve("file")).resolve("a/b");
        Run.of("judge", "--core", "raft-complete", "--steps", "1", "--out", out.toString())
                .assertEnds(2, "is not a folder that can be written");
    }
}
