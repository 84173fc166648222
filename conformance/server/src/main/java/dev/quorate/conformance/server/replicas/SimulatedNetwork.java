package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.server.peers.Peers;
import dev.quorate.server.peers.Refusal;
import dev.quorate.server.peers.Transport;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The network between the servers of a {@link ClusterSimulation}, in place of {@link Transport}. As there, each server has a
 * connection to each other one, which begins with an introduction that may be refused. Messages on a connection arrive in
 * order or not at all, and none arrives after the next connection has begun. Servers are known by their indices.
 */
final class SimulatedNetwork {
    private static final long REDIAL_MICROS = 100_000;
    private static final int SLOW = 10;

    private final Environment environment;
    private final List<NodeId> nodes;
    private final Link[][] links;
    private final Endpoint[] endpoints;

    /** {@code heard[n][m]}: the latest time at which m sent something that has reached n, directly or through others. */
    private final long[][] heard;

    @SuppressWarnings("ArrayRecordComponent") // Packets are never compared.
    private record Packet(byte[] payload, long arrival, long[] heard) {}

    SimulatedNetwork(List<NodeId> nodes, Environment environment, SplittableRandom random) {
        this.nodes = nodes;
        this.environment = environment;
        int size = nodes.size();
        links = new Link[size][size];
        endpoints = new Endpoint[size];
        heard = new long[size][size];
        for (int to = 0; to < size; to++) {
            boolean isSlow = environment.chance(Setting.SLOW_NODES, random);
            for (int from = 0; from < size; from++) {
                links[from][to] = new Link(from, to, isSlow, random.split());
            }
        }
    }

    /** One direction between two servers, and the connection on it. */
    final class Link {
        private final int from;
        private final int to;
        private final boolean isSlow;
        private final SplittableRandom random;
        private final Deque<Packet> underWay = new ArrayDeque<>();

        /** The end that has opened the connection. It may have crashed since. */
        private Optional<Endpoint> sender = Optional.empty();

        private int cuts;
        private int holds;

        /** What it adds to the usual delay, in microseconds. */
        long distance;

        private Link(int from, int to, boolean isSlow, SplittableRandom random) {
            this.from = from;
            this.to = to;
            this.isSlow = isSlow;
            this.random = random;
        }

        /** Loses all messages from now on. Returns what ends this. */
        Runnable cut() {
            cuts++;
            return () -> cuts--;
        }

        /** Holds all messages from now on, as TCP does while it repeats a packet. Returns what delivers them. */
        Runnable hold() {
            holds++;
            return () -> {
                holds--;
                deliver();
            };
        }

        /** Ends the connection. The messages on it are lost. */
        void close() {
            underWay.clear();
            sender.ifPresent(end -> end.handler.disconnected(nodes.get(to)));
            sender = Optional.empty();
        }

        private boolean isFree() {
            return cuts == 0 && holds == 0;
        }

        private void dial(Endpoint caller) {
            Endpoint callee = endpoints[to];
            if (sender.equals(Optional.of(caller))
                    || callee == null
                    || !callee.process.isRunning()
                    || !areConnected(from, to)) {
                return;
            }
            Optional<Refusal> refusal = callee.handler
                    .introduced(nodes.get(from), caller.handler.introduction())
                    .or(() -> callee.isPeer[from]
                            ? Optional.empty()
                            : Optional.of(new Refusal(Refusal.Reason.UNKNOWN_PEER, "not a peer")));
            if (refusal.isPresent()) {
                caller.handler.refused(nodes.get(to), refusal.get());
            } else {
                close();
                sender = Optional.of(caller);
                caller.handler.connected(nodes.get(to));
            }
        }

        private void send(Endpoint caller, byte[] payload, long[] knowledge) {
            environment.statistics.count("messages sent");
            if (!sender.equals(Optional.of(caller)) || environment.chance(Setting.LOSS, random)) {
                return;
            }
            double stretch = environment.chance(Setting.STRAGGLERS, random) ? 1 + random.nextDouble() * 20 : 1;
            stretch *= isSlow && environment.profile().get(Setting.SLOW_NODES) > 0 ? SLOW : 1;
            long delay = 1
                    + distance
                    + Math.round(environment.profile().micros(Setting.DELAY) * stretch * (0.5 + random.nextDouble()));
            underWay.add(new Packet(payload, environment.now() + delay, knowledge));
            environment.agenda.in(delay, this::deliver);
        }

