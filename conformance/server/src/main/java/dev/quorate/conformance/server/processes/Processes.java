package dev.quorate.conformance.server.processes;

import dev.quorate.conformance.server.processes.ServerProgram.Role;
import dev.quorate.testing.Await;
import dev.quorate.testing.Proxy;
import dev.quorate.testing.Proxy.Condition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster whose servers are processes on this machine, so that each can be killed, suspended or cut off while the others
 * continue. Servers are counted from 0. Thread-safe.
 */
public final class Processes implements AutoCloseable {

    /** Enough for a busy machine, and for a large state. A wait ends earlier if a server ends by itself. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Nothing listens here. So other servers use the proxies, and not the server's own address. */
    private static final String NOWHERE = "127.0.0.1:9";

    /** The connections that one server opens to another. */
    public record Link(int from, int to) {}

    private final ServerProgram program;
    private final List<LocalServer> servers;
    private final Map<Link, Proxy> proxies;
    private final List<ChildProcess> processes = new ArrayList<>();
    private volatile boolean isFounded;

    /** Prepares a cluster. No server runs yet. */
    public Processes(ServerProgram program, List<LocalServer> servers) throws IOException {
        this(program, servers, Map.of());
    }

    private Processes(ServerProgram program, List<LocalServer> servers, Map<Link, Proxy> proxies) throws IOException {
        this.program = program;
        this.servers = List.copyOf(servers);
        this.proxies = proxies;
        for (int from = 0; from < servers.size(); from++) {
            List<Integer> peerPorts = new ArrayList<>();
            for (int to = 0; to < servers.size(); to++) {
                Proxy proxy = proxies.get(new Link(from, to));
                peerPorts.add(
                        proxy == null
                                ? servers.get(to).peerPort()
                                : proxy.address().getPort());
            }
            LocalServer server = servers.get(from);
            processes.add(
                    new ChildProcess("server " + server.id(), program.command(server, peerPorts), server.file("log")));
        }
    }

    /** Prepares a cluster whose links can be {@link #cut}. No server runs yet. */
    public static Processes withProxies(QuorateProgram program, int size, Path folder) throws IOException {
        List<LocalServer> servers = LocalServer.onFreePorts(size, folder);
        Map<Link, Proxy> proxies = new HashMap<>();
        for (int from = 0; from < size; from++) {
            for (int to = 0; to < size; to++) {
                if (from != to) {
                    proxies.put(new Link(from, to), new Proxy(servers.get(to).peerAddress()));
                }
            }
        }
        return new Processes(program.withOptions(server -> List.of("--advertise", NOWHERE)), servers, proxies);
    }

