package dev.quorate.server.monitoring;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Response;
import dev.quorate.server.grpc.GrpcServer;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.peers.TransportStatistics;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.service.ServerView;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The metrics of one server. Thread-safe. */
public final class Metrics implements AutoCloseable {
    private static final Duration[] LATENCIES = LongStream.of(
                    250, 500, 1_000, 2_000, 5_000, 10_000, 25_000, 100_000, 500_000, 2_000_000)
            .mapToObj(micros -> Duration.of(micros, ChronoUnit.MICROS))
            .toArray(Duration[]::new);
    private static final double[] BATCHES = {1, 2, 4, 8, 16, 32, 64, 128, 256, 1024, 4096};

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<String, Timer> answered = new ConcurrentHashMap<>();
    private final Map<String, Counter> failed = new ConcurrentHashMap<>();
    private final List<Runnable> beforeScrape = new CopyOnWriteArrayList<>();
    private final DistributionSummary batch = DistributionSummary.builder("quorate.batch.records")
            .description("records made durable by one fsync")
            .serviceLevelObjectives(BATCHES)
            .register(registry);

    public Metrics() {
        new JvmMemoryMetrics().bindTo(registry);
    }

    /** Counts a request of a client: by its latency if it succeeded, else as a failure. */
    public void ended(String method, boolean succeeded, long nanos) {
        if (succeeded) {
            answered.computeIfAbsent(method, this::latencies).record(nanos, TimeUnit.NANOSECONDS);
        } else {
            failed.computeIfAbsent(method, this::failures).increment();
        }
    }

    private Timer latencies(String method) {
        return Timer.builder("quorate.requests")
                .description("time from reading a request to queueing its response")
                .tag("method", method)
                .serviceLevelObjectives(LATENCIES)
                .register(registry);
    }

    private Counter failures(String method) {
        return Counter.builder("quorate.requests.failed")
                .description("requests that were refused or have an unknown outcome")
                .tag("method", method)
                .register(registry);
    }

    /** How many requests of clients were answered, and how long these took. */
    public Response.Load load(long diskBytes) {
        long operations = 0;
        double nanos = 0;
        for (Timer timer : answered.values()) {
            operations += timer.count();
            nanos += timer.totalTime(TimeUnit.NANOSECONDS);
        }
        return new Response.Load(operations, (long) nanos, diskBytes);
    }

    /** Reports how many records one fsync has made durable. */
    public void batch(long records) {
        batch.record((double) records);
    }

    /** Registers the values of the replica, the disk and the network. They are read at each scrape. */
    public void watch(Turns replica, ServerView server, Transport transport, GrpcServer admin) {
        gauge("network.clients", "operators connected", admin::connections);

        gauge(
                "leads",
                "1 if this server is the leader, else 0",
                () -> replica.status().leads() ? 1 : 0);
        gauge("term", "current term, ballot or epoch", replica, ReplicaStatus::term);
        gauge("last.index", "index of the last log entry", replica, ReplicaStatus::lastIndex);
        gauge("commit.index", "index of the last committed entry", replica, ReplicaStatus::commitIndex);
        gauge("applied.index", "index of the last applied entry", replica, ReplicaStatus::applied);
        gauge(
                "snapshot.index",
                "index of the last entry that the snapshot covers",
                replica,
                ReplicaStatus::snapshotIndex);
        gauge("state.bytes", "size of the keys and values in memory", replica, ReplicaStatus::stateBytes);

        gauge(
                "alarms",
                "number of alarms; /status has their texts",
                () -> replica.status().alarms().size());

        gauge("mailbox.size", "inputs that wait for the replica", replica.mailbox()::size);

        watch(transport.statistics());
        Supplier<Stream<NodeId>> peers = () -> server.addresses().keySet().stream()
                .filter(id -> !id.equals(server.id()))
                .map(NodeId::new);
        gauges("peer.queue.bytes", "bytes waiting to be sent to the peer", peers, transport::queuedBytes);
        gauges(
                "peer.connected",
                "1 if the peer is connected, else 0",
                peers,
                peer -> transport.isConnected(peer) ? 1 : 0);
    }

    /** Servers are added and removed without a restart. */
    private void gauges(
            String name, String description, Supplier<Stream<NodeId>> peers, Function<NodeId, Number> value) {
        MultiGauge rows =
                MultiGauge.builder("quorate." + name).description(description).register(registry);
        beforeScrape.add(() -> rows.register(peers.get()
                .<MultiGauge.Row<?>>map(
                        peer -> MultiGauge.Row.of(Tags.of("peer", peer.name()), () -> value.apply(peer)))
                .toList()));
    }

    private void watch(TransportStatistics network) {
        counter("sent.bytes", "payload bytes sent", network.sentBytes);
        counter("sent.payloads", "payloads sent", network.sent);
        counter("received.bytes", "payload bytes received", network.receivedBytes);
        counter("received.payloads", "payloads received", network.received);
        counter("dropped.away", "payloads dropped because the receiver was not connected", network.droppedAway);
        counter("dropped.full", "payloads dropped because the queue was full", network.droppedFull);
        counter(
                "dropped.too.large",
                "payloads dropped because they were longer than a frame may be",
                network.droppedTooLarge);
        counter("refused", "connections refused", network.refused);
    }

    private void counter(String name, String description, LongAdder value) {
        counter("network." + name, description, value, LongAdder::doubleValue);
    }

    private void gauge(String name, String description, Turns replica, Function<ReplicaStatus, Number> part) {
        gauge(name, description, () -> part.apply(replica.status()));
    }

    /** Registers a number that only grows. The library refers to its source only weakly. */
    public <T> void counter(String name, String description, T source, ToDoubleFunction<T> value) {
        FunctionCounter.builder("quorate." + name, source, value)
                .description(description)
                .register(registry);
    }

    public void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder("quorate." + name, value).description(description).register(registry);
    }

    /** All metrics in Prometheus format. */
    public String scrape() {
        beforeScrape.forEach(Runnable::run);
        return registry.scrape();
    }

    @Override
    public void close() {
        registry.close();
    }
}
