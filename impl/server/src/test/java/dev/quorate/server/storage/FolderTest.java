package dev.quorate.server.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How whole files are written, such as checkpoints and snapshots. */
class FolderTest {
    private final RecordingDisk disk = new RecordingDisk();

    @TempDir
    private Path path;

    @Test
    void aLongFileIsForcedEveryFourMegabytes() throws IOException {
        Folder folder = new Folder(disk, path);
        folder.put("file", out -> {
            for (int i = 0; i < 6; i++) {
                assertTrue(out.isOpen());
                assertEquals(2 << 20, out.write(ByteBuffer.allocate(2 << 20)));
                assertEquals((i + 1) / 2, Collections.frequency(disk.done, "force file.tmp"));
            }
        });
        assertEquals(3 + 2, folder.fsyncs().sum(), "and at the end the file and the folder");
    }

    @Test
    void aStreamCountsItsBytesAndKnowsItsEnd() throws IOException {
        Folder folder = new Folder(disk, path);
        folder.put("file", ByteBuffer.allocate(3));
        assertEquals(3, folder.streamed().sum());
        try (FileStream in = folder.stream("file")) {
            assertEquals(3, in.read(ByteBuffer.allocate(5)));
            assertFalse(in.isAtEnd());
            assertEquals(-1, in.read(ByteBuffer.allocate(5)));
            assertTrue(in.isAtEnd());
        }
        assertEquals(6, folder.streamed().sum());
    }

    @Test
    void nothingRemainsOfAnEarlierAttempt() throws IOException {
        Files.write(path.resolve("file.tmp"), new byte[9]);
        new Folder(disk, path).put("file", ByteBuffer.allocate(3));
        assertEquals(3, Files.size(path.resolve("file")));
    }

    @Test
    void aFileThatCannotBeCompletedIsClosedAndDeleted() throws IOException {
        Folder folder = new Folder(disk, path);
        disk.failing.add("force file.tmp");
        assertThrows(IOException.class, () -> folder.put("file", ByteBuffer.allocate(1)));
        assertEquals(List.of(), folder.names());
        assertEquals(0, disk.openFiles);
    }
}
