package dev.quorate.conformance.server.processes;

import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.replica.ReplicaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs {@code quorate serve}, in a JVM that ends when its standard input does.
 *
 * @param name the name of the cluster
 * @param clients the option that takes the port for clients: {@code --etcd} or {@code --zookeeper}
 * @param jvm the options of a server's JVM
 * @param options further options of {@code quorate serve}
 */
public record QuorateProgram(
        String name,
        String protocol,
        String clients,
        String classPath,
        Function<LocalServer, List<String>> jvm,
        Function<LocalServer, List<String>> options)
        implements ServerProgram {

    /** The class that runs the server's commands. */
    public static final String MAIN = ServerCommands.class.getName();

    /** The garbage collector for servers, as in {@code impl/server/server.jvm}. */
    public static final List<String> COLLECTOR =
            List.of("-XX:+UseG1GC", "-XX:MaxGCPauseMillis=50", "-XX:G1HeapRegionSize=8m");

    private static final String DEFAULT_NAME = "quorate";

    /** Servers with the class path of this JVM, and no further options. */
    public static QuorateProgram of(String protocol, String clients) {
        return named(DEFAULT_NAME, protocol, clients, System.getProperty("java.class.path"));
    }

    /** Servers without further options. */
    public static QuorateProgram named(String name, String protocol, String clients, String classPath) {
        return new QuorateProgram(name, protocol, clients, classPath, server -> List.of(), server -> List.of());
    }

    /** Adds options of the JVM. */
    public QuorateProgram withJvm(Function<LocalServer, List<String>> more) {
        return new QuorateProgram(name, protocol, clients, classPath, both(jvm, more), options);
    }

    /** Adds options of {@code quorate serve}. */
    public QuorateProgram withOptions(Function<LocalServer, List<String>> more) {
        return new QuorateProgram(name, protocol, clients, classPath, jvm, both(options, more));
    }

    /** Lets the servers publish their metrics and pages. */
    public QuorateProgram withHttp() {
        return withOptions(server -> List.of("--http", String.valueOf(server.httpPort())));
    }

    private static Function<LocalServer, List<String>> both(
            Function<LocalServer, List<String>> first, Function<LocalServer, List<String>> second) {
        return server -> Stream.concat(first.apply(server).stream(), second.apply(server).stream())
                .toList();
    }

    @Override
    public List<String> command(LocalServer server, List<Integer> peerPorts) {
        String cluster = IntStream.range(0, peerPorts.size())
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + peerPorts.get(i))
                .collect(Collectors.joining(","));
        List<String> arguments = new ArrayList<>(List.of("serve", "--id", String.valueOf(server.id())));
        arguments.addAll(List.of("--cluster", cluster, "--data", server.data().toString(), "--protocol", protocol));
        arguments.addAll(name.equals(DEFAULT_NAME) ? List.of() : List.of("--name", name));
        arguments.addAll(options.apply(server));
        arguments.addAll(List.of(clients, String.valueOf(server.clientPort())));

        arguments.add("--until-input-ends");
        return ChildProcess.java(jvm.apply(server), classPath, MAIN, arguments);
    }

    @Override
    public boolean found(LocalServer server) {
        try (AdminClient client = AdminClient.open(List.of(), name, Optional.empty(), Duration.ZERO)) {
            return client.foundIfNew(server.peerAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The status of a server, if it answers within a second. */
    public Optional<ReplicaStatus> status(LocalServer server) {
        try (AdminClient client = AdminClient.open(List.of(), name, Optional.empty(), Duration.ZERO)) {
            return client.status(server.peerAddress())
                    .thenApply(answer -> Optional.of(answer.status()))
                    .exceptionally(why -> Optional.empty())
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Role role(LocalServer server) {
        return status(server)
                .filter(status -> status.leader().isPresent())
                .map(status -> status.leads() ? Role.LEADER : Role.FOLLOWER)
                .orElse(Role.UNKNOWN);
    }

    @Override
    public String describe(LocalServer server) {
        return status(server).map(ReplicaStatus::toString).orElse("does not answer");
    }
}
