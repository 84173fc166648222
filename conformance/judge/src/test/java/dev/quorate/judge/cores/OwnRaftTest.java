package dev.quorate.judge.cores;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The judge is silent on our correct Rafts, and every feature that they declare has worked. */
class OwnRaftTest {
    @ParameterizedTest
    @EnumSource
    void keepsTheRules(OwnCore core) {
        core.judge().seed(1).steps(15_000).keepsTheRules();
    }

    /** Few runs have leases, and these mostly have three nodes. Only they challenge a leader that holds a lease. */
    @Test
    @Tag("full")
    void keepsTheRulesInManyRunsWithLeases() {
        OwnCore.named("raft-complete")
                .orElseThrow()
                .judge()
                .seed(1)
                .sizes(3)
                .steps(60_000)
                .keepsTheRules();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void keepsTheRulesInMoreRuns(OwnCore core) {
        core.judge().seed(2).steps(200_000).keepsTheRules();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void keepsTheRulesForMillionsOfSteps(OwnCore core) {
        core.judge().seed(3).steps(3_000_000).keepsTheRules();
    }
}
