package dev.quorate.server.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The file system of this machine. Only their owner may use the files and folders that it creates, because they have
 * all data and the passwords of sessions.
 *
 * <p>Threads that use it must not be interrupted, because Java closes a file when that happens.
 */
public final class FileDisk implements Disk {
    /**
     * The files that this process has locked. The operating system's locks only work between processes. And on Linux, a
     * process loses its lock when it closes any channel to the file, which a second attempt to lock it would do.
     */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final Executor ASKER = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "quorate-space");
        thread.setDaemon(true);
        return thread;
    });

    private static final long PATIENCE_MILLIS = 50;
    private static final long FRESH_NANOS = 100_000_000;

    private final boolean writes;
    private volatile CompletableFuture<Void> question = CompletableFuture.completedFuture(null);
    private volatile long askedAt = System.nanoTime() - FRESH_NANOS;

    /** Until the first answer, nobody should drop a log for lack of space. */
    private volatile long freeBytes = Long.MAX_VALUE;

    public FileDisk() {
        this(true);
    }

    private FileDisk(boolean writes) {
        this.writes = writes;
    }

    /** The file system for readers. It opens and locks only existing files, and needs no permission to write them. */
    public static FileDisk forReading() {
        return new FileDisk(false);
    }

    private FileChannel channel(Path file) throws IOException {
        return writes
                ? FileChannel.open(file, Set.of(CREATE, READ, WRITE), permissions(file, "rw-------"))
                : FileChannel.open(file, READ);
    }

    private static FileAttribute<?>[] permissions(Path path, String mode) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        List<Path> made = new ArrayList<>();
        for (Path at = folder.toAbsolutePath(); at != null && !Files.exists(at); at = at.getParent()) {
            made.add(at);
        }
        Files.createDirectories(folder, permissions(folder, "rwx------"));
        for (Path each : made) {
            forceFolder(requireNonNull(each.getParent()));
        }
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        try {
            return new ChannelFile(file, channel(file));
        } catch (IOException e) {
            throw named(e, file, 0);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw named(e, to, 0);
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void forceFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, READ)) {
            channel.force(true);
        }
    }

    /**
     * On a network file system, this query can hang. The replica's thread makes it, so it waits only briefly, and then
     * gets the previous answer.
     */
    @Override
    public long freeBytes(Path folder) {
        if (question.isDone() && System.nanoTime() - askedAt >= FRESH_NANOS) {
            askedAt = System.nanoTime();
            question = CompletableFuture.runAsync(
                    () -> freeBytes = folder.toAbsolutePath().toFile().getUsableSpace(), ASKER);
            question.copy()
                    .completeOnTimeout(null, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        return freeBytes;
    }

    @Override
    public Optional<Closeable> lock(Path file) throws IOException {
        Path key =
                requireNonNull(file.toAbsolutePath().getParent()).toRealPath().resolve(file.getFileName());
        if (!LOCKED.add(key)) {
            return Optional.empty();
        }
        Optional<Closeable> taken = Optional.empty();
        try {
            taken = lockBetweenProcesses(file, key);
            return taken;
        } finally {
            if (taken.isEmpty()) {
                LOCKED.remove(key);
            }
        }
    }

    private Optional<Closeable> lockBetweenProcesses(Path file, Path key) throws IOException {
        FileChannel channel = channel(file);
        boolean taken = false;
        try {
            FileLock lock = channel.tryLock(0, Long.MAX_VALUE, !writes);
            taken = lock != null;
        } catch (OverlappingFileLockException elsewhere) {
            // Other code in this process has locked it.
            taken = false;
        } finally {
            if (!taken) {
                channel.close();
            }
        }
        return taken ? Optional.of(() -> unlock(channel, key)) : Optional.empty();
    }

    private static void unlock(FileChannel channel, Path key) throws IOException {
        if (channel.isOpen()) {
            channel.close();
            LOCKED.remove(key);
        }
    }

    private static IOException named(IOException failure, Path file, long wanted) {
        return lacksSpace(failure, file, wanted)
                ? new NoSpaceException("no space left for " + file + " (" + failure.getMessage() + ")")
                : failure;
    }

    /** Java reports no error number, and the message may be translated. For a write, free space then decides. */
    static boolean lacksSpace(IOException failure, Path file, long wanted) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("No space left")
                || message.contains("quota exceeded")
                // The process may only write files up to a size, see `ulimit -f`.
                || message.contains("File too large")) {
            return true;
        }
        try {
            return Files.getFileStore(file).getUsableSpace() < wanted;
        } catch (IOException unknown) {
            return false;
        }
    }

    private record ChannelFile(Path file, FileChannel channel) implements DiskFile {
        /**
         * Java copies a heap buffer to direct memory of the same size, and keeps that for the life of the thread. So
         * large buffers are written in pieces.
         */
        private static final int PIECE_BYTES = 1 << 20;

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            int start = into.position();
            int end = into.limit();
            int read = 0;
            while (read >= 0 && into.position() < end) {
                into.limit(piece(into, end));
                read = channel.read(into, position + into.position() - start);
                into.limit(end);
            }
            return into.position() - start;
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            int start = from.position();
            int end = from.limit();
            try {
                while (from.position() < end) {
                    from.limit(piece(from, end));
                    channel.write(from, position + from.position() - start);
                    from.limit(end);
                }
            } catch (IOException e) {
                from.limit(end);
                throw named(e, file, from.remaining());
            }
        }

        private static int piece(ByteBuffer buffer, int end) {
            return buffer.isDirect() ? end : Math.min(end, buffer.position() + PIECE_BYTES);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
