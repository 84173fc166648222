package dev.quorate.conformance.server.processes;

import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.grpc.CallException;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A large state. It is written before the first fault. While faults go on, it is written again and again, so that
 * servers which come back lack much of it. Afterwards, every value must be the last one. Each value follows from the
 * number of its write, so that nothing has to be remembered.
 */
public final class BulkData implements AutoCloseable {
    private static final long HEAP = 256L << 20;
    /** Room for the keys of other clients, besides the large state. */
    private static final long SMALL_KEYS = 32L << 20;

    private static final int VALUE_BYTES = 64 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** How many values are written at the same time. */
    private static final int BATCH = 16;

    /** While faults go on, about 4 MB are written each second. */
    private static final long PAUSE_MILLIS = 250;

    private final EtcdClient client;
    private final long values;
    private volatile long written;
    private volatile boolean hurrying;
    private volatile boolean ending;
    private Optional<Load> rewriting = Optional.empty();

    /** @param endpoints where the servers listen for clients */
    public BulkData(List<InetSocketAddress> endpoints, long bytes) {
        values = Math.max(1, bytes / VALUE_BYTES);
        try {
            client = EtcdClient.open(endpoints, Optional.empty(), TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The maximum heap of a server: one whose default quota just holds the large state, if there is one. */
    public static long heap(long stateBytes) {
        return Math.max(HEAP, 4 * (stateBytes + SMALL_KEYS));
    }

    /** Writes all values once. Returns false if a batch of writes keeps failing for longer than the timeout. */
    public boolean fill(Duration timeout) {
        while (written < values) {
            long start = System.nanoTime();
            if (!write(() -> System.nanoTime() - start > timeout.toNanos())) {
                return false;
            }
        }
        return true;
    }

    /** Starts to replace the values, one after the other. */
    public void begin() {
        rewriting = Optional.of(Load.start(List.of(Load.Client.blocking(this::rewrite)), Load.Rate.UNLIMITED));
    }

    /** Waits until most values were replaced, which then happens without pauses. Ends early if a condition ends. */
    void replaceMost(BooleanSupplier condition) {
        long goal = written + values * 2 / 3;
        hurrying = true;
        Await.within(ChronoUnit.FOREVER.getDuration(), () -> written >= goal || !condition.getAsBoolean());
        hurrying = false;
    }

    private void rewrite() {
        write(() -> ending);
        Await.sleep(hurrying ? 0 : PAUSE_MILLIS);
    }

    /**
     * Writes the next values. Repeats each write until it succeeds. So its value is known, whatever has become of the first
     * attempts. Returns false if it has given up.
     */
    private boolean write(BooleanSupplier givesUp) {
        long first = written;
        long end = first + Math.min(BATCH, values);
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (long write = first; write < end; write++) {
            calls.add(put(write));
        }
        for (long write = first; write < end; write++) {
            CompletableFuture<?> call = calls.get((int) (write - first));
            while (!succeeds(call)) {
                if (givesUp.getAsBoolean()) {
                    return false;
                }
                call = put(write);
            }
        }
        written = end;
        return true;
    }

    private CompletableFuture<?> put(long write) {
        return client.put(key(write % values), value(write));
    }

    private static boolean succeeds(CompletableFuture<?> call) {
        try {
            EtcdClient.await(call);
            return true;
        } catch (CallException e) {
            return false;
        }
    }

    private static String key(long number) {
        return "ballast/" + number;
    }

    private static String value(long write) {
        byte[] half = new byte[VALUE_BYTES / 2];
        new SplittableRandom(write).nextBytes(half);
        return HexFormat.of().formatHex(half);
    }

    /** Stops writing. Returns what is wrong with the values, or with the clients that have written them. */
    Optional<String> problem() {
        ending = true;
        Optional<Throwable> failure =
                rewriting.flatMap(load -> load.stop(TIMEOUT.multipliedBy(BATCH)).failure());
        if (failure.isPresent()) {
            return Optional.of("a client that writes large values received an unexpected error: " + failure.get());
        }
        for (long write = Math.max(0, written - values); write < written; write++) {
            String key = key(write % values);
            // The last writes may have been given up.
            boolean isGivenUp = write < written - values + BATCH;
            Optional<String> found;
            try {
                found = EtcdClient.await(client.get(key));
            } catch (CallException e) {
                return Optional.of("cannot read the key " + key + ": " + e.getMessage());
            }
            if (!found.equals(Optional.of(value(write)))
                    && !(isGivenUp && found.equals(Optional.of(value(write + values))))) {
                return Optional.of("a server has acknowledged write " + write + " of the key " + key
                        + ", but the store has " + (found.isPresent() ? "another value" : "no value"));
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        ending = true;
        rewriting.ifPresent(Load::close);
        client.close();
    }
}
