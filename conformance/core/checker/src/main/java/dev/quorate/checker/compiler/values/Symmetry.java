package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.IntArrays;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Gives all renamings of a state the same fingerprint: the least of their hashes. One thread uses it.
 *
 * <p>No renamed value is built. Each value keeps a <i>row</i> of hashes, which is made from the rows of its parts. In a
 * small group, the row has the hash of each renaming. In a large one, it has a hash for each model value, of how the
 * value looks from there. Sorting the model values by these leaves only few renamings to try.
 */
public final class Symmetry {
    private static final int MOST_RENAMINGS = 24;

    /** The note of a value that no renaming changes. */
    private static final int FIXED = -1;

    private final Values values;
    private final Group group;
    private final boolean sorts;
    private final int width;

    /** The last tuple, what each of its parts adds to each column, and the sums of these. The next one mostly differs in few. */
    private final int[] last;

    private final long[] summands;
    private final long[] sums;

    /** The hashes of values under single renamings, if this sorts. */
    private final long[] renamedHashes;

    /** @param size the number of parts of each tuple */
    public Symmetry(Values values, Group group, int size) {
        this.values = values;
        this.group = group;
        sorts = group.renamings.size() > MOST_RENAMINGS && group.isFull() && group.names.length < Long.SIZE;
        width = sorts ? group.names.length : group.renamings.size();
        last = new int[size];
        summands = new long[size * width];
        sums = new long[width];
        renamedHashes = new long[sorts ? 1 << 17 : 0];
        values.heap.addCache(() -> {
            Arrays.fill(last, 0);
            Arrays.fill(renamedHashes, 0);
        });
    }

