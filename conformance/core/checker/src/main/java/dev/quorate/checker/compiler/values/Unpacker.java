package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import java.nio.IntBuffer;
import java.util.Arrays;

/** Reads what a {@link Packer} has written, into a heap of the same spec. It reads only the values that are asked for. */
public final class Unpacker {
    private final Values values;
    private final IntBuffer packed;
    private final int firstRoot;

    /** The values that it has made, by their references. */
    private final Int2IntOpenHashMap made = new Int2IntOpenHashMap();

    public Unpacker(Values values, IntBuffer packed) {
        this.values = values;
        this.packed = packed;
        firstRoot = packed.limit() - 1 - packed.get(packed.limit() - 1);
    }

    /** The value that was added after this many others. */
    public int get(int index) {
        return resolved(packed.get(firstRoot + index));
    }

    /** Fills an array with the values from an index on, and returns it. */
    public int[] copy(int first, int[] into) {
        Arrays.setAll(into, i -> get(first + i));
        return into;
    }

    /** Must be called after a collection of the heap. */
    public void forgetValues() {
        made.clear();
    }

    private int resolved(int reference) {
        int value = Values.isSmall(reference) ? reference : made.get(reference);
        if (value == 0) {
            value = make(reference / 2 - 1);
            made.put(reference, value);
        }
        return value;
    }

    private int make(int at) {
        Kind kind = Kind.ALL[packed.get(at)];
        int start = values.height();
        for (int i = 0, size = packed.get(at + 1); i < size; i++) {
            int part = packed.get(at + 2 + i);
            values.push(kind.hasValues() ? resolved(part) : part);
        }
        return values.make(kind, start);
    }
}
