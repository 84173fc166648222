package dev.quorate.server.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.quorate.etcd.KeyValue;
import dev.quorate.etcd.Leases;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Store;
import dev.quorate.server.etcd.EtcdMachine;
import dev.quorate.server.service.Backup;
import dev.quorate.server.service.ClientMachine;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.storage.DiskException;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.pcollections.TreePMap;

/** Reads what {@link Backup#write} has written, and the backups of earlier releases. */
public final class BackupFile {

    /** The old formats know which lease a key has, but not its time to live. */
    private static final long OLD_LEASE_SECONDS = 60;

    /** The old formats do not know the name of their cluster. This is the usual one. */
    private static final String OLD_CLUSTER = "quorate";

    private static final int FIRST_WITH_TIME = 4;
    private static final int BUFFER_BYTES = 1 << 16;

    private BackupFile() {}

    /**
     * Checks the checksum of a backup in the present format, and returns its description. Needs no memory for the state.
     *
     * @throws DiskException if the file is damaged
     */
    public static String check(Path file) throws IOException {
        checkEnd(file);
        try (InputStream disk = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new GZIPInputStream(disk))) {
            in.skipNBytes(2L * Integer.BYTES);
            return in.readUTF();
        }
    }

    /** Whether a file begins as a backup does. The rest may be damaged. */
    public static boolean looksLikeOne(Path file) throws IOException {
        try (InputStream disk = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new GZIPInputStream(disk))) {
            return in.readInt() == Backup.MAGIC;
        } catch (EOFException | ZipException e) {
            return false;
        }
    }

    /** When an intact backup was written, by the clock of its writer. Earlier formats do not say. */
    public static Optional<Instant> writtenAt(Path file) throws IOException {
        try (InputStream disk = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new GZIPInputStream(disk))) {
            if (in.readInt() != Backup.MAGIC || in.readInt() < FIRST_WITH_TIME) {
                return Optional.empty();
            }
            in.skipNBytes(in.readUnsignedShort());
            return Optional.of(Instant.ofEpochMilli(in.readLong()));
        }
    }

    private static void checkEnd(Path file) throws IOException {
        ByteSource whole = MoreFiles.asByteSource(file);
        long end = Math.max(0, whole.size() - Backup.CHECKSUM.bits() / Byte.SIZE);
        if (!Arrays.equals(
                whole.slice(0, end).hash(Backup.CHECKSUM).asBytes(),
                whole.slice(end, BUFFER_BYTES).read())) {
            throw corrupt(file);
        }
    }

    /**
     * Reads a backup, and checks everything in it.
     *
     * @throws DiskException if the file is damaged
     * @throws IllegalArgumentException if a later release has written it
     */
    public static Backup<?> read(Path file) throws IOException {
        try (InputStream disk = Files.newInputStream(file);
                DataInputStream in = new DataInputStream(new GZIPInputStream(disk, BUFFER_BYTES))) {
            long first = in.readLong();
            int version = (int) first;
            if ((first >>> Integer.SIZE) != Backup.MAGIC) {
                // What etcdctl got from earlier releases: format 1 without its magic number and version.
                checkEnd(file);
                return keys(first, in);
            } else if (version == 1) {
                return keys(in.readLong(), in);
            } else if (version < 2 || version > Backup.VERSION) {
                // The number may be damaged. Then gzip's checksum fails.
                in.transferTo(OutputStream.nullOutputStream());
                throw new IllegalArgumentException(
                        file + " has format " + version + ", but this release reads formats up to " + Backup.VERSION
                                + "; use the release that wrote it");
            }
            checkEnd(file);
            in.skipNBytes(in.readUnsignedShort());
            in.skipNBytes(version < FIRST_WITH_TIME ? 0 : Long.BYTES);
            String cluster = in.readUTF();
            String name = in.readUTF();
            ClientMachine<?, ?, ?> machine = ClusterKind.MACHINES.stream()
                    .filter(one -> one.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> corrupt(file));
            return snapshot(cluster, machine, in, file);
        } catch (EOFException | ZipException | UTFDataFormatException | InvalidProtocolBufferException e) {
            throw corrupt(file);
        }
    }

    private static <S> Backup<S> snapshot(String cluster, ClientMachine<?, ?, S> machine, InputStream in, Path file)
            throws IOException {
        return new Backup<>(
                cluster,
                machine,
                SnapshotFile.read(machine, Channels.newChannel(in), file).state());
    }

    /** Reads the rest of format 1: each key as a message of etcd's API. */
    private static Backup<State> keys(long revision, InputStream in) throws IOException {
        SortedMap<String, KeyValue> keys = new TreeMap<>();
        Leases leases = Leases.NONE;
        for (var one = io.etcd.jetcd.api.KeyValue.parseDelimitedFrom(in);
                one != null;
                one = io.etcd.jetcd.api.KeyValue.parseDelimitedFrom(in)) {
            KeyValue kv = new KeyValue(
                    one.getKey().toString(ISO_8859_1),
                    one.getValue().toString(ISO_8859_1),
                    one.getCreateRevision(),
                    one.getModRevision(),
                    one.getVersion(),
                    one.getLease());
            if (kv.lease() != 0 && leases.get(kv.lease()).isEmpty()) {
                leases = leases.grant(kv.lease(), OLD_LEASE_SECONDS);
            }
            keys.put(kv.key(), kv);
            leases = leases.move(KeyValue.absent(kv.key()), kv);
        }
        Store store = Store.of(TreePMap.fromSortedMap(keys), List.of(), revision);
        return new Backup<>(OLD_CLUSTER, new EtcdMachine(), new State(store, leases, State.INITIAL.connections()));
    }

    private static DiskException corrupt(Path file) {
        return new DiskException(file + ": incomplete or corrupt, or not a backup of Quorate");
    }
}
