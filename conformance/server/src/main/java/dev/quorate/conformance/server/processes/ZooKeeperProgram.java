package dev.quorate.conformance.server.processes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.quorate.testing.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs ZooKeeper's own servers, for one cluster. */
public final class ZooKeeperProgram implements ServerProgram {

    private static final int TIMEOUT_MILLIS = 5_000;

    private final List<String> jvm;
    private final String classPath;
    private final String mainClass;
    private final List<Integer> electionPorts = new ArrayList<>();

    /**
     * Prepares the servers.
     *
     * @param mainClass takes a configuration file, as ZooKeeper's {@code QuorumPeerMain} does. It finds the port for
     *     metrics in the system property {@code metrics.port}
     */
    public ZooKeeperProgram(List<String> jvm, String classPath, String mainClass) {
        this.jvm = jvm;
        this.classPath = classPath;
        this.mainClass = mainClass;
    }

    @Override
    public List<String> command(LocalServer server, List<Integer> peerPorts) throws IOException {
        if (electionPorts.isEmpty()) {
            electionPorts.addAll(Ports.free(peerPorts.size()));
        }
        Files.writeString(Files.createDirectories(server.data()).resolve("myid"), String.valueOf(server.id()));
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + server.data(),
                "clientPort=" + server.clientPort(),
                "clientPortAddress=127.0.0.1",
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "forceSync=yes",
                "maxClientCnxns=0",
                "standaloneEnabled=false",
                "admin.enableServer=false"));
        for (int i = 0; i < peerPorts.size(); i++) {
            lines.add("server." + (i + 1) + "=127.0.0.1:" + peerPorts.get(i) + ":" + electionPorts.get(i));
        }
        Path configuration = Files.write(server.file("cfg"), lines);
        List<String> options = new ArrayList<>(jvm);
        options.add("-Dmetrics.port=" + server.httpPort());
        return ChildProcess.java(options, classPath, mainClass, List.of(configuration.toString()));
    }

    @Override
    public Role role(LocalServer server) {
        return role(server.endpoint());
    }

    /** Asks a server with the command {@code srvr}. It has a role only while it serves clients. */
    public static Role role(InetSocketAddress endpoint) {
        try (Socket socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (!answer.contains("Mode: ")) {
                return Role.UNKNOWN;
            }
            return answer.contains("Mode: follower") ? Role.FOLLOWER : Role.LEADER;
        } catch (IOException e) {
            return Role.UNKNOWN;
        }
    }
}
