package dev.quorate.server.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds out what a data folder contains, without changing it.
 *
 * <p>A bad record is either the incomplete end of a batch that was never acknowledged, or damage to acknowledged data.
 * After a power failure, any part of the last batch may be on the disk. So a bad record in the last segment proves
 * nothing, and neither do good records of the same batch after it. But each record says what was durable when it was
 * written. If a later record says that the bad one was durable, there is damage. A bad record in an earlier segment is
 * always damage, because a segment is synced to its end before the next one is created. So is one that the checkpoint
 * covers, because a checkpoint only contains synced records.
 *
 * <p>One kind of damage cannot be detected. If the last acknowledged batch is damaged and nothing was written after it,
 * it looks like an incomplete one and is cut off. The same happens if everything after some position is lost. A single
 * machine cannot tell the difference; see R. Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage",
 * USENIX FAST 2018, section 3.3.
 *
 * @param secret the folder's secret
 * @param checkpoint how many records the checkpoint covers; 0 if there is none
 * @param segments the first records of the segments that contain records after the checkpoint
 * @param tail the end of the last segment
 */
record Recovery(long secret, long checkpoint, List<Long> segments, Tail tail) {
    /**
     * The end of the log.
     *
     * @param last the number of the last good record
     * @param end the position after that record in the last segment
     * @param batchStart the position where its batch starts, which may not be synced
     * @param tornBytes how many bytes to cut off
     */
    record Tail(long last, long end, long batchStart, long tornBytes) {}

    /** @throws DiskException if something that was acknowledged is missing or damaged */
    static Recovery of(Folder folder, long secret) throws IOException {
        List<String> names = folder.names();
        List<Long> checkpoints = FileNames.checkpoints(names);
        long checkpoint = checkpoints.isEmpty() ? 0 : checkpoints.getLast();
        if (checkpoint > 0) {
            Checkpoints.read(folder, secret, checkpoint, record -> {});
        }
        List<Long> segments = needed(folder, FileNames.segments(names), checkpoint);
        Optional<Tail> tail = Optional.empty();
        for (int i = 0; i < segments.size(); i++) {
            try (SegmentReader reader = SegmentReader.open(folder, secret, segments.get(i))) {
                if (i + 1 < segments.size()) {
                    readWhole(reader, segments.get(i + 1));
                } else {
                    tail = Optional.of(readTail(reader, checkpoint));
                }
            }
        }
        return new Recovery(secret, checkpoint, segments, tail.orElseThrow());
    }

    /** Selects the segments with records after the checkpoint. Older ones may be left, and wait to be deleted. */
    private static List<Long> needed(Folder folder, List<Long> segments, long checkpoint) {
        int base = -1;
        while (base + 1 < segments.size() && segments.get(base + 1) <= checkpoint + 1) {
            base++;
        }
        if (base < 0) {
            throw DiskException.missing(
                    folder.path(),
                    "the log " + beginning(segments) + ", but the checkpoint ends at record " + checkpoint);
        }
        return segments.subList(base, segments.size());
    }

    private static String beginning(List<Long> segments) {
        return segments.isEmpty() ? "is missing" : "starts at record " + segments.get(0);
    }

    /** Reads a segment that is not the last one, and so was synced to its end. */
    private static void readWhole(SegmentReader reader, long next) throws IOException {
        while (reader.number() + 1 < next && reader.next().isPresent()) {
            // next() advances number()
        }
        if (reader.number() + 1 < next) {
            throw DiskException.corrupt(
                    reader.path(),
                    reader.offset(),
                    "record " + (reader.number() + 1) + " was synced, but is damaged or missing");
        }
    }

    private static Tail readTail(SegmentReader reader, long checkpoint) throws IOException {
        while (reader.next().isPresent()) {
            // next() advances number()
        }
        long torn = reader.tornBytes();
        if (torn > 0) {
            Optional<Long> proof = reader.proofThatTheNextWasDurable();
            if (proof.isPresent()) {
                throw DiskException.corrupt(
                        reader.path(),
                        reader.offset(),
                        "record " + (reader.number() + 1) + " is damaged, although it was synced (see byte "
                                + proof.get() + ")");
            }
        }
        if (reader.number() < checkpoint) {
            throw DiskException.corrupt(
                    reader.path(),
                    reader.offset(),
                    "it ends at record " + reader.number() + ", before the checkpoint at record " + checkpoint);
        }
        return new Tail(reader.number(), reader.offset(), reader.batchStart(), torn);
    }

    /** Passes the records of the checkpoint to a consumer, and those after it, in order. */
    void replay(Folder folder, Consumer<ByteBuffer> consumer) throws IOException {
        if (checkpoint > 0) {
            Checkpoints.read(folder, secret, checkpoint, consumer);
        }
        for (int i = 0; i < segments.size(); i++) {
            long end = i + 1 < segments.size() ? segments.get(i + 1) - 1 : tail.last();
            try (SegmentReader reader = SegmentReader.open(folder, secret, segments.get(i))) {
                replay(reader, end, consumer);
            }
        }
    }

    private void replay(SegmentReader reader, long end, Consumer<ByteBuffer> consumer) throws IOException {
        while (reader.number() < end) {
            Optional<ByteBuffer> record = reader.next();
            if (record.isEmpty()) {
                throw DiskException.corrupt(
                        reader.path(),
                        reader.offset(),
                        "record " + (reader.number() + 1) + " was intact when the folder was opened, but is not now");
            }
            if (reader.number() > checkpoint) {
                consumer.accept(record.get());
            }
        }
    }
}
