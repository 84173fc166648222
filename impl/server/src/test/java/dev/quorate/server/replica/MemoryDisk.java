package dev.quorate.server.replica;

import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.DiskFile;
import dev.quorate.server.storage.NoSpaceException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** A disk in memory, for tests that do not need durable files. */
public final class MemoryDisk implements Disk {
    private final Map<Path, File> files = new ConcurrentSkipListMap<>();

    /** Whether each write fails for lack of space. */
    volatile boolean full;

    /** Whether there is space only in the files that exist, such as the log. */
    volatile boolean nearlyFull;

    volatile boolean refusesSnapshots;

    /** Whether no file can be opened any more. */
    volatile boolean broken;

    /** What happens to each snapshot as soon as it has its name. */
    volatile Consumer<Path> spoilsSnapshots = file -> {};

    /** Lets each read of a byte fail, as with a bad sector. */
    void makeUnreadable(Path file, int position) {
        files.get(file).unreadable = position;
    }

    /** A disk with the same files. */
    MemoryDisk copy() {
        MemoryDisk copy = new MemoryDisk();
        files.forEach((path, file) -> copy.files.put(path, file.copy(copy)));
        return copy;
    }

    @Override
    public void createFolders(Path folder) {}

    @Override
    public List<String> list(Path folder) {
        return files.keySet().stream()
                .filter(file -> folder.equals(file.getParent()))
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        if (broken || (refusesSnapshots && file.getParent().endsWith("snapshots"))) {
            throw new IOException("Input/output error");
        } else if (nearlyFull && !files.containsKey(file)) {
            throw new NoSpaceException("full");
        }
        return files.computeIfAbsent(file, f -> new File());
    }

    @Override
    public void rename(Path from, Path to) {
        files.put(to, files.remove(from));
        if (to.getParent().endsWith("snapshots")) {
            spoilsSnapshots.accept(to);
        }
    }

    @Override
    public void delete(Path file) {
        files.remove(file);
    }

    @Override
    public void forceFolder(Path folder) {}

    @Override
    public long freeBytes(Path folder) {
        return full || nearlyFull ? 0 : Long.MAX_VALUE;
    }

    @Override
    public Optional<Closeable> lock(Path file) {
        return Optional.of(() -> {});
    }

    private final class File implements DiskFile {
        private byte[] bytes = new byte[0];
        private int size;
        private int unreadable = -1;

        synchronized File copy(MemoryDisk to) {
            File copy = to.new File();
            copy.bytes = bytes.clone();
            copy.size = size;
            return copy;
        }

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public synchronized int read(ByteBuffer into, long position) throws IOException {
            if (unreadable >= position && unreadable < position + into.remaining()) {
                throw new IOException("Input/output error");
            }
            int length = Math.max(0, Math.min(into.remaining(), size - (int) position));
            into.put(bytes, (int) position, length);
            return length;
        }

        @Override
        public synchronized void write(ByteBuffer from, long position) throws NoSpaceException {
            if (full) {
                throw new NoSpaceException("full");
            }
            int end = (int) position + from.remaining();
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            from.get(bytes, (int) position, from.remaining());
            size = Math.max(size, end);
        }

        @Override
        public void force() {}

        @Override
        public synchronized void truncate(long to) {
            if (to < size) {
                Arrays.fill(bytes, (int) to, size, (byte) 0);
                size = (int) to;
            }
        }

        @Override
        public void close() {}
    }
}
