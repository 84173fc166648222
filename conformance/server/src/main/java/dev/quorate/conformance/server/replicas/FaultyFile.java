package dev.quorate.conformance.server.replicas;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * A file of a {@link FaultyDisk}: its contents as a process sees them, its contents on disk, and the changes between
 * the two.
 */
final class FaultyFile {
    static final int SECTOR_BYTES = 512;

    /** Bytes written at an offset, or the end of the file if it was truncated there. */
    private record Change(int at, ByteBuffer bytes, boolean cutsOff) {
        int end() {
            return at + bytes.limit();
        }

        int sizeAfter(int size) {
            return cutsOff ? Math.min(size, at) : Math.max(size, end());
        }

        boolean touches(int sector) {
            int start = sector * SECTOR_BYTES;
            return start + SECTOR_BYTES > at && (cutsOff || start < end());
        }
    }

    private final List<Change> unforced = new ArrayList<>();
    private Contents seen;
    private Contents onDisk;

    /** Creates a file whose contents are forced. */
    FaultyFile(byte[] bytes) {
        seen = new Contents(bytes);
        onDisk = new Contents(bytes);
    }

    int size() {
        return seen.length;
    }

    byte[] bytes() {
        return seen.copy();
    }

    int read(ByteBuffer into, int position) {
        int length = Math.max(0, Math.min(into.remaining(), seen.length - position));
        if (length > 0) {
            into.put(seen.bytes, position, length);
        }
        return length;
    }

    void write(int at, byte[] bytes) {
        change(new Change(at, ByteBuffer.wrap(bytes), false));
    }

    void truncate(int size) {
        if (size < seen.length) {
            change(new Change(size, ByteBuffer.allocate(0), true));
        }
    }

    private void change(Change change) {
        unforced.add(change);
        seen.apply(change);
    }

    void force() {
        unforced.forEach(onDisk::apply);
        unforced.clear();
    }

    /** Writes only some of the changes to disk, and forgets the others. A process still sees all of them. */
    void failToForce(SplittableRandom random) {
        onDisk = new Contents(survivors(random));
        unforced.clear();
    }

    void losePower(SplittableRandom random) {
        onDisk = new Contents(survivors(random));
        unforced.clear();
        seen = new Contents(onDisk.copy());
    }

    /** Flips bits, both for processes and on disk. */
    void corrupt(int at, int mask) {
        seen.bytes[Objects.checkIndex(at, seen.length)] ^= (byte) mask;
        if (at < onDisk.length) {
            onDisk.bytes[at] ^= (byte) mask;
        }
    }

    /**
     * The contents on disk after a crash: each sector as it was at some time. Often all are of the same time, because
     * this is the most likely case.
     */
    private byte[] survivors(SplittableRandom random) {
        int kind = random.nextInt(4);
        int size = onDisk.length;
        int longest = size;
        List<Integer> sizes = new ArrayList<>(List.of(size));
        for (Change change : unforced) {
            size = change.sizeAfter(size);
            longest = Math.max(longest, size);
            sizes.add(size);
        }
        byte[] result = Arrays.copyOf(onDisk.bytes, longest);
        for (int sector = 0; sector * SECTOR_BYTES < longest; sector++) {
            keep(result, sector, kind, random);
        }
        int kept = kind == 0 ? sizes.get(0) : kind == 1 ? size : sizes.get(random.nextInt(sizes.size()));
        return Arrays.copyOf(result, kept);
    }

    private void keep(byte[] result, int sector, int kind, SplittableRandom random) {
        List<Change> touching =
                unforced.stream().filter(change -> change.touches(sector)).toList();
        int kept = kind == 0 ? 0 : kind == 1 ? touching.size() : random.nextInt(touching.size() + 1);
        int start = sector * SECTOR_BYTES;
        int end = Math.min(start + SECTOR_BYTES, result.length);
        for (Change change : touching.subList(0, kept)) {
            if (change.cutsOff()) {
                Arrays.fill(result, Math.max(start, change.at()), end, (byte) 0);
            } else {
                int from = Math.max(start, change.at());
                int to = Math.min(end, change.end());
                change.bytes().get(from - change.at(), result, from, to - from);
            }
        }
    }

    /** Bytes with room to grow. Otherwise each write of a snapshot would copy the whole file. */
    private static final class Contents {
        /** Has only zeros after the file's end. */
        byte[] bytes;

        int length;

        Contents(byte[] initial) {
            bytes = initial.clone();
            length = initial.length;
        }

        byte[] copy() {
            return Arrays.copyOf(bytes, length);
        }

        void apply(Change change) {
            int after = change.sizeAfter(length);
            if (after > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(after, 2 * bytes.length));
            }
            Arrays.fill(bytes, Math.min(after, length), length, (byte) 0);
            change.bytes()
                    .get(0, bytes, Math.min(change.at(), after), change.bytes().limit());
            length = after;
        }
    }
}
