package dev.quorate.conformance.server.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.conformance.server.bench.Workload.Place;
import dev.quorate.conformance.server.processes.LocalServer;
import dev.quorate.conformance.server.processes.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The systems of {@code quorate bench --peers}, as far as they need no libraries of others. */
class ContendersTest {
    @TempDir
    private Path folder;

    private List<Contender> others;

    @BeforeEach
    void pretendThatTheModulesAreBuilt() throws IOException {
        for (String module : List.of("zookeeper", "jraft", "etcd")) {
            Path target = Files.createDirectories(folder.resolve(module).resolve("target"));
            Files.writeString(target.resolve("classpath"), module + ".jar");
        }
        System.setProperty("quorate.home", Repository.ROOT.toString());
        others = Contenders.others(folder, "raft");
    }

    @AfterEach
    void forgetTheHome() {
        System.clearProperty("quorate.home");
    }

    private Contender named(String name) {
        return others.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSingleClientIsMeasuredAtAFollowerIfThatServesIt() {
        assertEquals(
                List.of(Place.LEADER, Place.FOLLOWER),
                new Workload(0, 1, 0).atEachPlace().map(Workload::at).toList());
        assertEquals(
                List.of(Place.ALL),
                new Workload(0, 2, 0).atEachPlace().map(Workload::at).toList());
        assertEquals(
                List.of(true, false, false),
                Stream.of("zookeeper", "jraft", "unreplicated (etcd protocol)")
                        .map(name -> named(name).servesAtFollowers())
                        .toList());
    }

    /** Only its name ties the class to this module, so the compiler would not notice a change. */
    @Test
    void aServerOfJraftIsAClassThatExistsAndIsToldItsPeers() throws IOException {
        LocalServer server = LocalServer.onFreePorts(1, folder).get(0);
        List<String> command = named("jraft").program().get().command(server, List.of(7101, 7102));
        int main = command.indexOf("-cp") + 2;
        Path sources = Repository.ROOT.resolve("conformance/server/peers/jraft/src/main/java");
        assertTrue(Files.exists(sources.resolve(command.get(main).replace('.', '/') + ".java")), command::toString);
        assertEquals(
                List.of("127.0.0.1:" + server.peerPort(), "127.0.0.1:7101,127.0.0.1:7102"),
                command.subList(main + 2, main + 4));
    }

    private Processes start(String name) throws IOException {
        Processes server = new Processes(named(name).program().get(), LocalServer.onFreePorts(1, folder));
        server.startAll();
        return server;
    }

    @Tag("full")
    @Test
    void theUnreplicatedServerServesClientsOfEtcd() throws IOException {
        try (Processes server = start("unreplicated (etcd protocol)")) {
            server.await(
                    "it listens",
                    () -> !ask(server, "GET /livez HTTP/1.0\r\n\r\n").isEmpty());
            try (Target client = new QuorateTarget.Opener().open(server.addresses(), 1)) {
                client.put(0, "key", "value").join();
                assertEquals(Optional.of("value"), client.get(0, "key").join());
            }
        }
    }

    @Tag("full")
    @Test
    void theUnreplicatedServerServesClientsOfZooKeeper() throws IOException {
        try (Processes server = start("unreplicated (zookeeper protocol)")) {
            server.await("it serves", () -> ask(server, "srvr").contains("Mode: standalone"));
        }
    }

    private static String ask(Processes server, String request) {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.server(0).clientPort())) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException notYet) {
            return "";
        }
    }
}
