package dev.quorate.server.net;

import dev.quorate.server.Races;
import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** All threads of the network write to one log, which has room for two more lines. */
@Tag("races")
@Tag("full")
public class RateLimitedLogRaceTest {
    private final AtomicLong minutes = new AtomicLong();
    private final RateLimitedLog log =
            new RateLimitedLog(NOPLogger.NOP_LOGGER, () -> minutes.get() * RateLimitedLog.MINUTE_NANOS);

    public RateLimitedLogRaceTest() {
        for (int i = 2; i < RateLimitedLog.LINES; i++) {
            write();
        }
    }

    @Operation
    public final String write() {
        return log.admit("kind", "line").orElse("left out");
    }

    @Operation
    public void minutePasses() {
        minutes.incrementAndGet();
    }

    @Test
    void eachLineIsWrittenOrCounted() {
        Races.check(getClass());
    }
}
