package dev.quorate.server;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.quorate.core.NodeId;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.grpc.GrpcServer;
import dev.quorate.server.monitoring.ClusterMonitor;
import dev.quorate.server.monitoring.HttpPages;
import dev.quorate.server.monitoring.Metrics;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.operators.AdminService;
import dev.quorate.server.operators.Handover;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.peers.TransportLimits;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.CannotContinueException;
import dev.quorate.server.replica.ReplicaLoop;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.snapshots.Pace;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.Options;
import dev.quorate.server.zookeeper.ClientPort;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server of a cluster. It runs from {@link #start} until {@link #close}, or until its disk fails; see
 * {@link #failure}.
 */
public final class Server implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Server.class);

    /** How fast a snapshot is written, and how fast snapshots are sent to all other servers together. */
    private static final long SNAPSHOT_BYTES_PER_SECOND = 64 << 20;

    private final ServerConfig config;
    private final Optional<InetSocketAddress> clientProxy;
    private final Metrics metrics = new Metrics();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ExecutorService background = Executors.newCachedThreadPool(task -> thread(task, "snapshots"));
    private final ExecutorService diskThread = Executors.newSingleThreadExecutor(task -> thread(task, "disk"));
    private final ScheduledExecutorService measuring =
            Executors.newSingleThreadScheduledExecutor(task -> thread(task, "folder"));
    final ServerParts parts;
    private final Turns replica;
    private final ReplicaLoop turns;
    private final GrpcServer admin;
    private final Transport transport;
    private final Optional<HttpPages> http;
    private final Optional<ClientPort> zookeeper;
    private final Optional<EtcdPort> etcd;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** The size of the data folder, a second ago at most. An operator's question must not wait for the disk. */
    private volatile long diskBytes;

    /** @param undo receives what closes each part, in case a later one fails */
    private Server(ServerConfig config, Optional<InetSocketAddress> clientProxy, Deque<Runnable> undo)
            throws IOException {
        this.config = config;
        this.clientProxy = clientProxy;
        undo.push(metrics::close);
        undo.push(background::shutdown);
        parts = new ServerParts(config, host());
        undo.push(() -> parts.storage.close());
        replica = parts.participant;
        // An operator may ask before the transport is known here.
        CompletableFuture<Executor> loop = new CompletableFuture<>();
        admin = new AdminService(
                        config.access(),
                        parts.membership,
                        parts.view(),
                        parts.operators,
                        task -> loop.join().execute(task))
                .start();
        undo.push(admin::close);
        transport = openTransport();
        undo.push(transport::close);
        // Once more, because its connections must end while their thread runs.
        undo.push(admin::close);
        loop.complete(transport.thread());
        watchMetrics();
        http = openHttp();
        undo.push(() -> http.ifPresent(HttpPages::close));
        zookeeper = openZooKeeper();
        undo.push(() -> zookeeper.ifPresent(ClientPort::close));
        etcd = openEtcd();
        File data = config.data().toFile();
        var _ = measuring.scheduleWithFixedDelay(() -> diskBytes = size(data), 0, 1, TimeUnit.SECONDS);
        // Must come last, because the replica starts here and uses the fields above.
        turns = new ReplicaLoop(replica, transport.thread(), this::failed);
    }

    /**
     * Starts a server: opens its data folder, listens on its port and starts its replica.
     *
     * @throws UsageException if it cannot start; nothing is left open
     */
    public static Server start(ServerConfig config) {
        return start(config, Optional.empty());
    }

    /**
     * Starts a server that no connection reaches past a proxy, so that a test can cut them all. It dials the other
     * servers only at the addresses in its configuration, and advertises the given address to clients.
     */
    public static Server startBehindProxies(ServerConfig config, InetSocketAddress forClients) {
        return start(config, Optional.of(forClients));
    }

    private static Server start(ServerConfig config, Optional<InetSocketAddress> clientProxy) {
        Deque<Runnable> undo = new ArrayDeque<>();
        try {
            Server server = new Server(config, clientProxy, undo);
            undo.clear();
            return server;
        } catch (IOException e) {
            throw new UsageException(e);
        } finally {
            undo.forEach(Runnable::run);
        }
    }

    private Host host() {
        return new Host(
                new FileDisk(),
                Options.DEFAULT,
                SupportedProtocols.PAXOS_WINDOW,
                diskThread,
                background,
                () -> Pace.of(SNAPSHOT_BYTES_PER_SECOND),
                new SecureRandom(),
                System::currentTimeMillis,
                metrics::batch,
                () -> metrics.load(diskBytes));
    }

    private Thread thread(Runnable task, String name) {
        Thread worker = new Thread(task, name + "-" + config.id());
        worker.setDaemon(true);
        worker.setUncaughtExceptionHandler((where, why) -> failed(why));
        return worker;
    }

    /** Follows links. Skips files that are deleted meanwhile, and the contents of unreadable folders (lost+found). */
    private static long size(File file) {
        File[] contents = file.listFiles();
        return contents == null
                ? file.length()
                : Stream.of(contents).mapToLong(Server::size).sum();
    }

    private Transport openTransport() throws IOException {
        TransportLimits limits = TransportLimits.DEFAULT
                .withFrames(Options.DEFAULT.recordBytes())
                .withQueues(config.replica().budget().messages());
        var network = new Transport.Config(
                config.cluster(), config.kind(), config.id(), config.bind(), config.members(), config.tls(), limits);
        Transport opened = Transport.open(network, parts.membership(), admin::adopt);
        parts.peers.sendBy(opened, clientProxy.isEmpty());
        parts.membership.connect();
        return opened;
    }

    private void watchMetrics() {
        metrics.watch(replica, parts.view(), transport, admin);
        metrics.gauge(
                "quota.bytes",
                "maximum size of the keys and values",
                config.replica().budget()::quota);
        metrics.gauge(
                "cluster.version",
                "version of the formats that the cluster uses",
                () -> parts.bookmarks.cluster().version());
        metrics.gauge(
                "differing",
                "number of servers whose state differs from that of this one",
                parts.comparison::differing);
        metrics.counter("fsyncs", "fsync calls", parts, all -> all.storage.fsyncs());
    }

    private Optional<HttpPages> openHttp() throws IOException {
        if (config.http().isEmpty()) {
            return Optional.empty();
        }
        ClusterMonitor monitor = new ClusterMonitor(parts.view(), parts::standing, config.tls());
        return Optional.of(new HttpPages(config.http().get(), metrics, monitor));
    }

    private Optional<ClientPort> openZooKeeper() throws IOException {
        if (parts.tree.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                ClientPort.open(config.zookeeper().orElseThrow(), parts.tree.get(), parts.view(), clientProxy));
    }

    private Optional<EtcdPort> openEtcd() throws IOException {
        if (parts.keys.isEmpty()) {
            return Optional.empty();
        }
        EtcdPort port = EtcdPort.open(
                config.etcd().orElseThrow(), parts.keys.get(), parts.view(), metrics::ended, metrics::scrape);
        parts.addresses.publish(advertised(clientProxy.orElse(port.address())));
        return Optional.of(port);
    }

    /** Where clients on other machines reach a port of this server. */
    private String advertised(InetSocketAddress port) {
        InetSocketAddress host = port.getAddress().isAnyLocalAddress() ? config.ownAddress() : port;
        return Addresses.text(InetSocketAddress.createUnresolved(host.getHostString(), port.getPort()));
    }

    private void failed(Throwable why) {
        try {
            if (why instanceof DiskException) {
                LOG.error("{}: replica stopped because its disk failed: {}", config.id(), why.getMessage());
            } else if (why instanceof CannotContinueException) {
                LOG.error("{}: replica stopped because {}", config.id(), why.getMessage());
            } else {
                LOG.error("{}: replica stopped because of a bug in Quorate", config.id(), why);
            }
        } finally {
            // With a full heap, logging can fail, too.
            failure.complete(why);
        }
    }

    /**
     * Founds a cluster as soon as all its servers have answered, if all are new. Only for a program that runs all servers
     * itself, and so knows that there are no others. Operators use {@code quorate admin found}.
     *
     * @return this server
     */
    public Server found() {
        parts.found();
        return this;
    }

    /** Completes with the cause when the replica has failed. The server cannot recover then and must be closed. */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /** The address that the server listens on. */
    public InetSocketAddress address() {
        return transport.address();
    }

    /** The address of the status and metrics pages, if they are enabled. */
    public Optional<InetSocketAddress> httpAddress() {
        return http.map(HttpPages::address);
    }

    /** The address for ZooKeeper's clients, if they are served. */
    public Optional<InetSocketAddress> zooKeeperAddress() {
        return zookeeper.map(ClientPort::address);
    }

    /** The address for etcd's clients, if they are served. */
    public Optional<InetSocketAddress> etcdAddress() {
        return etcd.map(EtcdPort::address);
    }

    /** The current status of the replica. */
    public ReplicaStatus status() {
        return replica.status();
    }

    /** Why this server does not take part in the cluster, or why others refuse it; empty if all is well. */
    public String trouble() {
        return parts.membership.trouble();
    }

    /** The peers that this server is connected to. */
    public List<NodeId> connected() {
        return parts.membership.connected();
    }

    /**
     * Shuts the server down: hands over the leadership if this server leads, and closes all connections and files.
     * Open requests get no answer. Returns when everything is closed.
     */
    @Override
    public void close() {
        if (!closed.get() && !failure.isDone()) {
            new Handover(replica, parts.members).toOneOf(connected());
        }
        halt();
    }

    /** Closes the server without a handover. The others notice it as they notice a crash. */
    public void halt() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        http.ifPresent(HttpPages::close);
        admin.close();
        turns.close();
        transport.close();
        // After the replica, which tells the port what it applies.
        zookeeper.ifPresent(ClientPort::close);
        etcd.ifPresent(EtcdPort::close);
        parts.stopChanges();
        measuring.shutdown();
        diskThread.shutdown();
        background.shutdown();
        try {
            // While a thread may still write, the folder must stay locked.
            if (ends(diskThread, "the log") && ends(background, "a checkpoint or a snapshot")) {
                parts.storage.close();
            }
        } catch (DiskException e) {
            LOG.warn("{}: shutdown was not clean: {}", config.id(), e.getMessage());
        }
        metrics.close();
        LOG.info("{}: server stopped; last status: {}", config.id(), replica.status());
    }

    private boolean ends(ExecutorService threads, String work) {
        if (!Uninterruptibles.awaitTerminationUninterruptibly(threads, 1, TimeUnit.MINUTES)) {
            LOG.warn("{}: gave up waiting for {}", config.id(), work);
        }
        return threads.isTerminated();
    }
}
