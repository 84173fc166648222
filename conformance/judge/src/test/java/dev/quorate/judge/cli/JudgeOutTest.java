package dev.quorate.judge.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Mappers;
import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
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

    @Tag("full")
    @Test
    void aCorrectCoreHasAReport(@TempDir Path out) throws IOException {
        Path report = out.resolve("report.json");
        Run.of("judge", "--core", "raft", "--steps", "10000", "--json=" + report)
                .assertEnds(0, "steps");
        assertEquals("OK", Mappers.JSON.readTree(report.toFile()).path("status").asText());
    }

    @Tag("full")
    @Test
    void aWrongProgramHasAReport(@TempDir Path out) throws IOException {
        String correct = Files.readString(Repository.ROOT.resolve("conformance/judge/raft.py"));
        Path program = Files.writeString(out.resolve("raft.py"), correct.replace(" and theirs >= mine", ""));
        Path report = out.resolve("report.json");
        Run.of(
                        "judge",
                        "--steps=30000",
                        "--effort=0",
                        "--out=" + out,
                        "--json=" + report,
                        "--",
                        "python3",
                        program.toString())
                .assertEnds(1, "UpToDate");
        assertEquals(
                "FAILED", Mappers.JSON.readTree(report.toFile()).path("status").asText());
    }
}
