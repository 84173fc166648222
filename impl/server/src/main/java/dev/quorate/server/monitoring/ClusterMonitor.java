package dev.quorate.server.monitoring;

import com.google.common.base.Suppliers;
import com.google.gson.GsonBuilder;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.admin.Response.ServerStatus;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.net.Tls;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.service.ServerView;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows the whole cluster, for the page that shows it. It asks the other servers for their status as a client does, and
 * only while somebody looks. It never waits for the replica, and the replica never waits for it.
 */
public final class ClusterMonitor implements AutoCloseable {
    private static final long LOOK_MILLIS = 100;

    /** How long a description of the cluster is cached. */
    private static final Duration FRESH = Duration.ofMillis(400);

    private static final int ELECTIONS = 20;

    private final ServerView server;
    private final Supplier<ServerStatus> own;
    private final AdminClient others;
    private final Deque<Election> elections = new ConcurrentLinkedDeque<>();
    private final ScheduledExecutorService timer =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("monitor", true));
    private final Supplier<String> latest = Suppliers.memoizeWithExpiration(this::describe, FRESH);

    /** A new leader, and when this server heard of it. */
    private record Election(long time, long term, String leader) {}

    /** A member on the page. It has either a status or an error. */
    private record Shown(
            String id,
            String address,
            @Nullable Map<String, Object> status,
            @Nullable String error) {}

    public ClusterMonitor(ServerView server, Supplier<ServerStatus> own, Optional<Tls> tls) throws IOException {
        this.own = own;
        this.server = server;
        others = AdminClient.open(List.of(), server.cluster(), tls, Duration.ZERO);
        ScheduledFuture<?> _ =
                timer.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        ReplicaStatus status = server.status();
        Election last = elections.peekLast();
        status.leader()
                .map(NodeId::name)
                .filter(leader -> last == null || last.term != status.term() || !last.leader.equals(leader))
                .ifPresent(leader -> elections.add(new Election(System.currentTimeMillis(), status.term(), leader)));
        if (elections.size() > ELECTIONS) {
            elections.remove();
        }
    }

    /** The status of this server, as JSON. */
    String status() {
        return text(json(own.get()));
    }

    /** The status of all members and the last elections, as JSON. */
    String cluster() {
        return latest.get();
    }

    private String describe() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("server", server.id());
        json.put("cluster", server.cluster());
        json.put("clusterId", Long.toHexString(server.clusterId().orElse(0)));
        json.put("time", System.currentTimeMillis());
        List<CompletableFuture<?>> members = new ArrayList<>();
        server.members().forEach(member -> members.add(describe(new NodeId(member.name()), member.address())));
        json.put("members", members.stream().map(CompletableFuture::join).toList());
        json.put("elections", List.copyOf(elections));
        return text(json);
    }

    private CompletableFuture<?> describe(NodeId id, String address) {
        CompletableFuture<ServerStatus> asked = id.name().equals(server.id())
                ? CompletableFuture.completedFuture(own.get())
                : CompletableFuture.completedFuture(address)
                        .thenApply(Addresses::parse)
                        .thenCompose(others::status);
        return asked.handle((standing, why) -> why == null
                ? new Shown(id.name(), address, json(standing), null)
                : new Shown(id.name(), address, null, AdminClient.reason(why)));
    }

    private static Map<String, Object> json(ServerStatus standing) {
        ReplicaStatus status = standing.status();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("node", status.node().name());
        json.put("protocol", status.protocol());
        json.put("role", standing.role());
        json.put("leader", status.leader().map(NodeId::name).orElse(null));
        json.put("term", status.term());
        json.put("lastIndex", status.lastIndex());
        json.put("commitIndex", status.commitIndex());
        json.put("applied", status.applied());
        json.put("snapshotIndex", status.snapshotIndex());
        json.put("stateBytes", status.stateBytes());
        json.put("alarms", status.alarms());
        json.put("connected", standing.connected().stream().map(NodeId::name).toList());
        json.put("version", standing.version());
        json.put("trouble", standing.trouble());
        json.put("operations", standing.load().operations());
        json.put("operationNanos", standing.load().nanos());
        json.put("diskBytes", standing.load().diskBytes());
        return json;
    }

    private static String text(Object value) {
        return new GsonBuilder().serializeNulls().disableHtmlEscaping().create().toJson(value);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        others.close();
    }
}
