package dev.quorate.conformance.server.processes;

import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.replica.ReplicaStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Asks all servers of a cluster for their status, ten times a second. */
final class LeaderWatch implements AutoCloseable {
    private static final int PER_SECOND = 10;

    private final Processes cluster;
    private final AdminClient client;

    /** How often each server was killed. An answer from before does not count. */
    private final AtomicIntegerArray deaths;

    /** The latest status of each server that has answered in time. */
    private final Map<Integer, ReplicaStatus> statuses = new ConcurrentSkipListMap<>();

    private final Load questions;

    LeaderWatch(Processes cluster, String name) throws IOException {
        this.cluster = cluster;
        deaths = new AtomicIntegerArray(cluster.size());
        client = AdminClient.open(List.of(), name, Optional.empty(), Duration.ZERO);
        questions = Load.start(
                IntStream.range(0, cluster.size())
                        .<Load.Client>mapToObj(server -> () -> ask(server))
                        .toList(),
                Load.Rate.atMost(PER_SECOND * cluster.size()));
    }

    private CompletableFuture<?> ask(int server) {
        int before = deaths.get(server);
        return client.status(cluster.server(server).peerAddress())
                .handle((answer, failure) -> failure == null && before == deaths.get(server)
                        ? statuses.put(server, answer.status())
                        : statuses.remove(server));
    }

    /** A server was killed, so its last answer is outdated. */
    void killed(int server) {
        deaths.incrementAndGet(server);
        statuses.remove(server);
    }

    /** The server that says it leads. If several do, the one with the latest term. */
    Optional<Integer> leader() {
        return statuses.entrySet().stream()
                .filter(server -> server.getValue().leads())
                .max(Comparator.comparingLong(server -> server.getValue().term()))
                .map(Map.Entry::getKey);
    }

    /** The status of a server, if it answers. */
    Optional<ReplicaStatus> status(int server) {
        return Optional.ofNullable(statuses.get(server));
    }

    /** The last entry that any server knows to be committed. */
    long committed() {
        return statuses.values().stream()
                .mapToLong(ReplicaStatus::commitIndex)
                .max()
                .orElse(0);
    }

    /** Whether all servers answer, one leads, and all have applied the log up to an entry. */
    boolean haveApplied(long index) {
        return all(status -> status.applied() >= index);
    }

    /** Whether all servers answer, one leads, and all have applied the same entries. */
    boolean isSettled() {
        long committed = committed();
        return all(status -> status.applied() == committed && status.commitIndex() == committed);
    }

    private boolean all(Predicate<ReplicaStatus> condition) {
        return leader().isPresent()
                && statuses.values().stream().filter(condition).count() == cluster.size();
    }

    /** The status of all servers, for messages. */
    String describe() {
        return IntStream.range(0, cluster.size())
                .mapToObj(i ->
                        (i + 1) + ": " + status(i).map(ReplicaStatus::toString).orElse("does not answer"))
                .toList()
                .toString();
    }

    @Override
    public void close() {
        questions.close();
        client.close();
    }
}
