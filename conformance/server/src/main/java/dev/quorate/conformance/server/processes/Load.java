package dev.quorate.conformance.server.processes;

import dev.quorate.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** Lets clients send requests to real servers at some rate, until they are stopped. Counts the answers and times them. */
public final class Load implements AutoCloseable {

    private static final long PAUSE_AFTER_ERROR_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MOST_MICROS = TimeUnit.MINUTES.toMicros(5);

    /** So that a slow client, too, notices soon that it is stopped. */
    private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final Executor THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("load").daemon().factory());

    /** One client, which chooses its own requests. */
    public interface Client {

        /** Sends the next request. The result completes when it is answered, or exceptionally after an error. */
        CompletableFuture<?> send();

        /** A client that blocks its thread until its request is answered. */
        static Client blocking(Runnable request) {
            return () -> CompletableFuture.runAsync(request, Runnable::run);
        }
    }

    /**
     * When the clients send their requests.
     *
     * @param perSecond the requests of all clients together
     * @param isSteady whether they send without waiting for earlier answers
     */
    public record Rate(double perSecond, boolean isSteady) {

        /** A closed loop: each client sends its next request when the last one is answered. */
        public static final Rate UNLIMITED = atMost(Double.POSITIVE_INFINITY);

        /** A closed loop with a limit. After a delay, a client does not try to catch up. */
        public static Rate atMost(double perSecond) {
            return new Rate(perSecond, false);
        }

        /** An open loop. A pause of the servers delays all requests that are due meanwhile, and each of them counts. */
        public static Rate steady(double perSecond) {
            return new Rate(perSecond, true);
        }
    }

    /**
     * What happened between {@link #measure} and {@link #stop}.
     *
     * @param perSecond the number of requests per second that succeeded
     * @param errors the number of requests that failed, or were never answered
     * @param latencies in microseconds, also of the requests that were still open at the end
     * @param failure the first error, also if it came before the measurement
     */
    public record Result(double perSecond, long errors, Histogram latencies, Optional<Throwable> failure) {}

    private enum Phase {
        WARM_UP,
        MEASURE,
        /** The requests that were due before the end are still sent and timed. */
        DRAIN,
        OVER
    }

    private final boolean isSteady;
    private final long periodNanos;
    private final AtomicHistogram latencies = new AtomicHistogram(MOST_MICROS, 3);
    private final AtomicLong answers = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Map<Object, CompletableFuture<?>> open = new ConcurrentHashMap<>();
    private final AtomicInteger running;
    private volatile Phase phase = Phase.WARM_UP;
    private long measuredSince = System.nanoTime();
    private long stoppedAt;

    private Load(int clients, Rate rate) {
        isSteady = rate.isSteady();
        periodNanos = (long) (1e9 * clients / rate.perSecond());
        running = new AtomicInteger(clients);
    }

    /** Starts the clients. */
    public static Load start(List<? extends Client> clients, Rate rate) {
        Load load = new Load(clients.size(), rate);
        clients.forEach(client -> THREADS.execute(load.new Loop(client)));
        return load;
    }

    /** Counts and times the answers from now on. */
    public void measure() {
        measuredSince = System.nanoTime();
        phase = Phase.MEASURE;
    }

    /** Sends no new requests, and waits for the answers. One that does not come in time counts as an error. */
    public Result stop(Duration timeout) {
        stoppedAt = System.nanoTime();
        phase = Phase.DRAIN;
        if (!Await.within(timeout, () -> running.get() == 0 && open.isEmpty())) {
            TimeoutException late = new TimeoutException("no answer within " + timeout.toSeconds() + " s");
            failure.compareAndSet(null, late);
            open.values().forEach(answer -> answer.completeExceptionally(late));
            // These clients block while they send.
            errors.addAndGet(running.get());
        }
        phase = Phase.OVER;
        double seconds = (stoppedAt - measuredSince) / 1e9;
        return new Result(answers.get() / seconds, errors.get(), latencies.copy(), Optional.ofNullable(failure.get()));
    }

    /** Sends no new requests. */
    @Override
    public void close() {
        phase = Phase.OVER;
    }

    /** The requests of one client. In a closed loop, each is sent on the thread on which the last answer arrived. */
    private final class Loop implements Runnable {

        private final Client client;

        /** When the next request is to be sent. */
        private long due = System.nanoTime();

        Loop(Client client) {
            this.client = client;
        }

        /** Sends requests until it has to wait. This is a loop and no recursion, because a server may answer at once. */
        @Override
        public void run() {
            while (hasMore()) {
                long now = System.nanoTime();
                if (due - now > 0) {
                    CompletableFuture.delayedExecutor(
                                    Math.min(due - now, MAX_SLEEP_NANOS), TimeUnit.NANOSECONDS, THREADS)
                            .execute(this);
                    return;
                }
                long start = isSteady ? due : now;
                due += periodNanos;
                CompletableFuture<?> answer = send();
                Object request = new Object();
                open.put(request, answer);
                CompletableFuture<?> recorded = answer.whenComplete((_, error) -> {
                    record(start, error);
                    open.remove(request);
                });
                if (!isSteady && !recorded.isDone()) {
                    CompletableFuture<?> _ = recorded.whenComplete((_, _) -> run());
                    return;
                }
            }
            running.decrementAndGet();
        }

        private boolean hasMore() {
            return switch (phase) {
                case WARM_UP, MEASURE -> true;
                case DRAIN -> isSteady && due - stoppedAt < 0;
                case OVER -> false;
            };
        }

        private CompletableFuture<?> send() {
            try {
                return client.send();
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private void record(long start, Throwable error) {
            long now = System.nanoTime();
            if (error != null) {
                failure.compareAndSet(null, error instanceof CompletionException ? error.getCause() : error);
            }
            if (!isSteady) {
                due = Math.max(due, now + (error == null ? 0 : PAUSE_AFTER_ERROR_NANOS));
            }
            if (phase == Phase.WARM_UP) {
                return;
            }
            if (error != null) {
                errors.incrementAndGet();
            } else if (phase == Phase.MEASURE) {
                answers.incrementAndGet();
            }
            if (error == null || isSteady) {
                latencies.recordValue(Math.min(MOST_MICROS, (now - start) / 1_000));
            }
        }
    }
}
