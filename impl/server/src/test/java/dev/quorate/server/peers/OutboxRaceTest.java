package dev.quorate.server.peers;

import dev.quorate.server.Races;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replica adds payloads while the channel's thread opens and closes the connection. */
@Tag("races")
@Tag("full")
public class OutboxRaceTest {
    private final Outbox outbox = new Outbox(2L * (1 + Outbox.OVERHEAD_BYTES));

    public OutboxRaceTest() {
        open();
    }

    @Operation
    public String offer() {
        return outbox.offer(new byte[1]).name();
    }

    @Operation
    public long bytes() {
        return outbox.bytes();
    }

    @Operation(nonParallelGroup = "channel")
    public final void open() {
        outbox.open(1);
    }

    @Operation(nonParallelGroup = "channel")
    public int close() {
        return outbox.close();
    }

    @Test
    void aPayloadIsTakenOrRefusedAsAWhole() {
        Races.check(getClass());
    }
}
