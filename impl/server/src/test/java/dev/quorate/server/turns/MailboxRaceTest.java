package dev.quorate.server.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Several threads use a mailbox at the same time. Checked with Lincheck.
 *
 * <p>Not covered: more than two threads that add and one that takes, with more than three operations each.
 */
@Tag("races")
class MailboxRaceTest {
    private static final int SCENARIOS = 8;
    private static final int INTERLEAVINGS = 100;

    /** A mailbox that never gets full. */
    @Param(name = "item", gen = IntGen.class, conf = "1:3")
    public static class WithRoom {
        private final Mailbox<Integer> mailbox = new Mailbox<>(100, 64 << 20, item -> 0);

        @Operation
        public boolean offer(@Param(name = "item") int item) {
            return mailbox.offer(item);
        }

        /**
         * Only one thread takes. It takes one item at a time, because items that arrive while it takes several may be
         * among them.
         */
        @Operation(nonParallelGroup = "taker")
        public List<Integer> take() {
            List<Integer> items = new ArrayList<>();
            mailbox.drain(items, 1);
            return items;
        }

        @Operation(nonParallelGroup = "taker")
        public boolean isEmpty() {
            return mailbox.isEmpty();
        }
    }

    /** A broken mailbox: its queue is not thread-safe. */
    @Param(name = "item", gen = IntGen.class, conf = "1:3")
    public static class Unguarded {
        private final ArrayDeque<Integer> queue = new ArrayDeque<>();

        @Operation
        public boolean offer(@Param(name = "item") int item) {
            return queue.add(item);
        }

        @Operation(nonParallelGroup = "taker")
        public List<Integer> take() {
            Integer item = queue.poll();
            return item == null ? List.of() : List.of(item);
        }
    }

    private static ModelCheckingOptions everyInterleaving() {
        return new ModelCheckingOptions()
                .threads(3)
                .actorsPerThread(2)
                .actorsBefore(1)
                .actorsAfter(1)
                .iterations(SCENARIOS)
                .invocationsPerIteration(INTERLEAVINGS);
    }

    @Test
    void aMailboxIsLinearizable() {
        everyInterleaving().check(WithRoom.class);
        System.out.printf(
                "Lincheck: the server's mailbox is linearizable in %d scenarios, with up to %d interleavings each%n",
                SCENARIOS, INTERLEAVINGS);
    }

    @Tag("full")
    @Test
    void theSameHoldsUnderStress() {
        new StressOptions()
                .threads(2)
                .actorsPerThread(3)
                .iterations(8)
                .invocationsPerIteration(200)
                .check(WithRoom.class);
    }

    @Tag("long")
    @Test
    void aMailboxThatIsNotThreadSafeIsFoundOut() {
        assertThrows(LincheckAssertionError.class, () -> everyInterleaving().check(Unguarded.class));
    }

    /** A broken mailbox: it checks whether there is room before it reserves a place. */
    private static final class Overfull {
        private final AtomicInteger size = new AtomicInteger();

        boolean offer() {
            return size.get() < 1 && size.incrementAndGet() > 0;
        }
    }

    /** Two threads try to get the last place. Only one may succeed. */
    private static void fillsTheLastPlace(BooleanSupplier offer) {
        AtomicInteger taken = new AtomicInteger();
        Thread other = start(() -> taken.addAndGet(offer.getAsBoolean() ? 1 : 0));
        taken.addAndGet(offer.getAsBoolean() ? 1 : 0);
        join(other);
        assertEquals(1, taken.get(), "threads that got the last place");
    }

    @Tag("long")
    @Test
    void aMailboxNeverExceedsItsCapacity() {
        Lincheck.runConcurrentTest(200, () -> {
            Mailbox<Integer> mailbox = new Mailbox<>(1, 64 << 20, item -> 0);
            fillsTheLastPlace(() -> mailbox.offer(1));
        });
    }

    @Tag("long")
    @Test
    void aMailboxThatChecksBeforeItReservesIsFoundOut() {
        assertThrows(
                LincheckAssertionError.class,
                () -> Lincheck.runConcurrentTest(200, () -> {
                    Overfull overfull = new Overfull();
                    fillsTheLastPlace(overfull::offer);
                }));
    }

    /**
     * Lincheck does not switch threads at objects that seem local to one. It does not see that a thread shares what its
     * task has captured, but it does see a static field.
     */
    @SuppressWarnings("unused")
    private static Runnable shared;

    private static Thread start(Runnable task) {
        shared = task;
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }

    @Tag("long")
    @Test
    void anItemThatArrivesBetweenTwoLooksIsFoundOut() {
        assertThrows(
                LincheckAssertionError.class,
                () -> Lincheck.runConcurrentTest(200, () -> {
                    Mailbox<Integer> mailbox = new Mailbox<>(1, 64 << 20, _ -> 0);
                    Thread offers = start(() -> mailbox.offer(1));
                    boolean wasEmpty = mailbox.isEmpty();
                    assertEquals(wasEmpty, mailbox.isEmpty());
                    join(offers);
                }));
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stands for an event loop that has nothing to do. Lincheck assumes that a parked thread may continue at any time. */
    private static final class Monitor {
        private boolean permit;

        synchronized void park() {
            try {
                while (!permit) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            permit = false;
        }

        synchronized void unpark() {
            permit = true;
            notifyAll();
        }
    }

    /** One thread adds two items, and the other takes them. If it is not woken for an item, it sleeps for ever. */
    private static void handsOver(boolean listensFirst) {
        Mailbox<Integer> mailbox = new Mailbox<>(2, 64 << 20, item -> 0);
        Monitor taker = new Monitor();
        mailbox.onWake(taker::unpark);
        Thread offers = start(() -> {
            mailbox.offer(1);
            mailbox.offer(2);
        });
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < 2) {
            taker.park();
            if (listensFirst) {
                mailbox.listen();
                mailbox.drain(taken, 10);
            } else {
                mailbox.drain(taken, 10);
                mailbox.listen();
            }
        }
        assertEquals(List.of(1, 2), taken);
        join(offers);
    }

    @Tag("long")
    @Test
    void aWaitingThreadIsWoken() {
        Lincheck.runConcurrentTest(200, () -> handsOver(true));
    }

    @Tag("long")
    @Test
    void aTakerThatListensTooLateIsFoundOut() {
        assertThrows(LincheckAssertionError.class, () -> Lincheck.runConcurrentTest(200, () -> handsOver(false)));
    }
}
