package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import dev.quorate.server.net.NettyChannels;
import dev.quorate.server.net.Port;
import dev.quorate.server.net.ProtocolDetection;
import dev.quorate.server.net.RateLimitedLog;
import dev.quorate.server.net.Tls;
import dev.quorate.server.net.TlsContext;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network of a node: one port for peers and operators, and an outgoing connection to each peer. A payload to a peer
 * is lost if there is no connection, if the queue is full, or if the connection breaks. Payloads on one connection
 * arrive in order. No method blocks except {@link #open} and {@link #close}.
 *
 * <p>The connections of peers share one event loop. Until a peer is admitted, its connection stays on the port's own thread,
 * like all others. So reading from a stranger, an operator or a removed server takes no time from that loop.
 */
public final class Transport implements Peers, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Transport.class);

    final Config config;
    final Handler handler;
    final Optional<TlsContext> tls;
    final TransportStatistics counters = new TransportStatistics();
    final RateLimitedLog log = new RateLimitedLog(LOG, System::nanoTime);
    final Map<NodeId, Incoming> incoming = new ConcurrentSkipListMap<>();

    final Port port;
    private final EventLoop loop;
    private final Map<NodeId, PeerLink> links = new ConcurrentSkipListMap<>();

    /** Tells this process from others with the same name. */
    private final long instance = ThreadLocalRandom.current().nextLong();

    /**
     * The network configuration of a node.
     *
     * @param cluster the cluster's name; connections for another cluster are refused
     * @param protocol what runs on this network; peers with another protocol are refused
     * @param self this node
     * @param bind the address to listen on; port 0 picks a free one
     * @param peers the addresses of the other nodes at the start; an entry for this node is ignored. Unresolved
     *     addresses are resolved at each attempt to connect
     * @param tls the files for mutual TLS; without them, anybody who can reach the port can connect
     */
    public record Config(
            String cluster,
            String protocol,
            NodeId self,
            InetSocketAddress bind,
            Map<NodeId, InetSocketAddress> peers,
            Optional<Tls> tls,
            TransportLimits limits) {
        /** An address that only this machine can reach, which is the safe default. */
        public static InetSocketAddress local(int port) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        }

        public Config {
            checkName("the cluster's name", cluster);
            checkName("the protocol's name", protocol);
            checkName("a node's name", self.name());
            peers = new TreeMap<>(peers);
            peers.remove(self);
            peers.keySet().forEach(peer -> checkName("a node's name", peer.name()));
        }
    }

    /**
     * Receives what happens on the network. Called on the event loop, so no method may block. The calls for one peer's
     * payloads come one after the other. They may start before {@link #open} has returned.
     */
    public interface Handler {
        /** A payload has arrived from a peer. The handler may keep the array. */
        void received(NodeId from, byte[] payload);

        /** There is a connection to this peer now, so payloads to it are sent. */
        void connected(NodeId peer);

        /** The connection to this peer has ended. Queued payloads were dropped, and new ones will be. */
        void disconnected(NodeId peer);

        /** This node's introduction to others. */
        default Introduction introduction() {
            return Introduction.NONE;
        }

        /**
         * A node has introduced itself as this one, and its certificate fits. It may be a node that is not a peer.
         * Returns why the connection is refused, or empty if it is accepted. The port's thread calls this, too.
         */
        default Optional<Refusal> introduced(NodeId node, Introduction introduction) {
            return Optional.empty();
        }

        /** A peer has refused a connection from this node. This node will try again. */
        default void refused(NodeId peer, Refusal refusal) {}

        /** Payloads from this peer now come from a new connection. Nothing of an older one comes after this call. */
        default void streamOpened(NodeId from) {}

        /** The connection from this peer has ended. */
        default void streamClosed(NodeId from) {}
    }

    private Transport(Config config, Handler handler) throws IOException {
        this.config = config;
        this.handler = handler;
        tls = config.tls().isEmpty()
                ? Optional.empty()
                : Optional.of(new TlsContext(config.tls().get(), Optional.of(config.self())));
        port = new Port(1, "quorate-port-" + config.self());
        loop = NettyChannels.threads(1, "quorate-net-" + config.self()).next();
    }

    /**
     * Starts to listen, and to connect to the peers.
     *
     * @param grpc takes the connections of operators; see {@link ProtocolDetection}
     * @throws IOException if it cannot listen on the address or use a TLS file; the message says which and why
     */
    public static Transport open(Config config, Handler handler, Consumer<Channel> grpc) throws IOException {
        Transport transport = new Transport(config, handler);
        config.peers().keySet().forEach(peer -> transport.incoming.put(peer, new Incoming(peer, handler)));
        try {
            transport.port.listen(
                    config.bind(), transport.tls, channel -> AcceptedConnection.begin(transport, channel, grpc));
        } catch (IOException e) {
            transport.close();
            throw e;
        }
        config.peers().forEach((peer, address) -> transport.connect(peer, List.of(address)));
        return transport;
    }

    /**
     * Connects to a peer, and accepts its connections.
     *
     * @param addresses where the peer may be; they are tried in turn. If the peer is known already, they replace its
     *     addresses
     */
    @Override
    public void connect(NodeId peer, List<InetSocketAddress> addresses) {
        incoming.computeIfAbsent(peer, node -> new Incoming(node, handler));
        PeerLink known = links.get(peer);
        if (known != null) {
            known.moved(addresses);
            return;
        }
        PeerLink link = new PeerLink(this, peer, addresses, loop);
        links.put(peer, link);
        link.start();
    }

    Hello hello(NodeId peer) {
        return new Hello(
                config.cluster(),
                config.protocol(),
                config.self().name(),
                peer.name(),
                instance,
                config.limits().peerFrameBytes(),
                handler.introduction());
    }

    /**
     * Closes both connections with a peer. They are opened again, and then both sides introduce themselves again. When
     * this returns, nothing more arrives on the old connection.
     */
    @Override
    public void reset(NodeId peer) {
        Optional.ofNullable(incoming.get(peer)).ifPresent(Incoming::reset);
        link(peer).ifPresent(PeerLink::reset);
    }

    /** Closes both connections with a node that is no longer a peer. */
    @Override
    public void disconnect(NodeId peer) {
        Optional.ofNullable(incoming.remove(peer)).ifPresent(Incoming::reset);
        Optional.ofNullable(links.remove(peer)).ifPresent(PeerLink::close);
    }

    private static void checkName(String what, String name) {
        int bytes = name.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < 1 || bytes > Hello.NAME_BYTES) {
            throw new IllegalArgumentException(
                    what + " must have 1 to " + Hello.NAME_BYTES + " bytes, but has " + bytes);
        }
    }

    /**
     * Adds a payload to the queue of a peer. It is sent at the next {@link #flush} or earlier. The array must not be
     * changed afterwards.
     *
     * @return false if the payload was dropped: the node is not a peer or not connected, its queue is full, or the
     *     payload is longer than it accepts
     */
    @Override
    public boolean send(NodeId peer, byte[] payload) {
        return link(peer)
                .filter(link -> link.send(payload) == Outbox.Offer.TAKEN)
                .isPresent();
    }

    /** Sends all queued payloads. Call it once after a batch of {@link #send}s. */
    @Override
    public void flush() {
        for (PeerLink link : links.values()) {
            link.flush();
        }
    }

    /** Whether there is a connection to a peer, as far as known. */
    public boolean isConnected(NodeId peer) {
        return link(peer).filter(PeerLink::isConnected).isPresent();
    }

    /** The number of bytes queued for a peer. */
    public long queuedBytes(NodeId peer) {
        return link(peer).map(PeerLink::queuedBytes).orElse(0L);
    }

    Optional<PeerLink> link(NodeId peer) {
        return Optional.ofNullable(links.get(peer));
    }

    /** The thread that serves the connections of peers. */
    public EventLoop thread() {
        return loop;
    }

    /** The address that this node listens on. */
    public InetSocketAddress address() {
        return port.address();
    }

    /** The statistics since the start. They continue to count. */
    public TransportStatistics statistics() {
        return counters;
    }

    /**
     * Closes the port and all connections, and waits until they are closed. Must not be called on the event loop.
     */
    @Override
    public void close() {
        links.values().forEach(PeerLink::close);
        port.close();
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
