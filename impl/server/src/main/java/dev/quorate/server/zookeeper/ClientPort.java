package dev.quorate.server.zookeeper;

import dev.quorate.server.peers.ConnectionErrors;
import dev.quorate.server.peers.NettyChannels;
import dev.quorate.server.peers.Port;
import dev.quorate.server.peers.RateLimitedLog;
import dev.quorate.server.peers.RevocationCheck;
import dev.quorate.server.peers.SharedMemory;
import dev.quorate.server.peers.Tls;
import dev.quorate.server.peers.TlsContext;
import dev.quorate.server.service.FrontEndHost;
import dev.quorate.server.service.ReplicatedService;
import dev.quorate.server.service.ServerView;
import dev.quorate.zookeeper.Outcome;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import io.netty.channel.Channel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port for ZooKeeper's clients. One thread serves all of them. */
public final class ClientPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    private static final long PUBLISH_MILLIS = 50;

    /** The highest limit on the connections from one address. */
    public static final int MAX_CONNECTIONS = 10_000;

    /** How many replies and events may wait for clients that do not read them. They take up to 50 MB. */
    private static final int MAX_UNREAD = 500_000;

    /**
     * While the open requests of all clients are this long, with the cost of writes, further ones wait. The quota sees a write only when it is applied,
     * and a request can add about ten times its length.
     */
    private static final long MAX_REQUEST_BYTES = 4L << 20;

    /** The memory for all data, lists, paths of events, and replies to multis that have not left yet. */
    static final long MAX_REPLY_BYTES = Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 8);

    /**
     * The configuration of the port.
     *
     * @param bind the address to listen on; port 0 picks a free one
     * @param tickMillis sessions have timeouts between 2 and 20 ticks
     * @param connectionsPerAddress how many connections may come from one address
     * @param tls the files for mutual TLS; without them, anybody who can reach the port can connect
     * @param superuser the name and the hashed password of a user who may do everything, as in an access control list
     */
    public record Config(
            InetSocketAddress bind,
            int tickMillis,
            int connectionsPerAddress,
            Optional<Tls> tls,
            Optional<String> superuser) {
        /** ZooKeeper's defaults for ticks and connections. */
        public static Config of(InetSocketAddress bind, Optional<Tls> tls, Optional<String> superuser) {
            return new Config(bind, 2_000, 60, tls, superuser);
        }

        int minTimeout() {
            return 2 * tickMillis;
        }

        int maxTimeout() {
            return 20 * tickMillis;
        }

        /** A copy with another limit for each address. */
        public Config withConnectionsPerAddress(int connections) {
            return new Config(bind, tickMillis, connections, tls, superuser);
        }
    }

    final Config config;
    private final ServerView view;

    final FrontEnd frontEnd;
    final Reconfiguration reconfiguration;
    final PortStatistics statistics = new PortStatistics();
    final RateLimitedLog log = new RateLimitedLog(LOG, System::nanoTime);
    final Set<ClientConnection> connections = new LinkedHashSet<>();
    private Optional<Port> socket = Optional.empty();
    private int unread;
    final SharedMemory watchMemory = new SharedMemory(Runtime.getRuntime().maxMemory() / 4);
    long replyBytes;

    /** For the data of a znode, the number of waiting replies that share it. */
    private final IdentityHashMap<String, Integer> sharers = new IdentityHashMap<>();

    final InputMemory<ClientConnection> readAhead =
            new InputMemory<>(Runtime.getRuntime().maxMemory() / 16, ClientConnection::limitInput);
    final InputMemory<ClientConnection> inputMemory =
            new InputMemory<>(Runtime.getRuntime().maxMemory() / 8, ClientConnection::limitInput);
    private long requestBytes;

    /** The connections whose next request waits for room, in the order in which they get it. */
    private final Set<ClientConnection> waiting = new LinkedHashSet<>();

    /**
     * Creates a port without a socket. It serves the connections given to {@link #accept}, after {@link #start}. Only a
     * port from {@link #open} has an address, and must be closed.
     */
    public ClientPort(
            Config config, ReplicatedService<Transaction, Outcome, State> service, ServerView view, FrontEndHost host) {
        this.config = config;
        this.view = view;
        frontEnd = new FrontEnd(service, host);
        reconfiguration = new Reconfiguration(view, frontEnd, host.thread());
    }

    /**
     * Starts to listen. Clients are accepted as soon as the cluster can serve them.
     *
     * @param proxy if there is one, clients are told its address in place of this port's
     * @throws IOException if it cannot listen on the address or use a TLS file; the message says which and why
     */
    public static ClientPort open(
            Config config,
            ReplicatedService<Transaction, Outcome, State> service,
            ServerView view,
            Optional<InetSocketAddress> proxy)
            throws IOException {
        Optional<TlsContext> tls = Tls.load(config.tls());
        Port socket = new Port(1, "quorate-zookeeper");
        ClientPort port = new ClientPort(config, service, view, FrontEndHost.of(socket.thread()));
        port.socket = Optional.of(socket);
        socket.listen(config.bind(), tls, channel -> port.accept(channel, tls));
        port.start(proxy.orElse(port.address()));
        return port;
    }

    /**
     * Begins to follow the cluster.
     *
     * @param address where clients reach this port
     */
    public void start(InetSocketAddress address) {
        frontEnd.listen();
        ServerAddresses addresses = new ServerAddresses(view, address, frontEnd);
        Runnable publish = () -> {
            addresses.publish();
            reconfiguration.finish();
        };
        var _ = frontEnd.host().thread().scheduleWithFixedDelay(publish, 0, PUBLISH_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Serves a new connection. Only for the port's thread. */
    public void accept(Channel channel, Optional<TlsContext> tls) {
        InetAddress address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        long others = connections.stream()
                .filter(connection -> connection.address().getAddress().equals(address))
                .count();
        if (others >= config.connectionsPerAddress() || connections.size() >= Port.MAX_CLIENTS) {
            log.warn("connections", "refused a connection from " + address + ", which has " + others + " already");
            NettyChannels.close(channel);
            return;
        }
        tls.ifPresent(context -> channel.pipeline()
                .addLast(context.acceptor(channel, HANDSHAKE), new RevocationCheck(view::mayBeRemoved, log)));
        ClientConnection connection = new ClientConnection(this);
        connections.add(connection);
        channel.closeFuture().addListener(closed -> connections.remove(connection));
        channel.pipeline()
                .addLast(
                        new IdleStateHandler(HANDSHAKE.toMillis(), 0, 0, TimeUnit.MILLISECONDS),
                        new FlushConsolidationHandler(
                                FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true),
                        new PacketDecoder(connection::expect),
                        new FourLetterWords(this),
                        connection);
    }

    /** Whether there is room for another request. If not, the connection is continued when there is. */
    boolean admitsRequestOf(ClientConnection connection) {
        if (requestBytes >= MAX_REQUEST_BYTES) {
            waiting.add(connection);
        }
        return requestBytes < MAX_REQUEST_BYTES;
    }

    void countRequests(long moreBytes) {
        requestBytes += moreBytes;
        if (moreBytes < 0 && requestBytes < MAX_REQUEST_BYTES && !waiting.isEmpty()) {
            frontEnd.host().thread().execute(this::continueWaiting);
        }
    }

    private void continueWaiting() {
        while (requestBytes < MAX_REQUEST_BYTES && !waiting.isEmpty()) {
            ClientConnection first = waiting.iterator().next();
            waiting.remove(first);
            first.handlePackets();
        }
    }

    /**
     * Counts one more reply with this data, or one fewer. The data counts once, so a herd may read one long znode.
     *
     * @return the bytes for each of its replies
     */
    int countData(String data, int replies) {
        if (data.isEmpty()) {
            return 0;
        }
        int distinct = sharers.size();
        sharers.merge(data, replies, (old, more) -> old + more == 0 ? null : old + more);
        replyBytes += (long) (sharers.size() - distinct) * data.length();
        return Math.max(1, data.length() / sharers.getOrDefault(data, 1));
    }

    /** If the replies take too much memory, disconnects the clients that have the most. They can ask again. */
    void limitReplies() {
        while (replyBytes > MAX_REPLY_BYTES) {
            Optional<ClientConnection> most = connections.stream()
                    .filter(one -> one.reserved() > 0)
                    // Of equals the youngest, so that the others of a herd get their whole replies.
                    .reduce((older, younger) -> older.reserved() > younger.reserved() ? older : younger);
            if (most.isEmpty()) {
                // The rest belongs to connections that have just ended.
                return;
            }
            most.get().fail(new IOException("the client does not read its replies"));
        }
    }

    /** More replies and events wait for clients, or fewer. If they are too many, the slowest client is disconnected. */
    void limitUnread(int more) {
        unread += more;
        if (unread > MAX_UNREAD) {
            connections.stream()
                    .max(Comparator.comparingInt(ClientConnection::unread))
                    .ifPresent(slowest -> slowest.fail(new IOException("the client does not read its events")));
        }
    }

    /** Logs why a connection is closed. */
    void failed(ClientConnection connection, Throwable why) {
        if (ConnectionErrors.isFault(why)) {
            statistics.faults.incrementAndGet();
            log.error(
                    "faults", "closed the connection of " + connection.address() + " because of a bug in Quorate", why);
        } else {
            log.info("failures", "closed the connection of " + connection.address() + ": " + ConnectionErrors.of(why));
        }
    }

    /** How many connections were closed because of a bug in the server. */
    public long faults() {
        return statistics.faults.get();
    }

    /** The role of this server, as tools expect it. */
    String mode() {
        return view.members().size() == 1 ? "standalone" : view.status().leads() ? "leader" : "follower";
    }

    long followers() {
        return view.followers();
    }

    /** The address that this port listens on. */
    public InetSocketAddress address() {
        return socket.orElseThrow().address();
    }

    /** Closes the port and all connections. */
    @Override
    public void close() {
        socket.ifPresent(Port::close);
    }
}
