package dev.quorate.toolkit.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.toolkit.Quorate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("SameNameButDifferent") // Each class under test has a record State.
class SpecTest {
    @TempDir
    private Path folder;

    static final String TWO_PHASE = "src/test/resources/driver/TwoPhase.tla";

    @Test
    void mutableCodeFollowsTheSpec() {
        Report report = Quorate.spec(TWO_PHASE).isFollowedBy(TwoPhase::new);
        assertEquals(288, report.states());
        assertEquals(701, report.steps());
    }

    /** A manager that obeys although it has not voted, or has given up. No step of the spec itself shows this. */
    static final class TooObedient extends TwoPhase {
        TooObedient(Constants constants) {
            super(constants);
        }

        @Override
        void obey(String manager, Message message) {
            if (!(message instanceof Message.Vote)) {
                managers.put(manager, message instanceof Message.Commit ? Phase.COMMITTED : Phase.ABORTED);
            }
        }
    }

    @Test
    void actingOnAMessageThatTheSpecDoesNotAcceptIsFound() {
        ConformanceError error = assertThrows(
                ConformanceError.class, () -> Quorate.spec(TWO_PHASE).isFollowedBy(TooObedient::new));
        assertEquals("""

                violated  TooObedient does not follow TwoPhase.tla: obey changes the state, but the spec does not enable it here
                event     Obey(m1, [type Abort])
                after     Abort
                differs   managers.m1: the spec Working, the code Aborted""", error.getMessage());
    }

    /** A register that the spec lets choose its value. */
    private static final String REGISTER = """
            EXTENDS Naturals
            CONSTANT N
            VARIABLES x, turns
            Init == x = 0 /\\ turns = 0
            Choose == x = 0 /\\ \\E n \\in 1..N : x' = n /\\ turns' = turns + 1
            Clear == x > 0 /\\ x' = 0 /\\ UNCHANGED turns
            Next == Choose \\/ Clear
            Few == turns < 4
            """;

    private static final String FEW = "INIT Init\nNEXT Next\nCONSTANT N = 3\nCONSTRAINT Few\n";

    static class Register {
        record State(int x) {}

        int x;

        void choose() {
            x = x == 0 ? 2 : x;
        }

        void clear() {
            x = 0;
        }

        State state() {
            return new State(x);
        }
    }

    @Test
    void theCodeMayTakeAnyChoiceOfTheSpec() throws IOException {
        Report report = spec(REGISTER, FEW).choosingIn("choose").isFollowedBy(Register::new);
        assertEquals(Set.of("turns"), report.notCompared());
        assertEquals(List.of("Choose with x = 1", "Choose with x = 3"), report.notTaken());
    }

    @Test
    void aWrongInitialStateIsFound() throws IOException {
        class Wrong extends Register {
            Wrong() {
                x = 1;
            }
        }
        SmallSpecs.assertHas(
                "Wrong does not begin in an initial state of the spec",
                SmallSpecs.failure(spec(REGISTER, FEW).choosingIn("choose"), Wrong::new));
    }

    /** Equal jobs may differ in their tries. So a set keeps the old job, and a retry does nothing. */
    static final class Jobs {
        record Job(String id, int tries) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Job job && job.id.equals(id);
            }

