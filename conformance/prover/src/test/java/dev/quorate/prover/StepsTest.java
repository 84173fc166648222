package dev.quorate.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.Size;
import dev.quorate.checker.value.Value;
import dev.quorate.prover.logic.Choices;
import dev.quorate.prover.logic.Structure;
import dev.quorate.prover.logic.Term;
import dev.quorate.prover.spec.Expr;
import dev.quorate.prover.spec.Operator;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.spec.Theorem;
import dev.quorate.prover.translation.Bug;
import dev.quorate.prover.translation.Definedness;
import dev.quorate.prover.translation.Scope;
import dev.quorate.prover.translation.Steps.Step;
import dev.quorate.prover.translation.Symbolic;
import dev.quorate.prover.translation.Translator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For each spec with a proof: the translated steps and claims are those of TLC's evaluator. */
@NeedsSolver
class StepsTest {
    private static final Catalog CATALOG = Catalog.read(Path.of("../../specs"));
    private static final int MOST_STEPS = 10_000;

    /** Comparing Raft's claims takes seconds for each deep state, and its model has hundreds of states. */
    private static final int MOST_STATES_OF_RAFT = 30;

    private static final Value TRUE = Value.of(true);

    static List<Model> proofs() {
        return Prover.proofsAmong(CATALOG.models());
    }

