package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Code that hides variables. A refinement is tested with the same steps as code that may not refuse. */
@Tag("long")
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The toolkit finds the methods and records by their names.
class HiddenVariablesTest {
    private static final int MODES = 5;
    private static final int INPUTS = 5;
    private static final String NETWORK = """
            VARIABLES msgs, count, shown
            Init == msgs = {1, 2} /\\ count = 0 /\\ shown = 0
            Deliver(m) == msgs' = msgs \\ {m} /\\ count' = count + 1 /\\ shown' = shown
            Publish == shown' = count /\\ UNCHANGED <<msgs, count>>
            Next == Publish \\/ \\E m \\in msgs : Deliver(m)
            """;

    @TempDir
    private Path folder;

    /** For each input and mode, the next mode; or 0 if the input is disabled. All count from 1. */
    private final int[][] table = new int[INPUTS][MODES];

    private final Set<List<Integer>> steps = new HashSet<>();
    private boolean throwsIfDisabled;

    /** A random automaton. It shows only how often it has taken the last input. */
    final class Automaton {
        record State(int count) {}

        private int mode = 1;
        private int count;

        void take(int input) {
            int next = table[input - 1][mode - 1];
            if (next > 0 && (input < INPUTS || count < 2)) {
                steps.add(List.of(mode, count, input));
                mode = next;
                count += input / INPUTS;
            } else if (throwsIfDisabled) {
                throw new IllegalStateException();
            }
        }

        State state() {
            return new State(count);
        }
    }

    /** It relies on the network to deliver each message once, and shows them only on demand. */
    static class Inbox {
        record State(int shown) {}

        private int count;
        private int shown;

        synchronized void deliver(int message) {
            count++;
        }

        synchronized void publish() {
            shown = count;
        }

        synchronized State state() {
            return new State(shown);
        }
    }

    @Tag("full")
    @Test
    void codeIsNotBlamedForAMessageThatItHasAlreadyReceived() {
        class Doubling extends Inbox {
            @Override
            synchronized void deliver(int message) {
                IntStream.range(0, message).forEach(super::deliver);
            }
        }
        Spec spec = spec(folder, NETWORK);
        Spec refinement = spec.asRefinement();
        for (Spec way : List.of(refinement, refinement.underRandomSteps(1), spec.underThreads())) {
            way.isFollowedBy(Inbox::new);
            assertHas("publish does not do what the spec does", failure(way, Doubling::new));
        }
    }

    @Test
    void aRefinementMustShowAllVariablesUnderThreads() {
        Spec spec = spec(folder, NETWORK).asRefinement().underThreads();
        BadInputException refused = assertThrows(BadInputException.class, () -> spec.isFollowedBy(Inbox::new));
        assertHas("needs all variables, but Inbox.state() leaves out", refused);
        assertHas("msgs", refused);
    }

    @Tag("full")
    @Test
    void aSpecThatSaysWhenTheCodeMayRefuseTellsARefusalFromALostUpdate() {
        class Trying {
            record State(int shown) {}

            final AtomicInteger hits = new AtomicInteger();
            private int shown;

            boolean hit() {
                int seen = hits.get();
                return seen < 3 && advance(seen);
            }

            boolean advance(int seen) {
                return hits.compareAndSet(seen, seen + 1);
            }

            synchronized void publish() {
                shown = hits.get();
            }

            State state() {
                return new State(shown);
            }
        }
        class Losing extends Trying {
            @Override
            boolean advance(int seen) {
                hits.set(seen + 1);
                return true;
            }
        }
        Spec spec = spec(folder, """
                VARIABLES hits, shown
                Init == hits = 0 /\\ shown = 0
                Hit == hits < 3 /\\ hits' \\in {hits, hits + 1} /\\ shown' = shown
                HitResult == hits' > hits
                Publish == shown' = hits /\\ hits' = hits
                Next == Hit \\/ Publish
                """).choosingIn("hit").underThreads();
        spec.isFollowedBy(Trying::new);
        assertHas("Hit at the same time as Hit", failure(spec, Losing::new));
    }

    @Tag("full")
    @Test
    void aRaceForOneArgumentIsFoundByItsHiddenEffect() {
        class Checking extends Inbox {
            private final Set<Integer> delivered = new HashSet<>();

            synchronized boolean isNew(int message) {
                return !delivered.contains(message);
            }

            synchronized void accept(int message) {
                delivered.add(message);
                super.deliver(message);
            }

            @Override
            @SuppressWarnings("UnsynchronizedOverridesSynchronized") // This is the bug.
            void deliver(int message) {
                if (isNew(message)) {
                    accept(message);
                }
            }
        }
        assertHas("when two threads call it", failure(spec(folder, NETWORK).underThreads(), Checking::new));
    }

