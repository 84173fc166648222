package dev.quorate.server.snapshots;

import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.storage.FileHeader;
import dev.quorate.server.storage.RecordReader;
import dev.quorate.server.storage.RecordWriter;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.summary.StateSummary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/**
 * The format of a snapshot. A header contains the number of commands, the cluster's id, and the size and the digest of the state. Then come the
 * records of the state machine. Equal states have equal files. Neither the writer nor the reader needs memory for the
 * whole file.
 *
 * @param header what the header says
 * @param state the state
 * @param <S> the states of the machine
 */
public record SnapshotFile<S>(Header header, S state) {
    /**
     * The description of a state in a file's header.
     *
     * @param applied the number of commands that have led to it
     */
    public record Header(long applied, StateSummary summary, ClusterIdentity cluster) {
        static Header read(ReadableByteChannel in, Path file) throws IOException {

            long[] numbers = FileHeader.SNAPSHOT.read(in, file, 0);
            ClusterIdentity cluster = numbers[5] == FileHeader.VERSION
                    ? ClusterIdentity.NONE
                    : new ClusterIdentity(numbers[2], (int) numbers[5]);
            return new Header(numbers[1], new StateSummary(numbers[3], numbers[4]), cluster);
        }

        /** The reference to this snapshot. */
        public SnapshotReference reference() {
            return new SnapshotReference(applied, summary.digest());
        }
    }

    /** Writes this snapshot. */
    public void write(StateFormat<S> machine, WritableByteChannel out) throws IOException {
        StateSummary summary = header.summary();
        ClusterIdentity cluster = header.cluster();
        int version = cluster.equals(ClusterIdentity.NONE) ? FileHeader.VERSION : cluster.version();
        ByteBuffer first = FileHeader.SNAPSHOT.inVersion(
                version, 0, header.applied(), cluster.id(), summary.bytes(), summary.digest());
        while (first.hasRemaining()) {
            out.write(first);
        }
        RecordWriter records = new RecordWriter(out);
        machine.write(state, records);
        records.end();
    }

    /**
     * Reads a snapshot, and checks everything in it.
     *
     * @param file the file's name, for error messages
     * @throws DiskException if the file is damaged, or was written by another release
     */
    public static <S> SnapshotFile<S> read(StateFormat<S> machine, ReadableByteChannel in, Path file)
            throws IOException {
        Header header = Header.read(in, file);
        RecordReader records = new RecordReader(in, file, FileHeader.SNAPSHOT.bytes());
        try {
            S state = machine.read(header.applied(), records);
            // The size is an estimate, which another release may make in another way.
            StateSummary summary = machine.summary(state);
            if (summary.digest() == header.summary().digest()) {
                return new SnapshotFile<>(new Header(header.applied(), summary, header.cluster()), state);
            }
        } catch (MalformedException | IllegalArgumentException e) {
            throw new DiskException(file + " is corrupt before byte " + records.offset() + ": " + e.getMessage());
        }
        throw new DiskException(file + " is corrupt: its contents do not match the digest in its header");
    }

    /**
     * Checks that a file is a complete snapshot, without decoding the state.
     *
     * @throws DiskException if the file is damaged, or was written by another release
     */
    public static Header check(ReadableByteChannel in, Path file) throws IOException {
        Header header = Header.read(in, file);
        RecordReader records = new RecordReader(in, file, FileHeader.SNAPSHOT.bytes());
        while (records.next().isPresent()) {
            // next() checks the records
        }
        return header;
    }
}
