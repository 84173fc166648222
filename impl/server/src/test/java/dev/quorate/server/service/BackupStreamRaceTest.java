package dev.quorate.server.service;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.State;
import dev.quorate.server.Races;
import dev.quorate.server.etcd.EtcdMachine;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A receiver asks for pieces while a newer backup ends this one. */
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

    /** With the real thread that writes. */
    public static final class WithWriter {
        private static final AtomicReference<BackupStream> LAST = new AtomicReference<>();

        private final BackupStream stream = BackupStream.of(new Backup<>("c", new EtcdMachine(), State.INITIAL));
        private boolean isAnswered = true;

        /** Lincheck drops some instances without a validation. As at a server, a new backup ends the one before. */
        public WithWriter() {
            Optional.ofNullable(LAST.getAndSet(stream)).ifPresent(BackupStream::close);
        }

        @Operation(nonParallelGroup = "receiver")
        public void fetch() {
            isAnswered &= stream.next()
                    .handle((piece, why) -> true)
                    .completeOnTimeout(false, 15, TimeUnit.SECONDS)
                    .join();
        }

        @Operation
        public void idle() {}

        @Validate
        public void allWereAnswered() {
            stream.close();
            assertTrue(isAnswered);
        }
    }

    @Test
    void eachRequestIsAnswered() {
        Races.stress(WithWriter.class, 20);
    }
}
