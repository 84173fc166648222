package dev.quorate.suite.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.walk.RulesLink;
import dev.quorate.harness.walk.Walks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The link from Raft to its proved rules accepts the real protocol, and no fault that breaks what is proved. */
@Tag("long")
class RulesLinkTest {
    private static final RulesLink LINK =
            RulesLink.of("Raft", Repository.CATALOG.library()).orElseThrow();

    /** The rules say nothing about these: progress, limits, leases and transfers, and two claims that are false of Raft itself. */
    private static final Set<String> OTHERS = Set.of("""
        MinorityAnswered LeaderElected LeaderForGood RequestCommitted WriteCommitted AnotherLeads SomebodyLeads
        CatchesUp StepsDown TermsBounded UndisturbedLeader GrantsBindNobody CandidatesDeposeNobody LeadersAreVoters
        VotersHaveCaughtUp FlowControl MatchIndexMonotonic IsAsExpected LeaseReadsLinearizable ContactIsKept
        TransfersStayInTerm CompletenessByEntryTerm PrimaryIntegrity""".split("\\s"));

    /** Their shortest traces show a case that the rules allow. So each has a model of the link instead. */
    private static final Set<String> MILD = Set.of("overeager-reply", "without-configuration");

    static Stream<Model> faults() {
        return Repository.CATALOG.models().stream()
                .filter(model -> Set.of("raft", "raft-complete").contains(model.spec()))
                .filter(model -> model.expectation()
                        .violates()
                        .filter(name -> !name.startsWith("Never") && !OTHERS.contains(name))
                        .isPresent())
                .map(model -> MILD.contains(model.name())
                        ? Repository.model(model.spec() + "/rules-" + model.name())
                        : model);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void eachPlantedFaultBreaksTheLink(Model fault) {
        Trace trace = Itf.read(Repository.TRACES.fileOf(fault));
        Trace start =
                new Trace(trace.header(), trace.variables(), trace.states().subList(0, 1), trace.loop());
        assertEquals(Status.OK, LINK.follow(start).status());
        assertEquals(List.of("KeepsRules"), LINK.follow(trace).violated());
    }

    @Tag("sized")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "raft-complete"})
    void freeWalksOfFiveNodesKeepTheRules(String spec) {
        Binding<?, ?, ?> binding = Binding.of(spec).orElseThrow();
        assertEquals(Optional.of(LINK), RulesLink.of(binding.module(), Repository.CATALOG.library()));
        Walks walks = new Walks(binding, 1);
        LongStream.iterate(1, number -> number + 1)
                .mapToObj(number -> walks.get(number).trace())
                .filter(trace -> ((Value.SetValue) trace.header().constants().get("Node"))
                                .elements()
                                .size()
                        == 5)
                .limit(Boolean.getBoolean("quorate.full") ? 10 : 2)
                .forEach(trace ->
                        assertEquals(Optional.empty(), LINK.follow(trace).problem()));
    }
}
