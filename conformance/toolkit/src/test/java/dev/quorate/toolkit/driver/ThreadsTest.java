package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.printed;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.Quorate;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls code from two threads at once. */
@Tag("long")
@SuppressWarnings({"unused", "SameNameButDifferent"}) // The toolkit finds the methods and records by their names.
class ThreadsTest {
    @TempDir
    private Path folder;

    /** A queue with two places. */
    static class Queue {
        record State(List<Integer> items) {}

        final List<Integer> items = new ArrayList<>();

        synchronized void put(int item) {
            if (items.size() < 2) {
                items.add(item);
            }
        }

        synchronized void take() {
            if (!items.isEmpty()) {
                items.removeFirst();
            }
        }

        synchronized State state() {
            return new State(List.copyOf(items));
        }
    }

    /** Looks for room before it takes the lock. */
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // This is the bug.
    static final class Overfull extends Queue {
        @Override
        void put(int item) {
            if (state().items().size() < 2) {
                synchronized (this) {
                    items.add(item);
                }
            }
        }
    }

    private Spec queue() throws IOException {
        Files.writeString(folder.resolve("Queue.tla"), """
                ---- MODULE Queue ----
                EXTENDS Naturals, Sequences
                VARIABLE items
                Init == items = <<>>
                Put(item) == Len(items) < 2 /\\ items' = Append(items, item)
                Take == items # <<>> /\\ items' = Tail(items)
                Next == (\\E item \\in 1..2 : Put(item)) \\/ Take
                ====
                """);
        Files.writeString(folder.resolve("Queue.cfg"), "INIT Init\nNEXT Next\n");
        return Quorate.spec(folder.resolve("Queue.tla"));
    }

    @Test
    @Tag("full")
    void aQueueWithALockFollowsTheSpec() throws IOException {
        queue().underThreads().isFollowedBy(Queue::new);
    }

    @Test
    void aRaceIsFoundThatNoSingleThreadShows() throws IOException {
        queue().isFollowedBy(Overfull::new);
        ConformanceError error = assertThrows(
                ConformanceError.class, () -> queue().underThreads().isFollowedBy(Overfull::new));
        assertHas("when two threads call it: no order of the calls explains the result", error);
        assertHas(" at the same time as Put(", error);
        assertHas("| Thread 2", error);
    }

    private static final String COUNTER = "VARIABLE x\nInit == x = 0\nInc == x < 3 /\\ x' = x + 1\nNext == Inc\n";

    static final class UnlockedCounter {
        record State(int x) {}

        int x;

        void inc() {
            if (x < 3) {
                x++;
            }
        }

        State state() {
            return new State(x);
        }
    }

    /** Lincheck sees such a method only with an option of the JVM. */
    @Tag("full")
    @Test
    void aRaceInAMethodWithoutParametersIsFound() {
        Spec counter = spec(folder, COUNTER);
        assertHas("when two threads call it", failure(counter.underThreads(), UnlockedCounter::new));
    }

    @Test
    void codeThatLincheckItselfBreaksIsRefusedAndNotBlamed() {
        class Tally {
            record State(int x) {}

            final Map<Person, Integer> counts = new ConcurrentHashMap<>(Map.of(Person.ANN, 0, Person.BOB, 0));

            synchronized void inc() {
                Stream.of(Person.values()).forEach(who -> counts.compute(who, (key, old) -> Math.min(old + 1, 3)));
            }

            synchronized State state() {
                return new State(counts.get(Person.BOB));
            }
        }
        class Delegating implements AutoCloseable {
            final UnlockedCounter counter = new UnlockedCounter();
            final ExecutorService executor = Executors.newSingleThreadExecutor();

            void inc() throws ExecutionException, InterruptedException {
                executor.submit(counter::inc).get();
            }

            UnlockedCounter.State state() {
                return counter.state();
            }

            @Override
            public void close() {
                executor.shutdownNow();
            }
        }
        Spec counter = spec(folder, COUNTER).underThreads();
        for (Supplier<?> code : List.<Supplier<?>>of(Tally::new, Delegating::new)) {
            assertHas("cannot judge", assertThrows(BadInputException.class, () -> counter.isFollowedBy(code)));
        }
    }

    @Tag("full")
    @Test
    void theMethodsOfAConcurrentMapExcludeEachOther() {
        class Tally {
            record State(int x) {}

            final Map<String, Integer> counts = new ConcurrentHashMap<>(Map.of("x", 0));

            void inc() {
                counts.merge("x", 1, (old, one) -> Math.min(old + one, 3));
            }

            void reset() {
                counts.put("x", 0);
            }

            State state() {
                return new State(counts.get("x"));
            }
        }
        spec(folder, COUNTER.replace("Next == Inc", "Reset == x' = 0\nNext == Inc \\/ Reset"))
                .underThreads()
                .isFollowedBy(Tally::new);
    }

