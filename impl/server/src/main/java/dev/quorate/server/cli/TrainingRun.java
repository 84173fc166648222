package dev.quorate.server.cli;

import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.net.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs a server and its clients once. The script {@code quorate} lets the JVM archive the classes that this loads, so that
 * these commands start faster.
 */
final class TrainingRun {
    private TrainingRun() {}

    /** The argument is a data folder that does not exist yet. */
    public static void main(String[] arguments) throws IOException {
        String peers;
        String clients;
        try (ServerSocket one = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            peers = "127.0.0.1:" + one.getLocalPort();
            clients = String.valueOf(other.getLocalPort());
        }
        String[] serve = {"serve", "--id=1", "--cluster=1=" + peers, "--etcd=" + clients, "--data=" + arguments[0]};
        Thread server = new Thread(() -> ServerCommands.run(serve));
        server.start();
        try (AdminClient admin = AdminClient.open(List.of(), "quorate", Optional.empty(), Duration.ZERO)) {
            while (server.isAlive() && !admin.foundIfNew(Addresses.parse(peers))) {
                admin.pause(100);
            }
        }
        System.exit(ServerCommands.run("client", "--endpoints=127.0.0.1:" + clients, "put", "key", "value")
                | ServerCommands.run("client", "--endpoints=127.0.0.1:" + clients, "get", "key")
                | ServerCommands.run("admin", "status", "--cluster=" + peers));
    }
}
