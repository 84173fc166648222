package dev.quorate.checker.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.isolated.engine.EngineBugs;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the engine with TLC, and checks that bugs planted in the engine are noticed. */
class EngineTest {
    private static final String COUNTERS =
            Repository.ROOT.resolve("conformance/core/checker/src/test/resources/specs/counters/models") + "/";

    /** The largest number of states for which TLC checks each step separately. */
    private static final long MOST_STATES = 150;

    @TempDir
    private Path classes;

    /** Compares the engine with TLC in every state and every step of the smallest models. CI takes one of each spec. */
    @Tag("long")
    @Tag("sized")
    @TestFactory
    Stream<DynamicTest> evaluatesEachStepAsTlcDoes() {
        Set<String> specs = new HashSet<>();
        return Repository.CATALOG.select(List.of(), Size.MEDIUM).stream()
                .filter(model -> states(model) <= MOST_STATES)
                .filter(model -> Boolean.getBoolean("quorate.full") || specs.add(model.spec()))
                .map(model -> dynamicTest(
                        model.id(),
                        () -> StepEngine.compare(new StepEngine.Task(
                                model, Repository.CATALOG.library(), Optional.empty(), Optional.empty(), line -> {}))));
    }

    private static long states(Model model) {
        return model.expectation().distinct().orElse(Long.MAX_VALUE);
    }

    @Test
    void checksASpecThatIsNotAProtocol() {
        assertEquals("VERIFIED Optional.empty 14", find(COUNTERS + "small.cfg"));
    }

    /** TLC compares 1 with a record here, but only within ENABLED. A sample of the self-check may or may not meet that. */
    @Test
    void aNeedlessErrorOfTlcIsNoErrorOfTheEngine() throws IOException {
        Path module = Files.writeString(classes.resolve("Guard.tla"), """
                ---- MODULE Guard ----
                VARIABLE x
                Next == x' = 1 /\\ (x = 1 \\/ x = [a |-> 0])
                Spec == x = 1 /\\ [][Next]_x /\\ WF_<<x>>(Next)
                Live == []<>(x = 1)
                ====
                """);
        Path cfg = Files.writeString(classes.resolve("Guard.cfg"), "SPECIFICATION Spec PROPERTY Live");
        Model model = ModelFile.readPlain(cfg, "guard", module, Expectation.VERIFIED);
        StepEngine.Answer answer = StepEngine.compare(
                new StepEngine.Task(model, List.of(), Optional.empty(), Optional.empty(), line -> {}));
        assertEquals("VERIFIED", answer.result().orElseThrow().verdict().name());
    }

    /** Here, a node uses the highest term of all nodes. The Java code sees only its own node, so it cannot do that. */
    @Test
    void refusesAStepThatLooksAtAnotherNode() throws IOException {
        Path models = Files.createDirectories(classes.resolve("models"));
        for (String module : List.of("Raft.tla", "models/MCRaft.tla")) {
            String spec = Files.readString(Repository.ROOT.resolve("specs/raft").resolve(module));
            Files.writeString(
                    classes.resolve(module),
                    spec.replace("!.currentTerm = s.currentTerm + 1", "!.currentTerm = 1 + Highest")
                            .replace(
                                    "Timeout(n) ==",
                                    "Highest == CHOOSE t \\in {nodes[p].currentTerm : p \\in Node} :"
                                            + " \\A p \\in Node : t >= nodes[p].currentTerm\nTimeout(n) =="));
        }
        Path cfg = models.resolve("two-nodes.cfg");
        Files.copy(Repository.ROOT.resolve("specs/raft/models/two-nodes.cfg"), cfg);
        Model model = ModelFile.read(cfg);
        List<Path> library = new ArrayList<>(Repository.CATALOG.library());
        library.add(0, classes);
        StepEngine.Answer answer = StepEngine.check(new StepEngine.Task(
                model, library, Optional.of(SpecSteps.Kind.PROTOCOL), Optional.empty(), line -> {}));
        assertTrue(
                answer.refusal()
                        .startsWith(
                                "what a node does depends on more than its own state and the event, at MCRaft.tla:"),
                answer.refusal());
    }

    /** A bug in the engine changes the result of a model. So the model's expected result reveals the bug. */
    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "lostStep, Relation, steps, atomic-register/small",
        "firstEntry, Memo, on, atomic-register/small",
        "oneRenaming, Symmetry, rename, raft/split-vote",
        "uncheckedInvariant, StateRules, stillHold, atomic-register/stale-state",
        "uncheckedStep, Formula$Steps, holds, fast-paxos/own-value",
        "unassignedVariable, Relation, move, conformance/core/checker/src/test/resources/specs/counters/models/forgetful.cfg"
    })
    void aPlantedBugIsNoticed(String bug, String type, String method, String model) {
        String cfg = model.endsWith(".cfg") ? Repository.ROOT.resolve(model).toString() : model;
        Object found =
                EngineBugs.plant(type, method, bug).call("dev.quorate.", Value.class, EngineTest.class, "find", cfg);
        assertNotEquals(find(cfg), found);
    }

    /** Without the check, this model would be verified with one state. */
    @Test
    void aRunNoticesThatItsEngineIsWrong() {
        String cfg = Repository.model("raft/two-nodes").file().toString();
        Object found = EngineBugs.plant("Relation", "steps", "noSteps")
                .call("dev.quorate.", Value.class, EngineTest.class, "problemsOf", cfg);
        assertTrue(
                found.toString().startsWith("ENGINE_ERROR [The engine and TLC differ in the steps."), found::toString);
    }

    @Test
    void aRunNoticesThatItTakesTwoStatesForOne() {
        Object found = EngineBugs.plant("Cell", "replace", "sameFingerprint")
                .call("dev.quorate.", Value.class, EngineTest.class, "problemsOf", COUNTERS + "small.cfg");
        assertTrue(found.toString().contains("whether these two states count as one"), found::toString);
    }

    /** Without its memos, the engine would pass some of the bugs by. */
    private static StepEngine.Answer withMemos(StepEngine.Task task) {
        return StepEngine.check(
                new StepEngine.Task(task.model(), task.library(), task.records(), task.limit(), task.progress()));
    }

    /** Checks a model and returns its status and its problems. */
    public static String problemsOf(String cfg) {
        ModelOutcome outcome = Repository.checks(TlcOptions.DEFAULT).check(ModelFile.read(Path.of(cfg)), line -> {});
        return outcome.status() + " " + outcome.problems();
    }

    /** Checks a model and returns the result. It is given by its file or its name. */
    public static String find(String cfg) {
        Model model = cfg.endsWith(".cfg") ? ModelFile.read(Path.of(cfg)) : Repository.model(cfg);
        List<Path> library = new ArrayList<>(Repository.CATALOG.library());
        library.add(model.module().getParent());
        ModelOutcome outcome = new Checks(library, TlcOptions.DEFAULT.withWorkers(1), Path.of("target"))
                .by(EngineTest::withMemos)
                .check(model, line -> {});
        return outcome.result().verdict() + " " + outcome.result().property() + " "
                + outcome.result().distinct();
    }
}