    /** The fingerprint of a tuple of settled values. */
    public long fingerprint(int[] parts) {
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] != last[i]) {
                replace(i, parts[i]);
            }
        }
        if (sorts) {
            return Hashes.stir(leastBySorting(parts));
        }

        long least = Long.MAX_VALUE;
        for (long sum : sums) {
            least = Math.min(least, sum);
        }
        return Hashes.stir(least);
    }

    private void replace(int index, int part) {
        int row = rowOf(part);
        long factor = Hashes.at(index, 0) | 1;
        long fixed = row == FIXED ? Hashes.at(index, values.hash(part)) : 0;
        for (int column = 0; column < width; column++) {
            long summand = row == FIXED ? fixed : read(row, column) * factor;
            sums[column] += summand - summands[index * width + column];
            summands[index * width + column] = summand;
        }
        last[index] = part;
    }

    private int rowOf(int value) {
        if (Values.isSmall(value)) {
            return FIXED;
        }
        int row = values.cells[Values.address(value) + Values.NOTE];
        VarHandle.acquireFence();
        return row != 0 ? row : newRow(value);
    }

    private long read(int row, int column) {
        int[] cells = values.cells;
        return ((long) cells[row + 2 * column] << 32) | Integer.toUnsignedLong(cells[row + 2 * column + 1]);
    }

    /** Two threads may do this at once. They find the same hashes. */
    private int newRow(int value) {
        Kind kind = values.kind(value);
        int name = kind == Kind.MODEL_VALUE ? group.indexOf(value) : -1;
        boolean moves = name >= 0;
        for (int i = 0; kind.hasValues() && i < values.size(value); i++) {
            moves |= rowOf(values.part(value, i)) != FIXED;
        }
        int row = moves ? values.allocate(2 * width) : FIXED;
        for (int column = 0; moves && column < width; column++) {
            long hash = name >= 0 ? hashOfName(name, column) : hashOfParts(value, column);
            values.cells[row + 2 * column] = (int) (hash >>> 32);
            values.cells[row + 2 * column + 1] = (int) hash;
        }
        VarHandle.releaseFence();
        values.cells[Values.address(value) + Values.NOTE] = row;
        return row;
    }

    private long hashOfName(int name, int column) {
        if (sorts) {
            return Hashes.at(name == column ? width : group.families[name], 1);
        }
        return Hashes.at(group.renamings.get(column)[name], 1);
    }

    /** A renaming changes the order of parts, so this is a sum over elements, or over pairs of argument and result. */
    private long hashOfParts(int value, int column) {
        boolean isSet = Values.isListed(value);
        int keys = isSet ? value : values.part(value, 0);
        long sum = isSet ? 1 : 2;
        for (int i = 0; i < values.size(keys); i++) {
            sum += pair(hash(values.part(keys, i), column), isSet ? 0 : hash(values.part(value, i + 1), column));
        }
        return Hashes.stir(sum);
    }

    private long hash(int value, int column) {
        int row = rowOf(value);
        return row == FIXED ? values.hash(value) : read(row, column);
    }

    private static long pair(long key, long result) {
        return Hashes.stir(Long.rotateLeft(key, 23) * Hashes.GOLDEN + result);
    }

    /** Model values that look alike are tried in every order, unless exchanging them changes nothing. */
    private long leastBySorting(int[] parts) {
        int[] order = new int[width];
        for (int i = 0; i < width; i++) {
            int at = i;
            for (; at > group.families[i] && sums[order[at - 1]] > sums[i]; at--) {
                order[at] = order[at - 1];
            }
            order[at] = i;
        }
        long sorted = renamed(parts, order);
        // For each position, the first that looks the same. For each name, the position of the first that is the same.
        int[] ties = new int[width];
        int[] twins = new int[width];
        boolean isOpen = false;
        for (int i = 0; i < width; i++) {
            int name = order[i];
            ties[i] = i > group.families[i] && sums[name] == sums[order[i - 1]] ? ties[i - 1] : i;
            twins[name] = i;
            for (int j = ties[i]; j < i && twins[name] == i; j++) {
                if (twins[order[j]] == j) {
                    IntArrays.swap(order, i, j);
                    twins[name] = renamed(parts, order) == sorted ? j : i;
                    IntArrays.swap(order, i, j);
                }
            }
            isOpen |= twins[name] != ties[i];
        }
        return isOpen ? least(parts, order, ties, twins, 0) : sorted;
    }

    private long least(int[] parts, int[] order, int[] ties, int[] twins, int position) {
        if (position == width) {
            return renamed(parts, order);
        }
        long least = Long.MAX_VALUE;
        long tried = 0;
        for (int i = position; i < width && ties[i] == ties[position]; i++) {
            long twin = 1L << twins[order[i]];
            if ((tried & twin) == 0) {
                tried |= twin;
                IntArrays.swap(order, position, i);
                least = Math.min(least, least(parts, order, ties, twins, position + 1));
                IntArrays.swap(order, position, i);
            }
        }
        return least;
    }

    /** The hash of a tuple in which each name is replaced by its position in an order. */
    private long renamed(int[] parts, int[] order) {
        long key = 1;
        for (int name : order) {
            key = Hashes.key(key, name);
        }
        long sum = 0;
        for (int i = 0; i < parts.length; i++) {
            sum += Hashes.at(i, renamed(parts[i], order, key));
        }
        return sum;
    }

    private long renamed(int value, int[] order, long orderKey) {
        if (rowOf(value) == FIXED) {
            return values.hash(value);
        }
        long key = Hashes.key(orderKey, value);
        int at = (int) (key >>> 36) & (renamedHashes.length - 2);
        if (renamedHashes[at] != key) {
            long hash = renamedAnew(value, order, orderKey);
            renamedHashes[at] = key;
            renamedHashes[at + 1] = hash;
        }
        return renamedHashes[at + 1];
    }

    private long renamedAnew(int value, int[] order, long orderKey) {
        if (values.kind(value) == Kind.MODEL_VALUE) {
            int position = 0;
            while (group.names[order[position]] != value) {
                position++;
            }
            return Hashes.at(position, 1);
        }
        boolean isSet = Values.isListed(value);
        int keys = isSet ? value : values.part(value, 0);
        long sum = isSet ? 1 : 2;
        for (int i = 0; i < values.size(keys); i++) {
            long result = isSet ? 0 : renamed(values.part(value, i + 1), order, orderKey);
            sum += pair(renamed(values.part(keys, i), order, orderKey), result);
        }
        return Hashes.stir(sum);
    }
}
