package dev.quorate.server.cli;

import static dev.quorate.server.cli.ServerCommands.say;
import static java.util.Objects.requireNonNull;

import dev.quorate.server.UsageException;
import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.net.Addresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a cluster on this machine. Each server is a process, so that one can be killed while the others continue. */
final class LocalCluster {
    /** The launcher as the user has called it, so that the commands in the output can be copied. */
    private static final String PROGRAM = System.getProperty("quorate.program", "quorate");

    private static final int MAX_SERVERS = 9;
    private static final int FIRST_SIGNAL = 128;
    private static final long LOOK_MILLIS = 100;
    private static final long TIMEOUT_SECONDS = 20;

    private final List<Integer> ids;
    private final Path data;
    private final String name;
    private final String protocol;
    private final boolean isZooKeeper;
    private final Ports first;
    private final Map<Integer, Process> running = new ConcurrentSkipListMap<>();
    private volatile boolean isStopping;

    /** The ports of one server. Those of the next server follow them. */
    record Ports(int peers, int clients, int http) {}

    LocalCluster(int size, Path data, String name, String protocol, boolean isZooKeeper, Ports first) {
        UsageException.checkRange("--local", size, 1, MAX_SERVERS);
        ids = IntStream.rangeClosed(1, size).boxed().toList();
        this.data = data;
        this.name = name;
        this.protocol = protocol;
        this.isZooKeeper = isZooKeeper;
        this.first = first;
    }

    private Ports ports(int id) {
        return new Ports(first.peers + id - 1, first.clients + id - 1, first.http + id - 1);
    }

    private String addresses(Function<Integer, String> each) {
        return ids.stream().map(each).collect(Collectors.joining(","));
    }

    private String peerAddress(int id) {
        return "127.0.0.1:" + ports(id).peers;
    }

    private String clientsOption() {
        return isZooKeeper ? "--zookeeper" : "--etcd";
    }

    private Path folder(int id) {
        return data.resolve(String.valueOf(id));
    }

    private Path log(int id) {
        return data.resolve(id + ".log");
    }

    /**
     * The file that says that a cluster of this size was founded here. Suppose that it was grown by hand, and the folders of
     * its first servers are emptied. Without this file, the same command would found a second cluster.
     */
    private Path mark(int size) {
        return data.resolve("cluster-of-" + size);
    }

    /**
     * Starts the servers and reports what happens to them, until all have ended or this process is stopped.
     *
     * @param jvm further options of each server's JVM
     * @param options further options of each server
     */
    int run(List<String> jvm, List<String> options) throws IOException {
        for (int id : ids) {
            checkFree("--port", ports(id).peers);
            checkFree("--http", ports(id).http);
            checkFree(clientsOption(), ports(id).clients);
        }
        String earlier = makeFolder() ? " (from an earlier run)" : "";
        say(
                "starting %d servers with %s; data in %s%s",
                ids.size(), protocol, data.toAbsolutePath().normalize(), earlier);
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        for (int id : ids) {
            start(id, jvm, arguments(id, options));
        }
        try (AdminClient client = AdminClient.open(List.of(), name, Optional.empty(), Duration.ZERO)) {
            return watch(client, options);
        }
    }

    private static void checkFree(String option, int port) {
        if (port > Addresses.MAX_PORT) {
            throw new UsageException(option + ": port " + port + " is too high, the last one is " + Addresses.MAX_PORT);
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new UsageException(
                    "port " + port + " is not available (" + e.getMessage()
                            + "): stop the process that uses it, or choose other ports with " + option,
                    e);
        }
    }

    /** Creates the folder for the data. Returns whether it has data already. */
    private boolean makeFolder() {
        try {
            Files.createDirectories(data);
            int found = highest(this::mark).orElse(highest(this::folder).orElse(0));
            if (found != 0 && found != ids.size()) {
                throw new UsageException("--data " + data + ": contains a cluster of " + found + ", not of "
                        + ids.size() + "; use another folder, or --local " + found);
            } else if (Files.exists(mark(found))
                    && ids.stream().map(this::folder).allMatch(LocalCluster::isEmpty)) {
                throw new UsageException("--data " + data + ": a cluster was founded here, and now all its data folders"
                        + " are empty. Bring them back. Or, for a new cluster, stop all servers that you have added,"
                        + " and use another folder");
            }
            return found > 0;
        } catch (FileAlreadyExistsException e) {
            throw new UsageException("--data " + data + ": this is a file, not a folder", e);
        } catch (IOException e) {
            throw new UsageException("--data " + data + ": cannot create this folder: " + e.getMessage(), e);
        }
    }

    /** The highest number whose file or folder exists. */
    private static OptionalInt highest(IntFunction<Path> path) {
        return IntStream.rangeClosed(1, MAX_SERVERS)
                .filter(number -> Files.exists(path.apply(number)))
                .max();
    }

    private static boolean isEmpty(Path folder) {
        String[] files = folder.toFile().list();
        return files == null ? Files.notExists(folder) : files.length == 0;
    }

    /** The arguments of {@code quorate} that run a server. */
    private List<String> arguments(int id, List<String> options) {
        List<String> arguments = new ArrayList<>(List.of("serve", "--id", String.valueOf(id)));
        arguments.addAll(List.of("--cluster", addresses(each -> each + "=" + peerAddress(each))));
        arguments.addAll(List.of("--data", folder(id).toString(), "--protocol", protocol));
        arguments.addAll(options);
        arguments.addAll(List.of("--http", String.valueOf(ports(id).http)));
        arguments.addAll(List.of(clientsOption(), String.valueOf(ports(id).clients)));
        return arguments;
    }

