package dev.quorate.conformance.server.bench;

import static java.util.stream.Collectors.joining;

import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.TextFile;
import dev.quorate.conformance.server.bench.Contender.Client;
import dev.quorate.conformance.server.bench.Contender.Scenario;
import dev.quorate.conformance.server.processes.BulkData;
import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.EtcdProgram;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram;
import dev.quorate.conformance.server.processes.ZooKeeperProgram;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.testing.Await;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The systems that can be measured. Each has three servers, which run as the system's own documentation says and force every
 * write to disk.
 */
public final class Contenders {

    static final int SERVERS = 3;

    /** The maximum number of clients. */
    public static final int MAX_CLIENTS = 4_096;

    /** The systems whose clients can also use our own servers. */
    private static final List<String> PROTOCOLS = List.of("zookeeper", "etcd");

    static final List<String> HEAP = List.of("-Xms256m", "-Xmx1g");

    private static final Client OWN_CLIENT =
            new Client("quorate", System.getProperty("java.class.path"), LocalServer::clientPort);

    private Contenders() {}

    /** Our own servers, with one of the protocols. */
    public static Contender quorate(String protocol) {
        return ours("quorate/" + protocol, program(protocol, "--etcd", HEAP), OWN_CLIENT, Scenario.PLAIN);
    }

    /**
     * Our own servers, while their logs grow.
     *
     * @param keepsLog whether they never compact their logs
     */
    public static Contender enduring(String protocol, int entries, boolean keepsLog) {
        QuorateProgram program = program(protocol, "--etcd", List.of("-Xmx2g"))
                .withOptions(
                        server -> keepsLog ? List.of("--compact-every", String.valueOf(Integer.MAX_VALUE)) : List.of());
        return ours("quorate/" + protocol, program, OWN_CLIENT, new Endurance(program, entries));
    }

    /**
     * Our own servers, while they send a large state to one that lacks it.
     *
     * @param size the size of the state, as the user wrote it
     */
    public static Contender pausing(String protocol, String size, long stateBytes) {
        QuorateProgram program =
                Pauses.recording(program(protocol, "--etcd", List.of("-Xmx" + BulkData.heap(stateBytes))));
        return ours("quorate/" + protocol + " " + size, program, OWN_CLIENT, new Pauses(program, stateBytes));
    }

    private static QuorateProgram program(String protocol, String clients, List<String> heap) {
        return QuorateProgram.of(protocol, clients)
                .withJvm(server -> heap)
                .withJvm(server -> List.of(serverOptions()))
                .withHttp();
    }

    /** Makes a JVM read the options that the script {@code quorate} gives to a server. */
    private static String serverOptions() {
        return "@" + Inputs.home().resolve("impl/server/server.jvm").toAbsolutePath();
    }

    private static Contender ours(String name, QuorateProgram program, Client client, Scenario scenario) {
        return new Contender(name, () -> program, SERVERS, Optional.of("quorate_fsyncs_total"), client, scenario);
    }

    /**
     * The other systems that can run on this machine, and our own servers with the clients of ZooKeeper and etcd. Behind
     * the same clients, an {@link UnreplicatedServer} shows what is possible at most.
     *
     * @param modules the folder of the Maven modules that connect to them
     * @param protocol the protocol of our servers
     */
    public static List<Contender> others(Path modules, String protocol) {
        Client zooKeeper = client(modules, "zookeeper", LocalServer::clientPort);
        Client jraft = client(modules, "jraft", LocalServer::peerPort);
        Client etcd = client(modules, "etcd", LocalServer::clientPort);
        QuorateProgram forZooKeeper = program(protocol, "--zookeeper", HEAP)
                .withOptions(server -> List.of("--zookeeper-connections", String.valueOf(MAX_CLIENTS)));
        List<Contender> peers = new ArrayList<>(List.of(
                ours(rival("zookeeper", ""), forZooKeeper, zooKeeper, Scenario.PLAIN),
                unreplicated(zooKeeper),
                peer(
                        zooKeeper,
                        "fsyncs",
                        () -> new ZooKeeperProgram(
                                HEAP,
                                zooKeeper.classPath(),
                                "dev.quorate.conformance.server.peers.zookeeper.ZooKeeperServer")),
                peer(jraft, "fsyncs", () -> jraft(jraft.classPath())),
                ours(rival("etcd", ""), program(protocol, "--etcd", HEAP), etcd, Scenario.PLAIN),
                unreplicated(etcd)));
        EtcdProgram.installed("etcd")
                .ifPresent(file -> peers.add(
                        peer(etcd, "etcd_disk_wal_fsync_duration_seconds_count", () -> new EtcdProgram(file))));
        return peers;
    }

    /** A module's classes and libraries, and our classes without our libraries, which may have other versions. */
    private static Client client(Path modules, String module, ToIntFunction<LocalServer> port) {
        Path target = modules.resolve(module).resolve("target").toAbsolutePath();
        List<Path> libraries = Library.split(TextFile.read(target.resolve("classpath")));
        String classPath = Stream.concat(
                        Stream.of(target.resolve("classes"), home(LoadMain.class), home(Await.class)),
                        libraries.stream())
                .map(Path::toString)
                .collect(joining(File.pathSeparator));
        return new Client(module, classPath, port);
    }

    /** The jar or folder that contains a class. */
    private static Path home(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static Contender peer(Client client, String fsyncs, Supplier<ServerProgram> program) {
        return new Contender(client.target(), program, SERVERS, Optional.of(fsyncs), client, Scenario.PLAIN);
    }

    private static Contender unreplicated(Client client) {
        ServerProgram program = (server, peerPorts) -> ChildProcess.java(
                Stream.concat(HEAP.stream(), Stream.of(serverOptions())).toList(),
                OWN_CLIENT.classPath(),
                UnreplicatedServer.class.getName(),
                List.of(client.target(), String.valueOf(server.clientPort())));
        return new Contender(
                "unreplicated" + behind(client.target()), () -> program, 1, Optional.empty(), client, Scenario.PLAIN);
    }

    private static String behind(String protocol) {
        return " (" + protocol + " protocol)";
    }

    /** The name of our own servers when the client of another system uses them; {@code ours} if it cannot. */
    static String rival(String system, String ours) {
        return PROTOCOLS.stream()
                .filter(protocol -> system.equals(protocol) || system.endsWith(behind(protocol)))
                .findFirst()
                .map(protocol -> "quorate" + behind(protocol))
                .orElse(ours);
    }

    /** A server of jraft has one port, for the other servers and for clients. */
    private static ServerProgram jraft(String classPath) {
        return (server, peerPorts) -> ChildProcess.java(
                HEAP,
                classPath,
                "dev.quorate.conformance.server.peers.jraft.JraftServer",
                List.of(
                        server.data().toString(),
                        "127.0.0.1:" + server.peerPort(),
                        peerPorts.stream().map(port -> "127.0.0.1:" + port).collect(joining(",")),
                        String.valueOf(server.httpPort())));
    }
}