    @Tag("full")
    @Test
    void aRaceIsFoundThatOnlyWeakensAGuard() {
        class Pool {
            record State(Set<Integer> out) {}

            private final Set<Integer> out = new HashSet<>();
            private int permits = 1;

            synchronized void borrow(int client) {
                permits -= permits > 0 && out.add(client) ? 1 : 0;
            }

            void giveBack(int client) {
                if (state().out().contains(client)) {
                    synchronized (this) {
                        out.remove(client);
                        permits++;
                    }
                }
            }

            synchronized State state() {
                return new State(Set.copyOf(out));
            }
        }
        Spec spec = spec(folder, """
                VARIABLE out
                Init == out = {}
                Borrow(c) == out = {} /\\ out' = {c}
                GiveBack(c) == c \\in out /\\ out' = {}
                Next == \\E c \\in 1..2 : Borrow(c) \\/ GiveBack(c)
                """);
        assertHas("when two threads call it", failure(spec.underThreads(), Pool::new));
    }

    @Tag("full")
    @Test
    void whatLincheckCannotLookIntoIsFound() {
        record Log(Map<String, List<StringBuilder>> lines, Object more) {}
        Log log =
                new Log(Map.of("a", List.of(new StringBuilder())), new Object[] {null, "text", ByteBuffer.allocate(1)});
        assertEquals(Set.of("HeapByteBuffer", "StringBuilder"), Unwatched.in(log));
        assertEquals(Set.of("ByteArrayOutputStream"), Unwatched.in(Optional.of(new Bytes())));
        assertEquals(Set.of("fastutil's collections"), Unwatched.in(List.of(new IntArrayList())));
    }

    static final class Bytes extends ByteArrayOutputStream {}

    /** Takes two locks in both orders. */
    static final class Deadlocking extends Queue {
        private final Object head = new Object();
        private final Object tail = new Object();

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // It has locks of its own.
        void put(int item) {
            synchronized (tail) {
                synchronized (head) {
                    super.put(item);
                }
            }
        }

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // It has locks of its own.
        void take() {
            synchronized (head) {
                synchronized (tail) {
                    super.take();
                }
            }
        }
    }

    @Tag("full")
    @Test
    void aDeadlockIsReportedInLinchecksWords() throws IOException {
        assertHas(
                "when two threads call it: The execution has hung", failure(queue().underThreads(), Deadlocking::new));
    }

    private static final Predicate<String> IS_WORD = Predicate.not(String::isBlank);

    /** Writes a line, outside its own lock. */
    static final class Logging {
        private final UnlockedCounter counter = new UnlockedCounter();
        private final Runnable log;

        Logging(Runnable log) {
            this.log = log;
        }

        void inc() {
            log.run();
            synchronized (this) {
                counter.inc();
            }
        }

        synchronized UnlockedCounter.State state() {
            return counter.state();
        }
    }

    @Test
    @Tag("full")
    void codeMayLogWithTheJdk() {
        spec(folder, COUNTER).underThreads().isFollowedBy(() -> {
            StreamHandler handler = new StreamHandler(OutputStream.nullOutputStream(), new SimpleFormatter());
            return new Logging(() -> handler.publish(new LogRecord(Level.INFO, "inc")));
        });
    }

    @Tag("full")
    @Test
    void anObjectThatLincheckMayNotLookIntoIsRefusedWithAdvice() {
        Spec counter = spec(folder, COUNTER).underThreads();
        Predicate<String> isWord = IS_WORD;
        Runnable inAField = () -> assertTrue(isWord.test("inc"));
        Runnable inAConstant = () -> assertTrue(IS_WORD.test("inc"));
        for (Runnable use : List.of(inAField, inAConstant)) {
            assertHas(
                    "--add-opens=java.base/java.util.function=ALL-UNNAMED",
                    assertThrows(BadInputException.class, () -> counter.isFollowedBy(() -> new Logging(use))));
        }
    }

    @Test
    @Tag("full")
    @SuppressWarnings("JdkObsolete") // It prints the list while it holds a lock that Lincheck does not see.
    void codeIsNotBlamedIfLincheckLosesControl() {
        Spec counter = spec(folder, COUNTER).underThreads();
        Supplier<Logging> code = () -> {
            StringBuffer text = new StringBuffer();
            List<Integer> line = new ArrayList<>(List.of(1));
            return new Logging(() -> text.append(line));
        };
        assertHas("it has seen no deadlock", assertThrows(BadInputException.class, () -> counter.isFollowedBy(code)));
    }

    private static final String DOOR = """
            VARIABLE inside
            Init == inside = {}
            Enter(p) == inside = {} /\\ inside' = {p}
            Leave(p) == p \\in inside /\\ inside' = {}
            Next == \\E p \\in {"ann", "bob"} : Enter(p) \\/ Leave(p)
            """;

    /** Its hash code differs in the code that Lincheck watches. */
    enum Person {
        ANN,
        BOB
    }

    /** Checks, and then acts. */
    static class Door {
        record State(Set<Person> inside) {}

        final Set<Person> inside = Collections.synchronizedSet(new HashSet<>());

        boolean enter(Person person) {
            return inside.isEmpty() && inside.add(person);
        }

        boolean leave(Person person) {
            return inside.remove(person);
        }

        State state() {
            return new State(inside);
        }
    }

    @Tag("full")
    @Test
    void twoCallsThatDisableEachOtherAreMadeAtOnce() {
        Spec door = spec(folder, DOOR).underThreads();
        assertHas("Enter(ann) at the same time as Enter(bob)", failure(door, Door::new));
        class Locked extends Door {
            @Override
            synchronized boolean enter(Person person) {
                return super.enter(person);
            }
        }
        door.isFollowedBy(Locked::new);
    }

