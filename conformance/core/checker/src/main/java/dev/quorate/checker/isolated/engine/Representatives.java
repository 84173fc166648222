package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Relayout.Trait;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds the state that TLC chooses to represent all states that differ only by a renaming.
 *
 * <p>TLC chooses the smallest one, comparing variable by variable, including those that the VIEW hides. If a hidden
 * variable comes first, the choice depends on it. TLC then keeps several states where one would be enough, and the
 * engine must report the same count.
 */
final class Representatives {
    private final Cell[] cells;
    private final int[] all;

    /** For each renaming and cell, the cell whose value gets there. */
    private final int[][] sources;

    /** Whether the first cell is a variable that holds no sets. A set may have no lasting number yet. */
    private final boolean startsPlain;

    /** For each value of the first variable, the renamings that make it smallest. Often, this is only one. */
    private final Slots<int[]> candidates = new Slots<>();

    Representatives(Layout layout) {
        cells = layout.cells;
        all = IntStream.range(0, layout.symmetry.size()).toArray();
        startsPlain = layout.variables[0].shape() instanceof Shape.Single && cells[0].sets == null;
        sources = new int[all.length][cells.length];
        for (int renaming : all) {
            for (Cell cell : cells) {
                sources[renaming][cell.index] = Arrays.stream(cells)
                        .filter(source -> source.place[renaming] == cell.place[0])
                        .findFirst()
                        .orElseThrow(() -> new Relayout(cell.table.variable, Trait.OPAQUE))
                        .index;
            }
        }
    }

    /** The renaming that gives the smallest state. */
    int of(int[] state) {
        int[] left = startsPlain ? candidates(state) : all;
        int least = left[0];
        for (int i = 1; i < left.length; i++) {
            if (compare(state, left[i], least) < 0) {
                least = left[i];
            }
        }
        return least;
    }

    private int[] candidates(int[] state) {
        int[] known = candidates.get(state[0]);
        if (known == null) {
            known = IntStream.of(all)
                    .filter(one -> IntStream.of(all).allMatch(other -> compare(state, cells[0], one, other) <= 0))
                    .toArray();
            candidates.set(state[0], known);
        }
        return known;
    }

    private int compare(int[] state, int one, int other) {
        int order = 0;
        for (int i = 0; i < cells.length && order == 0; i++) {
            order = compare(state, cells[i], one, other);
        }
        return order;
    }

    /** Compares a cell's values after two renamings. */
    private int compare(int[] state, Cell cell, int one, int other) {
        if (cell.sets != null) {
            ValueTable elements = cell.sets.elements;
            int[] members = cell.sets.members(state[cell.index]);
            return compare(elements, renamed(elements, members, one), renamed(elements, members, other));
        }
        return cell.table.compare(
                cell.table.renamed(state[sources[one][cell.index]], one),
                cell.table.renamed(state[sources[other][cell.index]], other));
    }

    private static int[] renamed(ValueTable elements, int[] members, int renaming) {
        int[] renamed = new int[members.length];
        for (int i = 0; i < members.length; i++) {
            renamed[i] = elements.renamed(members[i], renaming);
        }
        elements.sort(renamed);
        return renamed;
    }

    /** Compares two sets of the same size. */
    private static int compare(ValueTable elements, int[] one, int[] other) {
        int order = 0;
        for (int i = 0; i < one.length && order == 0; i++) {
            order = elements.compare(one[i], other[i]);
        }
        return order;
    }
}
