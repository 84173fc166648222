package dev.quorate.prover.cli;

import dev.quorate.prover.NeedsSolver;
import dev.quorate.suite.cli.Run;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsSolver
class ProverPartTest {
    @Tag("long")
    @Test
    void verifyRunsTheProofsOfItsModels(@TempDir Path output) {
        Run.of("verify", "raft-rules/proof", "--output", output.toString()).assertEnds(0, "1 of 1 proved for any size");
    }

    @Tag("long")
    @Test
    void aClaimIsProvedByTheProofOfItsSpec() {
        Run.of("claims", "consensus/votes-at-any-size").assertEnds(0, "claims: 1 of 1 as expected");
    }

    @Test
    void aSpecWithoutAProofIsRefused() {
        Run.of("prove", "dns-cache").assertEnds(2, "dns-cache has no proof");
    }
}