    @Tag("full")
    @Test
    void aDisabledCallMustNotActAndThenUndoIt() {
        class Hasty {
            record State(int rung) {}

            private volatile boolean isOpen;
            private int rung;

            synchronized void ring() {
                rung = isOpen ? 2 : 1;
            }

            void open() {
                isOpen = true;
                if (state().rung() < 2) {
                    isOpen = false;
                }
            }

            synchronized State state() {
                return new State(rung);
            }
        }
        Spec spec = spec(
                folder,
                "VARIABLE rung\nInit == rung = 0\nRing == rung' = 1\nOpen == rung = 2 /\\ rung' = 2\nNext == Ring \\/ Open\n");
        assertHas("Ring at the same time as Open", failure(spec.underThreads(), Hasty::new));
    }

    @Test
    @Tag("full")
    void aHangAfterARaceNamesTheRaceAndDoesNotBlockTheNextTest() {
        Semaphore never = new Semaphore(0);
        class Stuck {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final AtomicInteger inside = new AtomicInteger();
            private volatile boolean isDamaged;

            void inc() {
                if (inside.incrementAndGet() > 1) {
                    isDamaged = true;
                }
                counter.inc();
                inside.decrementAndGet();
            }

            UnlockedCounter.State state() {
                if (isDamaged) {
                    never.acquireUninterruptibly();
                }
                return counter.state();
            }
        }
        Spec counter = spec(folder, COUNTER).underThreads();
        try {
            assertHas(", after Inc at the same time as Inc", failure(counter, Stuck::new));
            assertHas(
                    "an earlier test still hangs",
                    assertThrows(BadInputException.class, () -> counter.isFollowedBy(UnlockedCounter::new)));
        } finally {
            never.release();
        }
        assertHas("when two threads call it", failure(counter, UnlockedCounter::new));
    }

    @Test
    @Tag("full")
    void theReportSaysIfAMethodWaitsTooLongWhereItIsDisabled() {
        class Waiting {
            private final UnlockedCounter counter = new UnlockedCounter();

            @SuppressWarnings("WaitNotInLoop") // Nobody will make room.
            synchronized void inc() throws InterruptedException {
                if (counter.x == 3) {
                    wait(200);
                }
                counter.inc();
            }

            synchronized UnlockedCounter.State state() {
                return counter.state();
            }
        }
        assertHas(
                "not finished in time: disabled actions",
                printed(spec(folder, COUNTER).underThreads(), Waiting::new));
    }

    @Test
    @Tag("full")
    void aCallThatWaitsForTheClockIsNotRacedWhereItIsDisabled() {
        class Latch {
            record State(long left) {}

            private final CountDownLatch latch = new CountDownLatch(2);

            void arrive() {
                latch.countDown();
            }

            boolean await() throws InterruptedException {
                return latch.await(1, TimeUnit.MILLISECONDS);
            }

            State state() {
                return new State(latch.getCount());
            }
        }
        Spec spec = spec(folder, """
                VARIABLE left
                Init == left = 2
                Arrive == left > 0 /\\ left' = left - 1
                Await == left = 0 /\\ left' = 0
                Next == Arrive \\/ Await
                """);
        assertHas("not raced where disabled: await", printed(spec.underThreads(), Latch::new));
    }

    @Tag("full")
    @Test
    void aLoserMayReturnOnlyWhatTheWinnerHasChosen() {
        class Sticky {
            record State(int worker) {}

            private final AtomicInteger turn = new AtomicInteger();
            private final AtomicInteger worker = new AtomicInteger();

            int assign() {
                worker.compareAndSet(0, 1 + (turn.getAndIncrement() % 2));
                return worker.get();
            }

            synchronized int assignAnyway() {
                worker.set(1 + (turn.getAndIncrement() % 2));
                return worker.get();
            }

            State state() {
                return new State(worker.get());
            }
        }
        class CheckedOnce extends Sticky {
            @Override
            int assign() {
                int known = state().worker();
                return known == 0 ? assignAnyway() : known;
            }
        }
        Spec spec = spec(
                        folder,
                        "VARIABLE worker\nInit == worker = 0\nAssign == worker = 0 /\\ worker' \\in 1..2\nNext == Assign\n")
                .choosingIn("assign")
                .returning("assign", "worker")
                .underThreads();
        spec.isFollowedBy(Sticky::new);
        assertHas(
                "both may have won", assertThrows(BadInputException.class, () -> spec.isFollowedBy(CheckedOnce::new)));
    }