    static Stream<Model> smallProofs() {
        return proofs().stream().filter(model -> model.size() == Size.SMALL);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("smallProofs")
    void theFirstStatesAgree(Model model) {
        search(model, Translator::new, 5, false);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("proofs")
    void stepsOfMostActionsAgree(Model model) {
        Search search = search(model, Translator::new, 20, false);
        assertTrue(2 * search.taken.size() > search.proof.actions().size(), search.taken.toString());
    }

    /** The sets of the model keep two of their elements. Then some models end before the limit on steps. */
    @Tag("soak")
    @ParameterizedTest
    @MethodSource("proofs")
    void everyStepUpToALimitAgrees(Model model, @TempDir Path folder) throws IOException {
        String smaller = model.text().replaceAll("(\\{[a-z]\\w*, \\w+), [^}]*}", "$1}");
        Path file = Files.writeString(folder.resolve("smaller.cfg"), smaller);
        Model small = ModelFile.readPlain(file, model.spec(), model.module(), model.expectation());
        int states = model.spec().equals("raft-rules") ? MOST_STATES_OF_RAFT : Integer.MAX_VALUE;
        Search search = search(small, Translator::new, states, true);
        assertEquals(search.proof.actions().stream().map(Proof.Action::name).collect(Collectors.toSet()), search.taken);
    }

    @Tag("long")
    @Test
    void someClaimsAreFalseAndAPlantedBugIsFound() {
        Model raft = CATALOG.models().stream()
                .filter(each -> each.id().equals("raft-rules/proof"))
                .findFirst()
                .orElseThrow();
        assertFalse(search(raft, Translator::new, 20, false).refuted.isEmpty());
        AssertionError error = assertThrows(
                AssertionError.class, () -> search(raft, Bug.RANGE_FROM_ZERO_LACKS_ITS_END::plant, 20, false));
        assertTrue(error.getMessage().startsWith("the successors of"), error.getMessage());
    }

    private static Search search(Model model, Function<Spec, Translator> translator, int states, boolean isThorough) {
        return Spec.with(model, CATALOG.library(), Map.of(), spec -> {
            Search search = new Search(spec, Theorem.ofProofModule(spec, model), translator.apply(spec), isThorough);
            search.run(
                    ModelFile.sections(model)
                            .getOrDefault("CONSTRAINT", "")
                            .lines()
                            .flatMap(line -> Stream.of(line.split(" ")))
                            .filter(name -> !name.isEmpty())
                            .toList(),
                    states);
            if (isThorough) {
                search.takeTheOtherActions();
            }
            return search;
        });
    }

    private static final class Search {
        /** A translated step, with the claims about its next state. */
        private record Move(Step step, Choices choices, Map<String, Term> claims) {}

        private final Spec spec;
        private final Proof proof;

        /** Whether the claims are compared after all choices of a step, and not only after the first. */
        private final boolean isThorough;

        private final List<Expr> conjuncts;
        private final Map<String, Term> claims;
        private final Map<String, Term> defined;
        private final List<Move> moves = new ArrayList<>();
        private final Random random = new Random(0);
        private final Set<Map<String, Value>> seen = new HashSet<>();
        private final List<Map<String, Value>> done = new ArrayList<>();
        private final Set<String> taken = new HashSet<>();
        private final Set<String> refuted = new HashSet<>();
        private int steps;

        /** The states that wait, by the action that led to them. */
        private final Map<String, List<Map<String, Value>>> open = new TreeMap<>();

        Search(Spec spec, Theorem theorem, Translator translator, boolean isThorough) {
            this.spec = spec;
            this.isThorough = isThorough;
            proof = new Proof(spec, theorem, translator);
            conjuncts = Stream.of("Inductive", "Lemmas", "Safety")
                    .flatMap(name -> spec.definition(name).stream())
                    .flatMap(list -> list.conjuncts().stream())
                    .filter(claim -> claim.is(Operator.DEFINITION))
                    .toList();
            claims = translate(proof.state(), translator::formula);
            defined = translate(proof.state(), new Definedness(translator, false)::of);
            for (Step step : proof.actions().stream()
                    .flatMap(action -> action.steps().stream())
                    .toList()) {
                Map<String, Term> after = translate(step.next(), translator::formula);
                List<Term> terms = Stream.concat(step.unknowns().stream(), after.values().stream())
                        .toList();
                Structure any = structure(spec.initialStates().orElseThrow().get(0));
                moves.add(new Move(step, Choices.of(step.guard(), terms, any), after));
            }
        }

        private Map<String, Term> translate(Map<String, Symbolic> state, BiFunction<Expr, Scope, Term> how) {
            Scope scope = new Scope(state);
            Map<String, Term> terms = new TreeMap<>();
            conjuncts.forEach(claim -> terms.put(claim.name(), how.apply(claim, scope)));
            return terms;
        }

        /** It prefers the latest states and the rarest actions, so that a few states reach far. */
        void run(List<String> constraints, int most) {
            List<Map<String, Value>> initial = spec.initialStates().orElseThrow();
            assertEquals(Set.copyOf(initial), successors(true, initial.get(0)), "the initial states");
            Map<String, Integer> turns = new HashMap<>();
            while (!open.isEmpty() && done.size() < most && steps < MOST_STEPS) {
                String action =
                        Collections.min(open.keySet(), Comparator.comparing(each -> turns.getOrDefault(each, 0)));
                Map<String, Value> state =
                        open.get(action).remove(open.get(action).size() - 1);
                open.values().removeIf(List::isEmpty);
                if (constraints.stream().allMatch(name -> holds(name, state))) {
                    turns.merge(action, 1, Integer::sum);
                    done.add(state);
                    assertEquals(
                            Set.copyOf(spec.successors(state).orElseThrow()),
                            successors(false, state),
                            () -> "the successors of " + state);
                    compareInAMixOf(state, done.get(random.nextInt(done.size())));
                }
            }
        }

        /** The model's bounds exclude some actions. A mix of its states may allow them. */
        void takeTheOtherActions() {
            List<Map<String, Value>> states = new ArrayList<>(seen);
            for (int i = 0; i < MOST_STEPS && taken.size() < proof.actions().size(); i++) {
                Map<String, Value> mix = new TreeMap<>(states.get(0));
                mix.replaceAll((name, value) ->
                        states.get(random.nextInt(states.size())).get(name));
                Structure structure = structure(mix);
                List<String> enabled = moves.stream()
                        .filter(move -> !taken.contains(move.step().action())
                                && !move.choices().in(structure, 1).isEmpty())
                        .map(move -> move.step().action())
                        .toList();
                if (!enabled.isEmpty()) {
                    spec.successors(mix).ifPresent(expected -> {
                        assertEquals(Set.copyOf(expected), allSuccessors(structure), () -> "the successors of " + mix);
                        taken.addAll(enabled);
                        states.addAll(expected);
                    });
                }
            }
        }

        private Set<Map<String, Value>> allSuccessors(Structure structure) {
            return moves.stream()
                    .filter(move -> !move.step().action().equals("Init"))
                    .flatMap(move -> move.choices().in(structure, Integer.MAX_VALUE).stream()
                            .map(choice -> next(move, structure, choice)))
                    .collect(Collectors.toSet());
        }

        private static Map<String, Value> next(Move move, Structure structure, Map<Term, Term> choice) {
            Map<String, Value> after = new TreeMap<>();
            move.step().next().forEach((name, value) -> after.put(name, value.in(structure, choice)));
            return after;
        }

        private Set<Map<String, Value>> successors(boolean isInit, Map<String, Value> state) {
            Structure structure = structure(state);
            compare(claims, structure, Map.of(), state);
            Set<Map<String, Value>> all = new HashSet<>();
            for (Move move : moves) {
                String action = move.step().action();
                if (action.equals("Init") != isInit) {
                    continue;
                }
                boolean isFirst = true;
                for (Map<Term, Term> choice : move.choices().in(structure, Integer.MAX_VALUE)) {
                    Map<String, Value> next = next(move, structure, choice);
                    taken.add(action);
                    steps++;
                    boolean isNew = seen.add(next);
                    if (all.add(next) && (isThorough || (isFirst && isNew))) {
                        compare(move.claims(), structure, choice, next);
                        isFirst = false;
                    }
                    if (isNew) {
                        open.computeIfAbsent(action, any -> new ArrayList<>()).add(next);
                    }
                }
            }
            return all;
        }

        private void compare(
                Map<String, Term> terms, Structure structure, Map<Term, Term> choice, Map<String, Value> state) {
            terms.forEach((name, claim) -> assertEquals(
                    Value.of(holds(name, state)), structure.valueOf(claim, choice), () -> name + " in " + state));
        }

        /** All claims hold in reachable states. A mix of two states has their types, and makes some claims false. */
        private void compareInAMixOf(Map<String, Value> one, Map<String, Value> other) {
            Map<String, Value> mix = new TreeMap<>(one);
            mix.replaceAll((name, value) -> random.nextBoolean() ? value : other.get(name));
            Structure structure = structure(mix);
            Map<String, Term> fixed = new TreeMap<>(claims);
            fixed.keySet()
                    .removeIf(name ->
                            !structure.valueOf(defined.get(name), Map.of()).equals(TRUE));
            compare(fixed, structure, Map.of(), mix);
        }

        private boolean holds(String name, Map<String, Value> state) {
            boolean holds = spec.value(name, List.of(), state).orElseThrow().equals(TRUE);
            if (!holds && claims.containsKey(name)) {
                refuted.add(name);
            }
            return holds;
        }

        private Structure structure(Map<String, Value> state) {
            Structure structure = proof.signature().structure();
            proof.signature().store(structure, state);
            return structure;
        }
    }
}
