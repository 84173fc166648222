package dev.quorate.server.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A storage on this machine's disk. Power failures are tested in conformance/server, with a simulated disk. */
class StorageTest {
    static final FolderIdentity IDENTITY = new FolderIdentity("cluster", "n1", "raft");

    private static final Options SMALL = new Options(1000, 400, 5000, Options.DEFAULT.random());

    @TempDir
    private Path temporary;

    private Path folder() {
        return temporary.resolve("some").resolve("data");
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Contents.

    @Test
    void syncedRecordsAreFoundWhenTheFolderIsOpenedAgain() {
        try (Storage storage = open()) {
            assertEquals(List.of(), found(storage));
            sync(storage, "a", "", "c");
            sync(storage, "d");
            storage.append(bytes("dropped"));
            assertEquals(5, storage.position());
            assertEquals(4, storage.synced());
        }
        try (Storage storage = open()) {
            assertEquals(List.of("a", "", "c", "d"), found(storage));
            assertEquals(List.of("a", "", "c", "d"), found(storage), "asked again");
            assertEquals(4, storage.position());
            assertEquals(new Recovered(0, 4, 1, 0), storage.recovered());
        }
    }

    @Test
    void aLogContinuesAcrossSegmentsAndRestarts() throws IOException {
        List<String> all = new ArrayList<>();
        for (int life = 0; life < 10; life++) {
            try (Storage storage = open()) {
                assertEquals(all, found(storage));
                for (int i = 0; i < 20; i++) {
                    String record = life + "." + i + "x".repeat(i * 7);
                    sync(storage, record);
                    all.add(record);
                }
            }
        }
        assertTrue(names().stream().filter(name -> name.startsWith("log-")).count() > 10, names()::toString);
    }

    /** After a mere lack of space, it would write on in the old segment, where no restart looks. */
    @Test
    void aNewSegmentThatCannotBeOpenedIsAFailureOfTheDisk() {
        RecordingDisk disk = new RecordingDisk();
        try (Storage storage = Storage.open(disk, folder(), IDENTITY, SMALL)) {
            sync(storage, "a");
            disk.failing.add("open " + FileNames.segment(2));
            assertThrows(DiskException.class, storage::roll);
        }
    }

    @Test
    void aCheckpointReplacesTheRecordsBeforeIt() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a", "b");
            long position = storage.roll();
            assertEquals(2, position);
            sync(storage, "c");
            storage.saveCheckpoint(position, records("ab", "AB"));
            sync(storage, "d");
        }
        assertEquals(List.of("checkpoint-0000000000000000002", "identity", "lock", "log-0000000000000000003"), names());
        try (Storage storage = open()) {
            assertEquals(List.of("ab", "AB", "c", "d"), found(storage));
            assertEquals(4, storage.position());
            storage.saveCheckpoint(storage.roll(), records("a b c d"));
            storage.saveCheckpoint(storage.roll(), records("abcd"));
        }
        assertEquals(List.of("checkpoint-0000000000000000004", "identity", "lock", "log-0000000000000000005"), names());
        try (Storage storage = open()) {
            assertEquals(List.of("abcd"), found(storage));
            assertEquals(4, storage.roll(), "an empty segment is not ended");
        }
    }

    /** A process may end after it has saved a checkpoint, and before it has deleted what the checkpoint replaces. */
    @Test
    void replacedRecordsAreDeletedWhenTheFolderIsOpenedAgain() throws IOException {
        Path log = folder().resolve("log-0000000000000000001");
        byte[] replaced;
        try (Storage storage = open()) {
            sync(storage, "a");
            replaced = Files.readAllBytes(log);
            storage.saveCheckpoint(storage.roll(), records("A"));
        }
        Files.write(log, replaced);
        open().close();
        assertEquals(List.of("checkpoint-0000000000000000001", "identity", "lock", "log-0000000000000000002"), names());
    }

    @Test
    void aFolderKeepsItsNumberAndTheMembersOfTheCluster() {
        long number;
        try (Storage storage = open()) {
            assertEquals(Optional.empty(), storage.members());
            storage.saveMembers("n1 n2".getBytes(UTF_8));
            number = storage.identity();
        }
        try (Storage storage = open()) {
            assertEquals("n1 n2", new String(storage.members().orElseThrow(), UTF_8));
            assertEquals(number, storage.identity());
            assertNotEquals(0, number);
        }
    }

    @Test
    void aCheckpointCanBeSavedWhileRecordsAreAppended() {
        List<String> since = new ArrayList<>();
        try (Storage storage = open()) {
            sync(storage, "a");
            for (int round = 0; round < 5; round++) {
                long position = storage.roll();
                since.clear();
                String state = "x".repeat(1 << 20);
                CompletableFuture<Void> saved =
                        CompletableFuture.runAsync(() -> storage.saveCheckpoint(position, records(state, state)));
                for (int i = 0; i < 50; i++) {
                    since.add("record " + i + " of round " + round);
                    sync(storage, since.get(i));
                }
                saved.join();
            }
        }
        try (Storage storage = open()) {
            List<String> found = found(storage);
            assertEquals(List.of("x".repeat(1 << 20), "x".repeat(1 << 20)), found.subList(0, 2));
            assertEquals(since, found.subList(2, found.size()));
            assertEquals(251, storage.position());
        }
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Cost.

    @Test
    void aBatchCostsOneWriteAndOneFsync() {
        RecordingDisk disk = new RecordingDisk();
        try (Storage storage = Storage.open(disk, folder(), IDENTITY)) {
            sync(storage, "the first record fills the segment with zeros");
            disk.done.clear();
            long before = storage.fsyncs();
            for (int i = 0; i < 64; i++) {
                storage.append(bytes("x".repeat(200)));
            }
            assertEquals(64 * 232, storage.pendingBytes());
            storage.sync();
            storage.sync();
            assertEquals(List.of("write log-0000000000000000001", "force log-0000000000000000001"), disk.done);
            assertEquals(1, storage.fsyncs() - before);
        }
    }

    @Test
    void aSegmentIsDurableBeforeItContainsARecord() {
        RecordingDisk disk = new RecordingDisk();
        try (Storage storage = Storage.open(disk, folder(), IDENTITY)) {
            sync(storage, "a");
            disk.done.clear();
            storage.roll();
            sync(storage, "b");
        }
        assertEquals(
                List.of(
                        "write log-0000000000000000002.tmp",
                        "force log-0000000000000000002.tmp",
                        "rename to log-0000000000000000002",
                        "force folder"),
                disk.done.subList(0, 4));
        assertEquals("force log-0000000000000000002", disk.done.getLast());
    }

    @Test
    void aBatchKeepsItsBufferUnlessItIsVeryLarge() {
        Batch batch = new Batch(new Checksum(0), 0, 64 << 20);
        for (int megabytes : List.of(1, 9)) {
            batch.add(ByteBuffer.allocate(megabytes << 20), 1, 0);
            batch.clear();
            assertEquals(megabytes == 1, batch.written().capacity() > 1 << 20);
            batch.clear();
        }
    }

    @Test
    void nothingIsAllocatedForARecord() {
        try (Storage storage = open(Options.DEFAULT)) {
            ByteBuffer record = bytes("x".repeat(100));
            appendAndSync(storage, record, 20);
            long before = allocated();
            appendAndSync(storage, record, 100);
            long perRecord = (allocated() - before) / (100 * 100);
            assertTrue(perRecord < 4, "a record costs " + perRecord + " bytes of heap");
        }
    }

    private static void appendAndSync(Storage storage, ByteBuffer record, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            for (int i = 0; i < 100; i++) {
                storage.append(record.rewind());
            }
            storage.sync();
        }
    }

    private static long allocated() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Errors.

    @Test
    void aFolderOfAnotherNodeClusterOrProtocolIsRefused() {
        open().close();
        for (FolderIdentity other : List.of(
                new FolderIdentity("cluster", "n2", "raft"),
                new FolderIdentity("other", "n1", "raft"),
                new FolderIdentity("cluster", "n1", "zab"))) {
            String message = refused(other);
            assertTrue(
                    message.contains("belongs to node n1 of cluster cluster (raft), but this is node " + other.node()
                            + " of cluster " + other.cluster() + " (" + other.protocol() + ")"),
                    message);
        }
    }

    @Test
    void aNameMustFitIntoOneLineOfTheIdentity() {
        Storage.open(new FileDisk(), folder(), new FolderIdentity("c".repeat(200), "n1", "raft"))
                .close();
        assertThrows(IllegalArgumentException.class, () -> new FolderIdentity("c".repeat(201), "n1", "raft"));
        assertThrows(IllegalArgumentException.class, () -> new FolderIdentity("cluster", "n1\nnode n2", "raft"));
        assertThrows(IllegalArgumentException.class, () -> new FolderIdentity("cluster", "n1", ""));
    }

    @Test
    void theLongestRecordFitsIntoABatch() {
        assertEquals(1, new Options(1, 1, 1, () -> 0).recordBytes());
        assertEquals((1L << 30) + RecordHeader.BYTES, new Options(1, 1, 1 << 30, () -> 0).batchBytes());
        assertThrows(IllegalArgumentException.class, () -> new Options(1, 1, (1 << 30) + 1, () -> 0));
    }

    @Test
    void damagedMembersAreRefused() throws IOException {
        try (Storage storage = open()) {
            storage.saveMembers("n1 n2".getBytes(UTF_8));
            damage(folder().resolve("members"), FileHeader.MEMBERS.bytes() + 4);
            String message = assertThrows(DiskException.class, storage::members).getMessage();
            assertTrue(message.contains("the members do not match their checksum"), message);
        }
    }

    @Test
    void aFolderThatHasLostALogIsRefused() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
            storage.roll();
        }
        Files.delete(folder().resolve("log-0000000000000000001"));
        assertTrue(refused(IDENTITY).contains("the log starts at record 2, but the"), () -> refused(IDENTITY));
        Files.delete(folder().resolve("log-0000000000000000002"));
        assertTrue(refused(IDENTITY).contains("the log is missing"), () -> refused(IDENTITY));
    }

    @Test
    void aFolderThatIsInUseIsRefused() {
        try (Storage storage = open()) {
            sync(storage, "a");
            assertTrue(refused(IDENTITY).contains("is in use"), () -> refused(IDENTITY));
            assertTrue(refused(IDENTITY).contains("is in use"), "asked again");
            sync(storage, "b");
        }
        try (Storage storage = open()) {
            assertEquals(List.of("a", "b"), found(storage));
        }
    }

    @Test
    void twoProcessesDoNotUseOneFolder() throws IOException {
        Storage storage = open();
        // A failed attempt must not release the lock of this process.
        assertTrue(refused(IDENTITY).contains("is in use"));
        try (storage;
                Other other = new Other(folder())) {
            assertTrue(other.says().contains("is in use"));
        }
        try (Other other = new Other(folder())) {
            assertEquals("holds 0", other.says());
            assertTrue(refused(IDENTITY).contains("is in use"));
        }
        open().close();
    }

    /** Another process. */
    private record Other(Process process, BufferedReader output) implements AutoCloseable {
        Other(Path folder) throws IOException {
            this(start(folder));
        }

        private Other(Process process) {
            this(process, process.inputReader(UTF_8));
        }

        private static Process start(Path folder) throws IOException {
            return new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-cp",
                            System.getProperty("java.class.path"),
                            Holder.class.getName(),
                            folder.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }

        String says() throws IOException {
            return String.valueOf(output.readLine());
        }

        @Override
        public void close() throws IOException {
            process.getOutputStream().close();
            assertEquals(0, process.onExit().orTimeout(30, SECONDS).join().exitValue());
        }
    }

    @Test
    void aFolderWithOtherFilesIsRefused() throws IOException {
        Files.createDirectories(folder());
        Files.writeString(folder().resolve("letter"), "dear");
        assertTrue(refused(IDENTITY).contains("contains letter but no file 'identity'"), () -> refused(IDENTITY));
        Files.delete(folder().resolve("letter"));
        Files.createDirectory(folder().resolve("lost+found"));
        open().close();

        Path file = Files.writeString(temporary.resolve("file"), "");
        String message = assertThrows(DiskException.class, () -> Storage.open(new FileDisk(), file, IDENTITY))
                .getMessage();
        assertTrue(message.contains(file + " cannot be opened"), message);
    }

    @Test
    void aFolderThatHasLostItsIdentityIsRefused() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
        }
        Files.delete(folder().resolve("identity"));
        assertTrue(refused(IDENTITY).contains("it has a log but no file 'identity'"), () -> refused(IDENTITY));
    }

    @Test
    void damageIsReportedWithItsPositionAndWhatToDo() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a".repeat(10));
            sync(storage, "b".repeat(10));
            sync(storage, "c".repeat(10));
        }
        Path log = folder().resolve("log-0000000000000000001");
        int second = 36 + 32 + 10;
        damage(log, second + 32 + 3);
        assertEquals(
                log + " is corrupt at byte " + second + ": record 2 is damaged, although it was synced (see byte "
                        + (second + 42) + "). Nothing was changed. To recover, move the folder away,"
                        + " start this server with an empty one, and run `quorate admin replace ID`."
                        + " If a majority has lost its data, see \"Recover from one data folder\" in docs/operations.md",
                refused(IDENTITY));
    }

    @Test
    void aCheckpointThatEndsTooEarlyIsRefused() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
            storage.saveCheckpoint(storage.roll(), records("A"));
        }
        Path checkpoint = folder().resolve("checkpoint-0000000000000000001");
        byte[] whole = Files.readAllBytes(checkpoint);
        Files.write(checkpoint, Arrays.copyOf(whole, whole.length - 1));
        assertTrue(refused(IDENTITY).contains("it ends too early"), () -> refused(IDENTITY));
    }

    @Test
    void aFolderOfFormat3IsReadAndThenKeptFromOlderReleases() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
        }
        Folder files = new Folder(new FileDisk(), folder());
        IdentityFile current = IdentityFile.read(files);
        files.put("identity", new IdentityFile(IDENTITY, current.secret(), 3).text());
        try (Storage storage = open()) {
            assertEquals(1, storage.position());
        }
        assertEquals(
                new IdentityFile(IDENTITY, current.secret(), ClusterIdentity.NEWEST_VERSION), IdentityFile.read(files));
    }

    @Test
    void aFolderKeepsTheFirstVersionUntilItsClusterHasAnother() throws IOException {
        Folder files = new Folder(new FileDisk(), folder());
        Bookmark raised = new Bookmark(7, new ClusterIdentity(5, ClusterIdentity.NEWEST_VERSION));
        try (Storage storage = open()) {
            storage.saveBookmark(new Bookmark(3, ClusterIdentity.NONE));
            assertEquals(ClusterIdentity.FIRST_VERSION, IdentityFile.read(files).format());
            storage.saveBookmark(raised);
        }
        try (Storage storage = open()) {
            assertEquals(raised, storage.bookmark());
            assertEquals(
                    ClusterIdentity.NEWEST_VERSION, IdentityFile.read(files).format());
        }
    }

    @Test
    void anUnknownFormatIsRefused() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
            storage.saveCheckpoint(storage.roll(), records("abc"));
        }
        Path identity = folder().resolve("identity");
        String text = Files.readString(identity);
        Files.writeString(identity, text.replace("format 11", "format 13"));
        assertTrue(
                refused(IDENTITY).startsWith(identity + " has format 13, but this release reads format 12; start the"));
        Files.writeString(identity, text);
        for (String name : List.of("log-0000000000000000002", "checkpoint-0000000000000000001")) {
            Path file = folder().resolve(name);
            byte[] bytes = Files.readAllBytes(file);
            // All versions share only the first 16 bytes.
            ByteBuffer later = ByteBuffer.wrap(Arrays.copyOf(bytes, 16)).putInt(8, 7);
            Files.write(file, later.putInt(12, new Checksum(0).of(later, 0, 12)).array());
            assertTrue(
                    refused(IDENTITY).startsWith(file + " has format 7, but this release reads format 3; start the"));
            Files.write(file, bytes);
        }
        open().close();
    }

    @Test
    void aFileOfAnotherDataFolderIsRefused() throws IOException {
        Path other = temporary.resolve("other");
        for (Path folder : List.of(folder(), other)) {
            try (Storage storage = Storage.open(new FileDisk(), folder, IDENTITY, SMALL)) {
                sync(storage, "a");
            }
        }
        Path log = folder().resolve("log-0000000000000000001");
        Files.write(log, Files.readAllBytes(other.resolve(log.getFileName())));
        assertTrue(refused(IDENTITY).startsWith(log + " was copied here from another data folder"));
    }

    /** Otherwise a client could send a value that makes a server refuse its own log after a power failure. */
    @Test
    void aRecordInsideARecordIsIgnored() throws IOException {
        Path other = temporary.resolve("other");
        try (Storage storage = Storage.open(new FileDisk(), other, IDENTITY, SMALL)) {
            sync(storage, "a");
            sync(storage, "b");
            sync(storage, "c");
        }
        byte[] records = Files.readAllBytes(other.resolve("log-0000000000000000001"));
        try (Storage storage = open()) {
            storage.append(ByteBuffer.wrap(records, 36, 3 * 33));
            storage.sync();
        }
        damage(folder().resolve("log-0000000000000000001"), 36);
        try (Storage storage = open()) {
            assertEquals(List.of(), found(storage));
            assertTrue(storage.recovered().tornBytes() > 0);
        }
    }

    @Test
    void temporaryFilesOfAnEndedProcessAreDeleted() throws IOException {
        open().close();
        for (String name :
                List.of("identity.tmp", "log-0000000000000000009.tmp", "checkpoint-0000000000000000009.tmp")) {
            Files.writeString(folder().resolve(name), "half");
        }
        Files.writeString(folder().resolve("somebody.tmp"), "else");
        open().close();
        assertEquals(List.of("identity", "lock", "log-0000000000000000001", "somebody.tmp"), names());
    }

    @Test
    void aNameWithANumberThatIsTooLargeIsNoSegment() {
        assertEquals(
                List.of(Long.MAX_VALUE),
                FileNames.segments(List.of(FileNames.segment(Long.MAX_VALUE), "log-9223372036854775808")));
    }

    /** The fsync after an earlier cut may have failed. */
    @Test
    void aSegmentThatEndsWithItsLastRecordIsCutAgain() throws IOException {
        try (Storage storage = open()) {
            sync(storage, "a");
        }
        Path log = folder().resolve(FileNames.segment(1));
        int end = FileHeader.SEGMENT.bytes() + RecordHeader.BYTES + 1;
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), end));
        RecordingDisk disk = new RecordingDisk();
        Storage.open(disk, folder(), IDENTITY, SMALL).close();
        assertTrue(disk.done.contains("truncate " + FileNames.segment(1)), disk.done::toString);
        assertEquals(end, Files.size(log));
    }

    /** Otherwise the end of the longer file would follow the new identity. */
    @Test
    void aNewFolderDoesNotReuseTemporaryFiles() throws IOException {
        Files.writeString(Files.createDirectories(folder()).resolve("identity.tmp"), "x".repeat(1000));
        open().close();
    }

    @Test
    void invalidCallsAreRefused() {
        try (Storage storage = open()) {
            ByteBuffer tooLong = ByteBuffer.allocate(SMALL.recordBytes() + 1);
            assertThrows(IllegalArgumentException.class, () -> storage.append(tooLong));
            sync(storage, "x".repeat(SMALL.recordBytes()));
            assertThrows(IllegalStateException.class, () -> storage.replay(record -> {}));
            assertThrows(IllegalArgumentException.class, () -> storage.saveCheckpoint(2, records()));
            storage.append(bytes("y"));
            assertThrows(IllegalStateException.class, storage::roll);
            ByteBuffer record = ByteBuffer.allocate(SMALL.recordBytes());
            int most = (int) (SMALL.batchBytes() / (SMALL.recordBytes() + RecordHeader.BYTES));
            IntStream.range(0, most - 1).forEach(i -> storage.append(record.rewind()));
            assertThrows(
                    IllegalStateException.class,
                    () -> IntStream.range(0, 2).forEach(i -> storage.append(record.rewind())));
        }
    }

    @Test
    void aBatchIsFilledToTheLastByte() {
        try (Storage storage = open()) {
            while (room(storage) > SMALL.recordBytes()) {
                storage.append(ByteBuffer.allocate(SMALL.recordBytes() / 2));
            }
            int fits = room(storage);
            assertThrows(IllegalStateException.class, () -> storage.append(ByteBuffer.allocate(fits + 1)));
            storage.append(ByteBuffer.allocate(fits));
            assertEquals(SMALL.batchBytes(), storage.pendingBytes());
        }
    }

    /** The length of the longest record that still fits. */
    private static int room(Storage storage) {
        return (int) (SMALL.batchBytes() - storage.pendingBytes() - RecordHeader.BYTES);
    }

    @Test
    void aClosedStorageCannotBeUsed() {
        Storage storage = open();
        storage.close();
        storage.close();
        List<Executable> calls = List.of(
                storage::sync,
                storage::roll,
                storage::reserveSpace,
                () -> found(storage),
                () -> storage.append(bytes("a")),
                () -> storage.saveMembers(new byte[1]),
                () -> storage.saveCheckpoint(1, records()));
        for (Executable call : calls) {
            String message = assertThrows(DiskException.class, call).getMessage();
            assertTrue(message.contains("was closed"), message);
        }
    }

    // ---------------------------------------------------------------------------------------------------------------
    // The folder of a stopped server.

    @Test
    void aStoppedFolderIsLockedWhileItIsRead() throws IOException {
        assertThrows(DiskException.class, () -> StoppedFolder.open(FileDisk.forReading(), temporary));
        try (Storage storage = open()) {
            sync(storage, "a");
            assertThrows(DiskException.class, this::salvaged);
        }
        Disk disk = FileDisk.forReading();
        try (StoppedFolder stopped = StoppedFolder.open(disk, folder())) {
            assertEquals(IDENTITY, stopped.identity());
            assertEquals(disk, stopped.disk());
            assertThrows(DiskException.class, this::open);
        }
        open().close();
        Files.delete(folder().resolve("lock"));
        assertEquals("a; whole", salvaged(), "a copy without the file");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | log-0000000000000000001        | two   | one; later three; later four; later five; DAMAGED; LOST: records 2 to 5 of the log
            true  | log-0000000000000000003        | four  | both; three; later five; DAMAGED; LOST: records 4 to 5 of the log
            true  | log-0000000000000000003        | ''    | both; three; four; five; DAMAGED; LOST: records 6 to the end of the log
            true  | log-0000000000000000003        | five  | both; three; four; dropped; whole
            true  | checkpoint-0000000000000000002 | both  | later three; later four; later five; DAMAGED; LOST: the rest of the checkpoint, and the whole log after it
            """)
    void aStoppedFolderIsReadUpToItsDamage(boolean hasCheckpoint, String name, String record, String expected)
            throws IOException {
        try (Storage storage = open()) {
            sync(storage, "one", "two");
            if (hasCheckpoint) {
                storage.saveCheckpoint(storage.roll(), records("both"));
            }
            List.of("three", "four", "five").forEach(one -> sync(storage, one));
        }
        Path file = folder().resolve(name);
        damage(file, Files.readString(file, ISO_8859_1).indexOf(record));
        assertEquals(expected, salvaged());
    }

    @Test
    void aSegmentFromBeforeTheCheckpointDoesNotTellHowMuchIsLost() throws IOException {
        Path old = folder().resolve("log-0000000000000000001");
        byte[] contents;
        try (Storage storage = open()) {
            sync(storage, "one", "two");
            contents = Files.readAllBytes(old);
            storage.saveCheckpoint(storage.roll(), records("both"));
        }
        Files.delete(folder().resolve("log-0000000000000000003"));
        Files.write(old, contents);
        damage(old, new String(contents, ISO_8859_1).indexOf("one"));
        assertEquals("both; DAMAGED; LOST: records 3 to the end of the log", salvaged());
    }

    @Test
    void recordsThatACheckpointReplacesAreNotSalvaged() throws IOException {
        Path old = folder().resolve(FileNames.segment(1));
        byte[] contents;
        try (Storage storage = open()) {
            sync(storage, "one", "two");
            contents = Files.readAllBytes(old);
            storage.saveCheckpoint(storage.roll(), records("both"));
            List.of("three", "four").forEach(one -> sync(storage, one));
        }
        Files.write(old, contents);
        Path log = folder().resolve(FileNames.segment(3));
        damage(log, Files.readString(log, ISO_8859_1).indexOf("three"));
        assertEquals("both; later four; DAMAGED; LOST: records 3 to 4 of the log", salvaged());

        // A server's advice to replace the folder would be wrong for the last one with data.
        List<String> report = new ArrayList<>();
        try (StoppedFolder stopped = StoppedFolder.open(FileDisk.forReading(), folder())) {
            stopped.replay(record -> {}, later -> {}, report::add);
        }
        assertTrue(report.get(0).startsWith("DAMAGED: " + log + " is corrupt"), report::toString);
        assertFalse(report.get(0).contains("To recover"), report::toString);
    }

    @Test
    void aBadSectorCostsOnlyTheRecordsInIt() throws IOException {
        try (Storage storage = open(Options.DEFAULT)) {
            // With its header, each record has 128 bytes.
            IntStream.rangeClosed(1, 10).forEach(number -> sync(storage, "%-96d".formatted(number)));
        }
        RecordingDisk disk = new RecordingDisk();
        disk.badSector = OptionalInt.of(1);
        assertEquals(
                "1; 2; 3; later 9; later 10; DAMAGED; LOST: records 4 to 10 of the log",
                salvaged(disk).replaceAll(" +;", ";"));
    }

    private String salvaged() throws IOException {
        return salvaged(FileDisk.forReading());
    }

    /** The records, and then the report without its details. */
    private String salvaged(Disk disk) throws IOException {
        List<String> found = new ArrayList<>();
        List<String> report = new ArrayList<>();
        try (StoppedFolder stopped = StoppedFolder.open(disk, folder())) {
            if (stopped.replay(
                    record -> found.add(UTF_8.decode(record).toString()),
                    later -> found.add("later " + UTF_8.decode(later)),
                    report::add)) {
                report.add("whole");
            }
        }
        report.forEach(line -> found.add(line.replaceFirst("^(DAMAGED|dropped).*", "$1")));
        return String.join("; ", found);
    }

    // ---------------------------------------------------------------------------------------------------------------
    // Helpers.

    private Storage open() {
        return open(SMALL);
    }

    private Storage open(Options options) {
        return Storage.open(new FileDisk(), folder(), IDENTITY, options);
    }

    private String refused(FolderIdentity identity) {
        return assertThrows(DiskException.class, () -> Storage.open(new FileDisk(), folder(), identity, SMALL))
                .getMessage();
    }

    private static void sync(Storage storage, String... records) {
        for (String record : records) {
            storage.append(bytes(record));
        }
        storage.sync();
    }

    private static ByteBuffer bytes(String record) {
        return ByteBuffer.wrap(record.getBytes(UTF_8));
    }

    private static Iterator<ByteBuffer> records(String... records) {
        return Stream.of(records).map(StorageTest::bytes).iterator();
    }

    private static List<String> found(Storage storage) {
        List<String> found = new ArrayList<>();
        storage.replay(record -> found.add(UTF_8.decode(record).toString()));
        return found;
    }

    private List<String> names() throws IOException {
        return new FileDisk().list(folder());
    }

    private static void damage(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }
}
