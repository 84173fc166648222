package dev.quorate.server.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.testing.Await;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.FutureTask;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The tests that lose power use a simulated disk. These check that the real one makes the same promises. */
class FileDiskTest {
    private final FileDisk disk = new FileDisk();

    @TempDir
    private Path folder;

    @Test
    void freeSpaceIsKnownOnlyForAFolderThatExists() {

        Await.until("no space", () -> disk.freeBytes(folder.resolve("missing")) == 0);
        Await.until("some space", () -> disk.freeBytes(folder) > 0);
    }

    @EnabledOnOs({OS.LINUX, OS.MAC})
    @Test
    void otherUsersCannotReadTheData() throws IOException {
        Path data = folder.resolve("data");
        disk.createFolders(data);
        disk.open(data.resolve("log")).close();
        disk.lock(data.resolve("lock")).orElseThrow().close();
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data)));
        for (String file : disk.list(data)) {
            assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve(file))));
        }
    }

    /** Only a power failure would show a missing fsync. So we ask the JVM which ones it has called. */
    @Test
    void filesAndFoldersAreForced() throws IOException {
        Path data = folder.resolve("some/data");
        Path events = folder.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            disk.createFolders(data);
            try (DiskFile file = disk.open(data.resolve("log"))) {
                file.force();
            }
            disk.forceFolder(data);
            recording.dump(events);
        }
        assertEquals(
                List.of(folder.resolve("some"), folder, data.resolve("log"), data),
                RecordingFile.readAllEvents(events).stream()
                        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                        .map(event -> Path.of(String.valueOf(event.getString("path"))))
                        .filter(path -> path.startsWith(folder))
                        .toList());
    }

    @Test
    void onlyTheRestOfABufferIsWritten() throws IOException {
        Path path = Files.writeString(folder.resolve("file"), "......");
        try (DiskFile file = disk.open(path)) {
            file.write(ByteBuffer.wrap("abcd".getBytes(US_ASCII)).position(2), 1);
        }
        assertEquals(".cd...", Files.readString(path));
    }

    /** Each thread keeps its own copy, so the test needs a new one. */
    @Test
    void aLongWriteLeavesNoLargeCopyBehind() throws Exception {
        FutureTask<Long> growth = new FutureTask<>(() -> {
            // This may start a collection, which frees the direct buffers of other tests.
            ByteBuffer large = ByteBuffer.allocate(16 << 20);
            long before = directBytes();
            try (DiskFile file = disk.open(folder.resolve("file"))) {
                file.write(large, 0);
            }
            return directBytes() - before;
        });
        new Thread(growth).start();
        assertTrue(growth.get() < 8 << 20);
        assertEquals(16 << 20, Files.size(folder.resolve("file")));
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsRecognized() throws IOException {
        try (DiskFile file = disk.open(Path.of("/dev/full"))) {
            assertThrows(NoSpaceException.class, () -> file.write(ByteBuffer.allocate(1), 0));
        }
    }

    /** A replica goes on after a full disk, and must stop after any other failure. */
    @Test
    void otherFailuresAreNotTakenForAFullDisk() throws IOException {
        assertThrows(NoSuchFileException.class, () -> disk.open(folder.resolve("no/file")));
        DiskFile closed = disk.open(folder.resolve("file"));
        closed.close();
        assertThrows(ClosedChannelException.class, () -> closed.write(ByteBuffer.allocate(1), 0));
    }

    @Test
    void theMessageOrTheFreeSpaceShowsThatADiskIsFull() {
        for (String message : List.of("No space left on device", "Disk quota exceeded", "File too large")) {
            assertTrue(FileDisk.lacksSpace(new IOException(message), folder, 0), message);
        }
        IOException translated = new IOException("Kein Speicherplatz");
        assertTrue(FileDisk.lacksSpace(translated, folder, Long.MAX_VALUE));
        assertFalse(FileDisk.lacksSpace(translated, folder, 1));
        assertFalse(FileDisk.lacksSpace(translated, folder.resolve("gone"), Long.MAX_VALUE), "the space is unknown");
    }
}
