package dev.quorate.junit;

import static java.util.Objects.requireNonNull;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.quorate.core.NodeId;
import dev.quorate.server.Server;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.UsageException;
import dev.quorate.testing.Await;
import dev.quorate.testing.Proxy;
import dev.quorate.testing.Proxy.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The servers of a cluster, and the faults between them. Every connection goes through a {@link Proxy}: one for each
 * server's clients, and one from each server to each other one. A fault is a condition of these proxies.
 */
final class RunningCluster {
    /** How the names of temporary folders begin. It tells whose they are, if a JVM is killed before it deletes them. */
    static final String FOLDER = "quorate-junit-" + ProcessHandle.current().pid() + "-";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The connections that one server opens to another. */
    private record Link(int from, int to) {}

    /** A server that is not killed, and the proxy for its clients. */
    private record Node(Server server, Proxy clients) {}

    private final List<InetSocketAddress> peers;
    private final List<InetSocketAddress> clients;
    private final String protocol;
    private final UnaryOperator<ServerConfig> settings;
    private final Path folder;

    private final Map<Link, Proxy> links = new HashMap<>();
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final Set<Link> cut = new HashSet<>();

    /** The servers that have not admitted clients since their start. */
    private final Set<Integer> starting = new TreeSet<>();

    private RunningCluster(
            List<InetSocketAddress> peers,
            List<InetSocketAddress> clients,
            String protocol,
            UnaryOperator<ServerConfig> settings)
            throws IOException {
        this.peers = peers;
        this.clients = clients;
        this.protocol = protocol;
        this.settings = settings;
        folder = Files.createTempDirectory(FOLDER);
    }

    /**
     * Starts all servers, and waits for a leader.
     *
     * @param peers where each server listens for the others
     * @param clients where each server's clients connect
     * @param settings completes the configuration of a server whenever it starts
     */
    static RunningCluster start(
            List<InetSocketAddress> peers,
            List<InetSocketAddress> clients,
            String protocol,
            UnaryOperator<ServerConfig> settings) {
        Optional<RunningCluster> unfinished = Optional.empty();
        try {
            RunningCluster cluster = new RunningCluster(peers, clients, protocol, settings);
            unfinished = Optional.of(cluster);
            cluster.openLinks();
            cluster.repair();
            unfinished = Optional.empty();
            return cluster;
        } catch (IOException e) {
            throw new IllegalStateException("the cluster cannot start: " + e, e);
        } finally {
            unfinished.ifPresent(RunningCluster::close);
        }
    }

    private synchronized void openLinks() throws IOException {
        for (int from : all()) {
            for (int to : all()) {
                if (from != to) {
                    links.put(new Link(from, to), new Proxy(peers.get(to - 1)));
                }
            }
        }
    }

    private List<Integer> all() {
        return IntStream.rangeClosed(1, peers.size()).boxed().toList();
    }

    private static NodeId id(int server) {
        return new NodeId(String.valueOf(server));
    }

    private ServerConfig config(int self) {
        InetSocketAddress own = peers.get(self - 1);
        Map<NodeId, InetSocketAddress> members = new TreeMap<>();
        all().forEach(to -> members.put(
                id(to),
                to == self ? own : requireNonNull(links.get(new Link(self, to))).address()));
        return settings.apply(ServerConfig.of(id(self), members, folder.resolve(id(self).name()), protocol, own));
    }

    synchronized void restart(int number) {
        kill(number);
        InetSocketAddress entry = clients.get(number - 1);
        Optional<Server> started = Optional.empty();
        try {
            Server server = Server.startBehindProxies(config(number), entry).found();
            started = Optional.of(server);
            InetSocketAddress port =
                    server.zooKeeperAddress().or(server::etcdAddress).orElseThrow();
            nodes.put(number, new Node(server, new Proxy(entry, port)));
        } catch (IOException | UsageException e) {
            started.ifPresent(Server::halt);
            throw new IllegalStateException("server " + number + " cannot start: " + e.getMessage(), e);
        }
        starting.add(number);
        applyFaults();
    }

    synchronized void kill(int number) {
        Node node = nodes.remove(number);
        if (node != null) {
            paused.remove(number);
            // The connections break first, so that nobody hears what the server says while it stops.
            applyFaults();
            node.clients().close();
            node.server().halt();
        }
    }

