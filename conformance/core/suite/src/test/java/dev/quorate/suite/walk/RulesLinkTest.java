package dev.quorate.suite.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.walk.RulesLink;
import dev.quorate.harness.walk.WalkSpec;
import dev.quorate.harness.walk.Walks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The links to the proved rules accept the real protocols, and no fault that breaks what is proved. */
@Tag("long")
class RulesLinkTest {
    private static RulesLink link(String spec) {
        return RulesLink.of(Binding.of(spec).orElseThrow().module(), Repository.CATALOG.library())
                .orElseThrow();
    }

    /** The rules say nothing about these: progress, limits, leases, transfers, clients, and a claim that is false of Raft. */
    private static final Set<String> OTHERS = Set.of("""
        MinorityAnswered LeaderElected LeaderForGood RequestCommitted WriteCommitted AnotherLeads SomebodyLeads
        CatchesUp StepsDown TermsBounded UndisturbedLeader GrantsBindNobody CandidatesDeposeNobody LeadersAreVoters
        VotersHaveCaughtUp FlowControl MatchIndexMonotonic IsAsExpected LeaseReadsLinearizable ContactIsKept
        TransfersStayInTerm CompletenessByEntryTerm SomebodyCanWin
        SurvivorsCommit SurvivorsLead AllCatchUp LeaderStays QuorumFollows ReachesSituation LeaderEstablished
        RequestDelivered AllFollow CallersCanJoin HealthyDeliver LoadIsNotBounded Nontriviality ClientsOK
        WritesLinearizable SequentiallyConsistent ReadsBehindWritesLinearizable LocalReadsLinearizable
        SyncedReadsLinearizable""".split("\\s"));

    /** Their shortest traces show a case that the rules allow, or begin with an invented past. So each has a model of the link instead. */
    private static final Set<String> MILD =
            Set.of("overeager-reply", "without-configuration", "keep-listening", "any-promise");

    static Stream<Model> faults() {
        return Repository.CATALOG.models().stream()
                .filter(model -> model.spec().matches("(raft|multi-paxos|zab)(-complete)?"))
                // Neither is a fault of its own.
                .filter(model ->
                        !Set.of("primary-integrity", "any-promise-shifts").contains(model.name()))
                .filter(model -> model.expectation()
                        .violates()
                        .filter(name -> !name.startsWith("Never") && !OTHERS.contains(name))
                        .isPresent())
                .map(model -> MILD.contains(model.name())
                        ? Repository.model(model.spec() + "/rules-" + model.name())
                        : model);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("faults")
    void eachPlantedFaultBreaksTheLink(Model fault) {
        Trace trace = Itf.read(Repository.TRACES.fileOf(fault));
        RulesLink link = link(fault.spec());
        WalkSpec.Answer answer = link.follow(trace);
        assertEquals(List.of("KeepsRules"), answer.violated());
        // Otherwise the constants would be to blame, or an invented past.
        String problem = answer.problem().orElseThrow().toString();
        assertFalse(Pattern.compile("event +(Init|Past)").matcher(problem).find(), problem);
    }

    @Test
    void freeWalksOfTheTextbookRaftKeepTheRules() {
        freeWalksOfFiveNodesKeepTheRules("raft");
    }

    @Tag("full")
    @Tag("sized")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "raft-complete", "multi-paxos-complete", "zab-complete"})
    void freeWalksOfFiveNodesKeepTheRules(String spec) {
        Binding<?, ?, ?> binding = Binding.of(spec).orElseThrow();

        Walks walks = new Walks(binding, 1);
        LongStream.iterate(1, number -> number + 1)
                .mapToObj(number -> walks.get(number).trace())
                .filter(trace -> ((Value.SetValue) trace.header().constants().get("Node"))
                                .elements()
                                .size()
                        == 5)
                .limit(Boolean.getBoolean("quorate.full") ? 10 : 2)
                .forEach(trace ->
                        assertEquals(Optional.empty(), link(spec).follow(trace).problem()));
    }

    /** Each walk has only some features, so the first few may well lack one. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource({
        "raft-complete, InstallSnapshot",
        "raft-complete, ReadIndex",
        "raft-complete, ChangeMembership",
        "multi-paxos-complete, InstallSnapshot",
        "multi-paxos-complete, Replace",
        "zab-complete, Snap",
        "zab-complete, Replace"
    })
    void soDoThoseWithEachFeature(String spec, String event) {
        Walks walks = new Walks(Binding.of(spec).orElseThrow(), 1);
        Trace trace = LongStream.rangeClosed(1, 2000)
                .mapToObj(walks::get)
                .filter(walk -> ((Value.SetValue) walk.constants().get("Node"))
                                .elements()
                                .size()
                        == 5)
                .filter(walk -> walk.statistics().all().keySet().stream().anyMatch(name -> name.endsWith(event)))
                .findFirst()
                .orElseThrow()
                .trace();
        assertEquals(Optional.empty(), link(spec).follow(trace).problem());
    }

    /** A search shows the link only the beginnings of a few walks. */
    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "raft-complete", "multi-paxos-complete", "zab-complete"})
    void manyWalksOfAnySizeKeepTheRules(String spec) {
        Walks walks = new Walks(Binding.of(spec).orElseThrow(), 1);
        for (long number = 1; number <= 200; number++) {
            assertEquals(
                    Optional.empty(),
                    link(spec).follow(walks.get(number).trace()).problem(),
                    "walk " + number);
        }
    }
}
