package dev.quorate.server.service;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands out a backup piece by piece, as fast as its receiver asks. Another thread writes it from an immutable state.
 * So a backup needs no disk space, does not delay clients, and cannot be overtaken by a compaction.
 */
public final class BackupStream implements AutoCloseable {

    /** Each backup takes a thread, and keeps an old state in memory. A port that has this many ends its oldest. */
    public static final int MAX_AT_ONCE = 4;

    /** What a receiver is told if its backup ends early. */
    public static final String GIVEN_UP =
            "the server has given up this backup, because it was too slow, another began, or memory ran short";

    private static final Logger LOG = LoggerFactory.getLogger(BackupStream.class);
    private static final long LOOK_MILLIS = 50;
    private static final int PIECE_BYTES = 1 << 18;

    /** A receiver that is silent for this long is gone. Its old state must not stay in memory. */
    private static final long SILENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A writer notices its end only at the next piece. If each new backup got a new thread, these would pile up. */
    private static final Executor WRITERS = Executors.newFixedThreadPool(
            2 * MAX_AT_ONCE,
            new ThreadFactoryBuilder().setNameFormat("backup").setDaemon(true).build());

    /** The piece that was asked for last. */
    private CompletableFuture<byte[]> wanted = CompletableFuture.completedFuture(new byte[0]);

    private boolean isClosed;
    private final BooleanSupplier hasRoom;

    /** A stream that nobody writes yet. */
    BackupStream(BooleanSupplier hasRoom) {
        this.hasRoom = hasRoom;
    }

    /** Begins to write a backup, and gives it up when there is no room for its state any more. */
    public static BackupStream of(Backup<?> backup, BooleanSupplier hasRoom) {
        // No estimate knows all that takes memory.
        HeapPressure pressure = new HeapPressure();
        BackupStream stream = new BackupStream(() -> hasRoom.getAsBoolean() && !pressure.isHigh());
        WRITERS.execute(() -> stream.write(backup));
        return stream;
    }

    /** Asks for the next piece, after the previous one has arrived. An empty piece is the end. */
    public synchronized CompletableFuture<byte[]> next() {
        if (isClosed || !wanted.isDone()) {
            return CompletableFuture.failedFuture(givenUp());
        }
        wanted = new CompletableFuture<>();
        notifyAll();
        return wanted;
    }

    private void write(Backup<?> backup) {
        try {
            // It may have been given up while it waited for a thread.
            var _ = awaitReceiver();
            OutputStream pieces = new BufferedOutputStream(new Pieces(), PIECE_BYTES);
            backup.write(pieces);
            pieces.flush();
            awaitReceiver().complete(new byte[0]);
        } catch (IOException e) {
            LOG.info(
                    "a backup ends early: {}",
                    hasRoom.getAsBoolean() ? "its receiver is gone or silent" : "another began, or memory ran short");
        } finally {
            close();
        }
    }

    private synchronized CompletableFuture<byte[]> awaitReceiver() throws IOException {
        long end = System.nanoTime() + SILENCE_NANOS;
        try {
            while (wanted.isDone() && !isClosed && hasRoom.getAsBoolean() && end - System.nanoTime() > 0) {
                wait(LOOK_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (wanted.isDone() || !hasRoom.getAsBoolean()) {
            close();
            throw givenUp();
        }
        return wanted;
    }

    private static IOException givenUp() {
        return new IOException(GIVEN_UP);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        wanted.completeExceptionally(givenUp());
        // An earlier result would keep its piece.
        wanted = CompletableFuture.failedFuture(givenUp());
        notifyAll();
    }

    /** Hands out each array as a piece. */
    private final class Pieces extends OutputStream {

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one});
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            awaitReceiver().complete(Arrays.copyOfRange(bytes, offset, offset + count));
        }
    }
}
