package dev.quorate.conformance.server.processes;

import dev.quorate.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The ports and files of one server, in a cluster whose servers all listen on 127.0.0.1.
 *
 * @param id the server's number, from 1
 * @param folder the folder of the whole cluster
 * @param peerPort for the other servers, and for operators
 * @param httpPort for metrics, if the server publishes them
 */
public record LocalServer(int id, Path folder, int peerPort, int clientPort, int httpPort) {

    /** The servers of a cluster, on ports that are free. */
    public static List<LocalServer> onFreePorts(int size, Path folder) throws IOException {
        List<LocalServer> servers = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            List<Integer> ports = Ports.free(3);
            servers.add(new LocalServer(id, folder, ports.get(0), ports.get(1), ports.get(2)));
        }
        return servers;
    }

    /** The folder for this server's data. */
    public Path data() {
        return folder.resolve(String.valueOf(id));
    }

    /** A file of this server, beside its data. What it prints goes to the one with the extension {@code log}. */
    public Path file(String extension) {
        return folder.resolve(id + "." + extension);
    }

    /** Where the other servers and operators connect. */
    public InetSocketAddress peerAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), peerPort);
    }

    /** Where clients connect. */
    public InetSocketAddress endpoint() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), clientPort);
    }
}
