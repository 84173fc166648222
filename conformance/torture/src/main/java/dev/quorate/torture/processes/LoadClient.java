package dev.quorate.torture.processes;

import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import dev.quorate.server.client.CallException;
import dev.quorate.server.client.EtcdClient;
import dev.quorate.torture.workload.ClientHistory;
import dev.quorate.torture.workload.RandomOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A client that sends random requests to a cluster, one at a time and at a limited rate, on a thread of its own. */
final class LoadClient implements AutoCloseable {
    /** Longer than an election takes, and shorter than some faults. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Then new keys replace the old ones. The old ones must keep their values, and short histories are quick to check. */
    private static final long KEYS_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final int KEYS = 3;

    private final ClientHistory.Recorder history;
    private final EtcdClient client;
    /** Reads through another server at first, to find servers that answer reads although they do not lead. */
    private final EtcdClient reader;

    private final long periodNanos;
    private final long start = System.nanoTime();
    private final RandomOperations operations;
    private final Map<String, String> seen = new HashMap<>();
    private final Thread thread;
    private volatile boolean ending;
    private volatile Optional<RuntimeException> failure = Optional.empty();

    /**
     * Starts a client.
     *
     * @param perSecond the maximum number of requests per second
     */
    LoadClient(int number, ServerCluster cluster, double perSecond, SplittableRandom random, ClientHistory history) {
        this.history = history.new Recorder();
        periodNanos = (long) (1e9 / perSecond);
        operations = new RandomOperations(number + 1, random, this::keys);
        client = open(cluster, number);
        reader = open(cluster, number + 1);
        thread = new Thread(this::run, "client-" + number);
        thread.setDaemon(true);
        thread.start();
    }

    private static EtcdClient open(ServerCluster cluster, int first) {
        List<InetSocketAddress> servers = new ArrayList<>(cluster.endpoints());
        Collections.rotate(servers, first);
        try {
            return EtcdClient.open(servers, Optional.empty(), TIMEOUT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> keys() {
        long age = (System.nanoTime() - start) / KEYS_NANOS;
        return IntStream.range(0, KEYS).mapToObj(i -> "k" + age + "." + i).toList();
    }

    private void run() {
        try {
            long next = System.nanoTime();
            while (!ending) {
                // After a delay, the client does not try to catch up.
                next = Math.max(next + periodNanos, System.nanoTime());
                LockSupport.parkNanos(next - System.nanoTime());
                send(likely(operations.next()));
            }
        } catch (RuntimeException e) {
            failure = Optional.of(e);
        }
    }

    /** Lets a compare-and-set expect the value that this client saw last, so that some succeed. */
    private Operation likely(Operation operation) {
        return operation instanceof CompareAndSet cas && cas.expected().isPresent()
                ? new CompareAndSet(cas.key(), Optional.ofNullable(seen.get(cas.key())), cas.value())
                : operation;
    }

    private void send(Operation operation) {
        history.sends(operation);
        try {
            Outcome outcome = execute(operation instanceof Get ? reader : client, operation);
            outcome.value().ifPresent(value -> seen.put(operation.key(), value));
            history.answered(outcome);
        } catch (CallException e) {
            if (e.outcome() == CallException.Outcome.UNKNOWN) {
                history.unknown();
            } else {
                history.notDone();
            }
        }
    }

    private static Outcome execute(EtcdClient client, Operation operation) {
        if (operation instanceof Get get) {
            return new Outcome(true, EtcdClient.await(client.get(get.key())));
        } else if (operation instanceof Put put) {
            EtcdClient.await(client.put(put.key(), put.value()));
            return new Outcome(true, Optional.empty());
        } else if (operation instanceof Delete delete) {
            return new Outcome(EtcdClient.await(client.delete(delete.key())), Optional.empty());
        }
        CompareAndSet cas = (CompareAndSet) operation;
        return new Outcome(
                EtcdClient.await(client.compareAndSet(cas.key(), cas.expected(), cas.value())), Optional.empty());
    }

    /** Reads all keys of a history once, after all clients have ended. Returns false if that takes too long. */
    static boolean readAll(ServerCluster cluster, ClientHistory history, Duration requestTimeout) {
        long end = System.nanoTime() + requestTimeout.toNanos();
        ClientHistory.Recorder recorded = history.new Recorder();
        try (EtcdClient reader = open(cluster, 0)) {
            for (String key : history.keys()) {
                for (boolean read = false; !read; ) {
                    recorded.sends(new Get(key));
                    try {
                        recorded.answered(new Outcome(true, EtcdClient.await(reader.get(key))));
                        read = true;
                    } catch (CallException e) {
                        recorded.notDone();
                        if (System.nanoTime() > end) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    /** Sends no new requests. {@link #close} waits for the last answer. */
    void end() {
        ending = true;
    }

    /** An error that no client should see. */
    Optional<RuntimeException> failure() {
        return failure;
    }

    @Override
    public void close() {
        end();
        try {
            thread.join(2 * TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            failure = Optional.of(new IllegalStateException("a request did not end " + TIMEOUT.toSeconds()
                    + " s after its timeout of " + TIMEOUT.toSeconds() + " s"));
        }
        client.close();
        reader.close();
    }
}
