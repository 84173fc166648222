package dev.quorate.server.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class ConnectionTurnsTest {
    @Test
    void aBusyConnectionLetsAnotherGoFirstAndKeepsItsOrder() {
        EmbeddedChannel thread = new EmbeddedChannel();
        StringBuilder done = new StringBuilder();
        // Each step takes half a turn.
        ConnectionTurns busy =
                new ConnectionTurns(thread.eventLoop(), () -> done.length() * ConnectionTurns.TURN_NANOS / 2);
        "abcd".chars().forEach(step -> busy.run(() -> done.append((char) step)));
        ConnectionTurns.of(thread).run(() -> done.append('-'));
        thread.runPendingTasks();
        assertEquals("ab-cd", done.toString());
    }
}
