package dev.quorate.server.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** The format of checkpoints and snapshots. Snapshots also come from other servers and from backups. */
class RecordReaderTest {
    private static final int BLOCK = 1 << 16;

    @Test
    void recordsOfAnyLengthAreReadBack() throws IOException {
        List<Integer> lengths = List.of(0, 1, BLOCK - 12, 0, 3 * BLOCK, 5, 0);
        assertEquals(lengths, read(written(lengths)));
    }

    /** Otherwise one long record would make all later blocks long, and the reader's buffer with them. */
    @Test
    void shortRecordsFillShortBlocksEvenAfterALongOne() throws IOException {
        int half = BLOCK / 2 - 8;
        ByteBuffer file = ByteBuffer.wrap(written(List.of(3 * BLOCK, half, half, half)));
        List<Integer> blocks = new ArrayList<>();
        for (int at = 0; file.getInt(at) > 0; at += 8 + file.getInt(at)) {
            blocks.add(file.getInt(at));
        }
        assertEquals(List.of(3 * BLOCK + 4, 2 * (half + 4), half + 4), blocks);
    }

    @Test
    void everyChangedBitAndEveryMissingByteIsNoticed() throws IOException {
        byte[] whole = written(List.of(3, 0, 2));
        for (int at = 0; at < whole.length; at++) {
            byte[] cut = Arrays.copyOf(whole, at);
            assertThrows(DiskException.class, () -> read(cut), "cut at byte " + at);
            for (int bit = 0; bit < 8; bit++) {
                byte[] changed = whole.clone();
                changed[at] ^= (byte) (1 << bit);
                assertThrows(DiskException.class, () -> read(changed), "byte " + at + ", bit " + bit);
            }
        }
    }

    @Test
    void damageIsReportedWithThePositionOfItsBlock() throws IOException {
        byte[] whole = written(List.of(3));
        RecordReader reader = reader(whole);
        reader.next();
        assertEquals(115, reader.offset());
        whole[whole.length - 1] ^= 1;
        assertRefused("file is corrupt at byte 115: a block does not match its checksum", whole);
    }

    @Test
    void aDamagedLengthIsNoticedBeforeTheBufferGrows() throws IOException {
        byte[] file = written(List.of(5, BLOCK, BLOCK));
        file[0] = 1;
        assertRefused("a block has a wrong length", file);
    }

    /** All checksums are right here. */
    @Test
    void blocksThatDoNotFitTogetherAreRefused() throws IOException {
        byte[] one = written(List.of(BLOCK));
        byte[] two = written(List.of(BLOCK, BLOCK));
        assertRefused("records are missing", Arrays.copyOfRange(two, two.length - one.length, two.length));
        assertRefused("there is something after the end", Arrays.copyOf(one, one.length + 1));
        assertRefused("a record is incomplete", block(0, 0, 0));
        assertRefused("a record has a wrong length", block(0, 0, 0, 2, 7));
        assertRefused("a record has a wrong length", block(-1, 0, 0, 0));
    }

    /** A disk has lost a write, and shows what an older file had at that place. */
    @Test
    void anIntactBlockOfAnotherFileIsNoticedAtEachPlace() throws IOException {
        byte[] own = written(List.of(BLOCK, BLOCK, BLOCK));
        int[] contents = new int[Integer.BYTES + BLOCK];
        Arrays.setAll(contents, at -> own[8 + at]);
        contents[contents.length - 1] = 1;
        byte[] foreign = block(contents);
        for (int place = 0; place < 3; place++) {
            byte[] mixed = own.clone();
            System.arraycopy(foreign, 0, mixed, place * foreign.length, foreign.length);
            assertRefused("a block is from another file, or in the wrong place", mixed);
        }
    }

    /** Another release must compute the same hash. Before there was one, its place held 0. */
    @Test
    void theEndsOfEarlierReleasesAreRead() throws IOException {
        byte[] file = written(List.of(BLOCK, BLOCK));
        int checksum = ByteBuffer.wrap(file).getInt(4);
        assertEquals(31 * checksum + checksum, ByteBuffer.wrap(file).getInt(file.length - 8));
        System.arraycopy(block(0, 0, 0, 0, 0, 0, 0, 2), 4, file, file.length - 12, 12);
        assertEquals(List.of(BLOCK, BLOCK), read(file));
    }

    /** A backup may come through a pipe. */
    @Test
    void aHeaderMayArriveInPieces() throws IOException {
        byte[] header = FileHeader.CHECKPOINT.of(7, 42).array();
        InputStream pieces = new SequenceInputStream(
                new ByteArrayInputStream(header, 0, 10), new ByteArrayInputStream(header, 10, header.length));
        assertEquals(42, FileHeader.CHECKPOINT.read(Channels.newChannel(pieces), Path.of("file"), 7)[1]);
    }

    private static byte[] block(int... contents) {
        ByteBuffer block = ByteBuffer.allocate(8 + contents.length).position(8);
        Arrays.stream(contents).forEach(each -> block.put((byte) each));
        CRC32C crc = new CRC32C();
        crc.update(block.array(), 8, contents.length);
        return block.putInt(0, contents.length).putInt(4, (int) crc.getValue()).array();
    }

    private static void assertRefused(String why, byte[] file) {
        String message = assertThrows(DiskException.class, () -> read(file)).getMessage();
        assertTrue(message.endsWith(why), message);
    }

    private static byte[] written(List<Integer> lengths) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RecordWriter writer = new RecordWriter(Channels.newChannel(bytes));
        for (int length : lengths) {
            writer.add(ByteBuffer.allocate(length));
        }
        writer.end();
        return bytes.toByteArray();
    }

    /** Reads blocks as if they followed a header of 100 bytes. */
    private static RecordReader reader(byte[] file) {
        return new RecordReader(Channels.newChannel(new ByteArrayInputStream(file)), Path.of("file"), 100);
    }

    /** The lengths of the records. */
    private static List<Integer> read(byte[] file) throws IOException {
        RecordReader reader = reader(file);
        List<Integer> lengths = new ArrayList<>();
        for (Optional<ByteBuffer> record = reader.next(); record.isPresent(); record = reader.next()) {
            lengths.add(record.get().remaining());
        }
        return lengths;
    }
}
