package dev.quorate.server.snapshots;

import dev.quorate.core.Command;
import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.DiskFile;
import dev.quorate.server.storage.FileStream;
import dev.quorate.server.storage.Folder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The snapshots of one replica, each in a file of its own. A snapshot is in the store when its file is complete and
 * durable. Several threads may use the store. Methods that use the disk throw an {@link UncheckedIOException} if it fails.
 */
public final class SnapshotStore {
    private static final String FOLDER = "snapshots";
    private static final Pattern NAME = Pattern.compile("([0-8][0-9]{18})-([0-9a-f]{16})");

    // The temporary names of unfinished files.
    private static final String WRITTEN = "written";
    private static final String RECEIVED = "received";

    private final Path data;
    private final Folder folder;
    private final Pace pace;
    private final LongAdder pieces = new LongAdder();

    /** The commands that refer to the snapshots in the store. */
    private final Set<Command> present =
            new ConcurrentSkipListSet<>((a, b) -> a.name().compareTo(b.name()));

    /** Those of them whose files should be checked, and those whose files have failed the check. */
    private final Set<Command> suspected = ConcurrentHashMap.newKeySet();

    private final Set<Command> damaged = ConcurrentHashMap.newKeySet();

    private final Set<FileStream> loading = ConcurrentHashMap.newKeySet();

    private SnapshotStore(Disk disk, Path data, Pace pace) {
        this.data = data;
        folder = new Folder(disk, data.resolve(FOLDER));
        this.pace = pace;
    }

    /**
     * Opens the snapshots of a data folder, and deletes unfinished ones.
     *
     * @param pace how fast snapshots are written
     * @throws DiskException if the disk fails
     */
    public static SnapshotStore open(Disk disk, Path data, Pace pace) {
        SnapshotStore store = new SnapshotStore(disk, data, pace);
        try {
            disk.createFolders(store.folder.path());
            for (String name : store.folder.names()) {
                Optional<SnapshotReference> snapshot = named(name);
                if (snapshot.isPresent()) {
                    store.present.add(snapshot.get().command());
                } else if (name.equals(WRITTEN) || name.equals(RECEIVED)) {
                    store.folder.delete(name);
                }
            }
            // A killed process may have left a file whose name is not durable yet. Make it durable first.
            disk.forceFolder(store.folder.path());
            return store;
        } catch (IOException e) {
            throw new DiskException("the snapshots in " + store.folder.path() + " cannot be opened (" + e + ")", e);
        }
    }

    /**
     * Reads a snapshot of a data folder without changing the folder.
     *
     * @throws DiskException if the snapshot is missing or damaged
     */
    public static <S> SnapshotFile<S> read(Disk disk, Path data, StateFormat<S> machine, SnapshotReference snapshot) {
        SnapshotStore store = new SnapshotStore(disk, data, Pace.UNLIMITED);
        store.present.add(snapshot.command());
        return store.read(machine, snapshot);
    }

    /** The snapshots in a data folder, whether or not its log refers to them. */
    public static List<SnapshotReference> newestFirst(Disk disk, Path data) throws IOException {
        try {
            return new Folder(disk, data.resolve(FOLDER))
                    .names().stream()
                            .flatMap(name -> named(name).stream())
                            .sorted(Comparator.comparingLong(SnapshotReference::applied)
                                    .reversed())
                            .toList();
        } catch (NoSuchFileException e) {
            // A copy may lack the empty folder.
            return List.of();
        }
    }

    private static String name(SnapshotReference snapshot) {
        return String.format(Locale.ROOT, "%019d-%016x", snapshot.applied(), snapshot.digest());
    }

    private static Optional<SnapshotReference> named(String name) {
        Matcher numbers = NAME.matcher(name);
        return numbers.matches()
                ? Optional.of(new SnapshotReference(
                        Long.parseLong(numbers.group(1)), Long.parseUnsignedLong(numbers.group(2), 16)))
                : Optional.empty();
    }

    /** Whether the store has the snapshot that these commands of a protocol refer to. True for an empty list. */
    public boolean has(List<Command> reference) {
        return reference.isEmpty() || present.contains(reference.get(0));
    }