        private void deliver() {
            while (holds == 0 && !underWay.isEmpty() && underWay.peek().arrival() <= environment.now()) {
                Packet packet = underWay.poll();
                if (cuts > 0) {
                    environment.statistics.count("messages cut off");
                    continue;
                }
                if (packet.arrival() + SECOND < environment.now()) {
                    environment.statistics.count("messages held for a second");
                }
                Arrays.setAll(heard[to], node -> Math.max(heard[to][node], packet.heard()[node]));
                Endpoint receiver = endpoints[to];
                receiver.process.run(() -> receiver.handler.received(nodes.get(from), packet.payload()));
            }
        }
    }

    /** The sockets of one process. What it has sent leaves only when it flushes. */
    final class Endpoint implements Peers {
        private final int self;
        private final SimulatedProcess process;
        private final Transport.Handler handler;
        private final Consumer<byte[]> tap;
        private final boolean[] isPeer = new boolean[nodes.size()];
        private final List<Runnable> unflushed = new ArrayList<>();

        private Endpoint(
                int self, int listed, SimulatedProcess process, Transport.Handler handler, Consumer<byte[]> tap) {
            this.self = self;
            this.process = process;
            this.handler = handler;
            this.tap = tap;
            Arrays.fill(isPeer, 0, listed, true);
            isPeer[self] = false;
        }

        private void dial() {
            for (int peer = 0; peer < isPeer.length; peer++) {
                if (isPeer[peer]) {
                    links[self][peer].dial(this);
                }
            }
            process.in(links[self][self].random.nextLong(1, REDIAL_MICROS), this::dial);
        }

        @Override
        public void connect(NodeId peer, List<InetSocketAddress> addresses) {
            isPeer[nodes.indexOf(peer)] = true;
        }

        @Override
        public void reset(NodeId peer) {
            hangUp(self, nodes.indexOf(peer));
        }

        @Override
        public void disconnect(NodeId peer) {
            isPeer[nodes.indexOf(peer)] = false;
            reset(peer);
        }

        @Override
        public boolean send(NodeId peer, byte[] payload) {
            tap.accept(payload);
            Link link = links[self][nodes.indexOf(peer)];
            long[] knowledge = heard[self].clone();
            knowledge[self] = environment.now();
            return unflushed.add(() -> link.send(this, payload, knowledge));
        }

        @Override
        public void flush() {
            unflushed.forEach(Runnable::run);
            unflushed.clear();
        }

        /** The process has ended. What it has sent may still arrive, and so may what it was about to send. */
        void close() {
            flush();
            endpoints[self] = null;
            for (Link[] row : links) {
                row[self].close();
            }
        }
    }

    /**
     * Opens the sockets of a process that has just started. At first, it only knows the first {@code listed} servers.
     *
     * @param tap sees each message that the process sends
     */
    Endpoint open(int node, int listed, SimulatedProcess process, Transport.Handler handler, Consumer<byte[]> tap) {
        Endpoint endpoint = new Endpoint(node, listed, process, handler, tap);
        endpoints[node] = endpoint;
        process.soon(endpoint::dial);
        return endpoint;
    }

    Link link(int from, int to) {
        return links[from][to];
    }

    /** Whether no fault is on the links between two servers. */
    boolean areConnected(int one, int other) {
        return links[one][other].isFree() && links[other][one].isFree();
    }

    /** Ends both connections between two servers. */
    void hangUp(int one, int other) {
        links[one][other].close();
        links[other][one].close();
    }

    /** The servers that a server has heard from, of what they have sent since a time. It counts itself. */
    List<NodeId> heardSince(int node, long time) {
        return IntStream.range(0, nodes.size())
                .filter(other -> other == node || heard[node][other] >= time)
                .mapToObj(nodes::get)
                .toList();
    }
}
