package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Code that lacks a guard must fail, however the spec has written that guard. */
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The toolkit finds the methods and records by their names.
class GuardsTest {
    private static final String TILL = """
            VARIABLES open, n
            Init == open = TRUE /\\ n = 0
            Shut == open /\\ open' = FALSE /\\ UNCHANGED n
            Sum(c) == n + c <= 2 /\\ n' = n + c /\\ UNCHANGED open
            """;

    /** Ways to say that {@code ACTION} needs {@code open}. */
    private static final List<String> GUARDS = List.of(
            "open /\\ ACTION",
            "ACTION /\\ open",
            "IF open THEN ACTION ELSE FALSE",
            "IF ~open THEN UNCHANGED <<open, n>> ELSE ACTION",
            "CASE ~open -> FALSE [] OTHER -> ACTION",
            "LET is == open IN is /\\ (IF n >= 0 THEN ACTION ELSE FALSE)");

    @TempDir
    private Path folder;

    static class Till {
        record State(boolean open, int n) {}

        boolean open = true;
        int n;

        void shut() {
            open = false;
        }

        void add(int c) {
            n += open && n + c <= 2 ? c : 0;
        }

        State state() {
            return new State(open, n);
        }
    }

    static final class NeverShut extends Till {
        @Override
        void add(int c) {
            n += n + c <= 2 ? c : 0;
        }
    }

    /** Each guard around and inside a choice, which does or does not depend on the state, in Next or in the action. */
    static Stream<String> definitions() {
        return GUARDS.stream()
                .map(guard -> "(" + guard + ")")
                .flatMap(guard -> Stream.of("1..2", "1..(2 - n)")
                        .flatMap(set -> Stream.of(
                                guard.replace("ACTION", "(\\E c \\in " + set + " : Add(c))"),
                                "\\E c \\in " + set + " : " + guard.replace("ACTION", "Add(c)"))))
                .flatMap(choice -> Stream.of(
                        "Add(c) == c > 0 /\\ Sum(c)\nNext == Shut \\/ " + choice,
                        "Add == " + choice.replace("Add(c)", "(c > 0 /\\ Sum(c))") + "\nNext == Shut \\/ Add"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("definitions")
    void aMissingGuardIsFound(String definitions) {
        Spec spec = spec(folder, TILL + definitions + "\n");
        spec.isFollowedBy(Till::new);
        assertHas("after Shut differs n", failure(spec, NeverShut::new));
    }

    @Test
    void theReportNamesAnActionWhoseArgumentsAGuardTakesAway() {
        String inTheSet = "Add(c) == c > 0 /\\ Sum(c)\nNext == Shut \\/ \\E c \\in {d \\in 1..2 : open} : Add(c)\n";
        Report report = spec(folder, TILL + inTheSet).isFollowedBy(NeverShut::new);
        assertEquals(Set.of("Add"), report.notTriedEverywhere());
        assertHas("tried only with the arguments that each state offers: Add", report);
    }

    @Test
    void aGuardMayProtectAnArgumentOrSelectItsType() {
        class Inbox {
            record Up(int by) {}

            record Reset(boolean hard) {}

            record State(int n) {}

            int n;

            void up(Up message) {
                n += message.by();
            }

            void reset(Reset message) {
                n = 0;
            }

            State state() {
                return new State(n);
            }
        }
        Report report = spec(folder, """
                VARIABLES inbox, n
                Messages == <<[by |-> 2], [hard |-> TRUE]>>
                Init == inbox = 1 /\\ n = 0
                Up(m) == n' = n + m.by /\\ inbox' = inbox + 1
                Reset(m) == n' = 0 /\\ inbox' = inbox + 1
                Next == /\\ inbox <= 2
                        /\\ LET m == Messages[inbox] IN IF "by" \\in DOMAIN m THEN Up(m) ELSE Reset(m)
                """).isFollowedBy(Inbox::new);
        assertEquals(2, report.steps());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ \\E c \\in 1..2 : IF c = 1 THEN Add(c) ELSE FALSE",
                "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ \\E c \\in 1..(2 - n) : c = 1 /\\ Add(c)",
                "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ Add(1) \\/ IF n > 2 THEN \\E c \\in 2..999 : Add(c) ELSE FALSE"
            })
    void codeThatActsOnAnArgumentThatEveryStateRejectsDoesNotPass(String definitions) {
        class Checking extends Till {
            @Override
            void add(int c) {
                super.add(c == 1 ? c : 0);
            }
        }
        Spec spec = spec(folder, TILL + definitions + "\n");
        spec.isFollowedBy(Checking::new);
        assertHas(
                "cannot tell whether Till follows Small.tla: the code does not refuse Add(2)",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Till::new)));
    }

