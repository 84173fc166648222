package dev.quorate.judge.cores;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The judge is silent on our correct Rafts, and every feature that they declare has worked. */
class OwnRaftTest {
    @ParameterizedTest
    @EnumSource
    void keepsTheRules(OwnCore core) {
        core.judge().seed(1).steps(15_000).keepsTheRules();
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
