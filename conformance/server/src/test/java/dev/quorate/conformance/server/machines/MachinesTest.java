package dev.quorate.conformance.server.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.Engine;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.cli.Quorate;
import dev.quorate.suite.cli.Run;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the Java code of the state machines against their specs, and that the commands notice a fault in it. */
class MachinesTest {
    /** A bug of each state machine, and a small model that shows it. */
    private static final Map<String, String> FAULTS = Map.of(
            "etcd/skipped-version",
            "etcd/submissions",
            "etcd-locks/late-put",
            "etcd-locks/small",
            "etcd-watches/back-in-time",
            "etcd-watches/one-server",
            "forwarding/former-life",
            "forwarding/restart",
            "sessions/uncounted-no-op",
            "sessions/one-session",
            "tree/partial-multi",
            "tree/multi",
            "watches/path-of-watch",
            "watches/cache");

    private final CodeChecks checks =
            new CodeChecks(Repository.checks(TlcOptions.DEFAULT.withWorkers(1)), Repository.TRACES);

    @TempDir
    private Path folder;

    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd | Compact Done, Compact Failed, DeleteRange Deleted, Expire Done, Expire Failed, Expire Ignored,"
                        + " Grant Failed, Grant Granted, Init, KeepLeases Done, Open Opened, Put Failed, Put Ignored,"
                        + " Put Written, Range Failed, Range Found, Restored, Revoke Done, Revoke Failed, Txn Executed, Txn Failed",
                "etcd-locks | Commit Lock Delete, Commit Lock Delete fails, Commit Lock Put, Commit Lock Put fails,"
                        + " Commit Unlock Delete, Commit Unlock Delete fails, Look granted, Look lost, Look waits,"
                        + " Withdraw Delete, Withdraw None",
                "etcd-watches | Advance, Advance compacted, Advance remains, Advance with progress,"
                        + " Advance without progress, CatchUp with progress, CatchUp without progress,"
                        + " FallBehind without progress, Notify with progress, ReadAgain, Watch with progress,"
                        + " Watch without progress",
                "forwarding | Advance, Advance Release, Advance Serving, Apply, Apply Abandon, Apply Answer, Ask,"
                        + " Ask Question, Confirmed, Confirmed Confirmation, Decide Checkpoint valid, Decide"
                        + " Checkpoint void, Decide Chore valid, Decide Chore void, Decide Expire valid, Decide"
                        + " Expire void, Decide Renew valid, Decide Renew void, Decide TakeOver valid, Decide"
                        + " TakeOver void, Hear, Hear Confirm, Hear Decide, Interrupt, Interrupt Serving, Learn,"
                        + " Learn Forward, Look, Look Decide, Receive Confirmation, Receive Confirmation"
                        + " Remaining, Receive Forward, Receive Forward Propose, Receive Question, RecordSilence,"
                        + " RecordSilence Decide, Resend, Resend Forward, Restart, Submit, Submit Forward",
                "sessions | Apply Done, Apply Expired, Apply Ignored, Apply Outdated, Apply Registered, Init, Restart,"
                        + " Restore",
                "tree | CloseSession Closed, CloseSession Failed, Init, MoveSession Connected, MoveSession Failed,"
                        + " OpenSession Connected, Write Answers, Write Changed, Write Created, Write Deleted,"
                        + " Write Failed, Write Ignored",
                "watches | ApplyNext, ApplyNext missed ChildrenChanged, ApplyNext missed Created,"
                        + " ApplyNext missed DataChanged, ApplyNext missed Deleted, ApplyNext missed Nothing,"
                        + " ApplyNext reports CHILDREN_CHANGED, ApplyNext reports CREATED,"
                        + " ApplyNext reports DATA_CHANGED, ApplyNext reports DELETED, Break, Read"
            })
    void theCodeTakesEveryStepOfTheSmallModels(String spec, String cases) {
        Set<String> reached = new TreeSet<>();
        for (Model model : Repository.CATALOG.select(List.of(spec), Size.MODEST)) {
            if (model.spec().equals(spec) && CodeChecks.canConform(model)) {
                ModelOutcome outcome = checks.conform(model, line -> {});
                assertEquals(Status.OK, outcome.status(), () -> model + ": " + outcome.problems());
                reached.addAll(outcome.report(ConformanceReport.class)
                        .orElseThrow()
                        .byEvent()
                        .keySet());
            }
        }
        assertEquals(cases, String.join(", ", reached), "every request with every type of answer");
    }

    @Tag("long")
    @Test
    void tlcFindsTheSameStepsAsTheEngine() {
        Model model = Repository.model("etcd/transactions");
        ConformanceReport byEngine = checks.conform(model, line -> {})
                .report(ConformanceReport.class)
                .orElseThrow();
        ConformanceReport byTlc = new CodeChecks(
                        new Checks(Repository.CATALOG.library(), checks.checks().tlc(), folder, Engine.TLC),
                        Repository.TRACES)
                .conform(model, line -> {})
                .report(ConformanceReport.class)
                .orElseThrow();
        // TLC repeats an edge for each way in which a guard holds.
        assertEquals(byTlc.byEvent(), byEngine.byEvent());
        assertEquals(byTlc.localStates(), byEngine.localStates());
        assertEquals(byTlc.uncovered(), byEngine.uncovered());
        assertEquals(byTlc.divergences(), byEngine.divergences());
    }

    private static ConformanceReport oneStep(Consumer<MachineBinding.Step> code) {
        MachineBinding binding = new MachineBinding("etcd", MachinesTest.class, List.of("Put"), List.of()) {
            @Override
            public void take(Value event, Constants constants, Step step) {
                code.accept(step);
            }
        };
        SpecSteps.MachineStep step = new SpecSteps.MachineStep(ValueParser.parse("[type |-> \"Put\"]"), 3, 1);
        return new StepChecker(binding, Repository.model("etcd/history")).check(SpecSteps.ofMachine(List.of(step), 3));
    }

    @Test
    void aStepWithoutAComparisonIsNotChecked() {
        assertTrue(oneStep(step -> step.compare("answer", 1, 1)).conforms());
        assertEquals(3, oneStep(step -> {}).uncheckedEdges());
    }

    @Test
    void anExceptionIsADivergence() {
        ConformanceReport report = oneStep(step -> {
            throw new IllegalStateException("no keys");
        });
        assertTrue(
                report.divergences().get(0).differences().get(0).contains("no keys at dev.quorate.conformance.server"));
    }

    /** The second {@code verify} has the results of the first in its cache, and must not use them. */
    @Test
    @Tag("full")
    void bothCommandsFailWithAFaultInEachMachine() throws IOException, InterruptedException {
        String traces = Files.createDirectory(folder.resolve("traces")).toString();
        Files.copy(Repository.TRACES.root().resolve("raft/figure-8.itf.json"), Path.of(traces, "one.itf.json"));
        Files.createSymbolicLink(
                folder.resolve("specs"), Repository.ROOT.resolve("specs").toAbsolutePath());
        Path report = folder.resolve("report");
        quorate("verify").assertEnds(0, "Specs: 7, with code for 7");
        quorate("verify").assertEnds(0, "unchanged since");
        for (String bug : FAULTS.keySet()) {
            BugCatalog.find(bug).orElseThrow().plant().writeTo(folder.resolve("classes"));
        }
        Run verify = quorate("verify", "--report", report.toString());
        Run conform = quorate("conform");
        for (String model : FAULTS.values()) {
            verify.assertEnds(1, "repeat    quorate conform " + model);
            conform.assertEnds(1, "repeat    quorate conform " + model);
            assertTrue(Files.readString(report.resolve("junit.xml")).contains("quorate conform " + model), model);
        }
        assertFalse(verify.text().contains("unchanged since"), verify::text);
        conform.assertEnds(1, "differs   state.store.keys[a].version: the spec 1, the code 2");
        assertTrue(Files.readString(report.resolve("quorate.sarif")).contains("dev/quorate/etcd/StateMachine.java"));
        Run.of("show", folder.resolve("etcd-submissions.itf.json").toString()).assertEnds(0, "Put");
    }

    /** Runs a command on the models of {@link #FAULTS}, with the folder {@code classes} first on the class path. */
    private Run quorate(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dquorate.home=" + Repository.ROOT,
                "-cp",
                folder.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"),
                Quorate.class.getName()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--home", folder.toString(), "--output", folder.toString()));
        command.addAll(FAULTS.values());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // This variable turns the cache off.
        builder.environment().remove("CI");
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), text);
    }
}
