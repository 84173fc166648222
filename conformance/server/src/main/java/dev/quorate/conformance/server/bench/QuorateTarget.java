package dev.quorate.conformance.server.bench;

import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMethod;
import dev.quorate.server.net.Addresses;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Connects to our own servers. All clients share one connection to the leader, as those of jraft do. */
final class QuorateTarget implements Target {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final EtcdMethod<StatusResponse> STATUS =
            new EtcdMethod<>("Maintenance/Status", true, StatusResponse.parser());

    private final EtcdClient client;

    private QuorateTarget(List<String> servers) throws IOException {
        List<InetSocketAddress> leaderFirst = new ArrayList<>();
        for (String server : servers) {
            InetSocketAddress address = Addresses.parse(server);
            leaderFirst.add(leads(address) ? 0 : leaderFirst.size(), address);
        }
        client = EtcdClient.open(leaderFirst, Optional.empty(), TIMEOUT);
    }

    private static boolean leads(InetSocketAddress server) throws IOException {
        try (EtcdClient asking = EtcdClient.open(List.of(server), Optional.empty(), STATUS_TIMEOUT)) {
            return asking.call(STATUS, StatusRequest.getDefaultInstance())
                    .thenApply(
                            status -> status.getLeader() == status.getHeader().getMemberId())
                    .exceptionally(silent -> false)
                    .join();
        }
    }

    @Override
    public CompletableFuture<?> put(int number, String key, String value) {
        return client.put(key, value);
    }

    @Override
    public CompletableFuture<?> get(int number, String key) {
        return client.get(key);
    }

    @Override
    public void close() {
        client.close();
    }

    /** Connects to a cluster. */
    public static final class Opener implements Provider {
        @Override
        public String name() {
            return "quorate";
        }

        @Override
        public Target open(List<String> servers, int clients) throws IOException {
            return new QuorateTarget(servers);
        }
    }
}
