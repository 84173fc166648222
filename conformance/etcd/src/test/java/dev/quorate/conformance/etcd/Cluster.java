package dev.quorate.conformance.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.server.cli.ChildProcess;
import dev.quorate.server.cli.LocalServer;
import dev.quorate.server.cli.Ports;
import dev.quorate.torture.processes.EtcdServers;
import dev.quorate.torture.processes.ProcessFaults;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Servers that answer etcd's clients, as processes on this machine. */
final class Cluster implements AutoCloseable {
    private static final int START_SECONDS = 300;

    private final List<String> addresses;
    private final List<ChildProcess> servers;
    private final List<ManagedChannel> channels;
    private final ProcessFaults faults;

    /** The system under test. What works with etcd must work with Quorate. */
    enum Product {
        ETCD,
        QUORATE
    }

    private Cluster(List<Integer> ports, List<ChildProcess> servers) {
        this.servers = servers;
        addresses = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        faults = new ProcessFaults(servers);
        channels = addresses.stream().map(Cluster::connect).toList();
    }

    static ManagedChannel connect(String address) {
        return Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
    }

    /** Starts a cluster, and waits until it has a leader. */
    static Cluster start(Product product, int size, Path folder) throws IOException, InterruptedException {
        List<Integer> ports = Ports.free(size);
        List<List<String>> commands = product == Product.ETCD ? etcd(ports, folder) : quorate(ports, folder);
        List<ChildProcess> servers = IntStream.range(0, size)
                .mapToObj(i -> new ChildProcess(
                        product + " " + (i + 1), commands.get(i), folder.resolve(product + "-" + (i + 1) + ".log")))
                .toList();
        Cluster cluster = new Cluster(ports, servers);
        try {
            servers.forEach(ChildProcess::start);
            cluster.leader();
            return cluster;
        } catch (AssertionError | InterruptedException e) {
            cluster.close();
            throw e;
        }
    }

    private static List<List<String>> etcd(List<Integer> ports, Path folder) throws IOException {
        return EtcdServers.commands(installed("etcd"), ports, folder);
    }

    /** Finds a program that a test needs. Without it, the test is skipped, but not in CI. */
    static Path installed(String name) {
        Optional<Path> program = EtcdServers.program(name);
        assertTrue(program.isPresent() || System.getenv("CI") == null, "install the packages in .ci/packages");
        assumeTrue(program.isPresent(), "needs the program " + name);
        return program.get();
    }

    private static List<List<String>> quorate(List<Integer> ports, Path folder) throws IOException {
        List<Integer> peers = Ports.free(ports.size());
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            commands.add(new LocalServer(
                            i + 1,
                            peers,
                            folder.resolve("quorate" + (i + 1)),
                            "raft",
                            List.of("--etcd", String.valueOf(ports.get(i))))
                    .command(
                            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                            System.getProperty("java.class.path")));
        }
        return commands;
    }

    /** Host and port of each server. */
    List<String> addresses() {
        return addresses;
    }

    /** A connection to the first server. */
    ManagedChannel channel() {
        return channels.get(0);
    }

    /** Kills the leader like {@code kill -9}. */
    void killLeader() throws InterruptedException {
        servers.get(leader()).kill();
    }

    /** Kills and suspends servers from now on. */
    void beginFaults() {
        faults.begin();
    }

    int faultCount() {
        return faults.count();
    }

    /** Ends the faults, and waits until there is a leader. */
    void endFaults() throws InterruptedException {
        faults.end();
        leader();
    }

    /** Waits until there is a leader that serves clients. */
    private int leader() throws InterruptedException {
        for (int i = 0; i < 10 * START_SECONDS; i++) {
            for (int server = 0; server < channels.size(); server++) {
                if (isLeader(channels.get(server))) {
                    return server;
                }
            }
            Thread.sleep(100);
        }
        throw new AssertionError("no leader: "
                + servers.stream().flatMap(server -> server.failure().stream()).toList());
    }

    private static boolean isLeader(ManagedChannel channel) {
        try {
            StatusResponse status = MaintenanceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(1, TimeUnit.SECONDS)
                    .status(StatusRequest.getDefaultInstance());
            return status.getLeader() == status.getHeader().getMemberId();
        } catch (StatusRuntimeException e) {
            return false;
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        faults.close();
    }
}
