package dev.quorate.server.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.quorate.server.Server;
import dev.quorate.server.backup.Site;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The usual alert for ZooKeeper compares {@code zk_synced_followers} with the size of the cluster. */
@Tag("long")
class MonitoringTest {
    @TempDir
    private Path folder;

    @Test
    void theLeaderCountsItsFollowers() throws IOException {
        try (Site site = new Site(folder, "site", "zab", 3).withTree().start()) {
            List<Server> all = List.of(site.server(1), site.server(2), site.server(3));
            awaitFollowers(all, 2);
            Server follower = all.stream()
                    .filter(one -> !one.status().leads())
                    .findFirst()
                    .orElseThrow();
            String page = mntr(follower);
            assertFalse(page.contains("\tfollower\n") && page.contains("zk_synced_followers"), page);
            follower.close();
            awaitFollowers(all.stream().filter(one -> one != follower).toList(), 1);
        }
    }

    private static void awaitFollowers(List<Server> servers, int count) {
        Await.until(
                "the leader has " + count + " followers",
                () -> servers.stream().anyMatch(one -> mntr(one).contains("zk_synced_followers\t" + count + "\n")));
    }

    private static String mntr(Server server) {
        InetSocketAddress address = server.zooKeeperAddress().orElseThrow();
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            socket.getOutputStream().write("mntr".getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
