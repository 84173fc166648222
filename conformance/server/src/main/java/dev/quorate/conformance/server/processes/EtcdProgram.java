package dev.quorate.conformance.server.processes;

import static java.util.stream.Collectors.joining;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs etcd's own servers. */
public record EtcdProgram(Path executable) implements ServerProgram {

    /** The program {@code etcd} or {@code etcdctl}, if it is installed. */
    public static Optional<Path> installed(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    @Override
    public List<String> command(LocalServer server, List<Integer> peerPorts) {
        String all = IntStream.range(0, peerPorts.size())
                .mapToObj(i -> "server" + (i + 1) + "=" + url(peerPorts.get(i)))
                .collect(joining(","));
        return List.of(
                executable.toString(),
                "--name=server" + server.id(),
                "--data-dir=" + server.data(),
                "--listen-client-urls=" + url(server.clientPort()),
                "--advertise-client-urls=" + url(server.clientPort()),
                "--listen-peer-urls=" + url(server.peerPort()),
                "--initial-advertise-peer-urls=" + url(server.peerPort()),
                "--listen-metrics-urls=" + url(server.httpPort()),
                "--initial-cluster=" + all,
                "--initial-cluster-state=new",
                "--logger=zap",
                "--log-level=warn");
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public Role role(LocalServer server) {
        if (Metrics.sum(server, "etcd_server_has_leader") != 1) {
            return Role.UNKNOWN;
        }
        return Metrics.sum(server, "etcd_server_is_leader") == 1 ? Role.LEADER : Role.FOLLOWER;
    }
}
