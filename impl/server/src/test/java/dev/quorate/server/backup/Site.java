package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.core.NodeId;
import dev.quorate.server.Server;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.Tracing;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.zookeeper.ClientPort;
import dev.quorate.testing.Await;
import dev.quorate.testing.Ports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A named cluster in this process, and an operator who saves and restores it. */
public final class Site implements AutoCloseable {

    /** For busy machines. */
    public static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The logs are short, so that most data folders have a snapshot. */
    private static final ReplicaOptions OPTIONS = new ReplicaOptions(4096, 4 << 20, 20_000, 60, 5, 256 << 10);

    private final Path parent;
    private final String name;
    private final String protocol;
    private final Map<NodeId, InetSocketAddress> members = new TreeMap<>();
    private final Map<Integer, Server> servers = new TreeMap<>();

    private boolean keepsTree;
    private long quota = Long.MAX_VALUE;

    /** Plans a cluster whose data folders are in {@code parent/name}. */
    public Site(Path parent, String name, String protocol, int size) throws IOException {
        this.parent = parent;
        this.name = name;
        this.protocol = protocol;
        for (int port : Ports.free(size)) {
            members.put(id(members.size() + 1), new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
    }

    private static NodeId id(int server) {
        return new NodeId(String.valueOf(server));
    }

    public Site withTree() {
        keepsTree = true;
        return this;
    }

    public Site withQuota(long bytes) {
        quota = bytes;
        return this;
    }

    Site atTheAddressesOf(Site other) {
        members.putAll(other.members);
        return this;
    }

    public Path data(int server) {
        return parent.resolve(name).resolve(id(server).name());
    }

    /** Starts all servers, and waits for a leader. */
    public Site start() {
        for (int server = 1; server <= members.size(); server++) {
            start(server);
        }
        server(1).found();
        awaitLeader();
        return this;
    }

    void awaitLeader() {
        Await.until(
                "one leads",
                PATIENCE,
                () -> servers.values().stream().anyMatch(one -> one.status().leads()));
    }

    void start(int server) {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        servers.put(
                server,
                Server.start(new ServerConfig(
                        id(server),
                        name,
                        members,
                        data(server),
                        protocol,
                        members.get(id(server)),
                        Optional.empty(),
                        keepsTree
                                ? Optional.of(ClientPort.Config.of(any, Optional.empty(), Optional.empty()))
                                : Optional.empty(),
                        keepsTree ? Optional.empty() : Optional.of(new EtcdPort.Config(any, Optional.empty())),
                        Optional.empty(),
                        OPTIONS.withQuota(quota),
                        Tracing.none())));
    }

    public Server server(int server) {
        return servers.get(server);
    }

    void stop(int server) {
        servers.remove(server).close();
    }

    public EtcdClient client(int server) throws IOException {
        return EtcdClient.open(List.of(server(server).etcdAddress().orElseThrow()), Optional.empty(), PATIENCE);
    }

    private String cluster() {
        return members.entrySet().stream()
                .map(member -> member.getKey() + "=" + Addresses.text(member.getValue()))
                .collect(Collectors.joining(","));
    }

    /** Runs {@code quorate admin} with this cluster's name and servers. */
    String admin(int status, Object... arguments) {
        return run(
                status,
                Stream.concat(Stream.of(arguments), Stream.of("--name", name, "--cluster", cluster()))
                        .toArray());
    }

    public void save(Path file) {
        admin(0, "snapshot", "save", file, "--timeout", PATIENCE.toSeconds() + "s");
    }

    /** Runs the real {@code etcdctl snapshot save}. */
    String saveByEtcdctl(int status, int server, Path file) throws IOException, InterruptedException {
        String endpoint = Addresses.text(server(server).etcdAddress().orElseThrow());
        ProcessBuilder command =
                new ProcessBuilder("etcdctl", "--endpoints", endpoint, "snapshot", "save", file.toString());
        command.environment().put("ETCDCTL_API", "3");
        Process etcdctl = command.redirectErrorStream(true).start();
        String output = new String(etcdctl.getInputStream().readAllBytes(), UTF_8);
        assertEquals(status == 0, etcdctl.waitFor() == 0, output);
        return output;
    }

    static boolean hasEtcdctl() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(at -> Files.isExecutable(Path.of(at, "etcdctl")));
    }

    /** Creates this cluster's data folders. */
    public String restore(int status, Path source, Object... options) {
        Stream<Object> usual =
                Stream.of("snapshot", "restore", source, "--protocol", protocol, "--data", parent.resolve(name));
        return admin(status, Stream.concat(usual, Stream.of(options)).toArray());
    }

    /** Runs {@code quorate admin}, checks its exit status, and returns what it has printed. */
    static String run(int status, Object... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        System.setErr(System.out);
        try {
            int found = ServerCommands.all().stream()
                    .filter(one -> one.getCommandName().equals("admin"))
                    .findFirst()
                    .orElseThrow()
                    .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
            assertEquals(status, found, () -> printed.toString(UTF_8));
            return printed.toString(UTF_8);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    public static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public void close() {
        servers.values().forEach(Server::close);
        servers.clear();
    }
}
