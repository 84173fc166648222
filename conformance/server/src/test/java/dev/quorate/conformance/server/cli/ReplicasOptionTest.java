package dev.quorate.conformance.server.cli;

import dev.quorate.suite.cli.Run;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicasOptionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --replicas --reads lease | 2 | --reads has no effect with --replicas
            --replicas --walk        | 2 | --replicas has no effect with --walk
            --replicas --set skew=2  | 2 | there is no setting "skew"
            --replicas --set help    | 0 | hold-every
            --set hold-every=100     | 2 | there is no setting "hold-every"
            --profile sick           | 2 | there is no fault profile "sick"
            """)
    void eachSimulationHasItsOwnOptions(String options, int status, String message) {
        Run.of(("simulate raft " + options).split(" ")).assertEnds(status, message);
    }
}
