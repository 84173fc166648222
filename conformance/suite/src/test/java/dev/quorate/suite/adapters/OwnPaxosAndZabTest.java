package dev.quorate.suite.adapters;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The judge is silent on our correct Multi-Paxos and Zab, and every feature that they declare has worked. */
class OwnPaxosAndZabTest {
    @ParameterizedTest
    @EnumSource(names = {"MULTI_PAXOS_COMPLETE", "ZOOKEEPER"})
    void keepsTheRules(OwnCore core) {
        core.judge().seed(1).steps(15_000).keepsTheRules();
    }

    @ParameterizedTest
    @EnumSource(names = {"MULTI_PAXOS_COMPLETE", "ZOOKEEPER"})
    @Tag("long")
    void keepsTheRulesInMoreRuns(OwnCore core) {
        core.judge().seed(2).steps(100_000).keepsTheRules();
    }

    @ParameterizedTest
    @EnumSource(names = {"MULTI_PAXOS_COMPLETE", "ZOOKEEPER"})
    @Tag("full")
    void keepsTheRulesForMillionsOfSteps(OwnCore core) {
        core.judge().seed(11).steps(2_000_000).keepsTheRules();
    }
}