    synchronized void partition(Set<Integer> side) {
        links.keySet().stream()
                .filter(link -> side.contains(link.from()) != side.contains(link.to()))
                .forEach(cut::add);
        applyFaults();
    }

    synchronized void heal() {
        cut.clear();
        applyFaults();
    }

    synchronized void pause(int number) {
        if (!nodes.containsKey(number)) {
            throw new IllegalStateException(
                    "server " + number + " is killed, so it cannot be paused; restart it first");
        }
        paused.add(number);
        applyFaults();
    }

    synchronized void resume(int number) {
        paused.remove(number);
        applyFaults();
    }

    /** Undoes all faults, and waits for a leader. */
    void repair() {
        synchronized (this) {
            paused.clear();
            heal();
            all().stream().filter(number -> !nodes.containsKey(number)).forEach(this::restart);
        }
        awaitLeader();
    }

    private void applyFaults() {
        links.forEach((link, proxy) -> proxy.set(condition(link)));
        nodes.forEach((number, node) -> node.clients().set(condition(new Link(number, number))));
    }

    private Condition condition(Link link) {
        if (!nodes.containsKey(link.from()) || !nodes.containsKey(link.to())) {
            return Condition.DOWN;
        }
        return cut.contains(link) || paused.contains(link.from()) || paused.contains(link.to())
                ? Condition.STALLED
                : Condition.WORKING;
    }

    /** Holds no lock while it waits, so that another thread can cause or undo a fault. */
    int awaitLeader() {
        List<Integer> found = new ArrayList<>();
        if (!Await.within(TIMEOUT, () -> leader().map(found::add).isPresent())) {
            throw failure("the servers have not agreed on a leader after " + TIMEOUT.toSeconds() + " s");
        }
        return found.get(0);
    }

    private synchronized Optional<Integer> leader() {
        nodes.forEach((number, node) -> {
            if (node.server().failure().isDone()) {
                Throwable why = node.server().failure().join();
                throw new IllegalStateException("server " + number + " has failed: " + why, why);
            }
        });
        List<Integer> majority = all().stream()
                .map(this::reachedBy)
                .filter(side -> 2 * side.size() > peers.size())
                .findFirst()
                .orElseThrow(() -> failure("there can be no leader, because no majority of the servers is connected"));
        starting.removeIf(number -> majority.contains(number) && admitsClients(server(number)));
        return majority.stream()
                .filter(leader -> majority.stream().allMatch(number -> follows(number, leader)))
                .findFirst();
    }

    /** A server that is not killed. */
    private Server server(int number) {
        return requireNonNull(nodes.get(number)).server();
    }

    private List<Integer> reachedBy(int from) {
        return all().stream()
                .filter(to -> condition(new Link(from, to)) == Condition.WORKING)
                .toList();
    }

    private boolean follows(int number, int leader) {
        return !starting.contains(number) && server(number).status().leader().equals(Optional.of(id(leader)));
    }

    /** etcd's port lets early requests wait. ZooKeeper's turns a client away, which then sleeps for up to a second. */
    private static boolean admitsClients(Server server) {
        if (server.zooKeeperAddress().isEmpty()) {
            return true;
        }
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.connect(server.zooKeeperAddress().orElseThrow());
            socket.getOutputStream().write("isro".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).equals("rw");
        } catch (IOException e) {
            // Clients have taken all connections that the server allows.
            return true;
        }
    }

    private synchronized IllegalStateException failure(String problem) {
        return new IllegalStateException(problem
                + all().stream()
                        .map(number -> "\n  server " + number + ": " + describe(number))
                        .collect(Collectors.joining()));
    }

    private String describe(int number) {
        if (!nodes.containsKey(number)) {
            return "killed";
        } else if (paused.contains(number)) {
            return "paused";
        }
        Server server = server(number);
        return ("reaches " + reachedBy(number) + ", and "
                        + server.status()
                                .leader()
                                .map(id -> "takes " + id + " for the leader")
                                .orElse("knows no leader")
                        + ". " + server.trouble())
                .strip();
    }

    synchronized void close() {
        all().forEach(this::kill);
        links.values().forEach(Proxy::close);
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the cluster's folder " + folder + ": " + e, e);
        }
    }
}
