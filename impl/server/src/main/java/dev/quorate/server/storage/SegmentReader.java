package dev.quorate.server.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the records of a segment in order. Its buffer grows to fit the longest record. */
final class SegmentReader implements Closeable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int SECTOR_BYTES = 512;

    private final DiskFile file;
    private final Path path;
    private final Checksum checksum;
    private final long size;
    private ByteBuffer buffer;
    private boolean skipsBadSectors;

    /** The position in the file where the buffer starts. */
    private long bufferStart;

    private long offset;
    private long number;

    /** The batch of the last record: where it starts, in which life it was written, and what was durable then. */
    private long batchStart;

    private int batchLife;
    private long batchDurable;

    private SegmentReader(DiskFile file, Path path, long secret, long first) throws IOException {
        this.file = file;
        this.path = path;
        this.checksum = new Checksum(secret);
        this.size = file.size();
        this.buffer =
                ByteBuffer.allocateDirect((int) Math.min(BUFFER_BYTES, size)).limit(0);
        this.offset = FileHeader.SEGMENT.bytes();
        this.number = first - 1;
        this.batchStart = offset;
        this.batchDurable = -1;
    }

    /** @throws DiskException if the file is not the segment of this folder that starts with this record */
    static SegmentReader open(Folder folder, long secret, long first) throws IOException {
        String name = FileNames.segment(first);
        DiskFile file = folder.open(name);

        try {
            Path path = folder.file(name);
            long[] header = FileHeader.SEGMENT.read(new FileStream(file, folder), path, secret);
            if (header[1] != first) {
                throw DiskException.corrupt(
                        path, 0, "its header says that it starts at record " + header[1] + ", not " + first);
            }
            return new SegmentReader(file, path, secret, first);
        } catch (Throwable e) {
            file.close();
            throw e;
        }
    }

    /** Reads bad sectors as zeros. It needs no header, because each record has its number, and a checksum with the secret. */
    static SegmentReader forSalvage(Folder folder, long secret, long first) throws IOException {
        String name = FileNames.segment(first);
        SegmentReader reader = new SegmentReader(folder.open(name), folder.file(name), secret, first);
        reader.skipsBadSectors = true;
        return reader;
    }

    Path path() {
        return path;
    }

    /** The number of the last record read. */
    long number() {
        return number;
    }

    /** The position after the last record read. */
    long offset() {
        return offset;
    }

    long batchStart() {
        return batchStart;
    }

    /**
     * Reads the next record.
     *
     * @return a buffer that is valid until the next call; empty if there is no good record at this position
     */
    Optional<ByteBuffer> next() throws IOException {
        Optional<RecordHeader> header = headerAt(offset);
        return header.isPresent() ? record(header.get()) : Optional.empty();
    }

    private Optional<ByteBuffer> record(RecordHeader header) throws IOException {
        long start = offset + RecordHeader.BYTES;
        Optional<ByteBuffer> contents =
                header.follows(number, batchLife, batchDurable) ? contents(header, start) : Optional.empty();
        if (contents.isEmpty()) {
            return contents;
        }
        if (header.durable() == number) {
            batchLife = header.life();
            batchDurable = header.durable();
            batchStart = offset;
        }
        offset = start + header.length();
        number = header.number();
        return contents;
    }

    /** How many bytes after the last record must be cut off: up to the last one that is not zero, as all should be. */
    long tornBytes() throws IOException {
        long torn = 0;
        for (long at = offset; fetch(at, 1); at = bufferStart + buffer.limit()) {
            int start = at(at);
            int end = buffer.limit();
            while (end - start >= Long.BYTES && buffer.getLong(end - Long.BYTES) == 0) {
                end -= Long.BYTES;
            }
            while (end > start && buffer.get(end - 1) == 0) {
                end--;
            }
            torn = end > start ? bufferStart + end - offset : torn;
        }
        return torn;
    }

    /**
     * Looks for proof that the next record was durable once: a later header that says so. A header of the same batch
     * proves nothing, because it may have reached the disk before the records in front of it.
     *
     * @return the position of that header
     */
    Optional<Long> proofThatTheNextWasDurable() throws IOException {
        long lost = number + 1;
        long mostRecords = (size - offset) / RecordHeader.BYTES;
        for (long at = offset + 1; at + RecordHeader.BYTES <= size; at++) {
            fetch(at, RecordHeader.BYTES);
            long found = RecordHeader.number(buffer, at(at));
            if (found > lost && found - lost <= mostRecords) {
                Optional<RecordHeader> header = RecordHeader.read(buffer, at(at), checksum);
                if (header.isPresent() && header.get().durable() >= lost) {
                    return Optional.of(at);
                }
            }
        }
        return Optional.empty();
    }

    /** Passes on the intact records behind a damaged one, after a number. Returns the highest that an intact header has. */
    long searchRest(long after, Consumer<ByteBuffer> intact) throws IOException {
        long known = Math.max(number, after);
        long last = known;
        // A misdirected write can put a later record in front of earlier ones.
        SortedMap<Long, Long> positions = new TreeMap<>();
        for (long at = offset; fetch(at, RecordHeader.BYTES); at++) {
            Optional<RecordHeader> header = RecordHeader.number(buffer, at(at)) > known
                    ? RecordHeader.read(buffer, at(at), checksum)
                    : Optional.empty();
            if (header.isPresent()) {
                last = Math.max(last, header.get().number());
                if (contents(header.get(), at + RecordHeader.BYTES).isPresent()) {
                    positions.putIfAbsent(header.get().number(), at);
                }
            }
        }
        for (long at : positions.values()) {
            Optional<RecordHeader> header = headerAt(at);
            if (header.isPresent()) {
                contents(header.get(), at + RecordHeader.BYTES).ifPresent(intact);
            }
        }
        return last;
    }

    private Optional<RecordHeader> headerAt(long place) throws IOException {
        return fetch(place, RecordHeader.BYTES) ? RecordHeader.read(buffer, at(place), checksum) : Optional.empty();
    }

    private Optional<ByteBuffer> contents(RecordHeader header, long start) throws IOException {
        return fetch(start, header.length())
                        && header.recordChecksum() == checksum.of(buffer, at(start), header.length())
                ? Optional.of(buffer.slice(at(start), header.length()).asReadOnlyBuffer())
                : Optional.empty();
    }

    private int at(long place) {
        return (int) (place - bufferStart);
    }

    /** Loads a part of the file into the buffer. Returns false if the file is too short. */
    private boolean fetch(long from, int length) throws IOException {
        if (length > size - from) {
            return false;
        }
        if (from < bufferStart || from + length > bufferStart + buffer.limit()) {
            if (buffer.capacity() < length) {
                buffer = ByteBuffer.allocateDirect(length);
            }
            fill(from);
            buffer.flip();
            bufferStart = from;
        }
        return from + length <= bufferStart + buffer.limit();
    }

    private void fill(long from) throws IOException {
        try {
            file.read(buffer.clear(), from);
        } catch (IOException e) {
            if (!skipsBadSectors) {
                throw e;
            }
            buffer.clear().limit((int) Math.min(buffer.capacity(), size - from));
            while (buffer.hasRemaining()) {
                long at = from + buffer.position();
                buffer.put(bytesOrZeros(at, (int) Math.min(buffer.remaining(), SECTOR_BYTES - at % SECTOR_BYTES)));
            }
        }
    }

    private byte[] bytesOrZeros(long from, int length) {
        byte[] bytes = new byte[length];
        try {
            file.read(ByteBuffer.wrap(bytes), from);
        } catch (IOException unreadable) {
            // The checksums show which records are lost.
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