    @Test
    @Tag("full")
    void codeIsNotBlamedIfAHiddenOrderDecidesTheNextArgument() {
        class Jobs {
            record State(Set<Integer> submitted, List<Integer> done) {}

            private final Set<Integer> submitted = new HashSet<>();
            private final List<Integer> done = new ArrayList<>();
            private final int[] queue = new int[2];
            private int tail;
            boolean isDamaged;

            synchronized boolean isNew(int job) {
                return submitted.add(job);
            }

            void submit(int job) {
                if (isNew(job)) {
                    queue[tail++] = job;
                }
            }

            /* A wrong guess of the order fails, too. */
            synchronized void run(int job) {
                done.add(queue[done.size()]);
                if (!done.contains(job)) {
                    isDamaged = true;
                    throw new IllegalStateException("another job was first");
                }
            }

            synchronized State state() {
                return new State(Set.copyOf(submitted), List.copyOf(done));
            }
        }
        class Locked extends Jobs implements AutoCloseable {
            @Override
            synchronized void submit(int job) {
                super.submit(job);
            }

            @Override
            public void close() {
                if (isDamaged) {
                    throw new IllegalStateException();
                }
            }
        }
        class Twice extends Locked {
            /* This race needs no guess, so it is told instead of the undecided ones. */
            @Override
            @SuppressWarnings("UnsynchronizedOverridesSynchronized")
            void run(int job) {
                if (!state().done().contains(job)) {
                    super.run(job);
                }
            }
        }
        Spec spec = spec(folder, """
                LOCAL INSTANCE Sequences
                VARIABLES submitted, queue, done
                Init == submitted = {} /\\ queue = <<>> /\\ done = <<>>
                Submit(j) == /\\ j \\notin submitted /\\ submitted' = submitted \\cup {j}
                             /\\ queue' = Append(queue, j) /\\ done' = done
                Run(j) == done' = Append(done, j) /\\ queue' = Tail(queue) /\\ submitted' = submitted
                Next == (\\E j \\in 1..2 : Submit(j)) \\/ \\E j \\in {queue[i] : i \\in {1} \\cap DOMAIN queue} : Run(j)
                """).underThreads();
        assertUndecided(spec, Locked::new);
        assertHas("when two threads call it: no order", failure(spec, Twice::new));
    }

    @Test
    @Tag("full")
    void aRaceThatShowsOnlyAfterAGuessDoesNotPass() {
        class Auction {
            record State(Set<Integer> bids, List<Integer> sold) {}

            private final Set<Integer> bids = new HashSet<>();
            private List<Integer> sold = List.of();
            private int winner;
            private int price;

            synchronized boolean isNew(int bidder) {
                return bids.add(bidder);
            }

            void bid(int bidder) {
                if (isNew(bidder) && winner == 0) {
                    winner = bidder;
                    price = 10 * bidder;
                }
            }

            synchronized void settle(int bidder) {
                if (bidder == winner) {
                    sold = List.of(winner, price);
                }
            }

            synchronized State state() {
                return new State(Set.copyOf(bids), sold);
            }
        }
        class Locked extends Auction {
            @Override
            synchronized void bid(int bidder) {
                super.bid(bidder);
            }
        }
        Spec spec = spec(folder, """
                VARIABLES bids, winner, sold
                Init == bids = {} /\\ winner = {} /\\ sold = <<>>
                Bid(c) == bids' = bids \\cup {c} /\\ winner' = (IF winner = {} THEN {c} ELSE winner) /\\ sold' = sold
                Settle(c) == sold' = <<c, 10 * c>> /\\ UNCHANGED <<bids, winner>>
                Next == (\\E c \\in 1..2 : Bid(c)) \\/ \\E c \\in winner : Settle(c)
                """).underThreads();
        spec.isFollowedBy(Locked::new);
        assertUndecided(spec, Auction::new);
    }

    @Tag("full")
    @Test
    void aRaceAfterWhichEveryGuessFailsDoesNotPass() {
        class Logins {
            record State(Set<Integer> seen, int used) {}

            private final Set<Integer> seen = new HashSet<>();
            private final Map<Integer, Integer> sessions = new HashMap<>();
            private int used;

            synchronized boolean add(int client) {
                return seen.add(client) && sessions.put(client, client) == null;
            }

            synchronized void evict(int client) {
                sessions.remove(client);
            }

            void login(int client) {
                if (add(client)) {
                    evict(3 - client);
                }
            }

            synchronized void use(int client) {
                used = sessions.get(client);
            }

            synchronized State state() {
                return new State(Set.copyOf(seen), used);
            }
        }
        assertUndecided(spec(folder, """
                VARIABLES seen, active, used
                Init == seen = {} /\\ active = {} /\\ used = 0
                Login(c) == c \\notin seen /\\ seen' = seen \\cup {c} /\\ active' = {c} /\\ used' = used
                Use(c) == used' = c /\\ UNCHANGED <<seen, active>>
                Next == (\\E c \\in 1..2 : Login(c)) \\/ \\E c \\in active : Use(c)
                """).underThreads(), Logins::new);
    }