    /** Writes a snapshot. Returns when it is durable. */
    public <S> void write(StateFormat<S> machine, SnapshotFile<S> contents) {
        SnapshotReference snapshot = contents.header().reference();
        if (isIntact(snapshot)) {
            return;
        }
        try (Folder.Unfinished file = folder.begin(WRITTEN)) {
            contents.write(machine, new Paced(file.out(), pace));
            complete(file, snapshot);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A number that grows while snapshots are written or loaded. */
    public long streamed() {
        return folder.streamed().sum();
    }

    /** A number that grows while snapshots are read for other replicas. */
    public long pieces() {
        return pieces.sum();
    }

    /** The free space on the disk of the data folder. */
    public long freeBytes() {
        return folder.disk().freeBytes(folder.path());
    }

    /** Writes at full speed, or at the usual pace again. */
    public void hurry(boolean urgent) {
        pace.hurry(urgent);
    }

    private synchronized void complete(Folder.Unfinished file, SnapshotReference snapshot) throws IOException {
        file.complete(name(snapshot));
        present.add(snapshot.command());
        damaged.remove(snapshot.command());
    }

    private boolean isIntact(SnapshotReference snapshot) {
        return present.contains(snapshot.command()) && !damaged.contains(snapshot.command());
    }

    /** Whether {@link #check} has found this snapshot damaged, and it was not written again since. */
    public boolean isDamaged(List<Command> reference) {
        return !reference.isEmpty() && damaged.contains(reference.get(0));
    }

    public boolean hasDamaged() {
        return !damaged.isEmpty();
    }

    /** Removes the damaged snapshots that are not in use, and returns them. */
    public List<Command> dropDamaged(List<List<Command>> used) {
        List<Command> unused = new ArrayList<>(damaged);
        used.forEach(unused::removeAll);
        unused.forEach(present::remove);
        unused.forEach(damaged::remove);
        return unused;
    }

    /** Notes that a snapshot should be checked. */
    void suspect(SnapshotReference snapshot) {
        if (isIntact(snapshot)) {
            suspected.add(snapshot.command());
        }
    }

    void suspectAll() {
        suspected.addAll(present);
    }

    boolean hasSuspects() {
        return !suspected.isEmpty();
    }

    /** Reads the files of the suspected snapshots, and returns what is wrong with them. */
    List<String> check() {
        List<String> findings = new ArrayList<>();
        for (Command one : List.copyOf(suspected)) {
            SnapshotReference snapshot = SnapshotReference.parse(List.of(one));
            try {
                if (isIntact(snapshot)) {
                    // With counters of its own, or these reads would hide that writes hang.
                    checkFile(new Folder(folder.disk(), folder.path()), name(snapshot), snapshot);
                }
            } catch (DiskException | IOException e) {
                // It may have been deleted just now.
                if (present.contains(one) && damaged.add(one)) {
                    findings.add(
                            e instanceof DiskException damage
                                    ? damage.finding()
                                    : folder.file(name(snapshot)) + " cannot be read (" + e + ")");
                }
            }
            suspected.remove(one);
        }
        return findings;
    }

    private static void checkFile(Folder folder, String name, SnapshotReference snapshot) throws IOException {
        try (FileStream in = folder.stream(name)) {
            if (!SnapshotFile.check(in, folder.file(name)).reference().equals(snapshot)) {
                throw new DiskException(folder.file(name) + " is not the snapshot " + snapshot.command());
            }
        }
    }

    /**
     * Reads the state in a snapshot, and checks everything.
     *
     * @throws DiskException if the snapshot is missing or damaged
     */
    public <S> SnapshotFile<S> read(StateFormat<S> machine, SnapshotReference snapshot) {
        Path file = folder.file(name(snapshot));
        if (!has(List.of(snapshot.command()))) {
            throw DiskException.missing(data, "its records refer to the snapshot " + file + ", which does not exist");
        }
        try (FileStream in = folder.stream(name(snapshot))) {
            SnapshotFile<S> read = load(machine, in, file);
            if (read.header().reference().equals(snapshot)) {
                return read;
            }
            throw new DiskException(file + " is corrupt: it contains another snapshot, "
                    + read.header().reference().command());
        } catch (DiskException damaged) {
            throw damaged.inDataFolder();
        } catch (IOException e) {
            throw new DiskException(file + " cannot be read (" + e + "); check the disk", e);
        }
    }

    private <S> SnapshotFile<S> load(StateFormat<S> machine, FileStream in, Path file) throws IOException {
        loading.add(in);
        try {
            return SnapshotFile.read(machine, in, file);
        } finally {
            loading.remove(in);
        }
    }

    /** Whether {@link #read} has all bytes, and builds the state. That can take long, but does not wait for the disk. */
    public boolean isBuildingState() {
        return loading.stream().anyMatch(FileStream::isAtEnd);
    }

    int count() {
        return present.size();
    }

    /** The snapshot that covers the most. */
    Optional<Command> newest() {
        return present.stream()
                .max(Comparator.comparingLong(
                        one -> SnapshotReference.parse(List.of(one)).applied()));
    }

    /** Removes all snapshots except these. Their files stay until {@link #deleteRemoved}. */
    public void keep(Collection<Command> references) {
        present.retainAll(references);
        damaged.retainAll(references);
    }

    /** Deletes the files of removed snapshots. */
    public synchronized void deleteRemoved() {
        try {
            for (String name : folder.names()) {
                Optional<SnapshotReference> snapshot = named(name);
                if (snapshot.isPresent() && !present.contains(snapshot.get().command())) {
                    folder.delete(name);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // For other replicas.

    /**
     * A part of a snapshot's file.
     *
     * @param size the length of the whole file
     */
    public record Piece(long size, ByteBuffer bytes) {}

    /** Reads a part of a snapshot's file, which is shorter at its end. Empty if it is not here, or damaged. */
    public Optional<Piece> piece(SnapshotReference snapshot, long offset, int length) {
        pieces.increment();
        if (!isIntact(snapshot)) {
            return Optional.empty();
        }
        try (DiskFile file = folder.open(name(snapshot))) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.max(0, Math.min(length, file.size() - offset)));
            if (bytes.hasRemaining()) {
                file.read(bytes, offset);
            }
            return Optional.of(new Piece(file.size(), bytes.flip()));
        } catch (IOException e) {
            // It may have been deleted just now. Waiting for a long deletion would look like a disk that hangs.
            if (!has(List.of(snapshot.command()))) {
                return Optional.empty();
            }
            suspect(snapshot);
            throw new UncheckedIOException(e);
        }
    }

    /** Starts to receive a snapshot. Only one can be received at a time. */
    public Receipt receive(SnapshotReference snapshot) {
        return new Receipt(snapshot);
    }

    /** A snapshot that arrives in pieces. Not thread-safe. */
    public final class Receipt {
        private final SnapshotReference snapshot;
        private Optional<Folder.Unfinished> file = Optional.empty();

        private Receipt(SnapshotReference snapshot) {
            this.snapshot = snapshot;
        }

        /** Writes the next bytes. */
        public void write(List<ByteBuffer> pieces) {
            try {
                if (file.isEmpty()) {
                    file = Optional.of(folder.begin(RECEIVED));
                }
                WritableByteChannel out = new Paced(file.get().out(), pace);
                for (ByteBuffer piece : pieces) {
                    out.write(piece);
                }
            } catch (IOException e) {
                // The log may need this space before the next attempt can begin.
                drop();
                throw new UncheckedIOException(e);
            }
        }

        /**
         * Checks the whole file and adds it to the store.
         *
         * @throws DiskException if the file is damaged
         */
        public void end() {
            try (Folder.Unfinished received = file.orElseThrow()) {
                checkFile(folder, RECEIVED, snapshot);
                complete(received, snapshot);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Deletes what has arrived. */
        public void drop() {
            try {
                if (file.isPresent()) {
                    file.get().close();
                    file = Optional.empty();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A channel that is written no faster than a pace. */
    private record Paced(WritableByteChannel out, Pace pace) implements WritableByteChannel {
        @Override
        public int write(ByteBuffer bytes) throws IOException {
            pace.take(bytes.remaining());
            return out.write(bytes);
        }

        @Override
        public boolean isOpen() {
            return out.isOpen();
        }

        @Override
        public void close() throws IOException {
            out.close();
        }
    }
}
