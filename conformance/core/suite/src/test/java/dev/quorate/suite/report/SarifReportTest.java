package dev.quorate.suite.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the SARIF report names files. */
class SarifReportTest {
    @Test
    void aPathIsWrittenAsAUri(@TempDir Path home) {
        Map<String, Object> facts = Map.of("file", home.resolve("my traces/#1.itf.json"));
        Results results = new Results();
        results.add(new Result(Result.Kind.TRACE, "raft", "1", Status.FAILED, 0, Map.of(), facts, List.of("wrong")));
        String sarif = SarifReport.of(new Verification(home, Map.of(), results, 0, List.of()));
        assertTrue(sarif.contains("\"my%20traces/%231.itf.json\""), sarif);
    }
}
