package dev.quorate.server.peers;

import com.google.protobuf.BytesValue;
import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.grpc.GrpcServer;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.net.Tls;
import dev.quorate.testing.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Transports for tests: the nodes 1, 2 and 3 of the cluster {@code test}, which run {@code raft}. */
final class Nodes {
    static final NodeId N1 = new NodeId("1");
    static final NodeId N2 = new NodeId("2");
    static final NodeId N3 = new NodeId("3");

    /** Short times, so that tests are quick. */
    static final TransportLimits QUICK = times(Duration.ofSeconds(2), Duration.ofMillis(50), Duration.ofMillis(400));

    /** Sends operators their requests back. */
    static final GrpcServer ECHO = echo();

    private Nodes() {}

    private static GrpcServer echo() {
        Methods methods = new Methods()
                .add(Connector.METHOD, BytesValue.getDefaultInstance(), (request, call) -> call.reply(request));
        try {
            return new GrpcServer(
                    methods, Budget.WITHOUT_QUOTA, 1 << 20, Optional.empty(), (method, succeeded, nanos) -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The usual limits with other times. */
    static TransportLimits times(Duration handshake, Duration heartbeat, Duration silence) {
        return limits(
                TransportLimits.DEFAULT.peerQueueBytes(),
                TransportLimits.DEFAULT.handshakes(),
                handshake,
                heartbeat,
                silence);
    }

    static TransportLimits limits(
            long queueBytes, int handshakes, Duration handshake, Duration heartbeat, Duration silence) {
        return new TransportLimits(
                TransportLimits.DEFAULT.peerFrameBytes(), queueBytes, handshakes, handshake, heartbeat, silence);
    }

    static Transport.Config config(NodeId self, InetSocketAddress bind, Map<NodeId, InetSocketAddress> peers) {
        return new Transport.Config("test", "raft", self, bind, peers, Optional.empty(), TransportLimits.DEFAULT);
    }

    static Transport.Config with(Transport.Config config, TransportLimits limits) {
        return new Transport.Config(
                config.cluster(),
                config.protocol(),
                config.self(),
                config.bind(),
                config.peers(),
                config.tls(),
                limits);
    }

    static Transport.Config with(Transport.Config config, Tls tls) {
        return new Transport.Config(
                config.cluster(),
                config.protocol(),
                config.self(),
                config.bind(),
                config.peers(),
                Optional.of(tls),
                config.limits());
    }

    static Transport open(Transport.Config config, Transport.Handler handler) {
        try {
            return Transport.open(config, handler, ECHO::adopt);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static InetSocketAddress anyPort() {
        return Transport.Config.local(0);
    }

    /** An address on which nothing listens. */
    static InetSocketAddress nowhere() {
        try {
            return Transport.Config.local(Ports.free(1).get(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request to a node, and returns the answer. */
    static byte[] ask(Connector connector, Transport node, byte[] request) {
        return connector.ask(node.address(), request, Duration.ofSeconds(10)).join();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static Hello hello(String from, String to, long instance) {
        return new Hello("test", "raft", from, to, instance, 1 << 20, Introduction.NONE);
    }
}