    @Tag("full")
    @Test
    void aRaceAfterALongLoopIsFound() {
        class Summing {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final int[] buckets = new int[200];

            void inc() {
                sum(buckets);
                counter.inc();
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        assertHas("Inc at the same time as Inc", failure(spec(folder, COUNTER).underThreads(), Summing::new));
    }

    @Test
    @Tag("full")
    void aLongLoopDoesNotHideARaceBeforeIt() {
        class Sweeping {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final int[] head;
            private final int[] tail = new int[900];

            Sweeping(int reads) {
                head = new int[reads];
            }

            void inc() {
                sum(head);
                counter.inc();
                sum(tail);
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        for (int reads : List.of(10, 20, 30, 40)) {
            assertHas(
                    "Inc at the same time as Inc",
                    failure(spec(folder, COUNTER).underThreads(), () -> new Sweeping(reads)));
        }
    }

    private static int sum(int[] numbers) {
        int sum = 0;
        for (int number : numbers) {
            sum += number;
        }
        return sum;
    }

    @Tag("full")
    @Test
    void aLongLoopIsSeenInEitherThread() {
        class Inbox {
            record State(int x) {}

            private final AtomicInteger x = new AtomicInteger();
            private final int[] payload = new int[200];

            /* Does not cope with a second copy of the message, so it is never raced with itself. */
            void receive(int message) {
                sum(payload);
                x.set(x.get() + message);
            }

            void tick() {
                x.updateAndGet(seen -> seen | 1);
            }

            State state() {
                return new State(x.get());
            }
        }
        String inbox = """
                VARIABLE x
                Init == x = 0
                Receive(message) == x' = x + message
                Delivery == \\E message \\in (IF x < 2 THEN {2} ELSE {}) : Receive(message)
                Tick == x % 2 = 0 /\\ x' = x + 1
                """;
        for (String next : List.of("Next == Delivery \\/ Tick", "Next == Tick \\/ Delivery")) {
            assertHas("at the same time as", failure(spec(folder, inbox + next).underThreads(), Inbox::new));
        }
    }

    @Test
    @Tag("full")
    void aLongLoopDoesNotLeaveALockBehind() {
        Lock shared = new ReentrantLock();
        class Summing {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final int[] buckets = new int[200];

            void inc() {
                shared.lock();
                try {
                    sum(buckets);
                    counter.inc();
                } finally {
                    shared.unlock();
                }
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        spec(folder, COUNTER).underThreads().isFollowedBy(Summing::new);
    }

    @Tag("full")
    @Test
    void aSuspectedLivelockEndsUndecided() {
        class Slow {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final Lock lock = new ReentrantLock();
            private final int[] buckets = new int[600];

            void inc() {
                lock.lock();
                try {
                    sum(buckets);
                    sum(buckets);
                    counter.inc();
                } finally {
                    lock.unlock();
                }
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        class Waiting {
            private final UnlockedCounter counter = new UnlockedCounter();
            private boolean isBusy;

            void inc() throws InterruptedException {
                synchronized (this) {
                    while (isBusy) {
                        wait(1_000);
                    }
                    isBusy = true;
                }
                counter.inc();
                synchronized (this) {
                    isBusy = false;
                    notifyAll();
                }
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        Spec counter = spec(folder, COUNTER).underThreads();
        for (Supplier<?> code : List.<Supplier<?>>of(Slow::new, Waiting::new)) {
            BadInputException undecided = assertThrows(BadInputException.class, () -> counter.isFollowedBy(code));
            assertHas("a call has not ended after", undecided);
            assertHas("Inc: <hung>", undecided);
            assertFalse(undecided.getMessage().contains("<iteration"), undecided.getMessage());
        }
    }

    @Tag("full")
    @Test
    void aLoopThatRetriesIsNoLivelock() {
        class Spinning {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final AtomicBoolean isLocked = new AtomicBoolean();

            void inc() {
                boolean isMine = false;
                while (!isMine) {
                    isMine = isLocked.compareAndSet(false, true);
                }
                counter.inc();
                isLocked.set(false);
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        spec(folder, COUNTER).underThreads().isFollowedBy(Spinning::new);
    }

    @Test
    void aRefinementThatAlwaysRefusesUnderLincheckDoesNotPass() {
        class Timed {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final long opensAt = System.currentTimeMillis() - 60_000;

            boolean inc() {
                if (System.currentTimeMillis() < opensAt || counter.x == 3) {
                    return false;
                }
                counter.inc();
                return true;
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        Spec counter = spec(folder, COUNTER).asRefinement().underThreads();
        for (Spec each : List.of(counter, counter.ignoringResultOf("inc"))) {
            assertHas("inc always refuses", assertThrows(BadInputException.class, () -> each.isFollowedBy(Timed::new)));
        }
    }

    @Tag("full")
    @Test
    void anAnswerThatTheSpecGivesElsewhereIsNoRefusal() {
        class Bans {
            record State(boolean open, Set<Integer> banned) {}

            private final Set<Integer> banned = ConcurrentHashMap.newKeySet();
            private volatile boolean isOpen = true;

            Bans() {
                banned.add(1);
            }

            boolean ask(int user) {
                if (!isOpen) {
                    throw new IllegalStateException();
                }
                return banned.contains(user);
            }

            void shut() {
                isOpen = false;
                banned.clear();
            }

            State state() {
                return new State(isOpen, Set.copyOf(banned));
            }
        }
        Spec spec = spec(folder, """
                VARIABLES open, banned
                Init == open = TRUE /\\ banned = {1}
                Ask(u) == open /\\ UNCHANGED <<open, banned>>
                AskResult(u) == u \\in banned
                Shut == open' = FALSE /\\ banned' = {}
                Next == Shut \\/ \\E u \\in 1..2 : Ask(u)
                """);
        assertHas("Ask(1)", failure(spec.underThreads(), Bans::new));
    }

    @Tag("full")
    @Test
    void aRefinementThatRefusesWithAnExceptionMayNotAlsoDropACall() {
        class Mailbox {
            record State(int x) {}

            private volatile int x;

            void inc() {
                if (x == 1) {
                    throw new IllegalStateException("full");
                }
                x = 1;
            }

            State state() {
                return new State(x);
            }
        }
        Spec counter = spec(folder, COUNTER).asRefinement().underThreads();
        assertHas("Inc at the same time as Inc", failure(counter, Mailbox::new));
    }

    @Tag("full")
    @Test
    void returningFromADisabledCallDoesNotShowThatARefinementWorksUnderLincheck() {
        class Timed {
            record State(boolean on) {}

            private final long opensAt = System.currentTimeMillis() - 60_000;
            private boolean on;

            synchronized void start() {
                if (!on && System.currentTimeMillis() < opensAt) {
                    throw new IllegalStateException("too early");
                }
                on = true;
            }

            synchronized void stop() {
                on = false;
            }

            State state() {
                return new State(on);
            }
        }
        Spec spec = spec(folder, """
                VARIABLE on
                Init == on = FALSE
                Start == ~on /\\ on' = TRUE
                Stop == on /\\ on' = FALSE
                Next == Start \\/ Stop
                """).asRefinement().underThreads();
        assertHas("start always refuses", assertThrows(BadInputException.class, () -> spec.isFollowedBy(Timed::new)));
    }

    @Tag("full")
    @Test
    void aResultThatMeansSuccessDoesNotLetARefinementDropACall() {
        class Lockout {
            record State(int failures) {}

            private volatile int failures;

            /* Returns whether the account is locked now. */
            boolean fail() {
                int next = Math.min(3, failures + 1);
                failures = next;
                return next == 3;
            }

            State state() {
                return new State(failures);
            }
        }
        class Locked extends Lockout {
            @Override
            synchronized boolean fail() {
                return super.fail();
            }
        }
        Spec spec = spec(folder, """
                VARIABLE failures
                Init == failures = 0
                Fail == failures' = IF failures < 3 THEN failures + 1 ELSE 3
                FailResult == failures' = 3
                Next == Fail
                """).asRefinement().underThreads();
        assertHas("Fail at the same time as Fail", failure(spec, Lockout::new));
        spec.isFollowedBy(Locked::new);
    }

    @Tag("full")
    @Test
    void aRefinementThatAlwaysThrowsUnderLincheckDoesNotPassIfSuccessIsNull() {
        class Timed {
            private final UnlockedCounter counter = new UnlockedCounter();
            private final long opensAt = System.currentTimeMillis() - 60_000;

            Optional<String> inc() {
                if (System.currentTimeMillis() < opensAt || counter.x == 3) {
                    throw new IllegalStateException("closed");
                }
                counter.inc();
                return Optional.empty();
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        Spec spec = spec(folder, COUNTER).asRefinement().ignoringResultOf("inc").underThreads();
        assertHas("inc always refuses", assertThrows(BadInputException.class, () -> spec.isFollowedBy(Timed::new)));
    }

    @Tag("full")
    @Test
    void aRejectedCallDoesNotShowThatARefinementWorksUnderLincheck() {
        class Voucher {
            record State(int x, boolean result) {}

            private final long validFrom = System.currentTimeMillis() - 60_000;
            private int x;
            private boolean result = true;

            boolean redeem(boolean isValid) {
                if (x == 3 || (isValid && System.currentTimeMillis() < validFrom)) {
                    return false;
                }
                x += isValid ? 1 : 0;
                result = isValid;
                return isValid;
            }

            State state() {
                return new State(x, result);
            }
        }
        Spec spec =
                spec(folder, """
                VARIABLES x, result
                Init == x = 0 /\\ result = TRUE
                Redeem(isValid) == x < 3 /\\ result' = isValid /\\ x' = IF isValid THEN x + 1 ELSE x
                Next == \\E isValid \\in BOOLEAN : Redeem(isValid)
                """).returning("redeem", "result").asRefinement().underThreads();
        assertHas(
                "redeem always refuses", assertThrows(BadInputException.class, () -> spec.isFollowedBy(Voucher::new)));
    }

    @Test
    @Tag("full")
    void aThreadIsNotBlamedForReleasingWhatItWasRefused() {
        class Pool {
            record State(Set<Integer> held, int used) {}

            private final AtomicInteger bits = new AtomicInteger();
            private final AtomicInteger used = new AtomicInteger();

            boolean acquire(int slot) {
                int seen = bits.get();
                if ((seen & (1 << slot)) != 0 || !bits.compareAndSet(seen, seen | (1 << slot))) {
                    return false;
                }
                used.incrementAndGet();
                return true;
            }

            boolean release(int slot) {
                used.decrementAndGet();
                return (bits.getAndUpdate(seen -> seen & ~(1 << slot)) & (1 << slot)) != 0;
            }

            State state() {
                Set<Integer> held = new HashSet<>(Set.of(1, 2, 3, 4));
                held.removeIf(slot -> (bits.get() & (1 << slot)) == 0);
                return new State(held, used.get());
            }
        }
        String pool = """
                VARIABLES held, used
                Init == held = {} /\\ used = 0
                Take(slot) == held' = held \\cup {slot} /\\ used' = used + 1
                Acquire(slot) == slot \\notin held /\\ %s
                Release(slot) == held' = held \\ {slot} /\\ used' = used - 1
                Next == (\\E slot \\in 1..4 : Acquire(slot)) \\/ (\\E slot \\in held : Release(slot))
                """;
        spec(folder, pool.formatted("Take(slot)")).asRefinement().underThreads().isFollowedBy(Pool::new);
        String mayRefuse = "(Take(slot) \\/ UNCHANGED <<held, used>>)\nAcquireResult(slot) == slot \\in held'";
        spec(folder, pool.formatted(mayRefuse))
                .choosingIn("acquire")
                .underThreads()
                .isFollowedBy(Pool::new);
    }

    @Test
    @Tag("full")
    void aRefinementMayRefuseACallThatHasNoEffectForOneThread() {
        class Maximum {
            record State(int x) {}

            private final AtomicBoolean isBusy = new AtomicBoolean();
            private int x;

            Optional<String> raise(int value) {
                if (isBusy.getAndSet(true)) {
                    return Optional.empty();
                }
                x = Math.max(x, value);
                isBusy.set(false);
                return Optional.of("receipt");
            }

            State state() {
                return new State(x);
            }
        }
        spec(folder, """
                VARIABLE x
                Init == x = 0
                Raise(v) == x' = IF v > x THEN v ELSE x
                Next == \\E v \\in 1..6 : Raise(v)
                """)
                .asRefinement()
                .ignoringResultOf("raise")
                .underThreads()
                .isFollowedBy(Maximum::new);
    }

    @Test
    @Tag("full")
    void aCallIsNotRepeatedWhenItsArgumentIsGone() {
        class Cache {
            record State(Set<Integer> keys) {}

            private final Map<Integer, Integer> values = new HashMap<>();

            synchronized void put(int key) {
                values.put(key, 10 * key);
            }

            synchronized void evict(int key) {
                if (values.size() == 2) {
                    values.remove(key);
                }
            }

            synchronized int take(int key) {
                return values.remove(key);
            }

            synchronized State state() {
                return new State(Set.copyOf(values.keySet()));
            }
        }
        spec(folder, """
                VARIABLE keys
                Init == keys = {}
                Put(k) == keys' = keys \\cup {k}
                Evict(k) == keys' = keys \\ {k}
                Take(k) == keys' = keys \\ {k}
                TakeResult(k) == 10 * k
                Next == (\\E k \\in 1..2 : Put(k)) \\/ (\\E k \\in keys : Evict(k) \\/ Take(k))
                """).asRefinement().underThreads().isFollowedBy(Cache::new);
    }

    @Test
    @Tag("full")
    void aResultWithSeveralLinesDoesNotBreakTheReport() {
        record Receipt(String text) {}
        class Printing {
            private final UnlockedCounter counter = new UnlockedCounter();

            Receipt inc() {
                counter.inc();
                return new Receipt("a\n|b");
            }

            UnlockedCounter.State state() {
                return counter.state();
            }
        }
        Spec spec = spec(folder, COUNTER).ignoringResultOf("inc").underThreads();
        assertHas("Inc at the same time as Inc", failure(spec, Printing::new));
    }

    private static final String MESSAGES = """
            VARIABLE msgs
            Init == msgs = {}
            Send(m) == msgs' = msgs \\cup {m}
            Receive(m) == msgs' = msgs \\ {m}
            Next == (\\E m \\in 1..2 : Send(m)) \\/ (\\E m \\in msgs : Receive(m))
            """;

    @Test
    @Tag("full")
    void waitingForAMessageThatAnotherCallHasTakenEndsUndecided() {
        class Mailbox {
            record State(Set<Integer> msgs) {}

            private final Set<Integer> msgs = new HashSet<>();

            synchronized void send(int message) {
                msgs.add(message);
                notifyAll();
            }

            synchronized void receive(int message) throws InterruptedException {
                while (!msgs.remove(message)) {
                    wait();
                }
            }

            synchronized State state() {
                return new State(Set.copyOf(msgs));
            }
        }
        Spec spec = spec(folder, MESSAGES).underThreads();
        assertHas(
                "taken away the argument",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Mailbox::new)));
    }

    @Test
    @Tag("full")
    void aHangAfterAMessageWasTakenTwiceEndsUndecided() {
        class Counting {
            record State(Set<Integer> msgs) {}

            private final Set<Integer> msgs = new HashSet<>();
            private int unread;

            synchronized void send(int message) {
                if (msgs.add(message)) {
                    unread++;
                    notifyAll();
                }
            }

            /* Trusts that the message is there. */
            synchronized void receive(int message) throws InterruptedException {
                while (msgs.contains(message) && unread <= 0) {
                    wait();
                }
                msgs.remove(message);
                unread--;
            }

            synchronized State state() {
                return new State(Set.copyOf(msgs));
            }
        }
        Spec spec = spec(folder, MESSAGES).underThreads();
        assertHas(
                "taken away the argument",
                assertThrows(BadInputException.class, () -> spec.isFollowedBy(Counting::new)));
    }

    @Test
    @Tag("full")
    void aMessageThatWasTakenTwiceMayMakeCloseFail() {
        class Closing implements AutoCloseable {
            record State(Set<Integer> msgs) {}

            private final Set<Integer> msgs = new HashSet<>();
            private int unread;

            synchronized void send(int message) {
                unread += msgs.add(message) ? 1 : 0;
            }

            synchronized void receive(int message) {
                msgs.remove(message);
                unread--;
            }

            synchronized State state() {
                return new State(Set.copyOf(msgs));
            }

            @Override
            public synchronized void close() {
                assertEquals(msgs.size(), unread);
            }
        }
        spec(folder, MESSAGES).underThreads().isFollowedBy(Closing::new);
    }

    @Test
    @Tag("full")
    void findsARaceWithTwoCallsOfWhichTheFirstGivesTheSecondItsArgument() {
        class Fencing {
            record State(Set<Integer> holders, int token) {}

            private final AtomicInteger owner = new AtomicInteger();
            private volatile int token;

            /* Meanwhile, another client may have had the lock, and the same token. */
            boolean acquire(int client) {
                int next = token + 1;
                if (next > 5 || !owner.compareAndSet(0, client)) {
                    return false;
                }
                token = next;
                return true;
            }

            boolean release(int client) {
                return owner.compareAndSet(client, 0);
            }

            State state() {
                return new State(owner.get() == 0 ? Set.of() : Set.of(owner.get()), token);
            }
        }
        Spec lock = spec(folder, """
                VARIABLES holders, token
                Init == holders = {} /\\ token = 0
                Acquire(c) == holders = {} /\\ token < 5 /\\ holders' = {c} /\\ token' = token + 1
                Release(c) == holders' = {} /\\ UNCHANGED token
                Next == (\\E c \\in 1..3 : Acquire(c)) \\/ (\\E c \\in holders : Release(c))
                """).underThreads();
        assertHas("when two threads call it", failure(lock, Fencing::new));
        assertHas("when two threads call it", failure(lock.asRefinement(), Fencing::new));
    }

    @Tag("full")
    @Test
    void findsAnAbaFaultInCodeThatRefusesAnArgumentThatIsGone() {
        class Flipping {
            record State(int value, int version) {}

            private int value;
            private int version;

            boolean flip(int expected) {
                int next = state().version + 1;
                synchronized (this) {
                    if (value != expected || version == 9) {
                        return false;
                    }
                    value = 1 - expected;
                    version = next;
                    return true;
                }
            }

            synchronized State state() {
                return new State(value, version);
            }
        }
        Spec register = spec(folder, """
                VARIABLES value, version
                Init == value = 0 /\\ version = 0
                Flip(v) == version < 9 /\\ value' = 1 - v /\\ version' = version + 1
                Next == \\E v \\in {value} : Flip(v)
                """).underThreads();
        assertHas("when two threads call it", failure(register, Flipping::new));
    }

    @Tag("full")
    @Test
    void findsARaceInAMethodOfAnArgument() {
        class Account {
            record State(int x) {}

            record Deposit(int amount) {
                void addTo(Account account) {
                    if (account.x + amount <= 4) {
                        account.x += amount;
                    }
                }
            }

            private int x;

            void apply(Deposit deposit) {
                deposit.addTo(this);
            }

            State state() {
                return new State(x);
            }
        }
        Spec account = spec(folder, """
                VARIABLE x
                Init == x = 0
                Apply(d) == x + d.amount <= 4 /\\ x' = x + d.amount
                Next == \\E d \\in [amount : 1..2] : Apply(d)
                """).underThreads();
        assertHas("when two threads call it", failure(account, Account::new));
    }

    @Tag("full")
    @Test
    void findsAJobThatIsTakenTwiceAlthoughTheCodeChooses() {
        class Taking {
            record State(Set<Integer> jobs, List<Integer> workers) {}

            private final List<Integer> workers = new ArrayList<>();
            private volatile boolean isTaken;

            boolean take(int job) {
                if (isTaken) {
                    return false;
                }
                synchronized (this) {
                    isTaken = true;
                    return workers.add(1);
                }
            }

            synchronized State state() {
                return new State(isTaken ? Set.of() : Set.of(1), List.copyOf(workers));
            }
        }
        Spec jobs = spec(folder, """
                VARIABLES jobs, workers
                Init == jobs = {1} /\\ workers = <<>>
                Take(j) == jobs' = jobs \\ {j} /\\ \\E w \\in 1..2 : workers' = <<w>>
                Next == \\E j \\in jobs : Take(j)
                """).choosingIn("take").underThreads();
        assertHas("when two threads call it", failure(jobs, Taking::new));
    }

    @Tag("full")
    @Test
    void anAsmThatIsOlderThanTheJdkIsRefused() {
        assertHas(
                "cannot read classes of Java 99", assertThrows(BadInputException.class, () -> Spec.requireAsmFor(99)));
    }

    @Tag("full")
    @Test
    void aRefinementMayRefuseWithNullWhereFalseMeansSuccess() {
        class Busy {
            record State(int x) {}

            private final AtomicInteger x = new AtomicInteger();

            /* Returns whether the counter is full now, or null if it has not counted. */
            Boolean inc() {
                int seen = x.get();
                return (seen < 3 && x.compareAndSet(seen, seen + 1)) ? seen == 2 : null;
            }

            State state() {
                return new State(x.get());
            }
        }
        spec(folder, COUNTER + "IncResult == x' = 3\n")
                .asRefinement()
                .underThreads()
                .isFollowedBy(Busy::new);
    }

    @Tag("full")
    @Test
    void anIgnoredResultTellsWhetherARefinementHasRefused() {
        class Pool {
            record State(int x) {}

            private volatile int x;

            Object inc() {
                if (x == 1) {
                    return null;
                }
                x = 1;
                return "connection";
            }

            State state() {
                return new State(x);
            }
        }
        class Trying {
            private final AtomicInteger x = new AtomicInteger();

            Object inc() {
                int seen = x.get();
                return seen < 3 && x.compareAndSet(seen, seen + 1) ? "connection" : null;
            }

            Pool.State state() {
                return new Pool.State(x.get());
            }
        }
        Spec counter =
                spec(folder, COUNTER).asRefinement().ignoringResultOf("inc").underThreads();
        assertHas("Inc at the same time as Inc", failure(counter, Pool::new));
        counter.isFollowedBy(Trying::new);
    }

    /** Two threads can both take the ticket. The state afterwards is the same as if one had come too late. */
    abstract static class Ticket {
        record State(boolean sold) {}

        boolean sold;

        boolean sell() {
            if (sold) {
                return false;
            }
            sold = true;
            return true;
        }

        State state() {
            return new State(sold);
        }
    }

    @Test
    @Tag("full")
    void onlyOneThreadMayBeToldThatItHasWon() {
        class Throwing extends Ticket {
            void take() {
                if (!sell()) {
                    throw new IllegalStateException();
                }
            }
        }
        class Nothing extends Ticket {
            Integer take() {
                return sell() ? 7 : null;
            }
        }
        class Negative extends Ticket {
            List<Integer> take() {
                return List.of(sell() ? 7 : -1);
            }
        }
        class Crashing extends Ticket {
            Optional<List<Integer>> take() {
                return sold ? Optional.empty() : Optional.of(List.of(sellOrThrow()));
            }

            private int sellOrThrow() {
                synchronized (this) {
                    return Optional.of(7).filter(ticket -> sell()).orElseThrow();
                }
            }
        }
        class PartlyNull extends Ticket {
            List<Integer> take() {
                return sold ? Arrays.asList(null, null) : Collections.singletonList(sellOrNull());
            }

            private synchronized Integer sellOrNull() {
                return sell() ? 7 : null;
            }
        }
        class TestAndSet extends Ticket {
            boolean take() {
                return !sell();
            }
        }
        class Locked extends Negative {
            @Override
            synchronized List<Integer> take() {
                return super.take();
            }
        }
        String ticket = "VARIABLE sold\nInit == sold = FALSE\nTake == ~sold /\\ sold' = TRUE\nNext == Take\n";
        Spec spec = spec(folder, ticket + "TakeResult == <<7>>\n").underThreads();
        assertHas("Take at the same time as Take", failure(spec, Throwing::new));
        assertHas("Take at the same time as Take", failure(spec.ignoringResultOf("take"), Nothing::new));
        assertHas("Take at the same time as Take", failure(spec, Negative::new));
        assertHas("Take throws java.util.NoSuchElementException, which is not how it", failure(spec, Crashing::new));
        assertHas("Take at the same time as Take", failure(spec, PartlyNull::new));
        spec.isFollowedBy(Locked::new);
        assertHas("Take at the same time as Take", failure(spec.ignoringResultOf("take"), TestAndSet::new));
        Spec oldValue = spec(folder, ticket + "TakeResult == sold\n").underThreads();
        assertHas("Take at the same time as Take", failure(oldValue, TestAndSet::new));
    }

    @Test
    @Tag("full")
    void onlyARefinementMayRefuseBecauseOfAnotherThread() {
        class Impatient extends Door {
            private final AtomicBoolean isBusy = new AtomicBoolean();

            @Override
            boolean enter(Person person) {
                return alone(() -> super.enter(person));
            }

            @Override
            boolean leave(Person person) {
                return alone(() -> super.leave(person));
            }

            boolean busy() {
                return false;
            }

            private boolean alone(BooleanSupplier call) {
                if (!isBusy.compareAndSet(false, true)) {
                    return busy();
                }
                boolean result = call.getAsBoolean();
                isBusy.set(false);
                return result;
            }
        }
        Spec door = spec(folder, DOOR).underThreads();
        assertHas("no order of the calls explains the result", failure(door, Impatient::new));
        door.asRefinement().isFollowedBy(Impatient::new);
        class Throwing extends Impatient {
            @Override
            boolean busy() {
                throw new IllegalStateException("busy");
            }
        }
        door.asRefinement().isFollowedBy(Throwing::new);
    }

    /** Loses an update, but only late, and only in one of its initial states. */
    static final class Counter implements AutoCloseable {
        record State(int count, int kind) {}

        static final AtomicInteger OPEN = new AtomicInteger();

        private final AtomicInteger count = new AtomicInteger();
        private final int kind;

        Counter(State first) {
            kind = first.kind();
            OPEN.incrementAndGet();
        }

        void increase() {
            if (kind == 3 && count.get() == 11) {
                count.set(12);
            } else {
                count.updateAndGet(old -> Math.min(old + 1, 15));
            }
        }

        State state() {
            return new State(count.get(), kind);
        }

        @Override
        public void close() {
            OPEN.decrementAndGet();
        }
    }

    @Test
    void aLostUpdateIsNoRefusal() {
        Spec counter = spec(folder, """
                VARIABLES count, kind
                Init == count = 0 /\\ kind \\in 1..3
                Increase == count < 15 /\\ count' = count + 1 /\\ UNCHANGED kind
                Next == Increase
                """);
        ConformanceError error = assertThrows(
                ConformanceError.class,
                () -> counter.asRefinement().underThreads().isFollowedBy(Counter::new));
        assertHas("Increase at the same time as Increase", error);
        assertHas("in the beginning, kind = 3", error);
        assertEquals(0, Counter.OPEN.get());
    }
}