    @Test
    void hiddenDamageByAnArgumentThatEveryStateRejectsIsUndecided() {
        class Damaged extends Till {
            boolean isBroken;

            @Override
            void add(int c) {
                isBroken |= c == 2;
                super.add(isBroken ? 0 : c);
            }
        }
        String next = "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ \\E c \\in 1..2 : IF c = 1 THEN Add(c) ELSE FALSE\n";
        assertHas(
                "The last calls were: [Add(2), Add(1)]",
                assertThrows(
                        BadInputException.class, () -> spec(folder, TILL + next).isFollowedBy(Damaged::new)));
    }

    @Tag("long")
    @Test
    void aHangAfterAnArgumentThatEveryStateRejectsIsUndecided() {
        class Leaking extends Till {
            final Semaphore permit = new Semaphore(1);

            @Override
            void add(int c) {
                permit.acquireUninterruptibly();
                super.add(List.of(0, 1).get(c));
                permit.release();
            }
        }
        String next = "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ \\E c \\in 1..2 : IF c = 1 THEN Add(c) ELSE FALSE\n";
        Spec spec = spec(folder, TILL + next).timeLimit(Duration.ofSeconds(5));
        assertHas(
                "does not refuse Add(2)", assertThrows(BadInputException.class, () -> spec.isFollowedBy(Leaking::new)));
    }