    /**
     * Starts a cluster on free ports, and waits until it serves clients.
     *
     * @param folder for the servers' data, and for what they print
     */
    public static Processes start(ServerProgram program, int size, Path folder) throws IOException {
        Processes cluster = new Processes(program, LocalServer.onFreePorts(size, folder));
        try {
            cluster.startAll();
            cluster.awaitService();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** The number of servers. */
    public int size() {
        return servers.size();
    }

    /** The ports and files of all servers. */
    public List<LocalServer> servers() {
        return servers;
    }

    /** The ports and files of a server. */
    public LocalServer server(int server) {
        return servers.get(server);
    }

    /** The process of a server, which can be killed, suspended and started again. */
    public ChildProcess process(int server) {
        return processes.get(server);
    }

    /** Where clients connect. */
    public List<InetSocketAddress> endpoints() {
        return servers.stream().map(LocalServer::endpoint).toList();
    }

    /** Where clients connect, as HOST:PORT. */
    public List<String> addresses() {
        return servers.stream()
                .map(server -> "127.0.0.1:" + server.clientPort())
                .toList();
    }

    /** The servers whose processes run, or are suspended. */
    public List<Integer> running() {
        return IntStream.range(0, size())
                .filter(i -> process(i).isRunning())
                .boxed()
                .toList();
    }

    /** Starts or resumes all servers. The first time, it waits until they have founded the cluster. */
    public void startAll() {
        processes.forEach(ChildProcess::resume);
        processes.forEach(ChildProcess::start);
        if (!isFounded) {
            // Whoever waits for the servers next reports a failure.
            isFounded = within(START_TIMEOUT, () -> program.found(server(0)));
        }
    }

    /** Kills all servers like {@code kill -9}. */
    public void killAll() {
        processes.forEach(ChildProcess::kill);
    }

    /** Waits until there is a leader, and kills it like {@code kill -9}. */
    public void killLeader() {
        process(awaitServer(Role.LEADER)).kill();
    }

    /** Stalls or cuts some links. The cluster must have been made {@link #withProxies}. */
    public void cut(Predicate<Link> links, Condition condition) {
        if (proxies.isEmpty()) {
            throw new IllegalStateException("the servers of this cluster connect without proxies");
        }
        proxies.keySet().stream()
                .filter(links)
                .forEach(link -> proxies.get(link).set(condition));
    }

    /** Repairs all links. */
    public void heal() {
        proxies.values().forEach(proxy -> proxy.set(Condition.WORKING));
    }

    /** A server that says that it has a role, if any does. */
    public Optional<Integer> find(Role role) {
        return IntStream.range(0, size())
                .boxed()
                .filter(i -> program.role(server(i)) == role)
                .findFirst();
    }

    /** Waits until a server has a role, and returns that server. */
    public int awaitServer(Role role) {
        return awaitValue("there is a " + role, () -> find(role));
    }

    /** Waits until all servers listen for clients and know a leader. */
    public void awaitService() {
        await(
                "all servers serve clients",
                START_TIMEOUT,
                () -> servers.stream().allMatch(server -> program.role(server) != Role.UNKNOWN && listens(server)));
    }

    private static boolean listens(LocalServer server) {
        try (Socket socket = new Socket()) {
            socket.connect(server.endpoint());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits until there is a value, as {@link #await(String, BooleanSupplier)} waits. */
    public <T> T awaitValue(String what, Supplier<Optional<T>> value) {
        List<T> found = new ArrayList<>();
        await(what, () -> value.get().map(found::add).isPresent());
        return found.get(0);
    }

    /**
     * Waits until a condition holds.
     *
     * @param what the condition in words
     * @throws UncheckedIOException if it takes too long, or if a server has ended by itself
     */
    public void await(String what, BooleanSupplier condition) {
        await(what, TIMEOUT, condition);
    }

    /** The same, with a timeout. */
    public void await(String what, Duration timeout, BooleanSupplier condition) {
        boolean holds = within(timeout, condition);
        if (!failures().isEmpty()) {
            throw Await.failure(failures().get(0));
        } else if (!holds) {
            throw Await.failure(Await.late(what, timeout)
                    + IntStream.range(0, size()).mapToObj(this::describe).collect(Collectors.joining()));
        }
    }

    private String describe(int server) {
        return "\nserver %d: %s; its last line: %s"
                .formatted(
                        server + 1,
                        program.describe(server(server)),
                        process(server).lastLine());
    }

    /** Waits until a condition holds. Returns false if it takes too long, or if a server ends by itself first. */
    public boolean within(Duration timeout, BooleanSupplier condition) {
        return Await.within(
                        timeout, () -> condition.getAsBoolean() || !failures().isEmpty())
                && (failures().isEmpty() || condition.getAsBoolean());
    }

    /** The servers that ended although nobody had asked them to, and how. */
    public List<String> failures() {
        return processes.stream().flatMap(process -> process.failure().stream()).toList();
    }

    /** Asks all servers to exit, by closing their input. Returns what went wrong, now or before. */
    public List<String> finish(long seconds) {
        List<String> problems = new ArrayList<>(failures());
        for (int i = 0; i < size(); i++) {
            if (!process(i).finish(seconds)) {
                problems.add("server " + (i + 1) + " did not exit with status 0 within " + seconds
                        + " s after it was asked to; see " + server(i).file("log"));
            }
        }
        return problems;
    }

    /** Kills all servers for good. */
    @Override
    public void close() {
        killAll();
        processes.forEach(ChildProcess::close);
        proxies.values().forEach(Proxy::close);
    }
}
