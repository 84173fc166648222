package dev.quorate.conformance.server.processes;

import dev.quorate.conformance.server.replicas.ClientHistory;
import dev.quorate.conformance.server.replicas.RandomOperations;
import dev.quorate.kv.Operation;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Outcome;
import dev.quorate.kv.Operation.Put;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.grpc.CallException;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** A client that sends random requests to a cluster, one at a time, and records them in a history. */
final class LoadClient implements AutoCloseable {
    /** Longer than an election takes, and shorter than some faults. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** Then new keys replace the old ones. The old ones must keep their values, and short histories are quick to check. */
    private static final long KEYS_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static final int KEYS = 3;

    private final ClientHistory.Recorder history;
    private final EtcdClient client;
    /** Reads through another server at first, to find servers that answer reads although they do not lead. */
    private final EtcdClient reader;

    private final long start = System.nanoTime();
    private final RandomOperations operations;
    private final Map<String, String> seen = new HashMap<>();

    LoadClient(int number, Processes cluster, SplittableRandom random, ClientHistory history) {
        this.history = history.new Recorder();
        operations = new RandomOperations(number + 1, random, this::keys);
        client = open(cluster, number);
        reader = open(cluster, number + 1);
    }

    private static EtcdClient open(Processes cluster, int first) {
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

    /** Sends the next request, and waits for its answer. */
    void sendNext() {
        send(likely(operations.next()));
    }

    /** Lets a compare-and-set expect the value that this client saw last, so that some succeed. */
    private Operation likely(Operation operation) {
        return operation instanceof CompareAndSet cas && cas.expected().isPresent()
                ? new CompareAndSet(cas.key(), Optional.ofNullable(seen.get(cas.key())), cas.value())
                : operation;
    }

    /** Returns whether the request was answered. */
    private boolean send(Operation operation) {
        history.sends(operation);
        try {
            Outcome outcome = execute(operation instanceof Get ? reader : client, operation);
            outcome.value().ifPresent(value -> seen.put(operation.key(), value));
            history.answered(outcome);
            return true;
        } catch (CallException e) {
            if (e.outcome() == CallException.Outcome.UNKNOWN) {
                history.unknown();
            } else {
                history.notDone();
            }
            return false;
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

    /** Writes a new key, after all clients have ended. Returns false if that takes too long. */
    static boolean writeOnce(Processes cluster, ClientHistory history, Duration timeout) {
        try (LoadClient client = new LoadClient(0, cluster, new SplittableRandom(0), history)) {
            return Await.within(timeout, () -> client.send(new Put("last", "0")));
        }
    }

    /** Reads all keys of a history once, after all clients have ended. Returns false if that takes too long. */
    static boolean readAll(Processes cluster, ClientHistory history, Duration timeout) {
        Deque<String> unread = new ArrayDeque<>(history.keys());
        try (LoadClient client = new LoadClient(0, cluster, new SplittableRandom(0), history)) {
            return Await.within(timeout, () -> {
                while (!unread.isEmpty() && client.send(new Get(unread.peek()))) {
                    unread.remove();
                }
                return unread.isEmpty();
            });
        }
    }

    @Override
    public void close() {
        client.close();
        reader.close();
    }
}