    /** Two threads can both take it. The state afterwards is the same as if one had come too late. */
    static class Seat {
        record State(boolean sold) {}

        private boolean sold;

        void take() {
            if (sold) {
                throw new IllegalStateException();
            }
            sold = true;
        }

        State state() {
            return new State(sold);
        }
    }

    @Test
    void twoWinnersDoNotPassIfAChoiceIsHidden() {
        class Locked extends Seat {
            @Override
            synchronized void take() {
                super.take();
            }
        }
        Spec spec = spec(folder, """
                VARIABLES sold, row
                Init == sold = FALSE /\\ row = 0
                Take == ~sold /\\ sold' = TRUE /\\ row' \\in 1..2
                Next == Take
                """).choosingIn("take").underThreads();
        assertUndecided(spec, Seat::new);
        spec.isFollowedBy(Locked::new);
    }

    private static void assertUndecided(Spec spec, Supplier<?> code) {
        BadInputException undecided = assertThrows(BadInputException.class, () -> spec.isFollowedBy(code));
        assertHas(" is right when two threads call it: ", undecided);
        assertHas(" at the same time as ", undecided);
    }

    @Test
    void aFailureAfterAChoiceThatIsNotShownIsUndecided() {
        class Pool {
            record State(int size) {}

            final Map<Integer, StringBuilder> busy = new HashMap<>();

            void open() {
                busy.putIfAbsent(busy.containsKey(1) ? 2 : 1, new StringBuilder());
            }

            void finish(int c) {
                busy.remove(c).setLength(0);
            }

            State state() {
                return new State(busy.size());
            }
        }
        Spec spec = spec(folder, """
                VARIABLES busy, size
                Init == busy = {} /\\ size = 0
                Open == \\E c \\in (1..2) \\ busy : busy' = busy \\cup {c} /\\ size' = size + 1
                Finish(c) == busy' = busy \\ {c} /\\ size' = size - 1
                Next == Open \\/ \\E c \\in busy : Finish(c)
                """).choosingIn("open");
        assertHas(
                "That depends on what state() does not show: busy",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Pool::new)));
    }

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void aRefinementTakesEveryStepAndRefusesNone(int seed) {
        Spec spec = randomSpec(new SplittableRandom(seed));
        throwsIfDisabled = seed % 2 == 0;
        spec.isFollowedBy(Automaton::new);
        Set<List<Integer>> all = Set.copyOf(steps);
        steps.clear();
        Report report = spec.asRefinement().isFollowedBy(Automaton::new);
        assertEquals(all, steps);
        assertEquals(0, report.actions().get("Take").refused());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMissingGuardIsFoundExactlyIfItCanShow(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Spec spec = randomSpec(random);
        int[][] right = Arrays.stream(table).map(int[]::clone).toArray(int[][]::new);
        while (Arrays.deepEquals(right, table)) {
            int[] row = table[random.nextInt(INPUTS - 1)];
            int mode = random.nextInt(MODES);
            row[mode] = row[mode] == 0 ? 1 + random.nextInt(MODES) : row[mode];
        }
        if (shows(right, 1, 1, 0, new HashSet<>())) {
            failure(spec, Automaton::new);
        } else {
            spec.isFollowedBy(Automaton::new);
        }
    }

    /** Whether some inputs lead the spec and the code from these modes to different counts. */
    private boolean shows(int[][] right, int ofSpec, int ofCode, int count, Set<List<Integer>> seen) {
        if (count == 2 || !seen.add(List.of(ofSpec, ofCode, count))) {
            return false;
        }
        for (int input = 1; input <= INPUTS; input++) {
            int spec = right[input - 1][ofSpec - 1];
            int code = table[input - 1][ofCode - 1];
            int counted = input == INPUTS && spec > 0 ? count + 1 : count;
            if ((input == INPUTS && (spec > 0) != (code > 0))
                    || shows(right, spec > 0 ? spec : ofSpec, code > 0 ? code : ofCode, counted, seen)) {
                return true;
            }
        }
        return false;
    }

    /** Fills the table, and writes a spec with the same one. */
    private Spec randomSpec(SplittableRandom random) {
        for (int[] row : table) {
            Arrays.setAll(row, mode -> random.nextBoolean() ? 0 : 1 + random.nextInt(MODES));
        }
        table[0][0] = 2;
        String rows = Arrays.stream(table).map(Arrays::toString).collect(Collectors.joining(", ", "[", "]"));
        return spec(folder, """
                VARIABLES mode, count
                Inputs == %d
                Table == %s
                Init == mode = 1 /\\ count = 0
                Take(i) == mode' = Table[i][mode] /\\ mode' > 0 /\\ count' = count + (i \\div Inputs) /\\ count' <= 2
                Next == \\E i \\in 1..Inputs : Take(i)
                """.formatted(INPUTS, rows.replace("[", "<<").replace("]", ">>")));
    }
}
