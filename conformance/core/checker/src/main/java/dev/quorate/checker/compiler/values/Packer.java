package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * Writes settled values in a form that needs no heap, for a disk or another machine. Each different value is written
 * once, after its parts: its kind, its size, and its parts. A part that is no small number is twice the position
 * where that value begins, counted from 1. The values themselves follow in the same form, and then their number.
 */
public final class Packer {
    private final Values values;
    private final IntArrayList packed = new IntArrayList();
    private final IntArrayList roots = new IntArrayList();
    private Int2IntOpenHashMap references = new Int2IntOpenHashMap();

    public Packer(Values values) {
        this.values = values;
    }

    /** Packs the first {@code length} values of an array. */
    public static int[] pack(Values values, int[] array, int length) {
        Packer packer = new Packer(values);
        for (int i = 0; i < length; i++) {
            packer.add(array[i]);
        }
        return packer.packed();
    }

    /** The values that were packed, in a heap of the same spec. */
    public static int[] unpack(Values values, int[] packed) {
        return new Unpacker(values, IntBuffer.wrap(packed)).copy(0, new int[packed[packed.length - 1]]);
    }

    public void add(int value) {
        roots.add(reference(value));
    }

    /** The length of {@link #packed}. */
    public int size() {
        return packed.size() + roots.size() + 1;
    }

    /** All values that were added. */
    public int[] packed() {
        int[] all = Arrays.copyOf(packed.elements(), size());
        roots.getElements(0, all, packed.size(), roots.size());
        all[all.length - 1] = roots.size();
        return all;
    }

    /** Replaces the values that it has met, for a collection of the heap. */
    public void moveValues(IntUnaryOperator move) {
        Int2IntOpenHashMap moved = new Int2IntOpenHashMap(references.size());
        references
                .int2IntEntrySet()
                .fastForEach(entry -> moved.put(move.applyAsInt(entry.getIntKey()), entry.getIntValue()));
        references = moved;
    }

    @SuppressWarnings("EnumOrdinal") // Only the same version of Quorate reads it.
    private int reference(int value) {
        int known = Values.isSmall(value) ? value : references.get(value);
        if (known != 0) {
            return known;
        }
        Kind kind = values.kind(value);
        int[] parts = new int[values.size(value)];
        Arrays.setAll(parts, i -> kind.hasValues() ? reference(values.part(value, i)) : values.part(value, i));
        int reference = 2 * (packed.size() + 1);
        packed.add(kind.ordinal());
        packed.add(parts.length);
        packed.addElements(packed.size(), parts);
        references.put(value, reference);
        return reference;
    }
}
