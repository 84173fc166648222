package dev.quorate.conformance.server.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.Load;
import dev.quorate.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** At a steady rate, the requests that are open at the end are the slowest ones. So they must count. */
class OpenRequestsTest {
    private final AtomicInteger sent = new AtomicInteger();
    private final CompletableFuture<Void> answer = new CompletableFuture<>();

    /** Its clients wait for {@link #answer}. */
    private Load stalled() {
        Load.Client client = () -> {
            sent.incrementAndGet();
            return answer.copy();
        };
        Load load = Load.start(List.of(client), Load.Rate.steady(1000));
        load.measure();
        Await.until("some requests are open", () -> sent.get() > 5);
        return load;
    }

    @Test
    void aRequestThatIsNeverAnsweredIsAnError() {
        Load.Result result = stalled().stop(Duration.ofMillis(50));
        assertTrue(result.errors() >= 5, result::toString);
        assertTrue(result.latencies().getTotalCount() >= 5);
        assertTrue(result.latencies().getMaxValue() >= 50_000);
    }

    @Test
    void anAnswerAfterTheEndIsTimedButDoesNotRaiseTheRate() {
        Load load = stalled();
        CompletableFuture<Load.Result> stopped = new CompletableFuture<>();
        Thread stopping = Thread.ofPlatform().start(() -> stopped.complete(load.stop(Duration.ofMinutes(1))));
        Await.until("it waits for the answers", () -> stopping.getState() == Thread.State.TIMED_WAITING);
        answer.complete(null);
        Load.Result result = stopped.join();
        assertEquals(sent.get(), result.latencies().getTotalCount());
        assertEquals(0, result.errors());
        assertEquals(0, result.perSecond());
    }
}
