package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.TlcMaker;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.value.ValueParser;
import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import tlc2.value.impl.Value;

/**
 * Turns states into bytes for another process, in which the values have other numbers. The bytes begin with a
 * dictionary for each cell: the fingerprint and the TLA+ text of each value that occurs, or of each element if the
 * values are sets. A state is then a few small indexes. A reader parses only the values that it does not know yet.
 */
final class StateCodec {
    private static final int SEVEN_BITS = 0x7F;

    private final Cell[] cells;

    /** For each cell, the dictionary entries that were written so far, by the numbers of their values. */
    private final List<Slots<byte[]>> entries;

    StateCodec(Layout layout) {
        cells = layout.cells;
        entries = Stream.generate(Slots<byte[]>::new).limit(cells.length).toList();
    }

    private byte[] entry(Cell cell, int number) {
        byte[] entry = entries.get(cell.index).get(number);
        if (entry == null) {
            ValueTable table = cell.parts();
            byte[] text =
                    ValueParser.textOf(TlcValues.toValue(table.value(number))).getBytes(StandardCharsets.UTF_8);
            entry = ByteBuffer.allocate(2 * Long.BYTES + text.length)
                    .putLong(table.fingerprint(number, 0))
                    .putLong(table.fingerprint(number, table.symmetry.size()))
                    .put(text)
                    .array();
            entries.get(cell.index).set(number, entry);
        }
        return entry;
    }

    /** Has a method without a lock, because it is called for each cell of each state. */
    private static final class Bytes extends ByteArrayOutputStream {
        /** Seven bits in each byte, the lowest first. The top bit says that more follow. */
        void put(long number) {
            if (count + Long.SIZE > buf.length) {
                buf = Arrays.copyOf(buf, 2 * buf.length + Long.SIZE);
            }
            long rest = number;
            for (; rest > SEVEN_BITS; rest >>>= 7) {
                buf[count++] = (byte) (rest | ~SEVEN_BITS);
            }
            buf[count++] = (byte) rest;
        }

        void put(byte[] some) {
            put(some.length);
            writeBytes(some);
        }
    }

    /** Writes states, and anything between them. */
    final class Writer {
        private final Int2IntOpenHashMap[] indexes = new Int2IntOpenHashMap[cells.length];
        private final Bytes[] dictionaries = new Bytes[cells.length];
        private final Bytes body = new Bytes();
        private long dictionaryBytes;

        Writer() {
            Arrays.setAll(indexes, i -> new Int2IntOpenHashMap());
            Arrays.setAll(dictionaries, i -> new Bytes());
        }

        void number(long number) {
            body.put(number);
        }

        void text(String text) {
            body.put(text.getBytes(StandardCharsets.UTF_8));
        }

        void state(int[] state) {
            for (Cell cell : cells) {
                if (cell.sets == null) {
                    part(cell, state[cell.index]);
                } else {
                    int[] members = cell.sets.members(state[cell.index]);
                    number(members.length);
                    for (int member : members) {
                        part(cell, member);
                    }
                }
            }
        }

        private void part(Cell cell, int number) {
            Int2IntOpenHashMap known = indexes[cell.index];
            int index = known.getOrDefault(number, -1);
            if (index < 0) {
                index = known.size();
                known.put(number, index);
                byte[] entry = entry(cell, number);
                dictionaries[cell.index].put(entry);
                dictionaryBytes += entry.length;
            }
            number(index);
        }

        /** About the length of {@link #bytes}. */
        long size() {
            return dictionaryBytes + body.size();
        }

        byte[] bytes() {
            Bytes all = new Bytes();
            for (int i = 0; i < cells.length; i++) {
                all.put(indexes[i].size());
                all.writeBytes(dictionaries[i].toByteArray());
            }
            all.writeBytes(body.toByteArray());
            return all.toByteArray();
        }
    }

    /** Reads what a writer has written, in the same order. */
    final class Reader {
        private final byte[] bytes;
        private int at;

        /** For each cell and index, where the entry begins; or if negative, the complement of its value's number. */
        private final int[][] dictionaries = new int[cells.length][];

        Reader(byte[] bytes) {
            this.bytes = bytes;
            for (int i = 0; i < cells.length; i++) {
                dictionaries[i] = new int[(int) number()];
                for (int index = 0; index < dictionaries[i].length; index++) {
                    dictionaries[i][index] = at;
                    int length = (int) number();
                    at += length;
                }
            }
        }

        long number() {
            long number = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[at++];
                number |= (long) (next & SEVEN_BITS) << shift;
                if (next >= 0) {
                    return number;
                }
            }
        }

        String text() {
            int length = (int) number();
            at += length;
            return new String(bytes, at - length, length, StandardCharsets.UTF_8);
        }

        int[] state() {
            int[] state = new int[cells.length];
            for (Cell cell : cells) {
                if (cell.sets == null) {
                    state[cell.index] = part(cell);
                } else {
                    int[] members = new int[(int) number()];
                    for (int i = 0; i < members.length; i++) {
                        members[i] = part(cell);
                    }
                    // Every process sorts elements in the same way.
                    state[cell.index] = cell.sets.number(members, members.length);
                }
            }
            return state;
        }

        void skipState() {
            for (Cell cell : cells) {
                for (long left = cell.sets == null ? 1 : number(); left > 0; left--) {
                    number();
                }
            }
        }

        private int part(Cell cell) {
            int[] dictionary = dictionaries[cell.index];
            int index = (int) number();
            if (dictionary[index] >= 0) {
                int back = at;
                at = dictionary[index];
                int length = (int) number();
                dictionary[index] = ~lookUp(cell, ByteBuffer.wrap(bytes, at, length));
                at = back;
            }
            return ~dictionary[index];
        }

        private int lookUp(Cell cell, ByteBuffer entry) {
            long first = entry.getLong();
            long second = entry.getLong();
            int number = cell.parts().numberOf(first, second);
            if (number < 0) {
                String text = StandardCharsets.UTF_8.decode(entry).toString();
                number = cell.parts().number((Value) TlcMaker.of(ValueParser.parse(text)));
                if (number != cell.parts().numberOf(first, second)) {
                    throw new EngineRefusal("the value " + text + " cannot be sent as text");
                }
            }
            cell.expectPart(number);
            return number;
        }
    }
}