    @Test
    void anIfUnderAChoiceIsTestedForEachValue() {
        class Keys {
            record State(Set<Integer> locked, int n) {}

            final Set<Integer> locked = new HashSet<>();
            int n;

            void lock(int k) {
                locked.add(k);
            }

            void put(int k, int v) {
                n = locked.contains(k) ? n : v;
            }

            State state() {
                return new State(Set.copyOf(locked), n);
            }
        }
        class OneIsEnough extends Keys {
            @Override
            void put(int k, int v) {
                n = locked.size() == 2 ? n : v;
            }
        }
        Spec spec = spec(folder, """
                VARIABLES locked, n
                Init == locked = {} /\\ n = 0
                Lock(k) == locked' = locked \\cup {k} /\\ n' = n
                Put == /\\ locked' = locked
                       /\\ \\E k \\in 1..2 : IF k \\in locked THEN n' = n ELSE \\E v \\in 0..1 : n' = v
                Next == Put \\/ \\E k \\in 1..2 : Lock(k)
                """);
        spec.isFollowedBy(Keys::new);
        assertHas("event Put(1, 1) after Lock(1)", failure(spec, OneIsEnough::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Act(u) == IF u = 1 THEN \\E c \\in 0..2 : n' = c ELSE \\E c \\in 0..1 : n' = c",
                "Act(u) == n' = 0 \\/ IF u = 1 THEN \\E c \\in 1..2 : n' = c ELSE FALSE",
                "Act(u) == \\E c \\in 0..(3 - u) : n' = c"
            })
    void theReportNamesAnActionThatWasNotTriedWithEveryCombinationOfArguments(String action) {
        class Unchecked {
            record State(int n) {}

            int n;

            void act(int user) {
                n = 0;
            }

            void act(int user, int c) {
                n = c;
            }

            State state() {
                return new State(n);
            }
        }
        Spec spec = spec(folder, "VARIABLE n\nInit == n = 0\n" + action + "\nNext == Act(1) \\/ Act(2)\n");
        assertEquals(Set.of("Act(int, int)"), spec.isFollowedBy(Unchecked::new).notTriedEverywhere());
    }

    @Test
    void twoChoicesMayHaveTheSameName() {
        class Pair {
            record State(int x, int y) {}

            int x;
            int y;

            void act(int second) {
                y = x == 0 ? y : second;
            }

            void act(int first, int second) {
                x = x == 0 ? first : x;
                y = second;
            }

            State state() {
                return new State(x, y);
            }
        }
        spec(folder, """
                VARIABLES x, y
                Init == x = 0 /\\ y = 0
                Act == /\\ IF x = 0 THEN \\E v \\in 5..6 : x' = v ELSE x' = x
                       /\\ \\E v \\in 1..2 : y' = v
                Next == Act
                """).isFollowedBy(Pair::new);
    }

    @Test
    void anyExceptionRefusesAnArgumentThatEveryStateRejects() {
        class Strict extends Till {
            @Override
            void add(int c) {
                super.add(Map.of(1, 1, 2, 2).get(c));
            }
        }
        spec(folder, TILL + "Add(c) == open /\\ Sum(c)\nNext == Shut \\/ (n < 2 /\\ Add(2 - n))\n")
                .isFollowedBy(Strict::new);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Add(c) == Sum(c)\nNext == Shut \\/ (open /\\ \\E c \\in Coins : Add(c))",
                "Add == open /\\ \\E c \\in Coins : Sum(c)\nNext == Shut \\/ Add"
            })
    void aGuardMayProtectAHugeSet(String definitions) {
        String coins = "Coins == IF open THEN 1..2 ELSE 1..1000000000\n";
        Report report = spec(folder, TILL + coins + definitions.replace("Sum(c)", "c > 0 /\\ Sum(c)") + "\n")
                .isFollowedBy(Till::new);
        assertEquals(Set.of("Add"), report.notTriedEverywhere());
        assertHas("where disabled, tried with only the first values of a large set: Add", report);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Add(c) == Sum(c)\nNext == Shut \\/ (open /\\ \\E c \\in 1..300 : Add(c))",
                "Add == open /\\ \\E c \\in 1..300 : Sum(c)\nNext == Shut \\/ Add"
            })
    void aSetOfAFewHundredValuesIsTriedInFull(String definitions) {
        class Careless extends Till {
            @Override
            void add(int c) {
                super.add(c);
                n = c == 300 && !open ? 1 : n;
            }
        }
        Spec spec = spec(folder, TILL + definitions + "\n");
        assertEquals(Set.of(), spec.isFollowedBy(Till::new).sampled());
        assertHas("Add(300)", failure(spec, Careless::new));
    }

    @Test
    void anOverloadMayIgnoreAChoiceThatThisArmDoesNotMake() {
        class Overloaded extends Till {
            void add() {
                n = 0;
            }

            @Override
            void add(int c) {
                n = n == 0 ? c : 0;
            }
        }
        String add = "Add == UNCHANGED open /\\ IF n = 0 THEN \\E c \\in 1..2 : n' = c ELSE n' = 0\n";
        spec(folder, TILL + add + "Next == Shut \\/ Add\n").isFollowedBy(Overloaded::new);
    }

    @Test
    void anArmCountsEvenIfItsChoiceChangesNothing() {
        class Setting extends Till {
            void set(int c) {
                n = c;
            }
        }
        String set = "Set == UNCHANGED open /\\ IF open THEN \\E c \\in {0} : n' = c ELSE \\E c \\in 0..1 : n' = c\n";
        spec(folder, TILL + set + "Next == Shut \\/ Set\n").isFollowedBy(Setting::new);
    }

    @Test
    void aRecursionEndsWithoutItsGuard() {
        String recursive = """
                Add(c) == open /\\ Sum(c)
                RECURSIVE From(_)
                From(c) == IF c > 2 THEN Shut ELSE Add(c) \\/ From(c + 1) \\/ From(c + 2)
                Next == From(1)
                """;
        spec(folder, TILL + recursive).isFollowedBy(Till::new);
    }
}
