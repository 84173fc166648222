package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.suite.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ReplicasOptionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --replicas --reads lease | 2 | --reads cannot be used with --replicas
            --replicas --walk        | 2 | --replicas cannot be used with --walk
            --replicas --set skew=2  | 2 | there is no setting "skew"
            --replicas --set help    | 0 | hold-every
            --set hold-every=100     | 2 | there is no setting "hold-every"
            --profile sick           | 2 | there is no fault profile "sick"
            """)
    void eachSimulationHasItsOwnOptions(String options, int status, String message) {
        Run.of(("simulate raft " + options).split(" ")).assertEnds(status, message);
    }

    @Test
    void theLogsGoIntoAFolder(@TempDir Path folder) {
        Run.of("simulate", "raft", "--replicas", "--seed", "1", "--run", "1", "--log", folder.toString())
                .assertEnds(0, "conform");
        assertTrue(Files.exists(folder.resolve("n3.ndjson")));
    }
}
