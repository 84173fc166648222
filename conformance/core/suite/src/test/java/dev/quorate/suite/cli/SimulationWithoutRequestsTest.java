package dev.quorate.suite.cli;

import org.junit.jupiter.api.Test;

class SimulationWithoutRequestsTest {
    @Test
    void aSimulationWhoseClientsMakeNoRequestIsUndecided() {
        Run.of("simulate", "raft", "--seed", "1", "--steps", "1", "--run-steps", "1")
                .assertEnds(3, "no client has made a request");
    }
}
