package dev.quorate.server.cli;

import com.google.common.util.concurrent.Uninterruptibles;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes text on without waiting, and drops it if too much is queued. A server's messages often go to the disk of its data.
 * Otherwise, the warning that this disk hangs would hang the server.
 */
final class QueuedOutput extends OutputStream {
    static final int MAX_WRITES = 4096;

    private final PrintStream target;
    private final AtomicBoolean hasDropped = new AtomicBoolean();
    private final Executor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WRITES),
            new DefaultThreadFactory("quorate-messages", true),
            (write, pool) -> hasDropped.set(true));

    QueuedOutput(PrintStream target) {
        this.target = target;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int start, int length) {
        byte[] copy = Arrays.copyOfRange(bytes, start, start + length);
        boolean followsGap = hasDropped.getAndSet(false);
        writer.execute(() -> {
            if (followsGap) {
                target.println("[some messages were dropped here, because they could not be written in time]");
            }
            target.writeBytes(copy);
            target.flush();
        });
    }

    /** Waits until all text so far is written. Returns false if that takes longer. */
    boolean drain(Duration patience) {
        CountDownLatch written = new CountDownLatch(1);
        writer.execute(written::countDown);
        return Uninterruptibles.awaitUninterruptibly(written, patience);
    }
}