    private static String forShell(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:=,-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** The server gets the tuning of this JVM. It ends even if this process is killed. */
    private void start(int id, List<String> jvm, List<String> arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("(-X|--sun-misc-unsafe|-Dio\\.netty\\.|-Djdk\\.tls\\.).*"))
                .forEach(command::add);
        command.addAll(jvm);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ServerCommands.class.getName()));
        command.addAll(arguments);
        command.add("--until-input-ends");
        Process server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(id).toFile()))
                .start();
        running.put(id, server);
        say(
                "  server %d  pid %-7d %s  log in %s  http://127.0.0.1:%d/",
                id, server.pid(), peerAddress(id), log(id), ports(id).http);
    }

    /** Asks all servers to exit, and kills those that do not. */
    private void stop() {
        isStopping = true;
        List<Process> all = List.copyOf(running.values());
        all.forEach(Process::destroy);
        for (Process server : all) {
            server.onExit()
                    .completeOnTimeout(server, TIMEOUT_SECONDS / 2, TimeUnit.SECONDS)
                    .join();
            server.destroyForcibly().onExit().join();
        }
    }

    private Process process(int id) {
        return requireNonNull(running.get(id));
    }

    /** How a server has ended. Its last line says why, unless that belongs to a stack trace. */
    private String ending(int id) {
        String server = "server " + id + " (pid " + process(id).pid() + ")";
        int status = process(id).exitValue();
        if (status > FIRST_SIGNAL) {
            return server + " was killed by signal " + (status - FIRST_SIGNAL);
        }
        try (Stream<String> lines = Files.lines(log(id))) {
            return server + " exited with status " + status + ": "
                    + lines.filter(line -> !line.isBlank() && !line.startsWith("\t"))
                            .reduce("it printed nothing", (earlier, later) -> later);
        } catch (IOException | UncheckedIOException e) {
            return server + " exited with status " + status + "; cannot read " + log(id);
        }
    }

    /** A server that was restarted by hand may lead, too. */
    private Optional<Integer> leader(AdminClient client) {
        return ids.stream()
                .filter(id -> ServerLine.ask(client, Addresses.parse(peerAddress(id)))
                        .join()
                        .leads())
                .findFirst();
    }

    private void greet(int leader) {
        String clients = addresses(id -> "127.0.0.1:" + ports(id).clients);
        String kill = "  kill -9 " + process(leader).pid();
        say("server %d is the leader. In another terminal:", leader);
        if (isZooKeeper) {
            say("  zkCli.sh -server %s", clients);
            say(kill);
        } else {
            String endpoints = clients.equals(ClientOptions.LOCAL) ? "" : " --endpoints " + clients;
            say("  %s client%s put greeting hello", PROGRAM, endpoints);
            say(kill);
            say("  %s client%s get greeting", PROGRAM, endpoints);
        }
        String peers = addresses(this::peerAddress);
        say(
                "  %s admin status%s%s",
                PROGRAM,
                name.equals("quorate") ? "" : " --name " + forShell(List.of(name)),
                peers.equals(ClusterInputs.LOCAL) ? "" : " --cluster " + peers);
        // The page of a follower, because the leader will be killed.
        say("Watch the cluster at http://127.0.0.1:%d/", ports(leader == 1 ? ids.size() : 1).http);
        say("Ctrl-C stops all servers.");
    }

    /** Reports leaders and ended servers. If one ends before the first leader, the others are stopped. */
    private int watch(AdminClient client, List<String> options) throws IOException {
        long complain = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        boolean isFounded = Files.exists(mark(ids.size()));
        boolean hasBegun = false;
        boolean needsLeader = true;
        for (; !running.isEmpty(); client.pause(LOOK_MILLIS)) {
            Optional<Integer> ended = running.keySet().stream()
                    .filter(id -> !process(id).isAlive())
                    .findFirst();
            if (isStopping) {
                break;
            } else if (ended.isPresent() && !hasBegun) {
                System.err.println(ending(ended.get()));
                stop();
                return process(ended.get()).exitValue();
            } else if (ended.isPresent()) {
                say("%s. Restart it with:", ending(ended.get()));
                say("  %s %s", PROGRAM, forShell(arguments(ended.get(), options)));
                running.remove(ended.get());
                needsLeader = true;
            }
            Optional<Integer> leader = needsLeader ? leader(client) : Optional.empty();
            if (!isFounded && (leader.isPresent() || client.foundIfNew(Addresses.parse(peerAddress(1))))) {
                Files.writeString(mark(ids.size()), "`quorate serve --local` founds no other cluster here.\n");
                isFounded = true;
            }
            if (leader.isPresent()) {
                leader.ifPresent(hasBegun ? this::announce : this::greet);
                hasBegun = true;
                needsLeader = false;
            } else if (!hasBegun && System.nanoTime() > complain) {
                say(
                        "no leader after %d s; still waiting. If the machine is not overloaded, see the logs",
                        TIMEOUT_SECONDS);
                complain = Long.MAX_VALUE;
            }
        }
        say(isStopping ? "stopped" : "all servers have ended");
        return ServerCommands.FAILED;
    }

    private void announce(int leader) {
        String pid =
                running.containsKey(leader) ? " (pid " + running.get(leader).pid() + ")" : "";
        say("server %d is the leader now%s", leader, pid);
    }
}
