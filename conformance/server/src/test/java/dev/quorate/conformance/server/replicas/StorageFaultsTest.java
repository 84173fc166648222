package dev.quorate.conformance.server.replicas;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.storage.Storage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a storage does about faults that chance alone seldom puts together; each for many ways in which power may be lost. */
class StorageFaultsTest {
    private static final int WAYS = 60;

    /** So that the second record ends where the zeros end that a segment is filled with first: they might do away with what is left behind it. */
    private static final int LENGTH = (StorageRun.CHUNK_BYTES - 36 - 2 * 32) / 2;

    private static final Path LOG = StorageRun.FOLDER.resolve("log-0000000000000000001");

    /** Of the record at byte 36, behind the header of the segment. */
    private static final int SECOND_RECORD = 36 + 32 + LENGTH;

    @Test
    void whatIsLeftOfATornBatchDoesNotComeBackBehindAnother() {
        FaultyDisk disk = torn(1);
        Storage storage = open(disk);
        assertTrue(storage.recovered().tornBytes() > 0, "the end was torn");
        sync(storage, "5");
        disk.boot();
        Storage again = open(disk);
        assertEquals(List.of("1", "5"), found(again));
        assertEquals(0, again.recovered().tornBytes(), "what was torn was cut off");
    }

    @Test
    void whatIsLeftOfATornBatchDoesNotComeBackThoughTheDiskNeverCutItOff() {
        for (int way = 0; way < WAYS; way++) {
            FaultyDisk disk = torn(way);
            // The folder is forced, the file cut off, its last batch written again, the file forced.
            disk.plan(disk.steps() + 4, DiskFault.FAILURE);
            assertThrows(DiskException.class, () -> open(disk));
            disk.boot();
            // Without any room, the cut cannot be repeated.
            disk.limitTo(disk.usedBytes());
            assertThrows(DiskFullException.class, () -> open(disk));
            disk.limitTo(Long.MAX_VALUE);
            Storage storage = open(disk);
            assertEquals(0, storage.recovered().tornBytes(), "it is seen as cut off");
            sync(storage, "5");
            disk.crash(DiskFault.POWER_LOSS);
            disk.boot();
            Storage again = open(disk);
            assertEquals(List.of("1", "5"), found(again));
            assertEquals(0, again.recovered().tornBytes());
        }
    }

    @Test
    void nothingIsFoundOfABatchForWhichThereWasNoRoom() {
        for (int way = 0; way < WAYS; way++) {
            // The segment is filled with zeros, then the batch is written.
            nothingIsFound(way, 2, "2", "3");
            // A long batch is appended.
            nothingIsFound(way, 1, "2", "3", "4", "5");
        }
    }

    private static void nothingIsFound(int way, int step, String... batch) {
        FaultyDisk disk = new FaultyDisk(way);
        Storage storage = open(disk);
        sync(storage, "1");
        disk.plan(disk.steps() + step, DiskFault.FULL);
        assertThrows(DiskFullException.class, () -> sync(storage, batch));
        assertEquals(1, storage.position());
        disk.crash(DiskFault.POWER_LOSS);
        disk.boot();
        assertEquals(List.of("1"), found(open(disk)));
    }

    @Test
    void aStorageWithoutRoomTakesNoneAndGoesOnWhenThereIs() {
        FaultyDisk disk = new FaultyDisk(1);
        Storage storage = open(disk);
        sync(storage, "1");
        long used = disk.usedBytes();
        disk.limitTo(used + 100);
        assertThrows(DiskFullException.class, () -> sync(storage, "2", "3"));
        assertEquals(used, disk.usedBytes(), "the zeros before a short batch are removed again");
        for (int i = 0; i < 3; i++) {
            assertThrows(DiskFullException.class, () -> sync(storage, "2", "3", "4", "5"));
            assertThrows(DiskFullException.class, () -> storage.saveCheckpoint(1, checkpoint()));
            assertTrue(disk.usedBytes() <= used, "a failed write leaves nothing behind");
        }
        disk.limitTo(Long.MAX_VALUE);
        sync(storage, "9");
        storage.saveCheckpoint(1, checkpoint());
        disk.boot();
        Storage again = open(disk);
        assertEquals(1, again.recovered().checkpoint());
        assertEquals(List.of("C", "9"), found(again));
    }

    /** Some of the refused batches need a new segment. */
    @Test
    void reservedSpaceIsEnoughForTheBatchThatWasRefused() {
        String[] batch = {"2", "3", "4"};
        for (int before = 1; before <= 20; before++) {
            FaultyDisk disk = new FaultyDisk(before);
            Storage storage = open(disk);
            for (int i = 0; i < before; i++) {
                sync(storage, "1");
            }
            disk.limitTo(disk.usedBytes());
            assertThrows(DiskFullException.class, () -> sync(storage, batch));
            assertFalse(storage.reserveSpace());
            disk.limitTo(Long.MAX_VALUE);
            assertTrue(storage.reserveSpace());
            disk.limitTo(disk.usedBytes());
            sync(storage, batch);
            assertEquals(before + batch.length, storage.synced());
        }
    }

    @Test
    void aRecordThatACheckpointStandsForIsNotTakenForATornOne() {
        FaultyDisk disk = new FaultyDisk(1);
        Storage storage = open(disk);
        sync(storage, "1", "2");
        storage.saveCheckpoint(2, checkpoint());
        disk.boot();
        disk.corrupt(LOG, SECOND_RECORD, 1);
        String message = assertThrows(DiskException.class, () -> open(disk)).getMessage();
        assertTrue(message.contains("before the checkpoint at record 2"), message);
    }

    /** Records 1, then 2 to 4 in another batch, of which the first is lost. */
    private static FaultyDisk torn(long seed) {
        FaultyDisk disk = new FaultyDisk(seed);
        Storage storage = open(disk);
        sync(storage, "1");
        sync(storage, "2", "3", "4");
        disk.boot();
        disk.corrupt(LOG, SECOND_RECORD, 1);
        return disk;
    }

    private static Storage open(FaultyDisk disk) {
        return Storage.open(disk, StorageRun.FOLDER, StorageRun.IDENTITY, StorageRun.options(disk.steps()));
    }

    private static void sync(Storage storage, String... records) {
        for (String record : records) {
            storage.append(ByteBuffer.wrap(record.repeat(LENGTH).getBytes(US_ASCII)));
        }
        storage.sync();
    }

    private static Iterator<ByteBuffer> checkpoint() {
        return List.of(ByteBuffer.wrap("C".repeat(1000).getBytes(US_ASCII))).iterator();
    }

    private static List<String> found(Storage storage) {
        List<String> found = new ArrayList<>();
        storage.replay(record -> found.add(String.valueOf((char) record.get(0))));
        return found;
    }
}
