package dev.quorate.server;

import dev.quorate.core.NodeId;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import dev.quorate.testing.Proxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A cluster in this process, with real disks and networks. Connections between servers go through proxies. */
final class TestCluster implements AutoCloseable {
    /** The target of a proxy whose server has not started yet. */
    private static final InetSocketAddress NOWHERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9);

    private final Path folder;
    private final String protocol;
    private final ReplicaOptions options;
    private final Map<NodeId, Proxy> proxies = new TreeMap<>();
    private final Map<NodeId, Server> servers = new TreeMap<>();

    /** Where each server listens for clients. */
    private final Map<NodeId, InetSocketAddress> endpoints = new TreeMap<>();

    TestCluster(int size, Path folder, ReplicaOptions options) throws IOException {
        this(size, folder, options, "raft");
    }

    TestCluster(int size, Path folder, ReplicaOptions options, String protocol) throws IOException {
        this(folder, options, protocol, size);
        proxies.keySet().forEach(this::start);
        server(new NodeId("1")).found();
        leader();
    }

    private TestCluster(Path folder, ReplicaOptions options, String protocol, int size) throws IOException {
        this.protocol = protocol;
        this.folder = folder;
        this.options = options;
        for (int i = 1; i <= size; i++) {
            proxies.put(new NodeId(String.valueOf(i)), new Proxy(NOWHERE));
        }
    }

    /** A cluster whose servers were never started. */
    static TestCluster silent(int size, Path folder, String protocol) throws IOException {
        return new TestCluster(folder, ReplicaOptions.DEFAULT, protocol, size);
    }

    static TestCluster of(int size, Path folder) throws IOException {
        return new TestCluster(size, folder, ReplicaOptions.DEFAULT);
    }

    void start(NodeId id) {
        start(config(id));
    }

    void start(ServerConfig config) {
        NodeId id = config.id();
        Server server = Server.start(config);
        endpoints.put(id, server.etcdAddress().orElseThrow());
        servers.put(id, server);
        proxies.get(id)
                .forwardTo(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), server.address().getPort()));
    }

    ServerConfig config(NodeId id) {
        Map<NodeId, InetSocketAddress> members = new TreeMap<>();
        proxies.forEach((node, proxy) -> members.put(node, proxy.address()));
        return Configs.withEtcd(
                ServerConfig.of(
                                id,
                                members,
                                folder.resolve(id.name()),
                                protocol,
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .withReplica(options),
                new EtcdPort.Config(endpoints.containsKey(id) ? endpoints.get(id) : freeAddress(), Optional.empty()));
    }

    /** An address that is still free when its server starts again. */
    private static InetSocketAddress freeAddress() {
        try {
            return new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), Ports.free(1).get(0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives a server another address, or its first one. It must not run. */
    void move(NodeId id) throws IOException {
        Proxy before = proxies.put(id, new Proxy(NOWHERE));
        if (before != null) {
            before.close();
        }
    }

    void stop(NodeId id) {
        servers.remove(id).close();
        // A server of another cluster may get the old port.
        proxies.get(id).forwardTo(NOWHERE);
    }

    /** Deletes everything on the disk of a server that does not run. */
    void empty(NodeId id) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(id.name()))) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
    }

    Server server(NodeId id) {
        return servers.get(id);
    }

    Map<NodeId, Proxy> proxies() {
        return proxies;
    }

    /** Waits until a server leads, and returns its id. */
    NodeId leader() {
        Await.until("one leads", () -> !leaders().isEmpty());
        return leaders().get(0);
    }

    /** The servers that say that they lead. */
    List<NodeId> leaders() {
        return servers.values().stream()
                .map(Server::status)
                .filter(ReplicaStatus::leads)
                .map(ReplicaStatus::node)
                .toList();
    }

    /** Any other server. */
    NodeId other(NodeId id) {
        return servers.keySet().stream()
                .filter(one -> !one.equals(id))
                .findFirst()
                .orElseThrow();
    }

    InetSocketAddress address(NodeId id) {
        return proxies.get(id).address();
    }

    List<InetSocketAddress> addresses() {
        return IntStream.rangeClosed(1, proxies.size())
                .mapToObj(i -> address(new NodeId(String.valueOf(i))))
                .toList();
    }

    /** A client that uses any server. */
    EtcdClient client() throws IOException {
        return EtcdClient.open(List.copyOf(endpoints.values()), Optional.empty(), Duration.ofSeconds(20));
    }

    /** A client that uses one server. */
    EtcdClient client(NodeId server) throws IOException {
        return EtcdClient.open(List.of(endpoints.get(server)), Optional.empty(), Duration.ofSeconds(20));
    }

    /** Runs {@code quorate admin}, and returns its exit status. */
    int member(String... arguments) {
        CommandLine command = ServerCommands.all().stream()
                .filter(one -> one.getCommandName().equals("admin"))
                .findFirst()
                .orElseThrow();
        String servers = addresses().stream().map(Addresses::text).collect(Collectors.joining(","));
        return command.execute(Stream.concat(Stream.of(arguments), Stream.of("--cluster", servers))
                .toArray(String[]::new));
    }

    @Override
    public void close() {
        servers.values().forEach(Server::close);
        proxies.values().forEach(Proxy::close);
    }
}
