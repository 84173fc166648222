package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.harness.trace.Replay;
import dev.quorate.suite.bugs.BugCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays counterexamples that the official TLC has written for our models. */
class ModelTracesTest {
    private static final Path TRACES = Repository.ROOT.resolve("conformance/core/suite/src/test/resources/tlc-traces");

    @ParameterizedTest
    @CsvSource({
        "basic-paxos/first-round,  basic-paxos-first-round.txt,  basic-paxos/one-vote-decides",
        "raft/first-commit,        raft-first-commit.json,       raft/deaf-leader",
        "zab-complete/by-zxid,     zab-by-zxid.txt,              zab-complete/never-truncates",
        "raft/forget-vote,         raft-forget-vote.txt,         raft/forgotten-vote"
    })
    void theCodeFollowsATraceAndAPlantedBugDoesNot(String model, String name, String bug) {
        Path file = TRACES.resolve(name);
        Run.of("conform", model, file.toString()).assertEnds(0, "1 of 1 traces as expected");

        Catalog catalog = Catalog.read(Repository.ROOT.resolve("specs"), List.of(), List.of(model));
        Trace trace = new ModelTraces(catalog, model).read(file);
        assertFalse(Replay.of(BugCatalog.find(bug).orElseThrow().binding(), trace, name)
                .isAsExpected(trace));
    }

    @Test
    void aTraceThatIsNoBehaviourOfTheModelIsRejected(@TempDir Path folder) throws IOException {
        String text = Files.readString(TRACES.resolve("raft-forget-vote.txt"));
        Path file = Files.writeString(
                folder.resolve("wrong.txt"), text.replaceFirst("currentTerm \\|-> 1", "currentTerm |-> 7"));

        Run.of("conform", "raft/forget-vote", file.toString())
                .assertEnds(2, "step 1", "nodes[n1].currentTerm: the spec 1, the trace 7");
        Run.of("conform", file.toString()).assertEnds(2, "Name its model first");
    }

    @Test
    void withItsModelATraceIsDrawnWithMessages() {
        String file = TRACES.resolve("raft-first-commit.json").toString();

        Run.of("show", "raft/first-commit", file).assertEnds(0, "X-------->|", "RequestVote, term 1");
        Run.of("show", TRACES.resolve("raft-forget-vote.txt").toString()).assertEnds(0, "a counterexample of TLC");
        Run.of("show", file).assertEnds(0, "nodes' = [nodes EXCEPT !.n1.currentTerm = 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"endless-split-vote", "no-quorum"})
    void aLoopStays(String name) {
        Catalog catalog = Catalog.read(Repository.ROOT.resolve("specs"), List.of(), List.of("raft"));
        Trace trace = new ModelTraces(catalog, "raft/" + name)
                .read(Repository.ROOT.resolve("traces/raft/" + name + ".itf.json"));

        assertTrue(trace.loop().isPresent() && Replay.of(trace, name).isAsExpected(trace));
    }

    @Test
    void aTraceWithPlainNumbersStillOpens() {
        Trace old = Itf.read(TRACES.resolve("plain-numbers.itf.json"));

        assertEquals(Itf.read(Repository.ROOT.resolve("traces/raft/forget-vote.itf.json")), old);
    }
}
