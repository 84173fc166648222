package dev.quorate.course.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.course.site.SideBySide.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideBySideTest {
    @ParameterizedTest
    @CsvSource({
        "raft/Raft, raft/Raft",
        "paxos/BasicPaxos, paxos/basic/BasicPaxos",
        "zab/ZabComplete, zab/complete/ZabComplete"
    })
    void noLineIsMissingAndEachHandlerStandsBesideItsAction(String module, String type) throws IOException {
        String spec = Files.readString(Repository.ROOT.resolve("specs/" + module + ".tla"));
        String java =
                Files.readString(Repository.ROOT.resolve("impl/consensus/src/main/java/dev/quorate/" + type + ".java"));
        List<Row> rows = SideBySide.rows(List.of(spec), java);
        assertEquals(spec, String.join("", rows.stream().map(Row::spec).toList()));
        assertEquals(
                java.lines().sorted().toList(),
                rows.stream().flatMap(row -> row.java().lines()).sorted().toList());
        List<Row> handlers =
                rows.stream().filter(row -> row.name().startsWith("Handle")).toList();
        assertTrue(handlers.size() >= 4);
        handlers.forEach(row -> assertTrue(row.java().contains(" h" + row.name().substring(1) + "("), row.name()));
    }
}
