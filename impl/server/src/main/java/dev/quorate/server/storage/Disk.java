package dev.quorate.server.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file system operations that {@link Storage} needs. An interface, so that tests and the simulator can use a faulty
 * disk.
 *
 * <p>It guarantees what POSIX does, and no more. The contents of a file are durable once {@link DiskFile#force} has
 * returned, and the list of files in a folder once {@link #forceFolder} has. Until then, a power failure may keep any
 * part of them, in any order. Renaming is atomic. An interrupted write does not damage the bytes next to it.
 *
 * <p>Every operation may throw an {@link IOException}; if there is no space, it is a {@link NoSpaceException}.
 */
public interface Disk {
    /** Creates a folder and its parents if they do not exist. They are durable when this returns. */
    void createFolders(Path folder) throws IOException;

    /** The names of the files in a folder, sorted. */
    List<String> list(Path folder) throws IOException;

    /** Opens a file for reading and writing, and creates it if it does not exist. */
    DiskFile open(Path file) throws IOException;

    /** Renames a file within its folder, and replaces a file that has the new name. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file. Does nothing if it does not exist. */
    void delete(Path file) throws IOException;

    /** Makes the list of files in a folder durable. */
    void forceFolder(Path folder) throws IOException;

    /** How many more bytes this process could write into a folder; 0 if that is unknown. */
    long freeBytes(Path folder);

    /**
     * Takes a lock, which is held until it is closed or the process ends.
     *
     * @param file the lock file; created if it does not exist, and never deleted
     * @return empty if this or another process holds the lock already
     */
    Optional<Closeable> lock(Path file) throws IOException;
}
