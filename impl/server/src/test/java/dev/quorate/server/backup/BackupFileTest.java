package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.etcd.Request;
import dev.quorate.etcd.State;
import dev.quorate.etcd.StateMachine;
import dev.quorate.etcd.Submission;
import dev.quorate.server.cli.ServerCommands;
import dev.quorate.server.etcd.EtcdClient;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.service.Backup;
import dev.quorate.server.storage.DiskException;
import dev.quorate.testing.Await;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Old and damaged backups, and what the commands do with bad input. */
@Timeout(600)
@Tag("long")
class BackupFileTest {

    @TempDir
    private Path folder;

    /** A backup of a lock with a lease of one second, after a leader has taken over in this term. */
    private Path lock(long term) throws IOException {
        State state = StateMachine.initial().keep(1, term);
        for (Request request :
                List.of(new Request.Grant(7, 1), new Request.Put("lock", "mine", 7, false, false, false))) {
            state = StateMachine.apply(state, new Submission(0, 0, request)).state();
        }
        Path file = folder.resolve("backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            new Backup<>("old", new EtcdMachine(), state).write(out);
        }
        return file;
    }

    private List<String> names() {
        return Stream.of(folder.toFile().list()).sorted().toList();
    }

    @Test
    void aRestoredLeaseExpires() throws IOException {
        try (Site site = new Site(folder, "young", "raft", 1)) {
            assertTrue(site.restore(0, lock(2), "--bump-revision", 5).contains("1 key, 1 lease, revision 7"));
            try (EtcdClient client = site.start().client(1)) {
                Await.until(
                        "the lock is free",
                        Site.PATIENCE,
                        () -> EtcdClient.await(client.get("lock")).isEmpty());
                assertEquals(8, KeysRoundTripProperties.revision(client));
            }
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void onlyItsOwnerCanReadABackup() throws IOException {
        Path file = lock(1);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        Path offline = folder.resolve("offline");
        try (Site site = new Site(folder, "young", "raft", 1)) {
            site.restore(0, file);
            Site.run(0, "snapshot", "save", "--from", site.data(1), offline);
            site.start().save(file);
        }
        for (Path backup : List.of(file, offline)) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)));
        }
    }

    @Test
    void anyDamageIsNoticed() throws IOException {
        Path file = lock(1);
        byte[] good = Files.readAllBytes(file);
        for (int at = 0; at < good.length; at++) {
            byte[] changed = good.clone();
            changed[at] ^= (byte) (1 << (at % 8));
            for (byte[] bad : List.of(changed, Arrays.copyOf(good, at))) {
                Files.write(file, bad);
                assertThrows(DiskException.class, () -> BackupFile.read(file), "byte " + at);
            }
        }
        assertTrue(Site.run(1, "snapshot", "verify", file).contains("incomplete or corrupt"));
    }

    @Test
    void badInputGetsOneMessageAndLeavesNothing() throws IOException {
        Path file = lock(1);
        try (Site same = new Site(folder, "old", "raft", 1);
                Site site = new Site(folder, "young", "raft", 1)) {
            assertRefused("the name of the old cluster", same.restore(2, file));
            assertRefused("--bump-revision -1: expected 1 to", site.restore(2, file, "--bump-revision", -1));
            assertRefused("cannot read", site.restore(2, folder.resolve("none")));
            assertRefused("is not a data folder", Site.run(1, "snapshot", "verify", folder));
            assertRefused("it is not a file", site.admin(2, "snapshot", "save", folder));
            assertRefused("its folder does not exist", site.admin(2, "snapshot", "save", folder.resolve("a/b")));
            assertRefused("no answer", site.admin(3, "snapshot", "save", file, "--timeout", "1s"));
            assertEquals(List.of("backup"), names());
            Path notes = Files.writeString(folder.resolve("notes"), "not to be lost");
            assertRefused("is not a backup", site.admin(2, "snapshot", "save", notes));
            assertRefused("is not a backup", Site.run(2, "snapshot", "save", "--from", file, notes));
            assertEquals("not to be lost", Files.readString(notes));
            site.restore(0, file);
            assertRefused("exists already", site.restore(2, file));
            for (String name : List.of("lock", "snapshots/received")) {
                Path inside = site.data(1).resolve(name);
                assertRefused("in the data folder of a server", site.admin(2, "snapshot", "save", inside));
            }
            assertRefused("it is not a file", Site.run(2, "snapshot", "save", "--from", site.data(1), folder));
        }
        try (DataOutputStream out = new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
            out.writeInt(Backup.MAGIC);
            out.writeInt(6);
        }
        assertRefused("has format 6, but this release reads formats up to 5", Site.run(2, "snapshot", "verify", file));
    }

    /** A watch from the backup's own revision would neither get the events of it, nor hear that they are gone. */
    @Test
    void theRevisionMustRise() throws IOException {
        try (Site site = new Site(folder, "young", "raft", 1)) {
            assertRefused("--bump-revision 0: expected 1 to", site.restore(2, lock(1), "--bump-revision", 0));
        }
    }

    @Test
    void aBackupKnowsItsTimeWhateverItsFileSays() throws IOException {
        Instant before = Instant.now().minusSeconds(1);
        Path file = Files.setLastModifiedTime(lock(1), FileTime.fromMillis(0));
        assertTrue(BackupFile.writtenAt(file).orElseThrow().isAfter(before));
    }

    @Test
    void aClockThatIsBehindTheSourceChoosesNoRevision() throws IOException {
        try (Site first = new Site(folder, "first", "raft", 1);
                Site second = new Site(folder, "second", "raft", 1)) {
            first.restore(0, lock(1));
            Files.setLastModifiedTime(
                    first.data(1).resolve("members"),
                    FileTime.from(Instant.now().plusSeconds(3600)));
            assertTrue(second.restore(2, first.data(1)).contains("set the clock"));
            assertTrue(Site.run(2, "snapshot", "save", "--from", first.data(1), folder.resolve("late"))
                    .contains("set the clock"));
            second.restore(0, first.data(1), "--bump-revision", 5);
        }
    }

    /** A backup is read twice, so a pipe would hang, or seem to be corrupt. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aSourceThatIsNoFileIsRefused() {
        assertRefused("it is neither a file nor a folder", Site.run(2, "snapshot", "verify", "/dev/null"));
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void linksAreFollowed() throws IOException {
        Path file = lock(1);
        Path far = Files.createFile(folder.resolve("far"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), far);
        Site.run(0, "snapshot", "save", "--from", file, link);
        assertTrue(Site.run(0, "snapshot", "verify", far).contains("1 key"));

        Path disk = Files.createDirectory(folder.resolve("disk"));
        Files.createSymbolicLink(folder.resolve("young"), disk);
        try (Site site = new Site(folder, "young", "raft", 1)) {
            site.restore(0, file);
        }
        Path data = disk.resolve("1");
        Path inside = Files.createSymbolicLink(folder.resolve("inside"), data.resolve("members"));
        assertRefused("which must not change", Site.run(2, "snapshot", "save", "--from", data, inside));
        assertRefused("name a new file", Site.run(2, "snapshot", "save", "--from", data, link));
        Files.delete(far);
        assertRefused("it is not a file", Site.run(2, "snapshot", "save", "--from", file, link));
    }

    @Test
    void aFileThatAppearsDuringTheSaveIsSpared() throws IOException {
        Path late = folder.resolve("late");
        try (Site site = new Site(folder, "slow", "raft", 1)) {
            CompletableFuture<String> save =
                    CompletableFuture.supplyAsync(() -> site.admin(2, "snapshot", "save", late, "--timeout", "120s"));
            Await.until("it has begun", Site.PATIENCE, () -> !names().isEmpty());
            Files.writeString(late, "not to be lost");
            site.start();
            assertTrue(save.join().contains("is not a backup"), save::join);
        }
        assertEquals("not to be lost", Files.readString(late));
    }

    private static void assertRefused(String expected, String output) {
        // Servers in this JVM log to the same stream, even those of earlier tests. Their lines name their thread.
        String own = "[" + Thread.currentThread().getName() + "]";
        long lines = output.lines()
                .filter(line -> !line.startsWith("[") || line.startsWith(own))
                .count();
        assertTrue(output.contains(expected) && lines == 1, output);
    }

    @Test
    void anInterruptedCommandLeavesNothing() throws IOException, InterruptedException {
        Process save = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ServerCommands.class.getName(),
                        "admin",
                        "snapshot",
                        "save",
                        folder.resolve("backup").toString(),
                        "--cluster",
                        "127.0.0.1:9",
                        "--timeout",
                        "600s")
                .redirectErrorStream(true)
                .start();
        try {
            Await.until("it has begun", Site.PATIENCE, () -> !names().isEmpty());
            assertTrue(save.toHandle().destroy());
            assertEquals("", new String(save.getInputStream().readAllBytes(), UTF_8));
            assertEquals(143, save.waitFor());
            assertEquals(List.of(), names());
        } finally {
            save.destroyForcibly();
        }
    }
}
