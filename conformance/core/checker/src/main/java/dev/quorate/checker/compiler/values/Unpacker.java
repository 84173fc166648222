package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/** Reads what a {@link Packer} has written, into a heap of the same spec. It makes only the values that are asked for. */
public final class Unpacker {
    private final Values values;
    private final int[] packed;
    private final int firstRoot;

    /** Where each different value begins. */
    private final IntArrayList starts = new IntArrayList();

    /** Each different value; 0 until it is made. */
    private final int[] made;

    public Unpacker(Values values, int[] packed) {
        this.values = values;
        this.packed = packed;
        firstRoot = packed.length - 1 - packed[packed.length - 1];
        for (int at = 0; at < firstRoot; at += 2 + packed[at + 1]) {
            starts.add(at);
        }
        made = new int[starts.size()];
    }

    /** The value that was added after this many others. */
    public int get(int index) {
        return resolved(packed[firstRoot + index]);
    }

    /** Must be called after a collection of the heap. */
    public void forgetValues() {
        Arrays.fill(made, 0);
    }

    private int resolved(int reference) {
        if (Values.isSmall(reference)) {
            return reference;
        }
        int index = reference / 2 - 1;
        if (made[index] == 0) {
            made[index] = make(starts.getInt(index));
        }
        return made[index];
    }

    private int make(int at) {
        Kind kind = Kind.ALL[packed[at]];
        int start = values.height();
        for (int i = 0; i < packed[at + 1]; i++) {
            int part = packed[at + 2 + i];
            values.push(kind.hasValues() ? resolved(part) : part);
        }
        return values.make(kind, start);
    }
}
