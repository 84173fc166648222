package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.engine.SpecGraph.Step;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpecGraphTest {
    private static final String NEXT = "INIT Init\nNEXT Next\n";

    @TempDir
    private Path folder;

    @Test
    void argumentsFromTheStateAreKnown() {
        Path specs = Path.of("src/test/resources/driver");
        SpecGraph graph = SpecGraph.open(specs.resolve("TwoPhase.tla"), specs.resolve("TwoPhase.cfg"), List.of());
        State start = graph.initial().get(0);
        assertEquals(
                Set.of("Abort", "Vote(m1)", "Vote(m2)", "Vote(m3)", "GiveUp(m1)", "GiveUp(m2)", "GiveUp(m3)"),
                calls(graph, start));
        State voted = graph.steps(start).stream()
                .filter(step -> step.call().toString().equals("Vote(m1)"))
                .findFirst()
                .orElseThrow()
                .to();
        assertTrue(calls(graph, voted).contains("CountVote([manager m1, type Vote])"));
        assertEquals(288, states(graph).size());
        assertEquals(
                Set.of(Value.model("m1"), Value.model("m2"), Value.model("m3")),
                ((Value.SetValue) graph.constant("Manager").orElseThrow()).elements());
    }

    /** SYMMETRY and VIEW would merge different states. */
    @Test
    void symmetryAndViewDoNotHideStates() throws IOException {
        String spec = """
                EXTENDS Naturals, TLC
                CONSTANT P
                VARIABLES x, hidden
                Init == x = {} /\\ hidden = 0
                Add(p) == x' = x \\cup {p} /\\ hidden' = 1 - hidden
                Next == \\E p \\in P : Add(p)
                All == Permutations(P)
                Seen == x
                """;
        String constants = "INIT Init\nNEXT Next\nCONSTANT P = {a, b}\n";
        assertEquals(7, states(open(spec, constants)).size());
        assertEquals(
                7, states(open(spec, constants + "SYMMETRY All\nVIEW Seen\n")).size());
    }

    /** Published specs add history variables to the whole of Next. */
    @Test
    void actionsWithinAConjunctionAreNamed() throws IOException {
        String spec = """
                EXTENDS Naturals, TLC
                VARIABLES x, steps
                Init == x = 0 /\\ steps = 0
                Set(n) == x' = n
                Clear == x > 0 /\\ x' = 0
                Next == /\\ \\/ \\E n \\in 1..2 : Set(n)
                           \\/ Clear
                        /\\ steps' = steps + 1
                Small == steps < 3
                Near == TLCGet("level") < 4
                Spec == Init /\\ [][Next]_<<x, steps>>
                """;
        for (String behaviour : List.of("INIT Init\nNEXT Next\nCONSTRAINT Near\n", "SPECIFICATION Spec\n")) {
            SpecGraph graph = open(spec, behaviour + "CONSTRAINT Small\n");
            State start = graph.initial().get(0);
            assertEquals(Set.of("Set(1)", "Set(2)"), calls(graph, start));
            assertEquals(
                    Set.of("Set(1)", "Set(2)", "Clear"),
                    calls(graph, graph.steps(start).get(0).to()));
            assertEquals(1 + 2 + 3, states(graph).size());
        }
    }

    /** An empty queue has no {@code Head(queue)}. */
    @Test
    void guardsProtectAChoice() throws IOException {
        String spec = """
                EXTENDS Naturals, Sequences
                VARIABLES queue, sum
                Init == queue = <<2, 1>> /\\ sum = 0
                Take(n) == sum' = sum + n
                Next == /\\ queue /= <<>>
                        /\\ \\E n \\in 1..Head(queue) : Take(n)
                        /\\ queue' = Tail(queue)
                """;
        SpecGraph graph = open(spec, "INIT Init\nNEXT Next\n");
        assertEquals(Set.of("Take(1)", "Take(2)"), calls(graph, graph.initial().get(0)));
        assertEquals(1 + 2 + 2, states(graph).size());
        SpecGraph partial = open(spec.replace("/\\ queue' = Tail(queue)", ""), "INIT Init\nNEXT Next\n");
        State start = partial.initial().get(0);
        assertEquals(
                "Take(1) leaves these variables without a value: queue",
                assertThrows(BadInputException.class, () -> partial.steps(start))
                        .getMessage());
    }

    @Test
    void anInstanceOfAnotherModuleWorks() throws IOException {
        Files.writeString(folder.resolve("Counter.tla"), """
                ---- MODULE Counter ----
                EXTENDS Naturals
                VARIABLE n
                Zero == n = 0
                Up(by) == n + by < 4 /\\ n' = n + by
                Next == \\E by \\in {1, 2} : Up(by)
                ====
                """);
        String spec = """
                VARIABLES a, b
                A == INSTANCE Counter WITH n <- a
                B == INSTANCE Counter WITH n <- b
                Init == A!Zero /\\ B!Zero
                Next == (A!Next /\\ UNCHANGED b) \\/ (B!Next /\\ UNCHANGED a)
                """;
        SpecGraph graph = open(spec, "INIT Init\nNEXT Next\n");
        assertEquals(16, states(graph).size());
        assertEquals(
                Set.of("A!Up(1)", "A!Up(2)", "B!Up(1)", "B!Up(2)"),
                calls(graph, graph.initial().get(0)));
    }

    @Test
    void aSpecThatCannotBeReadIsExplained() {
        String cause = assertThrows(
                        BadInputException.class,
                        () -> open("VARIABLE x\nInit == y = 0\nNext == x' = x", "INIT Init\nNEXT Next\n"))
                .getMessage();
        assertTrue(cause.contains("Unknown operator: `y'"), cause);
        String constant = assertThrows(
                        BadInputException.class,
                        () -> open("CONSTANT N\nVARIABLE x\nInit == x = N\nNext == x' = x", "INIT Init\nNEXT Next\n"))
                .getMessage();
        assertTrue(constant.contains("constant N is not assigned a value"), constant);
    }

    @Test
    void aTupleOfBoundNamesGivesArguments() throws IOException {
        SpecGraph graph = open("""
                VARIABLE x
                Init == x = 0
                Move(a, b) == x = a /\\ x' = b
                Moves == \\E <<a, b>> \\in {<<0, 1>>, <<1, 2>>} : Move(a, b)
                Next == Moves
                """, NEXT);
        State start = graph.initial().get(0);
        assertEquals(Set.of("Move(0, 1)"), calls(graph, start));
        assertEquals("[[Next, Moves, Move(1, 2)]]", graph.disabled(start).toString());
    }

    @Test
    void anActionKeepsItsNameIfItIsReplacedOrSwitchedOff() throws IOException {
        SpecGraph graph = open("""
                CONSTANT Crashes
                VARIABLE x
                Init == x = 0
                Send == x' = 1
                SendTwice == x' = 2
                Crash == x' = 3
                Next == Send \\/ IF Crashes THEN Crash ELSE FALSE
                """, NEXT + "CONSTANTS Crashes = FALSE Send <- SendTwice\n");
        State start = graph.initial().get(0);
        assertEquals(List.of("Send", "Crash"), graph.actions());
        assertEquals("{x=2}", graph.steps(start).get(0).to().toString());
        assertEquals("[[Next, Crash]]", graph.unreached(start).toString());
    }

    @Test
    void aRecursionFindsItsArgumentsAgainAfterItsOwnUse() throws IOException {
        SpecGraph graph = open("""
                EXTENDS Naturals
                VARIABLE x
                Init == x = 0
                Set(n) == \\E d \\in {0, 10} : x' = n + d
                RECURSIVE From(_)
                From(n) == IF n > 3 THEN FALSE ELSE From(n + 1) \\/ Set(n)
                Next == From(1)
                """, NEXT);
        State start = graph.initial().get(0);
        assertEquals(
                List.of("[Set(3, 0)]", "[Set(3, 10)]", "[Set(2, 0)]", "[Set(2, 10)]", "[Set(1, 0)]", "[Set(1, 10)]"),
                graph.steps(start).stream()
                        .map(step -> graph.choices(start, step.call(), Optional.of(step.to()))
                                .toString())
                        .toList());
    }

    @Test
    void aStepIsNamedWithoutListingTheInitialStatesOrTheLaterSteps() throws IOException {
        SpecGraph graph = open("""
                EXTENDS Naturals
                VARIABLE x
                Init == x \\in 1..1000000000
                Add(n) == x' = x + n
                Next == \\E n \\in 1..1000000000 : Add(n)
                """, NEXT);
        assertEquals(
                "Add(3)",
                graph.callBetween(Map.of("x", Value.of(999_999_990)), Map.of("x", Value.of(999_999_993)), 1)
                        .orElseThrow()
                        .toString());
    }

    @Test
    void anExpressionWithoutAValueIsShownWithItsPlace() throws IOException {
        SpecGraph graph = open("EXTENDS Sequences\nVARIABLE q\nInit == q = <<>>\nNext == q' = Head(q)", NEXT);
        State start = graph.initial().get(0);
        String message =
                assertThrows(BadInputException.class, () -> graph.steps(start)).getMessage();
        assertTrue(message.startsWith("cannot evaluate the steps from {q=") && message.contains("Spec.tla:5"), message);
    }

    private SpecGraph open(String spec, String configuration) throws IOException {
        Path module = folder.resolve("Spec.tla");
        Files.writeString(module, "---- MODULE Spec ----\n" + spec + "\n====\n");
        return SpecGraph.open(module, Files.writeString(folder.resolve("Spec.cfg"), configuration), List.of());
    }

    private static Set<String> calls(SpecGraph graph, State state) {
        Set<String> calls = new TreeSet<>();
        graph.steps(state).forEach(step -> calls.add(step.call().toString()));
        return calls;
    }

    private static Set<State> states(SpecGraph graph) {
        Deque<State> left = new ArrayDeque<>(graph.initial());
        Set<State> seen = new HashSet<>(left);
        while (!left.isEmpty()) {
            for (Step step : graph.steps(left.poll())) {
                if (step.withinBounds() && seen.add(step.to())) {
                    left.add(step.to());
                }
            }
        }
        return seen;
    }
}
