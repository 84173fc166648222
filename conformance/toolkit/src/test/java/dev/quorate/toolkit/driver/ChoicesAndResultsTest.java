package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.toolkit.Quorate;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Choices inside actions, and what methods return. */
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The check looks for these methods and records by name.
class ChoicesAndResultsTest {
    private static final Spec MAILBOX = Quorate.spec("src/test/resources/driver/Mailbox.tla");

    @TempDir
    private Path folder;

    abstract static class Letters {
        record State(Set<Integer> letters, int highest) {}

        final TreeSet<Integer> letters = new TreeSet<>();
        int highest;

        boolean post(int n) {
            return letters.add(n);
        }

        State state() {
            return new State(letters, highest);
        }
    }

    static class Mailbox extends Letters {
        int read(int n) {
            letters.remove(n);
            highest = Math.max(highest, n);
            return highest;
        }
    }

    @Test
    void theExampleOfThePageFollowsItsSpec() {
        Report report = MAILBOX.isFollowedBy(Mailbox::new);
        assertEquals(List.of(), report.notPassed());
        assertEquals(List.of(), report.notTaken());
    }

    @Test
    void theStateMustBeTheOneForTheChoice() {
        class LastWins extends Mailbox {
            @Override
            int read(int n) {
                super.read(n);
                highest = n;
                return Math.max(n, highest);
            }
        }
        assertHas("event Read(", failure(MAILBOX, LastWins::new));
        class AlwaysFirst extends Mailbox {
            @Override
            int read(int n) {
                int right = Math.max(highest, n);
                super.read(letters.first());
                return right;
            }
        }
        assertHas("read does not do what the spec does", failure(MAILBOX, AlwaysFirst::new));
    }

    @Test
    void anEmptyResultIsNoNumber() {
        class Silent extends Letters {
            Optional<Integer> read(int n) {
                letters.remove(n);
                highest = Math.max(highest, n);
                return Optional.empty();
            }
        }
        assertHas("read", failure(MAILBOX.returning("read", "n"), Silent::new));
    }

    static class Counter {
        record State(int x) {}

        int x;

        void up() {
            x += x < 2 ? 1 : 0;
        }

        void reset() {
            x = x == 2 ? 0 : x;
        }

        State state() {
            return new State(x);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"IF x < 2 THEN Up ELSE Reset", "CASE x < 2 -> Up [] OTHER -> Reset"})
    void aConditionInNextSelectsTheAction(String next) {
        Spec spec =
                spec(folder, "VARIABLE x\nInit == x = 0\nUp == x' = x + 1\nReset == x' = 0\nNext == " + next + "\n");
        assertEquals(List.of(), spec.isFollowedBy(Counter::new).notTaken());
        class NeverBack extends Counter {
            @Override
            void reset() {}
        }
        assertHas("event Reset", failure(spec, NeverBack::new));
    }

    @Test
    void aChoiceInsideADisjunctionIsFound() {
        Spec spec = spec(folder, """
                VARIABLE x
                Init == x = 0
                Turn == /\\ x \\in 0..2
                        /\\ (x = 0 /\\ \\E n \\in 1..2 : x' = n) \\/ (x # 0 /\\ \\E n \\in {0} : x' = n)
                Next == Turn
                """);
        class Turning {
            int x;

            void turn(int n) {
                x = (x == 0) == (n == 0) ? x : n;
            }

            Counter.State state() {
                return new Counter.State(x);
            }
        }
        assertEquals(List.of(), spec.isFollowedBy(Turning::new).notTaken());
    }

    static final class InOrder extends Letters {
        int read() {
            int n = letters.last();
            letters.remove(n);
            highest = Math.max(highest, n);
            return n;
        }
    }

    @Test
    void aMethodThatDoesNotTakeAChoiceIsRefused() {
        Spec spec = MAILBOX.returning("read", "n");
        for (Spec mode : List.of(spec, spec.underRandomSteps(1), spec.choosingIn("post"))) {
            assertHas(
                    "write void Read(int n) {}\nIf that choice is up to the code, write .choosingIn(\"read\")",
                    assertThrows(BadInputException.class, () -> mode.isFollowedBy(InOrder::new))
                            .getMessage());
        }
    }

