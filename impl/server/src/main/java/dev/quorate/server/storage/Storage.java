package dev.quorate.server.storage;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The durable storage of a replica: a log of records, and a checkpoint that replaces the first of them by fewer.
 *
 * <p>How to use it: open it, and {@link #replay} the records. Then call {@link #append} and {@link #sync} as often as
 * needed. Do not send anything that depends on a record before {@code sync} has returned. From time to time, call
 * {@link #roll}, and {@link #saveCheckpoint} with records that lead to the state as it was then. Only {@code saveCheckpoint}, {@link #saveMembers} and {@link #saveBookmark} may run in other threads.
 *
 * <p>After a crash, the storage contains all synced records in order. It may also contain the first few of those
 * appended later, and then they are durable. If a synced record is lost or damaged, the folder is refused, with one
 * exception that no single machine can avoid; see {@link Recovery}.
 *
 * <p>It relies on three properties of the disk: an fsync tells the truth, a write does not damage the bytes next to it,
 * and a CRC32C detects damage.
 *
 * <p>After a {@link DiskFullException}, nothing has changed. A {@link DiskException} is final, and all later calls
 * throw one, too. The replica must stop then, and may be started again when the disk works.
 */
public final class Storage implements AutoCloseable {
    private final Folder folder;
    private final Options options;
    private final Closeable lock;
    private final long secret;
    private volatile IdentityFile identity;
    private final Batch batch;
    private final Recovery recovery;
    private Segment segment;
    private boolean used;
    private long tornBytes;

    /** The length of the last batch for which there was no space. */
    private int refusedBytes;

    private volatile long synced;
    private volatile long checkpoint;
    private volatile Optional<DiskException> failure = Optional.empty();

    private Storage(Folder folder, Options options, Closeable lock, FolderOpening opening) {
        this.folder = folder;
        this.options = options;
        this.lock = lock;
        this.identity = opening.identity();
        this.recovery = opening.recovery();
        this.secret = recovery.secret();
        this.batch =
                new Batch(new Checksum(secret), Long.hashCode(options.random().getAsLong()), options.batchBytes());
        this.segment = opening.segment();
        this.synced = recovery.tail().last();
        this.checkpoint = recovery.checkpoint();
        this.tornBytes = recovery.tail().tornBytes();
    }

    /** Like {@link #open(Disk, Path, FolderIdentity, Options)}, with {@link Options#DEFAULT}. */
    public static Storage open(Disk disk, Path folder, FolderIdentity identity) {
        return open(disk, folder, identity, Options.DEFAULT);
    }

    /** Like {@link #open(Disk, Path, FolderIdentity, Options, LongFunction)}, for records that need no migration. */
    public static Storage open(Disk disk, Path folder, FolderIdentity identity, Options options) {
        return open(disk, folder, identity, options, _ -> Optional.empty());
    }

    /**
     * Opens a data folder, or creates it. Reads everything in it, and cuts off an incomplete batch at the end of the
     * log.
     *
     * @param migration given an older format of the folder, a record to append to its log. After a crash, the log may
     *     get that record twice
     * @throws DiskException if the data folder belongs to another node, cluster, protocol or release; if it is in use,
     *     incomplete or corrupt, or contains other files; or if the disk fails. Unless the disk failed, nothing was
     *     changed
     * @throws DiskFullException if there is no space to create it, or to continue its log
     */
    public static Storage open(
            Disk disk,
            Path folder,
            FolderIdentity identity,
            Options options,
            LongFunction<Optional<ByteBuffer>> migration) {
        try {
            disk.createFolders(folder);
            Closeable lock = disk.lock(folder.resolve(FileNames.LOCK))
                    .orElseThrow(() -> new DiskException("data folder " + folder
                            + " is in use by another server; stop that server, or use another folder"));
            return openLocked(new Folder(disk, folder), identity, options, lock, migration);
        } catch (NoSpaceException e) {
            throw new DiskFullException("cannot write to data folder " + folder + "; free some space", e);
        } catch (IOException e) {
            throw new DiskException(
                    "data folder " + folder + " cannot be opened (" + e
                            + "); check the path, its permissions and the disk",
                    e);
        }
    }

    private static Storage openLocked(
            Folder folder,
            FolderIdentity identity,
            Options options,
            Closeable lock,
            LongFunction<Optional<ByteBuffer>> migration)
            throws IOException {
        try {
            FolderOpening opening = FolderOpening.of(folder, identity, options);
            long format = opening.identity().format();
            if (format >= ClusterIdentity.FIRST_VERSION) {
                return new Storage(folder, options, lock, opening);
            }
            try (Storage old = new Storage(folder, options, () -> {}, opening)) {
                // An empty log must stay empty: it shows that a server has not begun yet.
                migration.apply(format).filter(_ -> old.synced > 0).ifPresent(old::append);
                old.sync();
                // From here on, older releases refuse the folder.
                folder.put(FileNames.IDENTITY, new IdentityFile(identity, old.secret, IdentityFile.FORMAT).text());
            }
            Storage migrated = openLocked(folder, identity, options, lock, migration);
            migrated.tornBytes = opening.recovery().tail().tornBytes();
            return migrated;
        } catch (Throwable e) {
            lock.close();
            throw e;
        }
    }

    /** A random number that this folder has got when it was created. It tells the folder from all others. */
    public long identity() {
        return identity.number();
    }

    /** The bytes that {@link #saveMembers} saved last; empty if there are none. */
    public Optional<byte[]> members() {
        try {
            return MembersFile.read(folder, secret);
        } catch (IOException e) {
            throw fail("read the members of the cluster", e);
        }
    }

    /**
     * Saves who belongs to the cluster. It is durable when this returns.
     *
     * @throws DiskFullException if there is no space: what was saved before is still there
     */
    public void saveMembers(byte[] members) {
        requireSound();
        try {
            MembersFile.save(folder, secret, members);
        } catch (NoSpaceException e) {
            throw new DiskFullException(
                    "could not save the members of the cluster in " + folder.path() + "; free some space", e);
        } catch (IOException e) {
            throw fail("save the members of the cluster", e);
        }
    }

    /** What {@link #saveBookmark} saved last. */
    public Bookmark bookmark() {
        try {
            return Bookmark.read(folder, secret);
        } catch (IOException e) {
            throw fail("read the bookmark", e);
        }
    }

    /**
     * Saves a bookmark, and raises the format of the folder to the version of its cluster. Older releases refuse it then.
     *
     * @throws DiskFullException if there is no space: what was saved before is still there
     */
    public void saveBookmark(Bookmark bookmark) {
        requireSound();
        try {
            if (bookmark.cluster().version() > identity.format()) {
                IdentityFile raised = new IdentityFile(
                        identity.identity(), secret, bookmark.cluster().version());
                folder.put(FileNames.IDENTITY, raised.text());
                identity = raised;
            }
            bookmark.save(folder, secret);
        } catch (NoSpaceException e) {
            throw new DiskFullException("could not save the bookmark in " + folder.path() + "; free some space", e);
        } catch (IOException e) {
            throw fail("save the bookmark", e);
        }
    }

    /**
     * Passes the records of the checkpoint to a consumer, and then those after it, in order. Only possible before the
     * first {@code append}, but more than once.
     *
     * @param record receives a buffer that is valid until it returns
     */
    public void replay(Consumer<ByteBuffer> record) {
        if (used) {
            throw new IllegalStateException("cannot replay the log after a record was appended");
        }
        requireSound();
        try {
            recovery.replay(folder, record);
        } catch (IOException e) {
            throw fail("read the log", e);
        }
    }

    /** The contents of the folder when it was opened, in numbers. */
    public Recovered recovered() {
        return new Recovered(
                recovery.checkpoint(),
                recovery.tail().last(),
                recovery.segments().size(),
                tornBytes);
    }

    /**
     * Adds a record to those that wait for {@link #sync}. Nothing is written yet. The buffer is read to its end and not
     * kept.
     *
     * @throws IllegalArgumentException if the record is longer than {@link Options#recordBytes}
     * @throws IllegalStateException if too many bytes are waiting; call {@link #sync} first
     */
    public void append(ByteBuffer record) {
        requireSound();
        if (record.remaining() > options.recordBytes()) {
            throw new IllegalArgumentException(
                    "record too long: " + record.remaining() + " bytes, the limit is " + options.recordBytes());
        }
        if (!batch.hasRoomFor(record.remaining())) {
            throw new IllegalStateException(
                    batch.length() + " bytes are waiting to be written; call sync before appending more");
        }
        used = true;
        batch.add(record, position() + 1, synced);
    }

    /** The number of bytes that wait for {@link #sync}. */
    public int pendingBytes() {
        return batch.length();
    }

    /**
     * Writes all appended records to the disk, with one write and one fsync. They are durable when this returns. Does
     * nothing if there are none.
     *
     * @throws DiskFullException if there is no space: the records appended since the last call are dropped, and no
     *     later recovery will find them
     * @throws DiskException if the disk failed: nobody knows whether these records are durable
     */
    public void sync() {
        requireSound();
        if (batch.records() == 0) {
            return;
        }
        int records = batch.records();
        int bytes = batch.length();
        try {
            chooseSegment(bytes);
            segment.write(batch.written());
        } catch (NoSpaceException e) {
            refusedBytes = bytes;
            batch.clear();
            throw new DiskFullException(
                    records + " records were not written to " + folder.path() + "; free some space", e);
        } catch (IOException e) {
            throw fail("write the log", e);
        }
        long last = position();
        batch.clear();
        synced = last;
    }

    /**
     * Reserves as much space in the log as the last {@link #sync} that failed would have needed.
     *
     * @return false if the disk is still full
     * @throws DiskException if the disk failed
     */
    public boolean reserveSpace() {
        requireSound();
        try {
            chooseSegment(refusedBytes);
            segment.fill(segment.end() + refusedBytes);
            return true;
        } catch (NoSpaceException e) {
            return false;
        } catch (IOException e) {
            throw fail("reserve space for the log", e);
        }
    }

    private void chooseSegment(int bytes) throws IOException {
        if (!segment.isEmpty() && segment.end() + bytes > options.segmentBytes()) {
            startSegment();
        }
    }

    private void startSegment() throws IOException {
        Segment next = Segment.create(folder, secret, synced + 1, options);
        segment.close();
        segment = next;
    }

    /** The number of the last appended record, synced or not. Counts all records since the folder was created. */
    public long position() {
        return synced + batch.records();
    }

    /** The number of the last durable record. */
    public long synced() {
        return synced;
    }

    /**
     * Starts a new log segment, so that the records so far can be deleted once there is a checkpoint. All appended
     * records must have been synced.
     *
     * @return the position for {@link #saveCheckpoint} with the current state
     * @throws DiskFullException if there is no space: there is no new segment, and nothing else has changed
     */
    public long roll() {
        requireSound();
        if (batch.records() > 0) {
            throw new IllegalStateException(batch.records() + " records were appended and not synced: sync first");
        }
        if (!segment.isEmpty()) {
            try {
                startSegment();
            } catch (NoSpaceException e) {
                throw new DiskFullException("cannot start a log segment in " + folder.path() + "; free some space", e);
            } catch (IOException e) {
                throw fail("start a log segment", e);
            }
        }
        return synced;
    }

    /**
     * Replaces the first {@code position} records by others that lead to the same state. May run in another thread than
     * the one that appends. That thread must not be interrupted.
     *
     * @param position the result of {@link #roll}
     * @param records the records; each buffer is read before the next one is asked for
     * @throws DiskFullException if there is no space: the previous checkpoint and the records are still there
     * @throws IllegalArgumentException if there is a later checkpoint, or the position is not synced
     */
    public synchronized void saveCheckpoint(long position, Iterator<ByteBuffer> records) {
        requireSound();
        if (position < 1 || position < checkpoint || position > synced) {
            throw new IllegalArgumentException("cannot save a checkpoint at record " + position
                    + ": the last checkpoint is at " + checkpoint + ", and the last synced record is " + synced);
        }
        try {
            Checkpoints.save(folder, secret, position, records);
            checkpoint = position;
            Checkpoints.deleteOlder(folder, position);
        } catch (NoSpaceException e) {
            throw new DiskFullException("a checkpoint was not saved in " + folder.path() + "; free some space", e);
        } catch (IOException e) {
            throw fail("save a checkpoint", e);
        }
    }

    /** The number of fsync calls since the folder was opened. Any thread may ask. */
    public long fsyncs() {
        return folder.fsyncs().sum();
    }

    private void requireSound() {
        if (failure.isPresent()) {
            throw new DiskException(requireNonNull(failure.get().getMessage()), failure.get());
        }
    }

    private DiskException fail(String what, IOException cause) {
        DiskException failed = new DiskException(
                "disk failure: could not " + what + " in " + folder.path() + " (" + cause
                        + "). What reached the disk is unknown: stop this server, check the disk, and start it again",
                cause);
        failure = Optional.of(failed);
        return failed;
    }

    /** Releases the folder, after a checkpoint that is being saved. Records that were not synced are dropped. */
    @Override
    public synchronized void close() {
        if (failure.isEmpty()) {
            failure = Optional.of(new DiskException("data folder " + folder.path() + " was closed; open it again"));
        }
        try (lock) {
            segment.close();
        } catch (IOException e) {
            throw new DiskException("data folder " + folder.path() + " cannot be closed (" + e + ")", e);
        }
    }
}
