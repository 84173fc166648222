package dev.quorate.server.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** This machine's disk, with a record of what was done to it. */
final class RecordingDisk implements Disk {
    /** The changes, such as {@code force identity.tmp}. */
    final List<String> done = new ArrayList<>();

    /** The changes that fail. */
    final Set<String> failing = new HashSet<>();

    /** Which 512 bytes of each segment cannot be read. */
    OptionalInt badSector = OptionalInt.empty();

    int openFiles;
    int reads;
    long writtenBytes;

    private final Disk disk = new FileDisk();

    private void record(String change) throws IOException {
        if (failing.contains(change)) {
            throw new IOException("cannot " + change);
        }
        done.add(change);
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        disk.createFolders(folder);
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        return disk.list(folder);
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        if (failing.contains("open " + file.getFileName())) {
            throw new NoSpaceException("full");
        }
        openFiles++;
        return new RecordingFile(disk.open(file), file.getFileName().toString());
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        record("rename to " + to.getFileName());
        disk.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        record("delete " + file.getFileName());
        disk.delete(file);
    }

    @Override
    public void forceFolder(Path folder) throws IOException {
        record("force folder");
        disk.forceFolder(folder);
    }

    @Override
    public long freeBytes(Path folder) {
        return disk.freeBytes(folder);
    }

    @Override
    public Optional<Closeable> lock(Path file) throws IOException {
        return disk.lock(file);
    }

    private final class RecordingFile implements DiskFile {
        private final DiskFile file;
        private final String name;

        RecordingFile(DiskFile file, String name) {
            this.file = file;
            this.name = name;
        }

        @Override
        public long size() throws IOException {
            if (failing.contains("measure " + name)) {
                throw new IOException("cannot measure " + name);
            }
            return file.size();
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            reads++;
            long last = position + into.remaining() - 1;
            if (name.startsWith("log-")
                    && badSector.stream().anyMatch(bad -> position / 512 <= bad && bad <= last / 512)) {
                throw new IOException("cannot read " + name);
            }
            return file.read(into, position);
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            record("write " + name);
            writtenBytes += from.remaining();
            file.write(from, position);
        }

        @Override
        public void force() throws IOException {
            record("force " + name);
            file.force();
        }

        @Override
        public void truncate(long size) throws IOException {
            record("truncate " + name);
            file.truncate(size);
        }

        @Override
        public void close() throws IOException {
            openFiles--;
            file.close();
        }
    }
}
