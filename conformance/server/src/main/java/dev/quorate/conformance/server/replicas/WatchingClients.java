package dev.quorate.conformance.server.replicas;

import com.google.protobuf.ByteString;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Violation;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Clients of etcd that watch all keys, move from server to server, and compact the history. Each must see every revision once,
 * in order, and as the others do, unless it is told that the revision is compacted. In the end, each stays at its server,
 * and must reach the last revision there.
 */
final class WatchingClients {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final long MAX_DELAY = 10 * Environment.SECOND;

    private final SimulatedCluster cluster;
    private final Environment environment;
    private final Map<Long, List<KeyValue>> changes = new HashMap<>();
    private final List<Client> clients = new ArrayList<>();
    private boolean isStopped;

    WatchingClients(SimulatedCluster cluster) {
        this.cluster = cluster;
        environment = cluster.environment;
    }

    void add(SplittableRandom random) {
        clients.add(new Client(random));
        clients.getLast().connect();
    }

    /** No client compacts any more, or leaves a watch that its server keeps open. A new watch would hide that it is stuck. */
    void stop() {
        isStopped = true;
    }

    /** Call this when all servers are healthy, and in the same state. */
    void awaitAllEvents() {
        long last = cluster.agreement.revision();
        if (!environment.await(() -> clients.stream().allMatch(client -> client.next > last), MAX_DELAY)) {
            throw cluster.stuck("WatchesCatchUp", "a watch stops delivering before revision " + last);
        }
    }

    private final class Client {
        private final SplittableRandom random;

        /** The revision that must come next; 0 before the first watch. */
        private long next;

        Client(SplittableRandom random) {
            this.random = random;
        }

        /** Stays at a server for 40 ms to 2.5 s, whatever happens there. */
        private void connect() {
            long stay = 40_000L << random.nextInt(7);
            SimulatedServer server = cluster.anyServer(random);
            if (server.life().isPresent()) {
                ClientLink link = new ClientLink(server, environment, random, () -> {});
                EtcdCall call = new EtcdCall(
                        link, answer -> link.toClient(() -> hear((WatchResponse) answer, link)), why -> {});
                link.onClose(call::end);
                WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setStartRevision(next);
                call.begin(
                        "etcdserverpb.Watch/Watch",
                        WatchRequest.newBuilder().setCreateRequest(watch).build());
                environment.agenda.in(stay, () -> move(link, call));
            } else {
                environment.agenda.in(stay + 1, this::connect);
            }
        }

        private void move(ClientLink link, EtcdCall call) {
            if (isStopped && link.life.process.isAlive() && !call.hasEnded()) {
                environment.agenda.in(Environment.SECOND, () -> move(link, call));
            } else {
                link.close();
                environment.agenda.in(1, this::connect);
            }
        }

        private void hear(WatchResponse response, ClientLink link) {
            if (response.getCanceled()) {
                require(
                        response.getCompactRevision() > next,
                        "ends as compacted at " + response.getCompactRevision(),
                        link);
                next = response.getCompactRevision();
            } else if (next == 0) {
                next = response.getHeader().getRevision() + 1;
            }
            List<KeyValue> left =
                    response.getEventsList().stream().map(Event::getKv).toList();
            while (!left.isEmpty()) {
                List<KeyValue> together = left.stream()
                        .takeWhile(kv -> kv.getModRevision() == next)
                        .toList();
                require(!together.isEmpty(), "gets revision " + left.get(0).getModRevision(), link);
                require(
                        changes.computeIfAbsent(next, first -> together).equals(together),
                        "gets other events than another watch",
                        link);
                environment.statistics.count("revisions watched");
                left = left.subList(together.size(), left.size());
                next++;
            }
            // The client for Node.js continues after the header's revision.
            long told = response.getHeader().getRevision();
            require(response.getEventsCount() == 0 || told < next, "is told that it has seen " + told, link);
            if (!isStopped && random.nextInt(8) == 0) {
                new EtcdCall(link, answer -> {}, why -> {})
                        .begin(
                                "etcdserverpb.KV/Compact",
                                CompactionRequest.newBuilder()
                                        .setRevision(next - 1)
                                        .build());
            }
        }

        private void require(boolean condition, String otherwise, ClientLink link) {
            if (!condition) {
                throw new Violation(
                        "WatchesInOrder",
                        "a watch repeats, skips or changes events",
                        "at %s, a watch that waits for revision %d %s".formatted(link.server.id, next, otherwise));
            }
        }
    }
}
