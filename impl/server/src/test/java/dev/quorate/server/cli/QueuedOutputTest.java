package dev.quorate.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class QueuedOutputTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aHangingFileStopsNobodyAndTheGapIsMarked() {
        CompletableFuture<Void> healed = new CompletableFuture<>();
        ByteArrayOutputStream file = new ByteArrayOutputStream() {
            @Override
            public void flush() {
                healed.join();
            }
        };
        QueuedOutput output = new QueuedOutput(new PrintStream(file, false, UTF_8));
        for (int i = 0; i < 2 * QueuedOutput.MAX_WRITES; i++) {
            output.write('a');
        }
        assertFalse(output.drain(Duration.ZERO));

        healed.complete(null);
        Await.until("the queue is empty", () -> output.drain(Duration.ofMillis(100)));
        output.write('b');
        assertTrue(output.drain(Duration.ofMinutes(1)));
        assertTrue(file.toString(UTF_8).matches("(?s)a+.*were dropped.*b"));
    }
}
