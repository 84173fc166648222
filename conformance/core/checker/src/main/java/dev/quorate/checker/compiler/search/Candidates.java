package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.search.BlockEngine.Cause;
import dev.quorate.checker.compiler.search.BlockEngine.Chunk;
import dev.quorate.checker.compiler.search.BlockEngine.Ending;
import dev.quorate.checker.compiler.values.Packer;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Unpacker;
import dev.quorate.checker.compiler.values.Values;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * The format of a {@link Chunk}. Each candidate is a row of packed values: the number of steps up to it, a note, and its
 * variables. The note is the mask of the changed variables. A candidate that ends the search has no variables, and its
 * note is a tuple of the cause, the name, and the last state.
 */
final class Candidates {
    /** Must change with the format, also with that of {@link Packer}. */
    static final int VERSION = 1;

    private static final int GENERATED = 0;
    private static final int NOTE = 1;
    private static final int STATE = 2;

    /** A number takes seven bits of each byte, the lowest first. The top bit says that more follow. */
    private static final int SEVEN_BITS = 0x7F;

    private Candidates() {}

    /** Writes candidates, and hands on each chunk when it is full. */
    static final class Writer {
        /** A chunk ends early if its candidates take more numbers than this on average. */
        private static final long CANDIDATE_SIZE = 128;

        /** The largest count that is a small number. */
        private static final int MOST_GENERATED = (1 << 30) - 1;

        private final Values values;
        private final int most;
        private final Consumer<Chunk> chunks;
        private final LongArrayList prints = new LongArrayList();

        /** The fingerprints in this chunk. If it had those of earlier calls, a repeated call would leave out states. */
        private final Long2LongOpenHashMap written = new Long2LongOpenHashMap();

        private Packer packer;
        private int generated;
        private boolean hasEnded;

        Writer(Values values, int most, Consumer<Chunk> chunks) {
            this.values = values;
            this.most = most;
            this.chunks = chunks;
            packer = new Packer(values);
        }

        void countStep() {
            if (generated == MOST_GENERATED) {
                flush();
            }
            generated++;
        }

        /** Whether the chunk has a candidate with this fingerprint. */
        boolean has(long first, long second) {
            return written.getOrDefault(first, ~second) == second;
        }

        void add(long first, long second, long parent, int changed, int[] state) {
            written.put(first, second);
            write(first, second, parent, Values.small(changed), state);
        }

        /**
         * Adds a candidate that ends the search in any case, so that nothing after it matters.
         *
         * @param last the offending successor, or an empty array if the problem is in the parent
         */
        void end(long parent, Cause cause, String what, int[] last) {
            hasEnded = true;
            int note =
                    Sequences.of(values, values.string(cause.name()), values.string(what), Sequences.of(values, last));
            write(0, 0, parent, note, new int[0]);
        }

        boolean hasEnded() {
            return hasEnded;
        }

        private void write(long first, long second, long parent, int note, int[] state) {
            prints.add(first);
            prints.add(second);
            prints.add(parent);
            packer.add(Values.small(generated));
            packer.add(note);
            for (int value : state) {
                packer.add(value);
            }
            if (prints.size() >= (long) most * BlockEngine.PRINT || packer.size() >= most * CANDIDATE_SIZE) {
                flush();
            }
        }

        void flush() {
            if (generated > 0 || !prints.isEmpty()) {
                chunks.accept(new Chunk(prints.toLongArray(), bytesOf(packer.packed()), generated));
            }
            prints.clear();
            written.clear();
            packer = new Packer(values);
            generated = 0;
        }

        void moveValues(IntUnaryOperator move) {
            packer.moveValues(move);
        }
    }

    /** Reads the candidates of a chunk, by their indexes. */
    static final class Reader {
        private final Values values;
        private final Unpacker rows;
        private final int width;

        Reader(Values values, int width, byte[] states) {
            this.values = values;
            this.width = width;
            rows = new Unpacker(values, IntBuffer.wrap(numbersOf(states)));
        }

        private int get(int index, int column) {
            return rows.get(index * (STATE + width) + column);
        }

        boolean isEnding(int index) {
            return !Values.isSmall(get(index, NOTE));
        }

        Ending ending(int index, long position) {
            int[] note = Sequences.items(values, get(index, NOTE));
            Cause cause = Cause.valueOf(values.text(note[0]));
            return ending(index, position, cause, values.text(note[1]), Sequences.items(values, note[2]));
        }

        /** The ending for a candidate that has a problem of its own. */
        Ending ending(int index, long position, Cause cause, String what, int[] last) {
            return new Ending(
                    position, cause, what, get(index, GENERATED) >> 1, Packer.pack(values, last, last.length));
        }

        int changed(int index) {
            return get(index, NOTE) >> 1;
        }

        int[] state(int index) {
            return rows.copy(index * (STATE + width) + STATE, new int[width]);
        }

        void forgetValues() {
            rows.forgetValues();
        }
    }

    private static byte[] bytesOf(int[] numbers) {
        byte[] bytes = new byte[numbers.length + Long.BYTES];
        int length = 0;
        for (int number : numbers) {
            if (length + Long.BYTES > bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * bytes.length);
            }
            int rest = number;
            for (; (rest & ~SEVEN_BITS) != 0; rest >>>= 7) {
                bytes[length++] = (byte) (rest | ~SEVEN_BITS);
            }
            bytes[length++] = (byte) rest;
        }
        return Arrays.copyOf(bytes, length);
    }

    private static int[] numbersOf(byte[] bytes) {
        IntArrayList numbers = new IntArrayList(bytes.length / 2);
        int number = 0;
        int shift = 0;
        for (byte next : bytes) {
            number |= (next & SEVEN_BITS) << shift;
            shift += 7;
            if (next >= 0) {
                numbers.add(number);
                number = 0;
                shift = 0;
            }
        }
        return numbers.toIntArray();
    }
}
