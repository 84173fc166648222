package dev.quorate.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The proofs of our own specs hold, and those of the rules fail without any one guard. */
@NeedsSolver
class ProofsTest {
    private static final Catalog CATALOG = Catalog.read(Path.of("../../specs"));

    private static final String UNNAMED = "the guard without a name at ";

    /** By seed. A prover remembers the proofs on which a layer builds. */
    private static final Map<Integer, Prover> PROVERS = new HashMap<>();

    static List<Model> proofs() {
        return Prover.proofsAmong(CATALOG.models());
    }

    static Stream<Model> rules() {
        return proofs().stream().filter(model -> model.spec().endsWith("-rules"));
    }

    static Stream<Model> layers() {
        return rules().filter(model -> model.spec().matches(".*-(log|snapshot|read|member)-rules"));
    }

    static Stream<Model> lowestRules() {
        return rules().filter(model -> layers().noneMatch(model::equals));
    }

    @Test
    void noProofIsMissing() {
        assertTrue(proofs().stream()
                .map(Model::spec)
                .toList()
                .containsAll(List.of(
                        "voting",
                        "basic-paxos",
                        "multi-paxos-rules",
                        "multi-paxos-log-rules",
                        "multi-paxos-read-rules",
                        "raft-rules",
                        "raft-log-rules",
                        "raft-snapshot-rules",
                        "raft-read-rules",
                        "raft-member-rules",
                        "zab-rules",
                        "zab-log-rules",
                        "zab-read-rules")));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("proofs")
    void theProofHolds(Model proof) {
        assertResult(Status.OK, proof, 0);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("proofs")
    void theProofHoldsWithFiveMoreSeeds(Model proof) {
        IntStream.rangeClosed(1, 5).forEach(seed -> assertResult(Status.OK, proof, seed));
    }

    /** The tests of the suite check that these models have the violation that they expect. */
    @Tag("full")
    @ParameterizedTest
    @MethodSource("lowestRules")
    void eachGuardHasAModelThatIsUnsafeWithoutIt(Model proof) {
        assertFalse(withoutEachGuard(proof).isEmpty());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("layers")
    void eachNewGuardOfALayerHasAPlantedFault(Model proof) {
        Set<String> guards = Spec.with(proof, CATALOG.library(), Map.of(), spec -> {
            Set<String> found = new TreeSet<>();
            addGuards(spec.definition("Next").orElseThrow(), found);
            return found;
        });
        // These layers leave without a name what only says when a step makes sense, such as that an index grows.
        guards.removeIf(guard -> guard.startsWith(UNNAMED) && proof.spec().matches("(multi-paxos|zab)-log-rules"));
        assertFalse(guards.isEmpty());
        CATALOG.models().stream()
                .filter(model -> model.spec().equals(proof.spec()))
                .forEach(model ->
                        guards.removeAll(new Prover(CATALOG, 0).faults(model).keySet()));
        assertEquals(Set.of(), guards);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("lowestRules")
    void theProofFailsWithoutAnyOneGuard(Model proof) {
        withoutEachGuard(proof).forEach(model -> assertResult(Status.FAILED, model, 0));
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("layers")
    void theProofOfALayerFailsWithEachPlantedFault(Model proof) {
        CATALOG.models().stream()
                .filter(model -> model.spec().equals(proof.spec())
                        && !new Prover(CATALOG, 0).faults(model).isEmpty())
                .forEach(model -> assertResult(Status.FAILED, model, 0));
    }

    @Tag("full")
    @Test
    void proofsFailWithAPlantedFault() {
        for (String id : List.of(
                "voting/proof-any-value",
                "basic-paxos/proof-own-value",
                "raft-read-rules/old-round",
                "raft-log-rules/any-entry")) {
            assertResult(
                    Status.FAILED,
                    CATALOG.models().stream()
                            .filter(each -> each.id().equals(id))
                            .findFirst()
                            .orElseThrow(),
                    0);
        }
    }

    private static synchronized void assertResult(Status expected, Model model, int seed) {
        Result result =
                PROVERS.computeIfAbsent(seed, any -> new Prover(CATALOG, seed)).prove(model, progress -> {});
        assertEquals(expected, result.status(), () -> model + " with seed " + seed + ": " + result.problems());
        assertEquals("[]", result.fact("notes"), "each action has an example");
    }

    private static List<Model> withoutEachGuard(Model proof) {
        Set<String> guards = new TreeSet<>();
        List<String> safety = Spec.with(proof, CATALOG.library(), Map.of(), spec -> {
            addGuards(spec.definition("Next").orElseThrow(), guards);
            return spec.definition("Safety").orElseThrow().conjuncts().stream()
                    .map(Expr::name)
                    .toList();
        });
        return guards.stream()
                .map(guard -> CATALOG.models().stream()
                        .filter(model -> model.spec().equals(proof.spec()))
                        .filter(model -> model.expectation()
                                .violates()
                                .filter(safety::contains)
                                .isPresent())
                        .filter(model -> dropsOnly(guard, model))
                        .findFirst()
                        .orElseThrow(() ->
                                new AssertionError("no model of " + proof.spec() + " is unsafe without " + guard)))
                .toList();
    }

    /** A guard is a conjunct of an action that has no prime. Those of a lower layer do not count. */
    private static void addGuards(Expr action, Set<String> guards) {
        if (action.is(Operator.DEFINITION) && action.name().contains("!")) {
            return;
        } else if (!action.uses(Operator.PRIME) && !action.is(Operator.AND)) {
            guards.add(action.is(Operator.DEFINITION) ? action.name() : UNNAMED + action.place());
        } else if (action.is(Operator.EXISTS)) {
            addGuards(action.operand(2), guards);
        } else if (!action.is(Operator.EQUAL)) {
            action.operands().forEach(part -> addGuards(part, guards));
        }
    }

    private static boolean dropsOnly(String guard, Model model) {
        Map<String, String> faults = new Prover(CATALOG, 0).faults(model);
        return faults.keySet().equals(Set.of(guard))
                && Spec.with(
                        model,
                        CATALOG.library(),
                        faults,
                        spec -> hasTrueGuard(spec.definition("Next").orElseThrow()));
    }

    private static boolean hasTrueGuard(Expr within) {
        if (within.is(Operator.DEFINITION) && !within.uses(Operator.PRIME)) {
            return within.body().is(Operator.LITERAL) && within.body().value().equals(Value.of(true));
        }
        return within.operands().stream().anyMatch(part -> hasTrueGuard(part));
    }
}
