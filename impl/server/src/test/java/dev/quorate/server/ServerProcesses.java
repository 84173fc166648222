package dev.quorate.server;

import dev.quorate.server.api.AdminClient;
import dev.quorate.server.cli.ChildProcess;
import dev.quorate.server.cli.LocalServer;
import dev.quorate.server.cli.Ports;
import dev.quorate.server.client.CallException;
import dev.quorate.server.client.EtcdClient;
import dev.quorate.server.replica.ReplicaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A cluster whose servers are processes on this machine, each with a heap of its own. Servers are counted from 0. */
public final class ServerProcesses implements AutoCloseable {
    private final List<InetSocketAddress> addresses = new ArrayList<>();

    /** Where the servers listen for etcd's clients. */
    private final List<InetSocketAddress> endpoints = new ArrayList<>();

    private final List<ChildProcess> servers;
    private final int timeout;

    /**
     * Starts a cluster.
     *
     * @param heap the maximum heap of each server, in megabytes
     * @param timeout how many seconds to wait for anything
     * @param more further options of {@code quorate serve} for each server
     */
    public ServerProcesses(
            int size, String protocol, Path folder, int heap, int timeout, IntFunction<List<String>> more)
            throws IOException {
        this.timeout = timeout;
        List<Integer> ports = Ports.free(2 * size);
        ports.subList(0, size).forEach(port -> addresses.add(address(port)));
        ports.subList(size, 2 * size).forEach(port -> endpoints.add(address(port)));
        List<String> jvm = new ArrayList<>(LocalServer.COLLECTOR);
        jvm.addAll(List.of("-Xmx" + heap + "m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        servers = IntStream.range(0, size)
                .mapToObj(i -> new ChildProcess(
                        "server " + (i + 1),
                        new LocalServer(
                                        i + 1,
                                        ports.subList(0, size),
                                        folder.resolve("data-" + (i + 1)),
                                        protocol,
                                        options(ports.get(size + i), more.apply(i)))
                                .command(jvm, classPath),
                        folder.resolve((i + 1) + ".log")))
                .toList();
        startAll();
    }

    private static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    private static List<String> options(int endpoint, List<String> more) {
        List<String> options = new ArrayList<>(more);
        if (!more.contains("--zookeeper")) {
            options.addAll(List.of("--etcd", String.valueOf(endpoint)));
        }
        return options;
    }

    public void start(int server) {
        servers.get(server).start();
    }

    public void startAll() {
        servers.forEach(ChildProcess::start);
    }

    public void kill(int server) {
        servers.get(server).kill();
    }

    public void killAll() {
        servers.forEach(ChildProcess::kill);
    }

    public List<Integer> running() {
        return IntStream.range(0, servers.size())
                .filter(i -> servers.get(i).isRunning())
                .boxed()
                .toList();
    }

    /** A server that does not lead. */
    public int follower() {
        await("one leads", () -> running().stream().anyMatch(i -> status(i).leads()));
        return running().stream().filter(i -> !status(i).leads()).findFirst().orElseThrow();
    }

    /** The servers that have ended by themselves, and how. */
    public List<String> failures() {
        return servers.stream().flatMap(server -> server.failure().stream()).toList();
    }

    EtcdClient client() {
        return client(endpoints);
    }

    private EtcdClient client(List<InetSocketAddress> servers) {
        try {
            return EtcdClient.open(servers, Optional.empty(), Duration.ofSeconds(timeout));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ReplicaStatus status(int server) {
        try (AdminClient client =
                AdminClient.open(List.of(), "quorate", Optional.empty(), Duration.ofSeconds(timeout))) {
            return client.status(addresses.get(server)).join().status();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The value of a key on one server, as far as that server knows. It knows nothing while it loads a snapshot. */
    Optional<String> stale(int server, String key) {
        try (EtcdClient client = client(List.of(endpoints.get(server)))) {
            return EtcdClient.await(client.get(key, true));
        } catch (CallException loading) {
            return Optional.empty();
        }
    }

    /** Waits until a condition holds. Fails at once if a server ends by itself. */
    public void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(timeout).toNanos();
        while (!condition.getAsBoolean()) {
            if (!failures().isEmpty() || System.nanoTime() > end) {
                throw new AssertionError(
                        "not within " + timeout + " s: " + what + "; ended: " + failures() + "; the others: "
                                + running().stream().map(this::status).toList());
            }
            try {
                Thread.sleep(100);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        ChildProcess.closeAll(servers);
    }
}
