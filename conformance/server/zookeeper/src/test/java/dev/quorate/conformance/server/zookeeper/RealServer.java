package dev.quorate.conformance.server.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** ZooKeeper's own server, in this process. */
record RealServer(ServerCnxnFactory factory) implements AutoCloseable {
    /** The default of both systems. */
    private static final Duration TICK = Duration.ofSeconds(2);

    private static final int MAX_CONNECTIONS = 100;

    static {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        System.setProperty("zookeeper.admin.enableServer", "false");
    }

    static RealServer start(Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        ZooKeeperServer server = new ZooKeeperServer(folder.toFile(), folder.toFile(), (int) TICK.toMillis());
        ServerCnxnFactory factory = ServerCnxnFactory.createFactory(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), MAX_CONNECTIONS);
        factory.startup(server);
        return new RealServer(factory);
    }

    String address() {
        return "127.0.0.1:" + factory.getLocalPort();
    }

    @Override
    public void close() {
        factory.shutdown();
    }
}