    @Test
    void aChoiceThatIsUpToTheCodeIsReported() {
        Spec spec = MAILBOX.returning("read", "n");
        for (Spec mode : List.of(spec.choosingIn("read"), spec.asRefinement())) {
            assertHas(
                    "not tested: Read chooses n, which read does not take. To try every choice, write void Read(int n)",
                    mode.isFollowedBy(InOrder::new));
        }
    }

    @Test
    void resultsAreCompared() {
        assertHas("read returns 1, but the spec says ", failure(MAILBOX, InOrder::new));
        assertHas(
                "read returns 1, but the spec says ",
                failure(MAILBOX.returning("read", "highest").asRefinement(), InOrder::new));
        class Boastful extends Mailbox {
            @Override
            boolean post(int n) {
                super.post(n);
                return true;
            }
        }
        assertHas("post returns true, but the spec does not enable it here", failure(MAILBOX, Boastful::new));
    }

    private static final String DIAL = """
            VARIABLES on, x
            Init == on = FALSE /\\ x = 0
            Switch == on' = ~on /\\ UNCHANGED x
            Set(base) == \\E <<a, b>> \\in {<<1, 2>>, <<2, 1>>} : x' \\in {base + a, base + 10 * b}
            Turn == /\\ on /\\ \\E guard \\in {1} : guard = 1
                    /\\ LET far == x > 5 IN CASE far -> x' = 0
                                             [] OTHER -> IF x = 0 THEN \\E n \\in {0, 1} : Set(n) ELSE x' = 0
                    /\\ UNCHANGED on
            Next == Switch \\/ Turn
            """;

    static class Dial {
        record State(boolean on, int x) {}

        boolean on;
        int x;

        void Switch() {
            on = !on;
        }

        void turn() {
            x = on ? 0 : x;
        }

        void turn(int n, int a, int b, int next) {
            x = on && (next == n + a || next == n + 10 * b) ? next : x;
        }

        State state() {
            return new State(on, x);
        }
    }

    @Test
    void nestedChoicesArriveInTheirOrderAlsoWhereTheActionIsDisabled() {
        Spec spec = spec(folder, DIAL);
        assertEquals(
                8,
                spec.isFollowedBy(Dial::new)
                        .actions()
                        .get("Turn(int, int, int, int)")
                        .done());
        class Unguarded extends Dial {
            @Override
            void turn(int n, int a, int b, int next) {
                x = next;
            }
        }
        assertHas("turn changes the state, but the spec does not enable it here", failure(spec, Unguarded::new));
    }

    enum Level {
        EMPTY,
        FULL
    }

    @Test
    void aConstantOfAnEnumIsAValueWhateverItsName() {
        assertFalse(Fitting.isAbsent(Level.class, Value.of("empty")));
        assertFalse(Fitting.isAbsent(Level.class, Value.model("Half")));
        assertTrue(Fitting.isAbsent(Level.class, Value.model("None")));
        assertFalse(Fitting.isAbsent(String.class, Value.model("Node1")));
        assertFalse(Fitting.isAbsent(Level.class, Value.model("NoSpace")));
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // This is the bug.
    void equalArgumentsAreNotTheSameObject() {
        class Identical {
            record State(String owner) {}

            String owner = "";

            void take(String who) {
                owner = owner.isEmpty() ? who : owner;
            }

            void leave(String who) {
                owner = owner == who ? "" : owner;
            }

            State state() {
                return new State(owner);
            }
        }
        assertHas("leave does not do what the spec does", failure(spec(folder, """
                VARIABLE owner
                Init == owner = ""
                Take(p) == owner = "" /\\ owner' = p
                Leave(p) == owner = p /\\ owner' = ""
                Next == \\E p \\in {"ann"} : Take(p) \\/ Leave(p)
                """), Identical::new));
    }

    @Test
    void aResultThatNothingIsComparedWithIsRefused() {
        class Clock {
            record State(int hour) {}

            private int hour;

            int tick() {
                hour = 1 - hour;
                return 7;
            }

            State state() {
                return new State(hour);
            }
        }
        Spec spec = spec(folder, "VARIABLE hour\nInit == hour = 0\nTick == hour' = 1 - hour\nNext == Tick\n");
        assertHas(
                ".returning(\"tick\", \"name\")",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Clock::new)));
        assertHas(
                "not compared: the result of tick",
                spec.ignoringResultOf("tick").isFollowedBy(Clock::new));
    }
}
