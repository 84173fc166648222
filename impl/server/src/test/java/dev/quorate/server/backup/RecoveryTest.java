package dev.quorate.server.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.etcd.Request.Put;
import dev.quorate.etcd.Submission;
import dev.quorate.paxos.multi.complete.Node;
import dev.quorate.paxos.multi.complete.Proposal;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.protocols.MultiPaxosCodec;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Storage;
import dev.quorate.server.wire.Encoder;
import dev.quorate.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One data folder is enough to get the data back. */
@Timeout(600)
class RecoveryTest {

    private static final String ADVICE = "see \"Recover from one data folder\" in docs/operations.md";
    private static final int KEYS = 100;

    @TempDir
    private Path folder;

    /** Returns when this server has all keys. */
    private static void fill(Site site, int server) throws IOException {
        try (EtcdClient client = site.client(server)) {
            for (int i = 0; i < KEYS; i++) {
                EtcdClient.await(client.put("k" + i, "v" + i));
            }
        }
    }

    private static void checkKeys(Site site, int server) throws IOException {
        try (EtcdClient client = site.client(server)) {
            assertEquals(KEYS, KeysRoundTripProperties.read(client, "k").size());
            assertEquals(Optional.of("v99"), EtcdClient.await(client.get("k99")));
        }
    }

    private static Map<Path, String> contents(Path data) throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                int hash = Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file));
                all.put(file, hash + " " + Files.getLastModifiedTime(file));
            }
        }
        return all;
    }

    private static void assertSays(String expected, String output) {
        assertTrue(output.contains(expected), output);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void aStoppedFolderBecomesAClusterAndStaysAsItIs(String protocol) throws IOException {
        try (Site old = new Site(folder, "old", protocol, 1).start();
                Site young = new Site(folder, "young", protocol, 1)) {
            fill(old, 1);
            assertSays("is in use", young.restore(1, old.data(1)));
            old.stop(1);
            Files.writeString(old.data(1).resolve("snapshots/written"), "what a killed server leaves");
            Map<Path, String> before = contents(old.data(1));
            assertSays(
                    "which must not change",
                    Site.run(
                            2,
                            "snapshot",
                            "save",
                            "--from",
                            old.data(1),
                            old.data(1).resolve("f")));
            assertSays("100 keys", Site.run(0, "snapshot", "save", "--from", old.data(1), folder.resolve("backup")));
            assertSays("may be lost: writes that the other servers acknowledged", young.restore(0, old.data(1)));
            assertEquals(before, contents(old.data(1)));
            checkKeys(young.start(), 1);
            young.stop(1);
            checkKeys(young.start(), 1);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "zab"})
    void theDataSurviveTheLossOfAMajority(String protocol) throws Exception {
        try (Site old = new Site(folder, "old", protocol, 3).start();
                Site young = new Site(folder, "young", protocol, 3).atTheAddressesOf(old)) {
            fill(old, 3);
            loseTwoDisks(old);
            assertSays(ADVICE, old.admin(3, "replace", "1", "--timeout", "2s"));
            assertSays(ADVICE, old.admin(3, "list", "--timeout", "1s"));
            assertSays(ADVICE, old.admin(3, "snapshot", "save", folder.resolve("none"), "--timeout", "1s"));
            if (Site.hasEtcdctl()) {
                assertSays("Recover from one data folder", old.saveByEtcdctl(1, 3, folder.resolve("none")));
            }
            assertFalse(Files.exists(folder.resolve("none")));
            List.of(1, 2, 3).forEach(old::stop);
            assertSays("has no data", young.restore(1, old.data(1)));
            young.restore(0, old.data(3));

            // The survivor comes back at the address of a new server.
            old.start(3);
            young.start(1);
            young.start(2);
            young.awaitLeader();
            checkKeys(young, 1);
            assertEquals(List.of(), old.server(3).connected());
            assertEquals(List.of(new NodeId("2")), young.server(1).connected());
            old.stop(3);

            // The restored state also reaches a server that loses its disk.
            Site.delete(young.data(3));
            young.start(3);
            Await.until(
                    "it is refused",
                    Site.PATIENCE,
                    () -> young.server(3).trouble().contains("other data"));
            young.admin(0, "replace", "3");
            checkKeys(young, 3);
        }
    }

    private static void loseTwoDisks(Site site) throws IOException {
        List.of(1, 2, 3).forEach(site::stop);
        Site.delete(site.data(1));
        Site.delete(site.data(2));
        List.of(3, 1, 2).forEach(site::start);
        for (int emptied : List.of(1, 2)) {
            Await.until(
                    "it gives advice",
                    Site.PATIENCE,
                    () -> site.server(emptied).trouble().contains(ADVICE));
        }
    }

    /** Server 1 could be replaced, but that cannot end while server 2 is away. */
    @Tag("long")
    @Test
    void aReplacementEndsInTime() throws IOException {
        try (Site site = new Site(folder, "old", "multi-paxos", 3).start()) {
            fill(site, 3);
            List.of(1, 2).forEach(site::stop);
            Site.delete(site.data(1));
            site.start(1);
            Await.until(
                    "it is refused",
                    Site.PATIENCE,
                    () -> site.server(1).trouble().contains("other data"));
            assertSays(ADVICE, site.admin(3, "replace", "1", "--timeout", "1s"));
        }
    }

    @Test
    void theEntriesAfterAHoleAreDropped() {
        Path data = folder.resolve("data");
        try (Storage storage =
                Storage.open(new FileDisk(), data, new FolderIdentity("old", "1", "multi-paxos with etcd's keys"))) {
            Node node = Node.INITIAL.withBallot(1).withLog(List.of(put("a"), put("b"), Proposal.HOLE, put("c")));
            Encoder record = new Encoder();
            new MultiPaxosCodec().checkpoint(node).forEach(write -> write.accept(record));
            storage.append(record.view());
            storage.sync();
        }
        String output = Site.run(0, "snapshot", "verify", data);
        assertSays("kept: entries 1 to 2, which are not known to be committed", output);
        assertSays("dropped: entries 3 to 4", output);
        assertSays("2 keys", output);
    }

    private static Proposal put(String key) {
        Command command = EtcdMachine.COMMANDS.write(new Submission(0, 0, Put.of(key, "v")));
        return new Proposal(1, Optional.of(command));
    }
}
