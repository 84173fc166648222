package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.bugs.Original;
import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.Repository;
import dev.quorate.checker.check.Checks;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.process.TlcRun;
import dev.quorate.checker.process.TlcSearch;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.paxos.Vote;
import dev.quorate.paxos.fast.FastPaxos;
import dev.quorate.raft.complete.Entry;
import dev.quorate.raft.complete.Log;
import dev.quorate.raft.complete.Message;
import dev.quorate.raft.complete.Message.AppendEntries;
import dev.quorate.raft.complete.Message.AppendEntriesReply;
import dev.quorate.raft.complete.Node;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.suite.bugs.BugCatalog;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Bugs that need more nodes and elections than a small model has room for. Each is found by a model that follows one
 * sequence of events.
 */
@Tag("long")
public class NarrowModelsTest {
    /** An old message cuts off the entries that came after it. */
    public static Log truncate(Log log, long prevLogIndex, List<Entry> following) {
        long first = log.snapshot().lastIndex() + 1;
        List<Entry> entries = new ArrayList<>(log.entriesBetween(first, Math.max(first - 1, prevLogIndex)));
        entries.addAll(following);
        return new Log(log.snapshot(), entries);
    }

    /** A follower whose log conflicts with the leader's says that the two agree. */
    public static Step<Node, Message> refuse(Original<Step<Node, Message>> handle, NodeId n, Node s, AppendEntries m) {
        Step<Node, Message> step = handle.call(n, s, m);
        AppendEntriesReply reply =
                (AppendEntriesReply) step.messages().iterator().next();
        return reply.success() || reply.term() > m.term()
                ? step
                : new Step<>(
                        step.state(),
                        Set.of(new AppendEntriesReply(
                                n,
                                m.from(),
                                reply.term(),
                                false,
                                Math.min(m.prevLogIndex(), s.log().lastIndex()),
                                reply.matchTerm(),
                                m.round())));
    }

    /** A coordinator counts votes of earlier ballots for the latest one. */
    public static Optional<Command> pick(
            Original<Optional<Command>> pick, FastPaxos code, Set<Vote> promises, Optional<Command> free) {
        int latest = promises.stream().mapToInt(Vote::ballot).max().orElse(0);
        return pick.call(
                promises.stream()
                        .map(vote -> vote.ballot() == 0 ? vote : new Vote(vote.acceptor(), latest, vote.value()))
                        .collect(Collectors.toSet()),
                free);
    }

    @Test
    void aFollowerReplacesConflictingEntries() {
        assertFound("raft-complete/conflict", Log.class, "merge", "truncate", "log.entries");
        assertFound("raft-complete/conflict", RaftComplete.class, "handleAppendEntries", "refuse", "messages sent");
    }

    @Test
    void aCoordinatorChoosesByTheLatestVotes() {
        assertFound("fast-paxos/two-votes", FastPaxos.class, "pick", "pick", "messages sent");
    }

    @Test
    @Tag("full")
    void tlcTellsTheSameStoryAsTheEngine() {
        Model model = Repository.model("multi-paxos/four-nodes");
        Checks checks = Repository.checks(TlcOptions.DEFAULT.withWorkers(1));
        Search byEngine = checks.steps(model, SpecSteps.Kind.PROTOCOL, line -> {});
        Search byTlc =
                TlcSearch.of(new TlcRun(model, checks.library(), checks.tlc()), Optional.of(SpecSteps.Kind.PROTOCOL));
        assertEquals(counts(StepChecker.of(model), byEngine), counts(StepChecker.of(model), byTlc));

        StepChecker buggy =
                BugCatalog.find("multi-paxos/deaf-leader").orElseThrow().checker(model);
        assertEquals(story(buggy, byEngine), story(buggy, byTlc));
    }

    private static List<Object> counts(StepChecker code, Search search) {
        ConformanceReport report = code.check(search.steps().orElseThrow());
        return List.of(report.edges(), report.byEvent(), report.disabledEvents(), report.divergenceCount());
    }

    private static List<Object> story(StepChecker buggy, Search search) {
        Divergence first =
                buggy.check(search.steps().orElseThrow()).divergences().get(0);
        return List.of(first.failure().lines(), search.paths().to(first.place()));
    }

    private static void assertFound(String id, Class<?> type, String method, String bug, String field) {
        Model model = Repository.model(id);
        SpecSteps steps = new ModelChecker(model, Repository.CATALOG.library()).steps(SpecSteps.Kind.PROTOCOL);
        assertTrue(StepChecker.of(model).conforms(steps));
        PlantedBug planted = PlantedBug.of(
                type,
                method,
                Arrays.stream(NarrowModelsTest.class.getDeclaredMethods())
                        .filter(each -> each.getName().equals(bug))
                        .findFirst()
                        .orElseThrow());
        ConformanceReport buggy = new StepChecker(binding(planted, model.spec()), model).check(steps);
        buggy.divergences()
                .forEach(found -> assertTrue(found.failure().lines().size() <= 25, found.failure()::toString));
        assertTrue(
                buggy.divergences().stream()
                        .flatMap(found -> found.differences().stream())
                        .anyMatch(difference -> difference.contains(field)),
                buggy.divergences()::toString);
    }

    private static Binding<?, ?, ?> binding(PlantedBug bug, String spec) {
        try {
            return (Binding<?, ?, ?>) bug.loader(name -> name.matches("dev\\.quorate\\.(paxos|raft|suite)\\..*"))
                    .loadClass(Binding.of(spec).orElseThrow().getClass().getName())
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