            @Override
            public int hashCode() {
                return id.hashCode();
            }
        }

        record State(Set<Job> jobs) {}

        private final Set<Job> jobs = new HashSet<>(Set.of(new Job("a", 0)));

        void retry() {
            jobs.add(new Job("a", 1));
        }

        State state() {
            return new State(jobs);
        }
    }

    @Test
    void theEqualsOfTheCodeHidesNoDifference() {
        Spec spec = SmallSpecs.spec(folder, """
                VARIABLE jobs
                Init == jobs = {[id |-> "a", tries |-> 0]}
                Retry == jobs' = {[id |-> "a", tries |-> 1]}
                Next == Retry
                """);
        SmallSpecs.assertHas("retry does not do what the spec does", SmallSpecs.failure(spec, Jobs::new));
    }

    /** Each lookup in its map changes the order. */
    static final class Cache {
        record State(Map<String, Integer> data, List<String> order) {}

        private final Map<String, Integer> data = new LinkedHashMap<>(16, 0.75f, true);

        void put(String key) {
            data.put(key, 1);
        }

        State state() {
            return new State(data, List.copyOf(data.keySet()));
        }
    }

    @Test
    void aComparisonDoesNotReorderTheMapOfACache() {
        SmallSpecs.spec(folder, """
                VARIABLES data, order
                INSTANCE Sequences
                Init == data = <<>> /\\ order = <<>>
                Put(k) == /\\ order' = Append(SelectSeq(order, LAMBDA x : x # k), k)
                          /\\ data' = [x \\in DOMAIN data \\cup {k} |-> 1]
                Next == \\E k \\in {"a", "b", "c"} : Put(k)
                """).isFollowedBy(Cache::new);
    }

    @Test
    void aChoiceThatTheSpecDoesNotHaveIsFound() throws IOException {
        class Wrong extends Register {
            @Override
            void choose() {
                x = x == 0 ? 4 : x;
            }
        }
        assertFails("""
                violated  Wrong does not follow Register.tla: choose does not do what the spec does (the closest of 3 outcomes is
                          shown)
                event     Choose
                differs   x: the spec 1, the code 4""", spec(REGISTER, FEW), Wrong::new);
    }

    @Test
    void codeThatThrowsIsNamed() throws IOException {
        class Throwing extends Register {
            private int[] calls = new int[1];

            @Override
            void clear() {
                calls[x - 1]++;
                super.clear();
            }
        }
        assertFails("""
                violated  Throwing does not follow Register.tla: clear throws java.lang.ArrayIndexOutOfBoundsException: Index 1 out
                          of bounds for length 1 at SpecTest.java:N
                event     Clear
                after     Choose""", spec(REGISTER, FEW), Throwing::new);
    }

    @Test
    void codeThatHangsIsNamed() throws IOException {
        class Hanging extends Register {
            @Override
            void clear() {
                while (x > 0) {
                    Thread.onSpinWait();
                }
            }
        }
        assertFails("""
                violated  Hanging does not follow Register.tla: the last call has not returned after 0.5 s at SpecTest.java:N
                event     Clear
                after     Choose""", spec(REGISTER, FEW).timeLimit(Duration.ofMillis(500)), Hanging::new);
    }

    /** The fault is in a field that state() does not show, and only a disabled action sets it. */
    @Test
    void aDisabledActionMustNotSpoilWhatFollows() throws IOException {
        class Spoiled extends Register {
            private boolean isSpoiled;

            @Override
            void clear() {
                isSpoiled |= x == 0;
                x = 0;
            }

            @Override
            void choose() {
                x = x == 0 ? isSpoiled ? 9 : 1 : x;
            }
        }
        assertFails("""
                violated  Spoiled does not follow Register.tla: choose does not do what the spec does (the closest of 3 outcomes is
                          shown)
                event     Choose
                after     Clear, which the spec does not enable here
                differs   x: the spec 1, the code 9""", spec(REGISTER, FEW), Spoiled::new);
    }

    @Test
    void codeThatIsNotDeterministicIsRecognized() throws IOException {
        int[] calls = new int[1];
        class Moody extends Register {
            @Override
            void choose() {
                calls[0]++;
                x = x == 0 ? calls[0] == 3 ? 9 : 1 : x;
            }
        }
        assertFails("""
                violated  Moody does not follow Register.tla: the code is not deterministic: only once, choose does not do what the
                          spec does (the closest of 3 outcomes is shown)
                event     Choose
                after     Clear, which the spec does not enable here
                          Choose
                          Choose, which the spec does not enable here
                          Clear
                          Clear, which the spec does not enable here
                differs   x: the spec 1, the code 9""", spec(REGISTER, FEW), Moody::new);
    }

    @Test
    void aBugThatStopsShowingIsNoRefusal() throws IOException {
        AtomicInteger failures = new AtomicInteger();
        class Racy extends Register {
            @Override
            void choose() {
                if (x == 0) {
                    x = failures.incrementAndGet() <= 2 ? 9 : 1;
                }
            }
        }
        Spec spec = spec(REGISTER, FEW);
        String story = assertThrows(ConformanceError.class, () -> spec.isFollowedBy(Racy::new))
                .getMessage();
        assertTrue(story.contains("the code 9") && !story.contains("only once") && !story.contains("refuses"), story);
    }

    @Test
    void randomStepsLeaveTheBounds() throws IOException {
        class Tired extends Register {
            private int turns;

            @Override
            void choose() {
                if (x == 0) {
                    turns++;
                    x = turns > 6 ? 0 : 1;
                }
            }
        }
        spec(REGISTER, FEW).choosingIn("choose").isFollowedBy(Tired::new);
        assertFails("""
                violated  Tired does not follow Register.tla: choose does not do what the spec does (the closest of 3 outcomes is
                          shown)
                event     Choose
                after     3 events, then
                          Clear
                          Choose
                          Clear
                          Choose
                          Clear
                          Choose
                          Clear
                          Choose
                          Clear
                differs   x: the spec 1, the code 0
                because   the code does less than the spec allows: it refuses Choose
                          If it may do so, test it with asRefinement()
                repeat    .underRandomSteps(1L)""", spec(REGISTER, FEW).underRandomSteps(1), Tired::new);
    }

    /** Next is one formula, and there are several initial states. The variable {@code noise} is not shown. */
    private static final String LAMPS = """
            EXTENDS Naturals
            CONSTANT N
            VARIABLES lamps, noise
            Init == lamps \\in [0..N-1 -> BOOLEAN] /\\ noise = 0
            Next == \\E i \\in 0..N-1 : /\\ ~lamps[i]
                                       /\\ lamps' = [lamps EXCEPT ![i] = TRUE]
                                       /\\ noise' \\in {0, 1}
            """;

    static class Lamps {
        record Start(int N, List<Boolean> lamps) {}

        record State(List<Boolean> lamps) {}

        private final List<Boolean> lamps;

        Lamps(Start start) {
            lamps = new ArrayList<>(start.lamps());
        }

        void next() {
            int off = lamps.indexOf(false);
            if (off >= 0) {
                lamps.set(off, true);
            }
        }

        State state() {
            return new State(lamps);
        }
    }

    @Test
    void theCodeBeginsInEachInitialState() throws IOException {
        Report report = spec(LAMPS, "INIT Init\nNEXT Next\nCONSTANT N = 3\n")
                .choosingIn("next")
                .isFollowedBy(Lamps::new);
        assertEquals(List.of(0L, 2L), List.of(report.notTried(), report.refused()));
        assertEquals(8 + 4, report.states());
    }

    @Test
    void theOnlyConstantMayBePassedItself() throws IOException {
        class Sized extends Register {
            private final int size;

            Sized(int size) {
                this.size = size;
            }

            @Override
            void choose() {
                x = x == 0 ? size : x;
            }
        }
        assertEquals(
                List.of("Choose with x = 1", "Choose with x = 2"),
                spec(REGISTER, FEW)
                        .choosingIn("choose")
                        .isFollowedBy((Integer n) -> new Sized(n))
                        .notTaken());
    }

    private void assertFails(String story, Spec spec, Supplier<?> code) {
        String message = assertThrows(ConformanceError.class, () -> spec.isFollowedBy(code))
                .getMessage()
                .replaceAll("SpecTest.java:\\d+", "SpecTest.java:N");
        assertEquals(story.strip(), message.strip());
    }

    private Spec spec(String text, String configuration) throws IOException {
        Files.writeString(folder.resolve("Register.cfg"), configuration);
        return Quorate.spec(
                Files.writeString(folder.resolve("Register.tla"), "---- MODULE Register ----\n" + text + "\n====\n"));
    }
}
