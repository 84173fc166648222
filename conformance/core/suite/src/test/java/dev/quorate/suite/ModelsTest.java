package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.quorate.checker.Repository;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.transition.StepChecker;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Checks every model but the large ones, and the Java code of its spec if there is any. */
public class ModelsTest {
    private final CodeChecks checks =
            new CodeChecks(Repository.checks(TlcOptions.DEFAULT.withWorkers(1)), Repository.TRACES);

    /** A part with bindings of its own checks their specs again, with the code. */
    protected Set<String> specs() {
        return Repository.CATALOG.specs();
    }

    @Tag("long")
    @TestFactory
    protected Stream<DynamicTest> everyQuickModelHasItsExpectedResult() {
        return haveTheirExpectedResults(ModelsTest::isInCi);
    }

    @Tag("full")
    @TestFactory
    protected Stream<DynamicTest> everyOtherMediumModelHasItsExpectedResult() {
        return haveTheirExpectedResults(model -> model.size() == Size.MEDIUM && !isInCi(model));
    }

    /** A model that must fail ends at its violation. So its number of states decides, whatever its size tag says. */
    private static boolean isInCi(Model model) {
        Expectation expected = model.expectation();
        return model.size().compareTo(Size.MODEST) <= 0 || (expected.violates().isPresent() && expected.isQuick());
    }

    /** Checks the chosen models in parallel, and then reports the result of each one as a test. */
    private Stream<DynamicTest> haveTheirExpectedResults(Predicate<Model> isChosen) {
        Set<String> specs = specs();
        List<Model> models = Repository.CATALOG.models().stream()
                .filter(model -> isChosen.test(model) && specs.contains(model.spec()))
                .toList();
        List<ModelOutcome> outcomes = new ArrayList<>();
        ParallelTasks.run(ParallelTasks.longestFirst(models), model -> checks.verify(model, line -> {}), outcomes::add);
        assertEquals(models.size(), outcomes.size(), "an outcome for each model");
        return outcomes.stream()
                .map(outcome -> dynamicTest(
                        outcome.model().id() + " " + outcome.model().expectation(),
                        () -> assertEquals(
                                Status.OK,
                                outcome.status(),
                                () -> outcome.model() + ": " + String.join("\n", outcome.problems()))));
    }

    /** Without this, only a later tier would notice that the trace of a model is missing. */
    @Test
    protected void everyCounterexampleOfAProtocolIsCommitted() {
        assertEquals(
                List.of(),
                Repository.CATALOG.models().stream()
                        .filter(model -> model.expectation().violates().isPresent())
                        .filter(model -> !Files.exists(Repository.TRACES.fileOf(model))
                                && Binding.of(model.spec()).isPresent())
                        .toList(),
                "run `quorate check --write-traces` with these");
    }

    /**
     * One model may be too small for some actions or messages, but together the small models of a spec must reach all.
     */
    @TestFactory
    protected Stream<DynamicTest> theSmallModelsOfASpecReachEveryEvent() {
        return specs().stream()
                .filter(spec -> StepChecker.bindingOf(spec).isPresent())
                .map(spec -> dynamicTest(spec, () -> {
                    Set<String> unreached = new TreeSet<>();
                    List<Model> models = Repository.CATALOG.select(List.of(spec), Size.SMALL).stream()
                            .filter(model -> model.spec().equals(spec) && CodeChecks.canConform(model))
                            .toList();
                    models.forEach(model -> unreached.addAll(model.expectation().unreached()));
                    models.forEach(
                            model -> unreached.retainAll(model.expectation().unreached()));
                    assertEquals(Set.of(), unreached, "no small model of " + spec + " reaches these");
                }));
    }

    /**
     * Checks the smallest model of each spec with the engine and with TLC. If the spec has Java code, compares the
     * results of {@code conform}, too. TLC is slow, so only the soak test takes more than four specs.
     */
    @Tag("full")
    @Tag("sized")
    @TestFactory
    protected Stream<DynamicTest> theEngineFindsWhatTlcFinds() {
        Set<String> few = Set.of("multi-paxos", "raft", "zab", "sessions");
        List<Model> smallest = specs().stream()
                .filter(spec -> Boolean.getBoolean("quorate.full") || few.contains(spec))
                .map(spec -> Repository.CATALOG.select(List.of(spec), Size.SMALL).stream()
                        .filter(model -> model.spec().equals(spec))
                        .filter(model -> model.expectation().violates().isEmpty())
                        .min(Comparator.comparingLong(
                                model -> model.expectation().distinct().orElse(Long.MAX_VALUE)))
                        .orElseThrow())
                .toList();
        CodeChecks both = new CodeChecks(checks.checks().byBoth(), Repository.TRACES);
        List<ModelOutcome> outcomes = new ArrayList<>();
        ParallelTasks.run(smallest, model -> both.verify(model, line -> {}), outcomes::add);
        return outcomes.stream()
                .map(outcome -> dynamicTest(
                        outcome.model().id(),
                        () -> assertEquals(
                                Status.OK,
                                outcome.status(),
                                () -> outcome.problems().toString())));
    }
}
