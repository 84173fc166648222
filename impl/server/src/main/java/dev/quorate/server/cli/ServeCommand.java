package dev.quorate.server.cli;

import static dev.quorate.server.cli.ServerCommands.say;
import static java.util.Objects.requireNonNull;

import com.google.common.net.HostAndPort;
import dev.quorate.core.NodeId;
import dev.quorate.server.Server;
import dev.quorate.server.ServerConfig;
import dev.quorate.server.Tracing;
import dev.quorate.server.UsageException;
import dev.quorate.server.etcd.EtcdPort;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.members.Roster;
import dev.quorate.server.net.Addresses;
import dev.quorate.server.net.Tls;
import dev.quorate.server.replica.AppliedState;
import dev.quorate.server.replica.ReplicaOptions;
import dev.quorate.server.zookeeper.ClientPort;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs one server, or a small cluster to try it out. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = "Run one server of a cluster; or with --local, a whole cluster on this machine.",
        footer = {
            "",
            "To try it out, in one terminal:  quorate serve --local 3",
            "and in another:                  quorate client put greeting hello",
            "                                 quorate client get greeting"
        })
final class ServeCommand implements Callable<Integer> {

    /** Beside a small state, a log is compacted when it has reached this part of its budget. */
    private static final long BUDGET_TO_LOG = 4;

    @Spec
    private CommandSpec command;

    @Option(names = "--local", paramLabel = "N", description = "Run a cluster of N servers, each in its own process.")
    private @Nullable Integer local;

    @Option(names = "--id", paramLabel = "ID", description = "This server's id, one of those in --cluster.")
    private @Nullable String id;

    @Option(
            names = "--cluster",
            paramLabel = "ID=HOST:PORT,...",
            description = "All servers, including this one. The same on every server.")
    private @Nullable String cluster;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Folder for this server's data. With --local: for all servers. Default: quorate-data.")
    private @Nullable Path data;

    @Option(
            names = "--protocol",
            defaultValue = "raft",
            description = "Consensus protocol: raft, multi-paxos or zab. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String protocol;

    @Option(
            names = "--name",
            defaultValue = "${env:QUORATE_NAME:-quorate}",
            description = "The cluster's name; operators need it, too. Default: $QUORATE_NAME, or quorate.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private String name;

    @Option(
            names = "--bind",
            paramLabel = "HOST[:PORT]",
            description = "Address to listen on, such as 0.0.0.0. Default: 127.0.0.1 and the port in --cluster.")
    private @Nullable String bind;

    @Option(
            names = "--advertise",
            paramLabel = "HOST:PORT",
            description = "Where servers and clients reach this server, if not at its address in --cluster.")
    private @Nullable String advertise;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "With --local: port of the first server. The next ports are for the other servers, then for"
                    + " clients, then for pages. Default: 7101, and the usual ports for clients and pages.")
    private @Nullable Integer port;

    @Option(
            names = "--http",
            paramLabel = "[HOST:]PORT",
            description = "Port on 127.0.0.1 for a page that shows the live cluster, and for /status and /metrics."
                    + " With a host such as 0.0.0.0, other machines can read /metrics."
                    + " With --local: of the first server. Default: 8101 with --local.")
    private @Nullable String http;

    @Option(
            names = "--etcd",
            paramLabel = "PORT",
            description = "Port for etcd's clients. With --local: of the first server. Default: 2379.")
    private @Nullable Integer etcd;

    @Option(
            names = "--zookeeper",
            paramLabel = "PORT",
            description = "Serve ZooKeeper's clients on this port. The cluster then keeps their tree, instead of etcd's"
                    + " keys. With --local: port of the first server.")
    private @Nullable Integer zookeeper;

    @Option(
            names = "--zookeeper-superuser",
            paramLabel = "USER:HASH",
            description = "A user of ZooKeeper who may do everything. The hash is that of an access control list.")
    private @Nullable String superuser;

    @Option(
            names = "--zookeeper-connections",
            paramLabel = "N",
            defaultValue = "60",
            description = "How many of ZooKeeper's clients may connect from one address. Default: ${DEFAULT-VALUE}.")
    private int zookeeperConnections;

    @Mixin
    private TlsOptions tls;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description = "Refuse new keys and values when all take this much memory, such as 500MB."
                    + " Default: a quarter of the heap.")
    private @Nullable String quota;

