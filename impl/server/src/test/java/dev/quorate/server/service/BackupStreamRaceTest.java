package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.Races;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A receiver asks for pieces while a newer backup ends this one. The thread that writes takes no part. */
@Tag("races")
@Tag("full")
public class BackupStreamRaceTest {
    private final BackupStream stream = new BackupStream();
    private final Queue<CompletableFuture<byte[]>> asked = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    @Operation
    public void next() {
        asked.add(stream.next());
    }

    @Operation
    public void close() {
        stream.close();
        isClosed = true;
    }

    /** So that some runs begin and end without a call. */
    @Operation
    public void idle() {}

    @Validate
    public void atMostOneWaits() {
        assertTrue(asked.stream().filter(piece -> !piece.isDone()).count() <= (isClosed ? 0 : 1));
    }

    @Test
    void noReceiverWaitsForABackupThatWasGivenUp() {
        Races.check(getClass());
    }
}
