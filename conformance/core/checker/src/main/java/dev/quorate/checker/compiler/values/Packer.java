package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/**
 * Writes settled values in a form that needs no heap, for a disk or another machine. Each different value is written
 * once, after its parts: its kind, its size, and its parts. A part that is no small number is twice the value's
 * position, counted from 1. The values themselves follow in the same form, and then their number.
 */
public final class Packer {
    private final Values values;
    private final Int2IntOpenHashMap references = new Int2IntOpenHashMap();
    private final IntArrayList packed = new IntArrayList();

    private Packer(Values values) {
        this.values = values;
    }

    /** Packs the first {@code length} values of an array. */
    public static int[] pack(Values values, int[] array, int length) {
        Packer packer = new Packer(values);
        int[] roots = new int[length];
        Arrays.setAll(roots, i -> packer.reference(array[i]));
        packer.packed.addElements(packer.packed.size(), roots);
        packer.packed.add(length);
        return packer.packed.toIntArray();
    }

    private int reference(int value) {
        int known = Values.isSmall(value) ? value : references.get(value);
        if (known != 0) {
            return known;
        }
        Kind kind = values.kind(value);
        int[] parts = new int[values.size(value)];
        Arrays.setAll(parts, i -> kind.hasValues() ? reference(values.part(value, i)) : values.part(value, i));
        packed.add(kind.ordinal());
        packed.add(parts.length);
        packed.addElements(packed.size(), parts);
        int reference = 2 * (references.size() + 1);
        references.put(value, reference);
        return reference;
    }

    /** The values that were packed, in a heap of the same spec. */
    public static int[] unpack(Values values, int[] packed) {
        int firstRoot = packed.length - 1 - packed[packed.length - 1];
        IntArrayList made = new IntArrayList();
        for (int at = 0; at < firstRoot; ) {
            Kind kind = Kind.ALL[packed[at++]];
            int start = values.height();
            for (int size = packed[at++]; size > 0; size--, at++) {
                values.push(kind.hasValues() ? resolved(packed[at], made) : packed[at]);
            }
            made.add(values.make(kind, start));
        }
        int[] roots = new int[packed.length - 1 - firstRoot];
        Arrays.setAll(roots, i -> resolved(packed[firstRoot + i], made));
        return roots;
    }

    private static int resolved(int reference, IntArrayList made) {
        return Values.isSmall(reference) ? reference : made.getInt(reference / 2 - 1);
    }
}