    /** The launcher passes this size to the JVM. */
    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "Maximum heap size, such as 4g. With --local: of each server. Default: the JVM's.")
    private @Nullable String memory;

    @Option(
            names = "--log",
            paramLabel = "LEVEL",
            defaultValue = "info",
            description = "What to log: info, warn or error. Default: ${DEFAULT-VALUE}.")
    @SuppressWarnings("NullAway.Init") // picocli sets the default.
    private LogLevel log;

    private enum LogLevel {
        INFO,
        WARN,
        ERROR
    }

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Append every protocol step to this file, for `quorate conform SPEC FILE...`. All servers"
                    + " must do so from the founding of the cluster on, and none may be added.")
    private @Nullable Path trace;

    /** For tests, which are too short for the log of an ordinary server to be compacted. */
    @Option(names = "--compact-every", paramLabel = "ENTRIES", hidden = true)
    private @Nullable Integer compactEvery;

    /**
     * Ends the server when its standard input ends. So the servers of {@code --local} end with the process that started
     * them.
     */
    @Option(names = "--until-input-ends", hidden = true)
    private boolean untilInputEnds;

    private final Budget usual = Budget.of(Runtime.getRuntime().maxMemory());

    @Override
    public Integer call() throws IOException {
        checkPort("--port", port);
        checkPort("--zookeeper", zookeeper);
        checkPort("--etcd", etcd);
        if (etcd != null && zookeeper != null) {
            throw new UsageException(
                    "a cluster serves either etcd's clients or ZooKeeper's: use --etcd or --zookeeper");
        }
        if (superuser != null && (zookeeper == null || !superuser.matches("[^:]+:[^:]+"))) {
            throw new UsageException(
                    "--zookeeper-superuser: expected USER:HASH and the option --zookeeper, found \"" + superuser + '"');
        }
        if (zookeeper == null && command.commandLine().getParseResult().hasMatchedOption("--zookeeper-connections")) {
            throw new UsageException("--zookeeper-connections: needs the option --zookeeper");
        }
        UsageException.checkRange("--zookeeper-connections", zookeeperConnections, 1, ClientPort.MAX_CONNECTIONS);
        if (compactEvery != null) {
            UsageException.checkRange("--compact-every", compactEvery, 10, Integer.MAX_VALUE);
        }
        List<String> typed = command.commandLine().getParseResult().originalArgs();
        if (memory != null && local == null && typed.stream().noneMatch(word -> word.startsWith("--memory"))) {
            throw new UsageException("--memory has no effect in an @file; move it to the command line");
        }
        long heap = memory == null ? 0 : ByteSize.parse("--memory", memory);
        Budget budget = quota == null ? usual : usual.withQuota(ByteSize.parse("--quota", quota));
        ClusterInputs.checkProtocol(protocol);
        return local == null ? serve(budget) : serveLocally(local, heap);
    }

    private Optional<InetSocketAddress> pages() {
        if (http != null && http.matches("-?\\d{1,9}")) {
            checkPort("--http", Integer.valueOf(http));
            return Optional.of(resolve("--http", "127.0.0.1:" + http));
        }
        return Optional.ofNullable(http).map(address -> resolve("--http", address));
    }

    private static void checkPort(String option, @Nullable Integer port) {
        if (port != null) {
            UsageException.checkRange(option, port, 1, Addresses.MAX_PORT);
        }
    }

    private int serveLocally(int size, long heap) throws IOException {
        if (id != null
                || cluster != null
                || bind != null
                || advertise != null
                || trace != null
                || (http != null && http.contains(":"))
                || tls.files().isPresent()) {
            throw new UsageException("--local runs a whole cluster on this machine:"
                    + " it cannot be combined with --id, --cluster, --bind, --advertise, --trace, --tls-..."
                    + " or a host in --http");
        }
        LocalCluster.Ports first = new LocalCluster.Ports(
                port == null ? ClusterInputs.FIRST_PORT : port,
                zookeeper == null ? localPort(etcd, ClientOptions.FIRST_PORT, size) : zookeeper,
                localPort(pages().map(InetSocketAddress::getPort).orElse(null), ClusterInputs.FIRST_HTTP, 2 * size));
        return new LocalCluster(
                        size, data == null ? Path.of("quorate-data") : data, name, protocol, zookeeper != null, first)
                .run(heap == 0 ? List.of() : List.of("-Xmx" + heap), forEach());
    }

    /** The first of some ports of {@code --local}. All of them follow {@code --port}, in groups as large as the cluster. */
    private int localPort(@Nullable Integer chosen, int usual, int offset) {
        if (chosen != null) {
            return chosen;
        }
        return port == null ? usual : port + offset;
    }

    /** The options that each server of {@code --local} gets, too. */
    private List<String> forEach() {
        return Stream.of(
                        "--name",
                        "--log",
                        "--memory",
                        "--quota",
                        "--compact-every",
                        "--zookeeper-superuser",
                        "--zookeeper-connections")
                .filter(command.commandLine().getParseResult()::hasMatchedOption)
                .map(option -> option + "=" + command.findOption(option).getValue())
                .toList();
    }

    private int serve(Budget budget) {
        if (id == null || cluster == null || data == null || port != null) {
            throw new UsageException("a server needs --id, --cluster and --data, but no --port, for example:"
                    + " --id 1 --cluster 1=127.0.0.1:7101,2=127.0.0.1:7102,3=127.0.0.1:7103 --data DIR."
                    + " To try out a whole cluster: quorate serve --local 3");
        }
        logs();
        ServerConfig config = config(budget);
        Server server = Server.start(config);
        if (budget.quota() > usual.quota()) {
            LoggerFactory.getLogger(ServeCommand.class)
                    .warn(
                            "--quota is more than the {} MB that fit into this heap, so writes can exhaust it; raise --memory",
                            usual.quota() >> 20);
        }
        QueuedOutput messages = new QueuedOutput(System.err);
        System.setErr(new PrintStream(messages, true, System.err.charset()));
        Runnable stop = () -> {
            server.close();
            messages.drain(Duration.ofSeconds(2));
        };
        Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
        greet(config, server);
        tellSystemd();
        if (untilInputEnds) {
            Thread.ofPlatform().name("input").daemon().start(ServeCommand::stopWhenInputEnds);
        }
        Throwable failure = server.failure().join();
        System.err.println("quorate: server " + id + " stopped: " + failure.getMessage());
        return ServerCommands.FAILED;
    }

    /**
     * Turns on the server's log, with dates. Other commands log only problems, and start faster without a date format.
     * Must be called before the first logger is created.
     */
    private void logs() {
        System.setProperty("org.slf4j.simpleLogger.showDateTime", "true");
        System.setProperty("org.slf4j.simpleLogger.dateTimeFormat", "yyyy-MM-dd HH:mm:ss.SSS");
        System.setProperty("org.slf4j.simpleLogger.log.dev.quorate", log.name().toLowerCase(Locale.ROOT));
    }

    /** Reports that the server has started, if this is a systemd service of {@code Type=notify}. */
    private static void tellSystemd() {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            try {
                new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
            } catch (IOException e) {
                System.err.println("quorate: cannot tell systemd that the server has started: " + e.getMessage());
            }
        }
    }

    private ServerConfig config(Budget budget) {
        Map<NodeId, InetSocketAddress> members = ClusterInputs.members(requireNonNull(cluster));
        NodeId self = new NodeId(requireNonNull(id).isEmpty() ? " " : id);
        if (!members.containsKey(self)) {
            throw new UsageException(
                    "--id " + id + ": not in --cluster, whose servers are " + Roster.names(members.keySet()));
        }
        InetSocketAddress bound = bind(members.get(self));
        if (advertise != null) {
            members.put(self, ClusterInputs.address("--advertise", advertise));
        }
        Optional<Tls> files = tls.files();
        var clients = new InetSocketAddress(
                bound.getAddress(), zookeeper != null ? zookeeper : etcd != null ? etcd : ClientOptions.FIRST_PORT);
        var tree = Optional.ofNullable(zookeeper)
                .map(any -> ClientPort.Config.of(clients, files, Optional.ofNullable(superuser))
                        .withConnectionsPerAddress(zookeeperConnections));
        return new ServerConfig(
                self,
                name,
                members,
                requireNonNull(data),
                protocol,
                bound,
                files,
                tree,
                tree.isPresent() ? Optional.empty() : Optional.of(new EtcdPort.Config(clients, files)),
                pages(),
                replica(budget),
                trace == null ? Tracing.none() : tracing(trace, members.keySet()));
    }

    private static Tracing tracing(Path file, Set<NodeId> members) {
        // A new server opens the file only when its cluster is founded.
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null || Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw new UsageException("--trace " + file + ": cannot write this file; does its folder exist?");
        }
        return ServiceLoader.load(Tracing.Provider.class)
                .findFirst()
                .orElseThrow(() -> new UsageException("--trace: needs conformance/server on the class path"))
                .to(file, members);
    }

    private ReplicaOptions replica(Budget budget) {
        ReplicaOptions most = ReplicaOptions.DEFAULT;
        int entries = compactEvery != null
                ? compactEvery
                : (int) Math.min(most.compactEvery(), budget.log() / BUDGET_TO_LOG / AppliedState.CHARACTERS);
        int kept = Math.min(most.kept(), entries / 10);
        return new ReplicaOptions(most.turn(), most.turnBytes(), most.waiting(), entries, kept, most.pieceBytes())
                .withBudget(budget);
    }

    private InetSocketAddress bind(InetSocketAddress own) {
        String address = bind == null ? "127.0.0.1" : bind;
        try {
            address = HostAndPort.fromString(address)
                    .withDefaultPort(own.getPort())
                    .toString();
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        return resolve("--bind", address);
    }

    private static InetSocketAddress resolve(String option, String address) {
        InetSocketAddress wanted = ClusterInputs.address(option, address);
        InetSocketAddress resolved = new InetSocketAddress(wanted.getHostString(), wanted.getPort());
        if (resolved.isUnresolved()) {
            throw new UsageException(option + " " + wanted.getHostString() + ": unknown host");
        }
        return resolved;
    }

    private void greet(ServerConfig config, Server server) {
        say(
                "started server %s of %s with %s; data in %s",
                config.id().name(),
                config.members().size(),
                protocol,
                config.data().toAbsolutePath().normalize());
        say("listening on %s%s", Addresses.text(server.address()), config.tls().isPresent() ? ", TLS only" : "");
        server.zooKeeperAddress().ifPresent(at -> say("ZooKeeper's clients can connect to %s", Addresses.text(at)));
        server.etcdAddress().ifPresent(at -> say("etcd's clients can connect to %s", Addresses.text(at)));
        server.httpAddress().ifPresent(at -> say("watch the cluster at http://%s/", Addresses.text(at)));
        InetSocketAddress own = config.ownAddress();
        if (config.bind().getAddress().isLoopbackAddress()
                && !config.bind().getAddress().equals(addressOf(own))) {
            say(
                    "WARNING: others cannot reach this server at %s, because it listens on %s; see --bind",
                    Addresses.text(own), config.bind().getHostString());
        }
    }

    /** What a host name resolves to here, if anything. On Debian, the machine's own name gives 127.0.1.1. */
    private static @Nullable InetAddress addressOf(InetSocketAddress named) {
        return new InetSocketAddress(named.getHostString(), 0).getAddress();
    }

    private static void stopWhenInputEnds() {
        try {
            // The input itself does not matter. It ends when the parent process does.
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // Treated like the end of the input.
        }
        System.exit(0);
    }
}
