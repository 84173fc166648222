package dev.quorate.server.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.peers.Logs;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Events that the network can cause do not flood the log. */
class RateLimitedLogTest {
    private final AtomicLong nanos = new AtomicLong();
    private final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger("test"), nanos::get);

    @Test
    void tenLinesAMinuteAreLoggedAndTheOthersCounted() {
        try (Logs logs = new Logs()) {
            for (int i = 0; i < 1000; i++) {
                log.warn("flood", "flood " + i);
            }
            log.warn("other", "another kind");
            assertEquals(10, logs.lines("flood"), logs::text);
            assertEquals(1, logs.lines("another kind"), logs::text);
            nanos.addAndGet(60_000_000_000L);
            log.warn("flood", "flood again");
            assertEquals(1, logs.lines("flood again (and 990 more of this kind, not shown)"), logs::text);
            log.warn("flood", "once more");
            assertEquals(0, logs.lines("once more ("), logs::text);
        }
    }

    @Test
    void inputCannotForgeALogLine() {
        assertEquals("a?b?c", Printable.of("a\nb\u001bc", 10));
        assertEquals("abc...", Printable.of("abcdef", 3));
    }
}
