package dev.quorate.spark;

import dev.quorate.checker.compiler.search.BlockEngine;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/**
 * Decides which candidates are new, for a share of the fingerprints. It holds only the candidates in memory, and reads
 * the states that were seen from files. This is delayed duplicate detection (U. Stern, D. Dill, "Using Magnetic Disk
 * instead of Main Memory in the Murφ Verifier", CAV 1998).
 *
 * <p>Of equal candidates, the one with the lowest position wins, in whatever order they arrive. TLC would have found that
 * one first.
 *
 * @param count the number of owners, a power of two. It may grow from level to level; an owner then reads the files of
 *     the one whose share it has come from.
 * @param kept the files with seen states that stay
 * @param merged those that it copies into its new file, so that there are few files to open
 */
@SuppressWarnings("ByteBufferBackingArray") // Its buffers are no slices.
record Owner(int index, int count, List<Stored> kept, List<Stored> merged) implements Serializable {
    private static final int FINGERPRINT_BYTES = 2 * Long.BYTES;

    /**
     * What an owner has decided.
     *
     * @param seen the new states, and those of the merged files
     * @param winners the positions of the new states, and of the candidates that end the search
     */
    record Decision(Stored seen, LongArrayList winners) {}

    /** The owner of a fingerprint, by its second half. */
    static int of(long second, int count) {
        return (int) second & (count - 1);
    }

    /**
     * Decides on the candidates of a level.
     *
     * @param mail their two halves and positions, in a row
     */
    Decision decide(Iterator<long[]> mail, int expected, Checkpoints files, int nextLevel) throws IOException {
        FingerprintTable candidates = new FingerprintTable(expected);
        LongArrayList winners = new LongArrayList();
        mail.forEachRemaining(some -> {
            for (int at = 0; at < some.length; at += BlockEngine.PRINT) {
                if (some[at] == 0) {
                    winners.add(some[at + 2]);
                } else {
                    candidates.keepLeast(some[at], some[at + 1], some[at + 2]);
                }
            }
        });
        for (Stored file : kept) {
            files.read(file, part -> strike(part, candidates));
        }
        Stored seen = files.write(nextLevel, "seen", out -> {
            ByteBuffer buffer = Checkpoints.buffer(FINGERPRINT_BYTES << 12);
            for (Stored file : merged) {
                files.read(file, part -> {
                    strike(part, candidates);
                    copyOwn(part, buffer, out);
                });
            }
            candidates.forEach((first, second, position) -> {
                winners.add(position);
                put(first, second, buffer, out);
            });
            out.write(buffer.array(), 0, buffer.position());
        });
        return new Decision(seen, winners);
    }

    private static void strike(ByteBuffer part, FingerprintTable candidates) {
        for (int at = 0; at + FINGERPRINT_BYTES <= part.limit(); at += FINGERPRINT_BYTES) {
            candidates.strike(part.getLong(at), part.getLong(at + Long.BYTES));
        }
    }

    private void copyOwn(ByteBuffer part, ByteBuffer buffer, OutputStream out) throws IOException {
        while (part.remaining() >= FINGERPRINT_BYTES) {
            long first = part.getLong();
            long second = part.getLong();
            if (of(second, count) == index) {
                put(first, second, buffer, out);
            }
        }
    }

    private static void put(long first, long second, ByteBuffer buffer, OutputStream out) throws IOException {
        if (!buffer.putLong(first).putLong(second).hasRemaining()) {
            out.write(buffer.array());
            buffer.clear();
        }
    }

    /** The number of states in a file of an owner. */
    static long statesIn(Stored seen) {
        return seen.length() / FINGERPRINT_BYTES;
    }
}
