package dev.quorate.torture.processes;

import dev.quorate.core.NodeId;
import dev.quorate.server.cli.ChildProcess;
import dev.quorate.server.cli.LocalServer;
import dev.quorate.server.cli.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cluster of server processes that write traces, and the links between them, which can be cut. */
final class ServerCluster implements AutoCloseable {
    static final String NAME = "torture";
    /** Servers are killed before the JVM's second compiler would be of use. */
    static final List<String> JVM =
            List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError");

    /** Nothing listens here. So other servers use the links, which can be cut, and not the server's own address. */
    private static final String NOWHERE = "127.0.0.1:9";

    /** So few entries that a server which comes back often needs a snapshot. */
    private static final String COMPACT_EVERY = "400";

    private static final long EXIT_SECONDS = 30;

    private final Path folder;
    private final String classPath;
    private final long stateBytes;
    private final List<InetSocketAddress> addresses;
    private final List<Integer> endpoints;
    private final List<ChildProcess> servers = new ArrayList<>();
    private final LinkMesh links;

    /**
     * Prepares a cluster. No server runs yet.
     *
     * @param folder for the servers' data, traces and output
     * @param classPath the class path of the servers
     * @param stateBytes how large the state will be. If it is large, the servers write no traces, which would contain all
     *     of it
     * @param clients the option of {@code quorate serve} that takes the port for clients, such as --etcd
     */
    ServerCluster(int size, String protocol, Path folder, String classPath, long stateBytes, String clients)
            throws IOException {
        this.folder = folder;
        this.classPath = classPath;
        this.stateBytes = stateBytes;
        List<Integer> all = Ports.free(2 * size);
        List<Integer> ports = all.subList(0, size);
        endpoints = all.subList(size, 2 * size);
        addresses = addresses(ports);
        links = new LinkMesh(addresses);
        for (int i = 0; i < size; i++) {
            int from = i;
            // A server listens on its own port, and reaches the others through its links.
            List<Integer> seen = IntStream.range(0, size)
                    .mapToObj(to ->
                            to == from ? ports.get(to) : links.address(from, to).getPort())
                    .toList();
            List<String> more = new ArrayList<>(List.of("--name", NAME, "--advertise", NOWHERE));
            if (isTraced()) {
                String trace = folder.resolve(name(i) + ".ndjson").toString();
                more.addAll(List.of("--compact-every", COMPACT_EVERY, "--trace", trace));
            }
            more.addAll(List.of(clients, String.valueOf(endpoints.get(i))));
            List<String> jvm = new ArrayList<>(JVM);
            jvm.add("-Xmx" + (maxHeap() >> 20) + "m");
            servers.add(new ChildProcess(
                    "server " + name(i),
                    new LocalServer(i + 1, seen, data(i), protocol, more).command(jvm, classPath),
                    log(name(i))));
        }
    }

    private static List<InetSocketAddress> addresses(List<Integer> ports) {
        return ports.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    static String name(int server) {
        return String.valueOf(server + 1);
    }

    Path data(int server) {
        return folder.resolve(name(server));
    }

    /** The file for everything that a process prints. */
    Path log(String process) {
        return folder.resolve(process + ".log");
    }

    /** The memory that a server may use for its objects. */
    long maxHeap() {
        return BulkData.heap(stateBytes);
    }

    /** Whether the servers write traces for TLC. */
    boolean isTraced() {
        return stateBytes == 0;
    }

    long stateBytes() {
        return stateBytes;
    }

    String classPath() {
        return classPath;
    }

    int size() {
        return servers.size();
    }

    List<NodeId> nodes() {
        return IntStream.range(0, size()).mapToObj(i -> new NodeId(name(i))).toList();
    }

    /** Where operators connect to the servers. There is no link in between. */
    List<InetSocketAddress> addresses() {
        return addresses;
    }

    /** Where clients connect to the servers. */
    List<InetSocketAddress> endpoints() {
        return addresses(endpoints);
    }

    ChildProcess server(int index) {
        return servers.get(index);
    }

    /** Kills a server and deletes its data. It cannot start in between. */
    void emptyDisk(int index) throws IOException {
        ChildProcess server = servers.get(index);
        synchronized (server) {
            server.kill();
            Folders.delete(data(index));
        }
    }

    /**
     * Lets a server write its files only up to a size, until it is started again. For the server, this looks like a full
     * disk. Returns whether it runs, and this system can do so.
     */
    boolean limitFiles(int index, Optional<Long> bytes) {
        Optional<Long> pid = servers.get(index).pid();
        String limit = bytes.map(String::valueOf).orElse("unlimited");
        try {
            return pid.isPresent()
                    && new ProcessBuilder("prlimit", "--pid", String.valueOf(pid.get()), "--fsize=" + limit + ":")
                                    .redirectErrorStream(true)
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                    .start()
                                    .waitFor()
                            == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    LinkMesh links() {
        return links;
    }

    /** Ends all faults: repairs the links, and resumes or starts the servers. */
    void restore() {
        links.heal();
        IntStream.range(0, size()).forEach(i -> limitFiles(i, Optional.empty()));
        servers.forEach(ChildProcess::resume);
        servers.forEach(ChildProcess::start);
    }

    /** The servers that ended although nobody had asked them to, and how. */
    List<String> failures() {
        return servers.stream()
                .map(ChildProcess::failure)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Asks all servers to exit. Returns what went wrong. */
    List<String> finish() {
        List<String> problems = new ArrayList<>(failures());
        for (int i = 0; i < size(); i++) {
            if (!servers.get(i).finish(EXIT_SECONDS)) {
                problems.add("server " + name(i) + " did not exit with status 0 within " + EXIT_SECONDS
                        + " s after it was asked to; see " + log(name(i)));
            }
        }
        return problems;
    }

    @Override
    public void close() {
        ChildProcess.closeAll(servers);
        links.close();
    }
}
