package dev.quorate.server.etcd;

import dev.quorate.etcd.Answer;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Submission;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.GrpcPort;
import dev.quorate.server.grpc.GrpcServer;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.Page;
import dev.quorate.server.net.Tls;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.service.ServerView;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.Status.Code;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The port for etcd's clients. */
public final class EtcdPort implements AutoCloseable {
    /** Larger messages are not even read. Requests that are a little too large get etcd's own answer. */
    private static final int MAX_MESSAGE_BYTES = KeyService.MAX_BYTES + (512 << 10);

    private static final long PROGRESS_SECONDS = 5;
    private static final long HEALTH_MILLIS = 200;

    /** A server that starts hears of a running leader within this time. */
    private static final long SEARCH_NANOS = 2_500_000_000L;

    private static final Set<String> FOR_OPERATORS = Set.of(
            "etcdserverpb.Cluster/MemberAdd",
            "etcdserverpb.Cluster/MemberRemove",
            "etcdserverpb.Cluster/MemberPromote",
            "etcdserverpb.Cluster/MemberUpdate",
            "etcdserverpb.Maintenance/Snapshot",
            "etcdserverpb.Maintenance/MoveLeader");

    /** The unit of the timeouts for silent servers, in milliseconds. */
    public static final int TICK_MILLIS = 2_000;

    /**
     * The configuration of the port.
     *
     * @param bind the address to listen on; port 0 picks a free one
     * @param tls the files for mutual TLS; without them, anybody who can reach the port can connect
     */
    public record Config(InetSocketAddress bind, Optional<Tls> tls) {}

    private final GrpcPort port;

    private final ExecutorService helper;

    private EtcdPort(GrpcPort port, ExecutorService helper) {
        this.port = port;
        this.helper = helper;
    }

    /**
     * Starts to listen. Requests wait until the cluster can serve them.
     *
     * @param metrics makes the page for Prometheus
     * @throws IOException if it cannot listen on the address or use a TLS file; the message says which and why
     */
    public static EtcdPort open(
            Config config,
            ReplicatedService<Submission, Answer, State> service,
            ServerView view,
            GrpcServer.Meter meter,
            Supplier<String> metrics)
            throws IOException {
        Methods methods = new Methods();
        HealthService health = new HealthService();
        health.addTo(methods);
        GrpcPort port = new GrpcPort(
                methods, new GrpcServer(methods, service.budget(), MAX_MESSAGE_BYTES, Optional.empty(), meter));
        ExecutorService helper = Executors.newSingleThreadExecutor(new DefaultThreadFactory("quorate-etcd", true));
        FrontEnd frontEnd =
                start(methods, service, view, config.tls().isPresent(), FrontEndHost.of(port.thread()), helper);
        methods.addPage(
                "/metrics", query -> CompletableFuture.supplyAsync(() -> Page.text(200, metrics.get()), helper));
        long start = System.nanoTime();
        port.holdWhile(() -> (view.isRefused() && !frontEnd.hasLeader())
                || (!frontEnd.hasServed() && (mayCatchUp(view) || System.nanoTime() - start < SEARCH_NANOS)));
        Runnable report = () -> health.report(frontEnd.hasState() && frontEnd.hasLeader());
        Future<?> unused = port.thread().scheduleWithFixedDelay(report, 0, HEALTH_MILLIS, TimeUnit.MILLISECONDS);
        unused = port.thread().scheduleWithFixedDelay(port::secondPassed, 1, 1, TimeUnit.SECONDS);
        try {
            port.listen(config.bind(), config.tls(), view::mayBeRemoved);
        } catch (IOException e) {
            port.close();
            throw e;
        }
        return new EtcdPort(port, helper);
    }

    /**
     * Whether this server knows a leader, or is connected to a majority. With Zab, one that fetches a snapshot has no
     * leader yet. A server that finds no cluster must not hold its clients, so that they get an error.
     */
    private static boolean mayCatchUp(ServerView view) {
        long voters =
                view.members().stream().filter(member -> !member.isLearner()).count();
        return view.status().leader().isPresent() || view.followers() >= Math.max(1, voters / 2);
    }

    /**
     * Adds all of etcd's methods, and begins to serve them. This is the whole port but its sockets.
     *
     * @param helper computes long answers
     */
    public static void serve(
            Methods methods,
            ReplicatedService<Submission, Answer, State> service,
            ServerView view,
            FrontEndHost host,
            Executor helper) {
        start(methods, service, view, false, host, helper);
    }

    /** @param isSecure whether clients need TLS */
    private static FrontEnd start(
            Methods methods,
            ReplicatedService<Submission, Answer, State> service,
            ServerView view,
            boolean isSecure,
            FrontEndHost host,
            Executor helper) {
        FrontEnd frontEnd = new FrontEnd(service, view, host, helper);
        Renewals renewals = new Renewals(frontEnd);
        WatchHub hub = new WatchHub(frontEnd);
        NameClaims claims = new NameClaims(frontEnd);
        ElectionService elections = new ElectionService(frontEnd, claims);
        PagedReads pages = new PagedReads();
        new KeyService(frontEnd, pages).addTo(methods);
        new LeaseService(frontEnd, renewals).addTo(methods);
        new ClusterService(frontEnd, view, isSecure).addTo(methods);
        new MaintenanceService(frontEnd).addTo(methods);
        AuthService.addTo(methods, frontEnd);
        new LockService(frontEnd, claims).addTo(methods);
        elections.addTo(methods);
        methods.addStream(
                "etcdserverpb.Watch/Watch",
                WatchRequest.getDefaultInstance(),
                call -> new WatchStream(hub, frontEnd, call));
        methods.guard((path, isStream, call) -> {
            if (FOR_OPERATORS.contains(path)) {
                checkOperator(call, view);
            }
        });
        JsonPaths.addTo(methods);
        new HealthPages(frontEnd).addTo(methods);
        RequireLeader required = new RequireLeader(frontEnd);
        methods.guard(required);
        Future<?> _ = host.thread()
                .scheduleWithFixedDelay(hub::notifyIdle, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
        frontEnd.addListeners(List.of(renewals, hub, claims, elections, required, pages));
        frontEnd.start();
        return frontEnd;
    }

    /** Without TLS nobody has an identity, and so everybody is an operator. */
    private static void checkOperator(Call call, ServerView view) {
        call.certificate()
                .flatMap(owner -> owner.refusalAsOperator(view.addresses().keySet()))
                .ifPresent(why -> {
                    throw Errors.of(Code.PERMISSION_DENIED, "permission denied: " + why);
                });
    }

    /** The address that this port listens on. */
    public InetSocketAddress address() {
        return port.address();
    }

    @Override
    public void close() {
        port.close();
        helper.shutdown();
    }
}
