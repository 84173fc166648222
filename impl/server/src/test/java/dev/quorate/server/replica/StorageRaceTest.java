package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.Races;
import dev.quorate.server.storage.FolderIdentity;
import dev.quorate.server.storage.Options;
import dev.quorate.server.storage.Storage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The replica appends records and closes the storage, while another thread saves a checkpoint. */
@Tag("races")
@Tag("full")
public class StorageRaceTest {
    private final MemoryDisk disk = new MemoryDisk();
    private final Storage storage = open(disk);
    private int synced;
    private Optional<List<String>> filesAtClose = Optional.empty();

    public StorageRaceTest() {
        append();
    }

    private static Storage open(MemoryDisk disk) {
        return Storage.open(
                disk, Path.of("data"), new FolderIdentity("test", "1", "raft"), new Options(4096, 512, 512, () -> 1));
    }

    @Operation(nonParallelGroup = "replica")
    public final void append() {
        storage.append(ByteBuffer.allocate(1));
        storage.sync();
        synced++;
        storage.roll();
    }

    @Operation(nonParallelGroup = "background")
    public void checkpoint() {
        storage.saveCheckpoint(1, List.of(ByteBuffer.allocate(1)).iterator());
    }

    @Operation(nonParallelGroup = "replica")
    public void close() {
        storage.close();
        filesAtClose = filesAtClose.or(() -> Optional.of(disk.list(Path.of("data"))));
    }

    @Validate
    public void restart() {
        filesAtClose.ifPresent(
                files -> assertEquals(files, disk.list(Path.of("data")), "another server may have the folder"));
        try (Storage again = open(disk.copy())) {
            List<ByteBuffer> records = new ArrayList<>();
            again.replay(records::add);
            assertEquals(synced, records.size());
        }
    }

    @Test
    void aRestartFindsEverySyncedRecord() {
        Races.stress(getClass());
    }
}
