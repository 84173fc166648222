package dev.quorate.server.service;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingOutputStream;
import com.google.common.io.CountingOutputStream;
import dev.quorate.server.snapshots.SnapshotFile;
import dev.quorate.server.storage.ClusterIdentity;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The state of a cluster at one moment.
 *
 * <p>The file is compressed with gzip. It has {@link #MAGIC}, {@link #VERSION}, a description for people, the time in
 * milliseconds since 1970, the names of the cluster and of the machine, and then a {@link SnapshotFile}. etcd's clients
 * check the length of a backup, so it ends like etcd's own: with zeros up to a multiple of {@link #BLOCK} bytes, and
 * the SHA-256 of all that.
 *
 * @param cluster the name of the cluster
 * @param <S> the states of the machine
 */
public record Backup<S>(String cluster, ClientMachine<?, ?, S> machine, S state) {

    /** "QBKP". */
    public static final int MAGIC = 0x51424b50;

    /**
     * The version of the format. Increase it with each change. Version 3 adds the silent sessions, 4 the time, and 5 a hash
     * of the snapshot's checksums.
     */
    public static final int VERSION = 5;

    public static final int BLOCK = 512;

    /** The checksum at the end of the file. */
    public static final HashFunction CHECKSUM = Hashing.sha256();

    /** What the state contains, for people. */
    public String description() {
        return machine.describe(state);
    }

    /** The revision or zxid of the state. */
    public long revision() {
        return machine.revision(state);
    }

    /** The state with which a new cluster begins; see {@link ClientMachine#restored}. */
    public Backup<S> restored(String newCluster, long revision) {
        return new Backup<>(newCluster, machine, machine.restored(state, revision));
    }

    /** The state as a snapshot to which no commands have led. */
    public SnapshotFile<S> snapshot(ClusterIdentity identity) {
        return new SnapshotFile<>(new SnapshotFile.Header(0, machine.summary(state), identity), state);
    }

    long bytes() {
        return machine.summary(state).bytes();
    }

    /** Writes the file, without the need to have it in memory. */
    public void write(OutputStream file) throws IOException {
        HashingOutputStream hashed = new HashingOutputStream(CHECKSUM, file);
        CountingOutputStream counted = new CountingOutputStream(hashed);
        try (DataOutputStream out = new DataOutputStream(new Compressed(counted))) {
            out.writeInt(MAGIC);
            out.writeInt(VERSION);
            out.writeUTF(description());
            out.writeLong(System.currentTimeMillis());
            out.writeUTF(cluster);
            out.writeUTF(machine.name());
            snapshot(ClusterIdentity.NONE).write(machine, Channels.newChannel(out));
        }
        hashed.write(new byte[Math.floorMod(-counted.getCount(), BLOCK)]);
        file.write(hashed.hash().asBytes());
    }

    /** Compresses fast, because the server has clients to serve. */
    private static final class Compressed extends GZIPOutputStream {

        Compressed(OutputStream out) throws IOException {
            super(out, 1 << 16);
            def.setLevel(Deflater.BEST_SPEED);
        }

        /** Leaves the file open for its end. */
        @Override
        public void close() throws IOException {
            try {
                finish();
            } finally {
                def.end();
            }
        }
    }
}
