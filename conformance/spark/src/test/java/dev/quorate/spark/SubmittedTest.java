package dev.quorate.spark;

import dev.quorate.suite.cli.Run;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class SubmittedTest {
    /** Nothing listens on these ports, so the message tells which master was tried. */
    @ParameterizedTest
    @CsvSource({"--fresh, spark://127.0.0.1:9", "--spark=spark://127.0.0.1:1, spark://127.0.0.1:1"})
    void theMasterIsThatOfSparkSubmitUnlessTheUserNamesOne(String option, String master, @TempDir Path folder)
            throws IOException {
        ProcessBuilder submitted =
                Run.inNewJvm(Submitted.class, "check", "raft/small", option, "--output", folder.toString());
        submitted.command().add(1, "-Dspark.master=spark://127.0.0.1:9");
        Run.of(submitted).assertEnds(2, "--spark " + master + ": cannot connect to the master");
    }
}
