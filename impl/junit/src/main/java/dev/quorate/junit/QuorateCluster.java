package dev.quorate.junit;

import dev.quorate.server.ServerConfig;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster for etcd's or ZooKeeper's clients that runs inside the JVM of a test.
 *
 * <pre>{@code
 * @RegisterExtension
 * final QuorateCluster cluster = QuorateCluster.etcd(3);
 * }</pre>
 *
 * <p>An instance field gives each test a new cluster. A static field gives the whole class one: it keeps its data, but all
 * faults are undone after each test. Without JUnit, call {@link #start} and {@link #close}.
 *
 * <p>Servers are numbered from 1. A method throws {@link IllegalArgumentException} for another number, and
 * {@link IllegalStateException} if it needs a running cluster and there is none. Any thread may call any method.
 */
public final class QuorateCluster
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, AutoCloseable {
    private static final int MAX_SERVERS = 9;

    /** A session may last 20 ticks, and its timeout is an int. */
    private static final Duration MAX_TICK = Duration.ofDays(1);

    private final boolean servesZooKeeper;
    private final List<InetSocketAddress> peers;
    private final List<InetSocketAddress> clients;

    private volatile String protocol;
    private volatile int tickMillis = 2_000;
    private volatile int connections = ClientPort.MAX_CONNECTIONS;
    private volatile Optional<String> superDigest = Optional.empty();

    private volatile Optional<RunningCluster> running = Optional.empty();

    /** The class or the test that has started the cluster, and will close it. */
    private Optional<String> owner = Optional.empty();

    private QuorateCluster(boolean servesZooKeeper, int servers, String protocol) {
        require(servers >= 1 && servers <= MAX_SERVERS, "expected 1 to " + MAX_SERVERS + " servers, found " + servers);
        this.servesZooKeeper = servesZooKeeper;
        this.protocol = protocol;
        peers = freeAddresses(servers);
        clients = freeAddresses(servers);
    }

    /**
     * A cluster for etcd's clients, which runs Raft. It is not started yet, but its addresses are known.
     *
     * @param servers from 1 to 9
     */
    public static QuorateCluster etcd(int servers) {
        return new QuorateCluster(false, servers, "raft");
    }

    /**
     * A cluster for ZooKeeper's clients, which runs Zab. It is not started yet, but its addresses are known.
     *
     * @param servers from 1 to 9
     */
    public static QuorateCluster zooKeeper(int servers) {
        return new QuorateCluster(true, servers, "zab");
    }

    private static List<InetSocketAddress> freeAddresses(int count) {
        try {
            // Without a name, because clients are told this address, and "localhost" may also mean ::1.
            InetAddress host = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
            return Ports.free(count).stream()
                    .map(port -> new InetSocketAddress(host, port))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /**
     * Chooses the consensus protocol. Each one serves both kinds of clients.
     *
     * @param name {@code raft}, {@code multi-paxos} or {@code zab}
     * @throws IllegalStateException if the cluster runs already
     */
    public synchronized QuorateCluster protocol(String name) {
        List<String> names = SupportedProtocols.names();
        require(names.contains(name), "unknown protocol \"" + name + "\"; expected one of " + String.join(", ", names));
        requireStopped();
        protocol = name;
        return this;
    }

    /**
     * Sets ZooKeeper's {@code tickTime} for the servers that start from now on. A session's timeout is 2 to 20 ticks.
     * A server that has not heard from the leader for one tick disconnects its clients, so a short tick needs a quiet machine.
     *
     * @param tick from 1 ms to 1 day; the default is 2 s
     * @throws IllegalStateException if this cluster is for etcd's clients
     */
    public QuorateCluster tickTime(Duration tick) {
        requireZooKeeper("tickTime");
        require(
                tick.compareTo(MAX_TICK) <= 0 && tick.toMillis() >= 1,
                "expected a tick of 1 ms to 1 day, found " + tick);
        tickMillis = (int) tick.toMillis();
        return this;
    }

    /**
     * Sets ZooKeeper's {@code maxClientCnxns} for the servers that start from now on.
     *
     * @param limit how many connections each server accepts; 0, the default, for as many as it can
     * @throws IllegalStateException if this cluster is for etcd's clients
     */
    public QuorateCluster maxClientConnections(int limit) {
        requireZooKeeper("maxClientConnections");
        require(limit >= 0, "expected a limit of 0 or more, found " + limit);
        connections = limit == 0 ? ClientPort.MAX_CONNECTIONS : limit;
        return this;
    }

    /**
     * Sets ZooKeeper's {@code superDigest} for the servers that start from now on. By default there is no superuser.
     *
     * @param digest the user's name and hashed password, as in an access control list
     * @throws IllegalStateException if this cluster is for etcd's clients
     */
    public QuorateCluster superDigest(String digest) {
        requireZooKeeper("superDigest");
        superDigest = Optional.of(digest);
        return this;
    }

    /** The URLs of all servers for a client of etcd, such as {@code http://127.0.0.1:12001}. */
    public String[] endpoints() {
        return servers().stream().map(server -> "http://" + address(server)).toArray(String[]::new);
    }

    /** The addresses of all servers with commas between them, for a client of ZooKeeper. */
    public String connectString() {
        return servers().stream().map(this::address).collect(Collectors.joining(","));
    }

    /** Where clients reach one server, such as {@code 127.0.0.1:12001}. It stays the same after a restart. */
    public String address(int server) {
        return Addresses.text(clients.get(known(server) - 1));
    }

    /** The numbers of all servers, including those that are killed. */
    public List<Integer> servers() {
        return IntStream.rangeClosed(1, clients.size()).boxed().toList();
    }

    /**
     * Waits until a majority has a leader, and all servers that can reach it follow it. A leader that is cut off does not
     * count, whatever it believes.
     *
     * @return the leader's number
     * @throws IllegalStateException at once if the faults leave no majority, or else after 60 s; the message describes each
     *     server
     */
    public int leader() {
        return running().awaitLeader();
    }

    /**
     * Waits for the {@link #leader}, and {@link #kill kills} it. Does not wait for the next one.
     *
     * @return the killed server's number
     */
    public int killLeader() {
        int leader = leader();
        kill(leader);
        return leader;
    }

    /**
     * Crashes a server: its connections break, open requests get no answer, and its port refuses clients. A leader does not
     * hand over. The server keeps its data. Does nothing if it is killed already.
     */
    public void kill(int server) {
        running().kill(known(server));
    }

    /** Starts a server again with its data and its address, after killing it if it runs. Returns when it listens. */
    public void restart(int server) {
        running().restart(known(server));
    }

    /**
     * Cuts some servers off from all others, until {@link #heal}. Nothing crosses the cut, and no connection is reset.
     * Clients still reach every server. A further call adds a further cut.
     *
     * @param side at least one server, and not all
     */
    public void partition(int... side) {
        Set<Integer> servers = IntStream.of(side).map(this::known).boxed().collect(Collectors.toSet());
        require(
                !servers.isEmpty() && servers.size() < clients.size(),
                "a partition needs a server on each side, but " + servers + " leaves one side empty");
        running().partition(servers);
    }

    /** Ends all partitions. Killed and paused servers stay as they are. */
    public void heal() {
        running().heal();
    }

    /**
     * Makes a server silent to clients and to other servers, until {@link #resume}. Its connections stay open, and new ones
     * are accepted, but nothing is answered. Unlike after {@code kill -STOP}, its timers go on.
     *
     * @throws IllegalStateException if the server is killed
     */
    public void pause(int server) {
        running().pause(known(server));
    }

    /** Ends a server's pause. It receives what was sent to it meanwhile. Does nothing if it is not paused. */
    public void resume(int server) {
        running().resume(known(server));
    }

    /**
     * Starts all servers with new temporary folders, and waits for the {@link #leader}. JUnit calls it for a registered
     * extension.
     *
     * @throws IllegalStateException if the cluster runs already, or cannot start; a failed start leaves nothing behind
     */
    public synchronized QuorateCluster start() {
        requireStopped();
        running = Optional.of(RunningCluster.start(peers, clients, protocol, this::configure));
        return this;
    }

    private ServerConfig configure(ServerConfig config) {
        return servesZooKeeper
                ? config.withZooKeeper(new ClientPort.Config(
                        new InetSocketAddress(config.bind().getAddress(), 0),
                        tickMillis,
                        connections,
                        Optional.empty(),
                        superDigest))
                : config;
    }

    /** Stops all servers and deletes their folders. Does nothing if the cluster does not run. */
    @Override
    public synchronized void close() {
        Optional<RunningCluster> before = running;
        running = Optional.empty();
        owner = Optional.empty();
        before.ifPresent(RunningCluster::close);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        enter(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        leave(context);
        // Otherwise a test that fails before it has undone its faults would make the next ones fail, too.
        running.ifPresent(RunningCluster::repair);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        leave(context);
    }

    private synchronized void enter(ExtensionContext context) {
        if (running.isEmpty()) {
            start();
            owner = Optional.of(context.getUniqueId());
        }
    }

    private synchronized void leave(ExtensionContext context) {
        if (owner.equals(Optional.of(context.getUniqueId()))) {
            close();
        }
    }

    private RunningCluster running() {
        return running.orElseThrow(() -> new IllegalStateException(
                "the cluster does not run; put @RegisterExtension on its field, or call start()"));
    }

    private int known(int server) {
        require(
                server >= 1 && server <= clients.size(),
                "there is no server " + server + "; expected 1 to " + clients.size());
        return server;
    }

    private void requireStopped() {
        if (running.isPresent()) {
            throw new IllegalStateException("the cluster runs already");
        }
    }

    private void requireZooKeeper(String setting) {
        if (!servesZooKeeper) {
            throw new IllegalStateException(
                    setting + " is a setting of ZooKeeper, but this cluster is for etcd's clients");
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
