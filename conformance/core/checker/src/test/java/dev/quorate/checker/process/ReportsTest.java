package dev.quorate.checker.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportsTest {
    @Test
    void aFunctionFromAnyStringsIsReadBack(@TempDir Path folder) {
        Map<String, Value> state = Map.of("votes", Value.function(Map.of(Value.of("node-1"), Value.of(0))));
        TlcPaths.Report report = new TlcPaths.Report(List.of(List.of(state, state)));
        Path file = folder.resolve("report.json");
        Reports.write(report, file);
        assertEquals(report, Reports.read(file, TlcPaths.Report.class));
    }
}
