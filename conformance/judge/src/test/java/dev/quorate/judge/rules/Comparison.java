package dev.quorate.judge.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.quorate.checker.Repository;
import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.evaluation.GeneratedModule;
import dev.quorate.judge.rules.Mirror.Move;
import dev.quorate.judge.rules.Mirror.Size;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Takes the same steps in a spec, as TLC evaluates it, and in its Java rules. Only the latest one can be used. */
final class Comparison<R> {
    private final Mirror<R> mirror;
    private final Size size;
    private final SpecEvaluator spec;
    private final Map<String, SpecEvaluator.Definition> definitions = new HashMap<>();

    private final List<Move<R>> path = new ArrayList<>();
    private GraphState state;
    private R rules;

    Comparison(Mirror<R> mirror, Size size) {
        this(mirror, size, "");
    }

    /** A comparison with a spec in which the configuration replaces definitions, as in {@code OneVote <- True3}. */
    Comparison(Mirror<R> mirror, Size size, String replacements) {
        this.mirror = mirror;
        this.size = size;
        String module = """
                EXTENDS %s
                True1(x) == TRUE
                True2(x, y) == TRUE
                True3(x, y, z) == TRUE
                """.formatted(mirror.getClass().getSimpleName());
        String configuration = "CONSTANTS %s %s INIT Init NEXT Next".formatted(mirror.constants(size), replacements);
        List<Path> library = List.of(
                Repository.ROOT.resolve("conformance/judge/src/test/resources/mirrors"),
                Repository.ROOT.resolve("specs").resolve(mirror.folder()));
        spec = GeneratedModule.read("Compared", module, root -> {
            Path file = root.resolveSibling("Compared.cfg");
            AtomicFile.write(file, configuration);
            return SpecEvaluator.read(root, file, library);
        });
        restart();
    }

    /** Goes back to the initial state. */
    void restart() {
        path.clear();
        state = spec.state(spec.initialStates().get(0).values());
        rules = mirror.start(size);
        assertSameState(state, rules, () -> "the initial states differ");
    }

    /** The Java rules in the current state. The caller must not change them. */
    R rules() {
        return rules;
    }

    List<Move<R>> path() {
        return List.copyOf(path);
    }

    /** The number of parameters of a definition; empty if the spec has none of this name. */
    Optional<Integer> arity(String name) {
        return Optional.ofNullable(spec.root().getOpDef(name)).map(found -> found.getArity());
    }

    boolean holds(String predicate) {
        return TlcValues.toValue(definition(predicate).value(state, List.of())).equals(Value.of(true));
    }

    /** Takes a step that must be enabled on both sides, and lead to the same state. */
    void take(Move<R> move) {
        GraphState next = successor(move).orElseGet(() -> fail("the spec does not allow " + story(move)));
        move.java().accept(rules);
        assertSameState(next, rules, () -> "the states differ after " + story(move));
        state = spec.settled(state, next);
        path.add(move);
    }

    /**
     * Compares moves without taking them.
     *
     * @return the moves that are not enabled, by the rule with which Java refuses them
     */
    Map<Rule, List<Move<R>>> compare(List<Move<R>> moves) {
        Map<Rule, List<Move<R>>> refused = new HashMap<>();
        R copy = copy();
        for (Move<R> move : moves) {
            Optional<GraphState> next = successor(move);
            Optional<Breach> breach = attempt(move, copy);
            assertEquals(
                    next.isEmpty(),
                    breach.isPresent(),
                    () -> "only %s allows %s".formatted(next.isEmpty() ? "Java" : "the spec", story(move)));
            if (breach.isPresent()) {
                refused.computeIfAbsent(breach.get().rule(), rule -> new ArrayList<>())
                        .add(move);
            } else {
                assertSameState(next.orElseThrow(), copy, () -> "the states differ after " + story(move));
                copy = copy();
            }
        }
        assertSameState(state, copy, () -> "a refused action has changed the state after " + path);
        return refused;
    }

    /** Checks that these moves lead to the same states as the spec's Next. */
    void compareWithNext(List<Move<R>> moves) {
        List<GraphState> reached = new ArrayList<>(definition("Omitted").successors(state));
        moves.forEach(move -> successor(move).ifPresent(reached::add));
        assertEquals(fingerprints(spec.successors(state)), fingerprints(reached), () -> "Next differs after " + path);
    }

    /** Whether Java allows a move, and it changes the state. */
    boolean advances(Move<R> move) {
        R copy = copy();
        return attempt(move, copy).isEmpty() && !mirror.state(copy, size).equals(mirror.state(rules, size));
    }

    boolean specAllows(Move<R> move) {
        return successor(move).isPresent();
    }

    private Optional<Breach> attempt(Move<R> move, R on) {
        try {
            move.java().accept(on);
            return Optional.empty();
        } catch (Breach breach) {
            return Optional.of(breach);
        }
    }

    private R copy() {
        R copy = mirror.start(size);
        path.forEach(move -> move.java().accept(copy));
        return copy;
    }

    /** TLC lists a successor once for each way in which the guards hold. */
    private Optional<GraphState> successor(Move<R> move) {
        List<Object> arguments =
                move.arguments().stream().map(each -> TlcMaker.of(value(each))).toList();
        List<GraphState> next = definition("Do" + move.action()).successors(state, arguments);
        assertTrue(next.size() < 2 || fingerprints(next).size() == 1, () -> "several states follow " + story(move));
        return next.stream().findFirst();
    }

    private SpecEvaluator.Definition definition(String name) {
        return definitions.computeIfAbsent(name, spec::definition);
    }

    private void assertSameState(GraphState expected, R actual, Supplier<String> message) {
        Object mirrored = definition("Mirrored").value(expected, List.of());
        Map<String, Object> plain = mirror.state(actual, size);
        // Converting both sides each time would take most of the test's time.
        if (TlcValues.fingerprint(mirrored) != fingerprint(plain)) {
            fail("%s%n  spec: %s%n  Java: %s".formatted(message.get(), TlcValues.toValue(mirrored), value(plain)));
        }
    }

    private String story(Move<R> move) {
        return move + " after " + path;
    }

    private static Set<Long> fingerprints(List<GraphState> states) {
        Set<Long> fingerprints = new HashSet<>();
        states.forEach(each -> fingerprints.add(each.fingerprint()));
        return fingerprints;
    }

    private static long fingerprint(Object plain) {
        long sum = 0;
        return switch (plain) {
            case Map<?, ?> map -> {
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    sum += Fingerprint.pair(fingerprint(entry.getKey()), fingerprint(entry.getValue()));
                }
                yield Fingerprint.ofFunction(sum);
            }
            case Set<?> set -> {
                for (Object element : set) {
                    sum += Fingerprint.mix(fingerprint(element));
                }
                yield Fingerprint.ofSet(sum);
            }
            case List<?> list -> fingerprint(Mirror.function(1, list.size(), i -> list.get(i - 1)));
            default -> Fingerprint.of(value(plain));
        };
    }

    private static Value value(Object plain) {
        if (plain instanceof Number number) {
            return Value.of(number.longValue());
        } else if (plain instanceof String text) {
            return Value.of(text);
        } else if (plain instanceof List<?> list) {
            return Value.sequence(list.stream().map(Comparison::value).toList());
        } else if (plain instanceof Set<?> set) {
            return Value.set(set.stream().map(Comparison::value).toList());
        }
        Map<Value, Value> mappings = new HashMap<>();
        ((Map<?, ?>) plain).forEach((key, mapped) -> mappings.put(value(key), value(mapped)));
        return Value.function(mappings);
    }
}
