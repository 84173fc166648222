package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.SetTable.Change;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The change that a step makes to a state: new values for some cells, and added or removed elements for some sets. */
final class Move {
    /**
     * All numbers in a row, because they are read so often: the end of the pairs, then the pairs of a cell and its new
     * value. For each set follow its cell, how many elements are added and removed, and these elements.
     */
    private final int[] numbers;

    /** Whether the step happens at a node. Set only if code is checked against the spec. */
    boolean isLocal;

    /** Whether the step has led to another state within the model's constraints. */
    boolean isWithin;

    /**
     * A step.
     *
     * @param values pairs of a cell and the number of its new value
     * @param changes how the sets in other cells change
     */
    Move(IntArrayList values, Map<Cell, Change> changes) {
        IntArrayList all = IntArrayList.of(1 + values.size());
        all.addAll(values);
        changes.forEach((cell, change) -> {
            all.addElements(all.size(), new int[] {cell.index, change.added().length, change.removed().length});
            all.addElements(all.size(), change.added());
            all.addElements(all.size(), change.removed());
        });
        numbers = all.toIntArray();
    }

    /** Applies the step to a state. Sets that change keep their numbers only until the worker applies the next step. */
    void apply(Worker worker, int[] from, int[] to) {
        System.arraycopy(from, 0, to, 0, from.length);
        int at = 1;
        for (; at < numbers[0]; at += 2) {
            to[numbers[at]] = numbers[at + 1];
        }
        for (; at < numbers.length; at += 3 + numbers[at + 1] + numbers[at + 2]) {
            int cell = numbers[at];
            to[cell] = worker.expressions.layout().cells[cell].sets.after(from[cell], numbers, at + 1, worker);
        }
    }

    /** The state that the step leads to. */
    int[] after(Worker worker, int[] from) {
        int[] to = new int[from.length];
        apply(worker, from, to);
        return worker.expressions.layout().settled(to);
    }

    /** Whether the step changes one of these cells. */
    boolean changes(Worker worker, int[] from, List<Cell> some) {
        int[] to = new int[from.length];
        apply(worker, from, to);
        boolean changes = false;
        for (Cell cell : some) {
            if (cell.table.difference(from[cell.index], to[cell.index]) == ValueTable.Difference.INCOMPARABLE) {
                throw new EngineRefusal("a step changes the type of " + cell.table.variable);
            }
            changes |= from[cell.index] != to[cell.index];
        }
        return changes;
    }

    /** The cells that get a new value. */
    int[] cells() {
        int[] cells = new int[numbers[0] / 2];
        Arrays.setAll(cells, i -> numbers[1 + 2 * i]);
        return cells;
    }

    /** The number of a cell's new value; negative if it gets none. */
    int valueOf(int cell) {
        for (int at = 1; at < numbers[0]; at += 2) {
            if (numbers[at] == cell) {
                return numbers[at + 1];
            }
        }
        return -1;
    }

    /** The change to a cell's set. */
    Change changeOf(int cell) {
        for (int at = numbers[0]; at < numbers.length; at += 3 + numbers[at + 1] + numbers[at + 2]) {
            if (numbers[at] == cell) {
                int removed = at + 3 + numbers[at + 1];
                return new Change(
                        Arrays.copyOfRange(numbers, at + 3, removed),
                        Arrays.copyOfRange(numbers, removed, removed + numbers[at + 2]));
            }
        }
        return new Change(new int[0], new int[0]);
    }
}
