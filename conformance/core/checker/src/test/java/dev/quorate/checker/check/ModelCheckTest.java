package dev.quorate.checker.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the outcome of a check that cannot finish. */
class ModelCheckTest {
    private static final TlcOptions AN_HOUR =
            new TlcOptions(List.of(), Optional.of(Duration.ofHours(1)), Optional.empty(), OptionalInt.of(1));

    @TempDir
    private Path folder;

    private Checks checks() {
        return new Checks(List.of(), AN_HOUR, folder);
    }

    private Model violated() throws IOException {
        Path module = Files.writeString(folder.resolve("Spec.tla"), """
                ---- MODULE Spec ----
                VARIABLE x
                Init == x = 0
                Next == x' = 1
                Zero == x = 0
                ====
                """);
        Path file = Files.writeString(folder.resolve("Spec.cfg"), "INIT Init NEXT Next INVARIANT Zero");
        return ModelFile.readPlain(file, "own", module, Expectation.VERIFIED);
    }

    /** An interrupt of the caller ends the work as the time limit does, but at the same point on every machine. */
    private static Error runOutOfTime(Thread caller) {
        caller.interrupt();
        while (true) {
            TimeLimit.check();
            LockSupport.park();
        }
    }

    @AfterEach
    void forgetTheInterrupt() {
        Thread.interrupted();
    }

    @Test
    void aSearchThatRunsOutOfTimeIsUndecided() throws IOException {
        Thread caller = Thread.currentThread();
        ModelOutcome outcome = checks().by((checker, kind) -> {
                    throw runOutOfTime(caller);
                })
                .check(violated(), line -> {});
        assertEquals(Status.UNDECIDED, outcome.status());
        assertEquals(List.of("the time limit of 3600 s is over"), outcome.problems());
    }

    @Tag("long")
    @Test
    void aViolationCountsEvenIfNoTimeIsLeftToExplainIt() throws IOException {
        Thread caller = Thread.currentThread();
        Criteria slowToExplain = new ExpectedResult(checks()) {
            @Override
            public Trace traceOf(Model model, TlcResult result) {
                throw runOutOfTime(caller);
            }
        };
        ModelOutcome outcome = checks().check(violated(), slowToExplain, line -> {});
        assertEquals(Status.FAILED, outcome.status());
        assertEquals(Optional.of("Zero"), outcome.result().property());
        assertEquals(List.of(Map.of(), Map.of()), outcome.result().trace());
        assertTrue(
                outcome.problems().contains("the time limit has left no time to explain the counterexample"),
                outcome.problems()::toString);
    }

    @Tag("long")
    @Test
    void anEngineThatDisagreesWithTlcGivesNoVerdict() throws IOException {
        Model model = violated();
        TlcResult wrong = checks().check(model, line -> {}).result();
        Files.writeString(model.module(), Files.readString(model.module()).replace("x' = 1", "x' = 0"));

        ModelOutcome outcome = checks().byBoth()
                .by((checker, kind) -> new Search(wrong, Optional.empty(), places -> List.of()))
                .check(model, line -> {});

        assertEquals(Status.ENGINE_ERROR, outcome.status());
        assertEquals(TlcResult.Verdict.UNDECIDED, outcome.result().verdict());
        String problem = outcome.problems().get(0);
        assertTrue(problem.startsWith("The engine and TLC disagree: ") && problem.contains("--tla2tools"), problem);
    }
}
