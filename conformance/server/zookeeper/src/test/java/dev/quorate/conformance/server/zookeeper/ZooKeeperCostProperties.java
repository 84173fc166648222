package dev.quorate.conformance.server.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Sends expensive requests to a server with a small heap. It may refuse them, but must go on serving, and start again from its
 * log.
 */
class ZooKeeperCostProperties {
    private static final int TIMEOUT_MILLIS = 40_000;
    private static final int REQUEST_BYTES = 1_000_000;

    /** What a request does many times. */
    enum Part {
        READ_LARGE,
        LIST_WIDE,
        WRITE,
        CREATE,
        CREATE_EPHEMERAL,
        /** The znode has the longest access control list that the server accepts. */
        CHECK_GUARDED,
        /** Each entry of the list stands for a hundred passwords. */
        CREATE_FOR_AUTH
    }

    /** Each client sends all its requests at once, behind a write. */
    record Attack(Part part, int parts, int requests, int clients) {}

    @Tag("full")
    @Example
    void eachKindOfCostIsBounded() throws Exception {
        aServerSurvives(List.of(
                new Attack(Part.READ_LARGE, 15_000, 1, 1),
                new Attack(Part.LIST_WIDE, 15_000, 1, 1),
                new Attack(Part.CHECK_GUARDED, 15_000, 4, 1),
                new Attack(Part.CREATE, 15_000, 4, 25)));
    }

    @Tag("full")
    @Example
    void listsThatGrowAreBounded() throws Exception {
        aServerSurvives(
                List.of(new Attack(Part.CREATE_FOR_AUTH, 1, 900, 1), new Attack(Part.CREATE_FOR_AUTH, 256, 900, 1)));
    }

    @Tag("soak")
    @Property(tries = 3, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aServerSurvives(@ForAll("attacks") List<Attack> attacks) throws Exception {
        Path folder = Files.createTempDirectory("cost");
        QuorateProgram program = QuorateProgram.of("zab", "--zookeeper")
                .withJvm(server -> QuorateProgram.COLLECTOR)
                .withJvm(server -> List.of("-Xmx320m", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));
        try (Processes servers = Processes.start(program, 1, folder)) {
            ZooKeeper first = connect(servers);
            first.create("/large", new byte[REQUEST_BYTES], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            first.create("/wide", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            first.multi(request(Part.CREATE, 15_000));
            createGuarded(first);
            first.close();
            for (Attack attack : attacks) {
                send(attack, servers);
                assertServes(servers, attack.toString());
            }
            servers.killAll();
            servers.startAll();
            servers.awaitService();
            assertServes(servers, "after a restart");
        } finally {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private static void createGuarded(ZooKeeper client) throws Exception {
        for (int entries = 1 << 15; client.exists("/guarded", false) == null; entries /= 2) {
            List<ACL> list = new ArrayList<>();
            IntStream.range(0, entries)
                    .forEach(i -> list.add(new ACL(Perms.ALL, new Id("ip", "10.0." + i / 256 + "." + i % 256))));
            list.addAll(Ids.OPEN_ACL_UNSAFE);
            client.create(
                    "/guarded", new byte[0], list, CreateMode.PERSISTENT, (status, path, context, name) -> {}, null);
        }
    }

    /** A list that grows when it is resolved. The more parts a multi has, the shorter it must be. */
    private static List<ACL> forAuth(int parts) {
        return IntStream.rangeClosed(1, Math.max(1, 256 / parts))
                .mapToObj(i -> new ACL(i, Ids.AUTH_IDS))
                .toList();
    }

    private static void assertServes(Processes servers, String when) throws Exception {
        assertEquals(List.of(), servers.failures(), when);
        // The JVM does not exit if only its memory for sockets runs out.
        assertFalse(String.join("\n", servers.process(0).printed()).contains("MemoryError"), when);
        ZooKeeper client = connect(servers);
        assertNotNull(client.exists("/large", false), when);
        client.close();
    }

    private static ZooKeeper connect(Processes servers) throws Exception {
        CompletableFuture<Boolean> connected = new CompletableFuture<>();
        ZooKeeper client = new ZooKeeper(servers.addresses().get(0), TIMEOUT_MILLIS, event -> connected.complete(true));
        connected.get(2, TimeUnit.MINUTES);
        return client;
    }

    private static void send(Attack attack, Processes servers) throws Exception {
        List<ZooKeeper> clients = new ArrayList<>();
        while (clients.size() < attack.clients()) {
            clients.add(connect(servers));
        }
        List<Op> request = request(attack.part(), attack.parts());
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (ZooKeeper client : clients) {
            for (int i = 0; attack.part() == Part.CREATE_FOR_AUTH && i < 100; i++) {
                client.addAuthInfo("digest", (i + ":secret").getBytes(StandardCharsets.UTF_8));
            }
            client.delete("/none", -1, (status, path, context) -> {}, null);
            for (int i = 0; i < attack.requests(); i++) {
                CompletableFuture<Integer> answer = new CompletableFuture<>();
                client.multi(request, (status, path, context, results) -> answer.complete(status), null);
                answers.add(answer);
            }
        }
        for (CompletableFuture<Integer> answer : answers) {
            answer.get(5, TimeUnit.MINUTES);
        }
        for (ZooKeeper client : clients) {
            client.close();
        }
    }

    private static List<Op> request(Part part, int parts) {
        byte[] data = new byte[Math.max(0, REQUEST_BYTES / parts - 100)];
        return Collections.nCopies(
                parts,
                switch (part) {
                    case READ_LARGE -> Op.getData("/large");
                    case LIST_WIDE -> Op.getChildren("/wide");
                    case CHECK_GUARDED -> Op.check("/guarded", -1);
                    case CREATE_FOR_AUTH ->
                        Op.create("/wide/a", null, forAuth(parts), CreateMode.PERSISTENT_SEQUENTIAL);
                    case WRITE -> Op.setData("/wide", data, -1);
                    case CREATE -> Op.create("/wide/n", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                    case CREATE_EPHEMERAL ->
                        Op.create("/wide/e", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                });
    }

    @Provide
    Arbitrary<List<Attack>> attacks() {
        return Combinators.combine(
                        Arbitraries.of(Part.class),
                        Arbitraries.of(1, 30, 15_000),
                        Arbitraries.of(1, 4),
                        Arbitraries.of(1, 1, 25))
                .as(Attack::new)
                .list()
                .ofSize(6);
    }
}
