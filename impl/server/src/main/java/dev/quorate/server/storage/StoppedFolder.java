package dev.quorate.server.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The data folder of a stopped server, only for reading. No server can start with it until it is closed. */
public final class StoppedFolder implements Closeable {

    private final Folder folder;
    private final Closeable lock;

    private StoppedFolder(Folder folder, Closeable lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /**
     * Locks a data folder.
     *
     * @throws DiskException if it is in use, or is no data folder
     */
    public static StoppedFolder open(Disk disk, Path path) throws IOException {
        Folder folder = new Folder(disk, path);
        List<String> names = folder.names();
        if (!names.contains(FileNames.IDENTITY)) {
            throw new DiskException(path + " is not a data folder: it has no file '" + FileNames.IDENTITY + "'");
        } else if (!names.contains(FileNames.LOCK)) {
            // A copy may lack the file, but a folder that is in use has it.
            return new StoppedFolder(folder, () -> {});
        }
        return new StoppedFolder(
                folder,
                folder.disk()
                        .lock(folder.file(FileNames.LOCK))
                        .orElseThrow(
                                () -> new DiskException("data folder " + path + " is in use; stop its server first")));
    }

    /** Whether an absolute path without links lies at any depth in the data folder of a server, be it stopped or not. */
    public static boolean isInADataFolder(Path file) {
        Path folder = file.getParent();
        return folder != null
                && (Stream.of(FileNames.IDENTITY, FileNames.LOCK)
                                .map(folder::resolve)
                                .allMatch(Files::exists)
                        || isInADataFolder(folder));
    }

    /** The disk for reading other files of the folder. */
    public Disk disk() {
        return folder.disk();
    }

    public FolderIdentity identity() throws IOException {
        return IdentityFile.read(folder).identity();
    }

    /**
     * Passes the records to a consumer, like {@link Storage#replay}, but only up to the first damage.
     *
     * @param later receives the intact records behind a damage of the log
     * @param report receives lines that say what is damaged, and what was left out
     * @return whether all records that are known to have been synced were passed
     */
    public boolean replay(Consumer<ByteBuffer> record, Consumer<ByteBuffer> later, Consumer<String> report)
            throws IOException {
        long secret = IdentityFile.read(folder).secret();
        Recovery recovery;
        try {
            recovery = Recovery.of(folder, secret);
        } catch (AccessDeniedException e) {
            throw e;
        } catch (DiskException | IOException e) {
            report.accept("DAMAGED: "
                    + (e instanceof DiskException damage ? damage.finding() : "the log cannot be read (" + e + ")"));
            report.accept("LOST: " + salvage(secret, record, later));
            return false;
        }
        recovery.replay(folder, record);
        if (recovery.tail().tornBytes() > 0) {
            report.accept("dropped: " + recovery.tail().tornBytes()
                    + " bytes of an unfinished or damaged write at the end of the log");
        }
        return true;
    }

    /** Returns which records are left out. These are all from the damage on, because each builds on all before it. */
    private String salvage(long secret, Consumer<ByteBuffer> consumer, Consumer<ByteBuffer> later) throws IOException {
        long passed = FileNames.checkpoints(folder.names()).stream().reduce(0L, Math::max);
        boolean isStartIntact = true;
        try {
            if (passed > 0) {
                Checkpoints.read(folder, secret, passed, consumer);
            }
        } catch (DiskException | IOException reported) {
            isStartIntact = false;
        }
        String end = "the end";
        for (long first : FileNames.segments(folder.names())) {
            try (SegmentReader reader = SegmentReader.forSalvage(folder, secret, first)) {
                for (Optional<ByteBuffer> next = reader.next(); next.isPresent(); next = reader.next()) {
                    if (isStartIntact && reader.number() == passed + 1) {
                        consumer.accept(next.get());
                        passed++;
                    } else if (reader.number() > passed) {
                        later.accept(next.get());
                    }
                }
                long last = reader.searchRest(passed, later);
                end = last > passed ? String.valueOf(last) : "the end";
            } catch (DiskException | IOException unreadable) {
                end = "the end";
            }
        }
        return isStartIntact
                ? "records " + (passed + 1) + " to " + end + " of the log"
                : "the rest of the checkpoint, and the whole log after it";
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
