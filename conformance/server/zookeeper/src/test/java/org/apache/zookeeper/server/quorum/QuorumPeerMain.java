package org.apache.zookeeper.server.quorum;

import dev.quorate.server.admin.AdminClient;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.net.Addresses;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * Runs {@code quorate serve} with a configuration file of ZooKeeper. Kazoo's tests start a class of this name, so they need
 * no change.
 */
public final class QuorumPeerMain {
    private static final String SERVER = "server.";

    private QuorumPeerMain() {}

    public static void main(String[] args) throws IOException {
        Properties file = new Properties();
        try (Reader in = Files.newBufferedReader(Path.of(args[0]))) {
            file.load(in);
        }
        Path data = Path.of(file.getProperty("dataDir"));
        // Such as server.1=localhost:2888:3888:participant
        String cluster = file.stringPropertyNames().stream()
                .filter(name -> name.startsWith(SERVER))
                .map(name -> name.substring(SERVER.length()) + "=127.0.0.1:"
                        + file.getProperty(name).split(":", -1)[1])
                .collect(Collectors.joining(","));
        String id = Files.readString(data.resolve("myid")).strip();
        String[] serve = {
            "serve",
            "--id",
            id,
            "--cluster",
            cluster,
            "--data",
            data.resolve("quorate").toString(),
            "--protocol",
            "zab",
            "--zookeeper",
            file.getProperty("clientPort"),
            "--zookeeper-superuser",
            System.getProperty("zookeeper.DigestAuthenticationProvider.superDigest")
        };
        Thread server = new Thread(() -> ServerCommands.main(serve));
        server.start();
        String own = "127.0.0.1:" + file.getProperty(SERVER + id).split(":", -1)[1];
        try (AdminClient admin = AdminClient.open(List.of(), "quorate", Optional.empty(), Duration.ZERO)) {
            while (server.isAlive() && !admin.foundIfNew(Addresses.parse(own))) {
                admin.pause(100);
            }
        }
    }
}
