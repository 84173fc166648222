package dev.quorate.server.replica;

import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads wake a loop before, during and after its turns. Checked with Lincheck, under stress, on a real event loop. */
@Tag("races")
@Tag("full")
class ReplicaLoopRaceTest {
    private static final EventLoop LOOP = new DefaultEventLoop(new DefaultThreadFactory("turns", true));

    /** Turns that never ask for a timer. So a lost wake-up is lost for ever. */
    public static final class Woken implements Turns {
        private final Mailbox<Input> mailbox = new Mailbox<>(1, 64 << 20, Input::bytes);
        private final Queue<CompletableFuture<Boolean>> work = new ConcurrentLinkedQueue<>();

        public Woken() {
            var _ = new ReplicaLoop(this, LOOP, failure -> {});
        }

        @Operation
        public boolean isServed() {
            CompletableFuture<Boolean> served = new CompletableFuture<>();
            work.add(served);
            mailbox.wake();
            return served.completeOnTimeout(false, 15, TimeUnit.SECONDS).join();
        }

        @Override
        public long turn(long now) {
            while (!work.isEmpty()) {
                work.remove().complete(true);
            }
            // The rest of a turn, in which new work is not seen.
            LockSupport.parkNanos(50_000);
            return Long.MAX_VALUE;
        }

        @Override
        public Mailbox<Input> mailbox() {
            return mailbox;
        }

        @Override
        public ReplicaStatus status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Configuration> configuration() {
            return Optional.empty();
        }

        @Override
        public boolean isImpaired() {
            return false;
        }
    }

    /** What must happen. */
    public static final class Always {
        public boolean isServed() {
            return true;
        }
    }

    @Test
    void eachWakeUpIsFollowedByATurn() {
        new StressOptions()
                .threads(2)
                .actorsPerThread(3)
                .actorsBefore(0)
                .actorsAfter(0)
                .iterations(1)
                .invocationsPerIteration(300)
                .minimizeFailedScenario(false)
                .sequentialSpecification(Always.class)
                .check(Woken.class);
    }
}
