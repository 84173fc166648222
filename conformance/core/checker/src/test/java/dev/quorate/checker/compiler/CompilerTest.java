package dev.quorate.checker.compiler;

import static java.util.Collections.disjoint;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.compiler.search.ModelChecker;
import dev.quorate.checker.compiler.search.Options;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the two back ends on our models, and checks that bugs planted in the compiler are noticed. */
class CompilerTest {
    private static final String COUNTERS =
            Repository.ROOT.resolve("conformance/core/checker/src/test/resources/specs/counters/models") + "/";

    /** The largest number of states for which the interpreter repeats each step. */
    private static final long MOST_STATES = 150;

    @TempDir
    private Path classes;

    /** Compares the back ends in every state and every step of the smallest models. CI takes one of each spec. */
    @Tag("long")
    @Tag("sized")
    @TestFactory
    Stream<DynamicTest> bothBackEndsEvaluateEachStepAlike() {
        Set<String> specs = new HashSet<>();
        return Repository.CATALOG.select(List.of(), Size.MEDIUM).stream()
                .filter(model -> states(model) <= MOST_STATES)
                .filter(model -> Boolean.getBoolean("quorate.full") || specs.add(model.spec()))
                .map(model -> dynamicTest(model.id(), () -> {
                    TlcResult result =
                            checker(model).with(Options.DEFAULT.checkingAll()).check();
                    assertEquals(model.expectation().violates(), result.property(), result.message());
                    assertEquals(states(model), result.distinct());
                }));
    }

    private static long states(Model model) {
        return model.expectation().distinct().orElse(Long.MAX_VALUE);
    }

    @Test
    void checksASpecThatIsNotAProtocol() {
        assertEquals("verified 14", find(COUNTERS + "small.cfg"));
    }

    /** Here, a node uses the highest term of all nodes. The Java code sees only its own node, so it cannot do that. */
    @Test
    void aStepThatLooksAtAnotherNodeDemandsWhatNoCodeCanDo() throws IOException {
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
        SpecSteps found = new ModelChecker(model, library)
                .search(Optional.of(SpecSteps.Kind.PROTOCOL))
                .steps()
                .orElseThrow();

        Map<List<Value>, Set<List<Value>>> demanded = new HashMap<>();
        for (SpecSteps.Step step : found.steps()) {
            demanded.computeIfAbsent(List.of(step.before(), step.event()), _ -> new HashSet<>())
                    .add(step.outcomes().stream().map(SpecSteps.Outcome::after).toList());
        }
        assertTrue(demanded.values().stream()
                .anyMatch(all -> all.stream().anyMatch(one -> all.stream().anyMatch(other -> disjoint(one, other)))));
    }

    /** A bug in the compiler changes the result of a model. So the model's expected result reveals the bug. */
    @Tag("full")
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "noRenaming, voting/small",
        "uncheckedInvariant, atomic-register/stale-state",
        "uncheckedStep, fast-paxos/own-value"
    })
    void aPlantedBugIsNoticed(String bug, String model) {
        assertNotEquals(find(model), findWith(bug, model));
    }

    @ParameterizedTest
    @ValueSource(strings = {"blindKey", "lostChange"})
    void aRunNoticesThatItsShortcutsAreWrong(String bug) throws IOException {
        Files.writeString(classes.resolve("Wrong.tla"), """
                ---- MODULE Wrong ----
                EXTENDS Naturals, FiniteSets
                VARIABLE f
                Init == f = <<0, 0>>
                Next == \\E i \\in 1..2 : f' = [f EXCEPT ![i] = Cardinality({n \\in 0..8 : n <= f[i]})]
                Small == f[1] < 5
                ====
                """);
        Path cfg = Files.writeString(classes.resolve("Wrong.cfg"), "INIT Init NEXT Next INVARIANT Small");

        assertEquals("Small 6", findInEachStep(cfg));
        Object found =
                CompilerBugs.plant(bug).call("dev.quorate.", Value.class, CompilerTest.class, "findInEachStep", cfg);
        assertTrue(found.toString().startsWith("The two back ends disagree"), found::toString);
    }

    private static Object findWith(String bug, String model) {
        return CompilerBugs.plant(bug).call("dev.quorate.", Value.class, CompilerTest.class, "find", model);
    }

    /** Checks a model and returns the answer. It is given by its file or its name. */
    public static String find(String cfg) {
        Model model = cfg.endsWith(".cfg") ? ModelFile.read(Path.of(cfg)) : Repository.model(cfg);
        return answerOf(checker(model));
    }

    /** The same for a plain configuration beside its module, with both back ends in each step. */
    public static String findInEachStep(Path cfg) {
        Model model = ModelFile.readPlain(cfg, "wrong", cfg.resolveSibling("Wrong.tla"), Expectation.VERIFIED);
        return answerOf(checker(model).with(Options.DEFAULT.checkingAll()));
    }

    private static String answerOf(ModelChecker checker) {
        try {
            return Answers.of(checker.check());
        } catch (EngineError e) {
            return e.getMessage();
        }
    }

    private static ModelChecker checker(Model model) {
        List<Path> library = new ArrayList<>(Repository.CATALOG.library());
        library.add(model.module().getParent());
        return new ModelChecker(model, library);
    }
}
