package dev.quorate.server.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.OneServer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HealthPagesTest {
    @Test
    void aServerThatHasALeaderButCannotReadIsRedAfterASecond() {
        EmbeddedChannel thread = new EmbeddedChannel();
        thread.freezeTime();
        FrontEnd stalled = new FrontEnd(null, new OneServer(), FrontEndHost.of(thread.eventLoop()), Runnable::run);
        CompletableFuture<String> trouble = new HealthPages(stalled).trouble(true);

        thread.advanceTimeBy(1, TimeUnit.SECONDS);
        thread.runPendingTasks();

        assertEquals("RANGE ERROR:context deadline exceeded", trouble.getNow("no answer"));
    }
}
