package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Relayout.Fact;
import dev.quorate.checker.isolated.engine.Relayout.Trait;
import dev.quorate.checker.value.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import tla2sany.semantic.OpDeclNode;
import tlc2.tool.TLCState;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/**
 * Splits a state into cells. A state is then an array that contains, for each cell, the number of its value.
 *
 * <p>A small function has a cell for each argument, and so has each function in it. A record has one for each field.
 * Anything else is one cell. The layout takes the initial state for typical, and fails with a {@link Relayout} if it is not.
 */
final class Layout {
    /** A function with more arguments than this is kept in one cell. */
    private static final int MOST_ARGUMENTS = 12;

    final Variable[] variables;
    final Cell[] cells;
    final Symmetry symmetry;

    /** The bits of the cells that hold sets. */
    final long sets;

    private final TLCState initial;
    private final Set<Fact> facts;
    private final boolean isPlain;

    /** Finds the representative that TLC chooses for a state. Null if it is never needed. */
    private final Representatives representatives;

    /** The cells that the VIEW shows, of variables that TLC compares after one that the VIEW hides. */
    private final Cell[] late;

    /**
     * A variable of the spec.
     *
     * @param cells those of its shape, which follow each other in a state
     */
    record Variable(OpDeclNode declaration, Shape shape, List<Cell> cells) {
        UniqueString name() {
            return declaration.getName();
        }

        int first() {
            return cells.get(0).index;
        }

        int end() {
            return first() + cells.size();
        }

        /** The table of the first cell. */
        ValueTable table() {
            return cells.get(0).table;
        }
    }

    /**
     * Creates a layout from the values of the variables in an initial state.
     *
     * @param seen the variables that the VIEW shows
     * @param facts what earlier layouts have got wrong
     * @param isPlain whether each node, the network and the event must be one cell, as the recorders expect
     */
    Layout(TLCState initial, Set<String> seen, Set<Fact> facts, boolean isPlain, Symmetry symmetry) {
        this.initial = initial;
        this.facts = facts;
        this.isPlain = isPlain;
        this.symmetry = symmetry;
        OpDeclNode[] declared = initial.getVars();
        variables = new Variable[declared.length];
        List<Cell> found = new ArrayList<>();
        for (int i = 0; i < declared.length; i++) {
            String name = declared[i].getName().toString();
            int first = found.size();
            Shape shape =
                    new Division(name, seen.contains(name), found).of((Value) initial.lookup(declared[i].getName()));
            variables[i] = new Variable(declared[i], shape, List.copyOf(found.subList(first, found.size())));
        }
        cells = found.toArray(new Cell[0]);
        sets = found.stream()
                .filter(cell -> cell.sets != null)
                .mapToLong(cell -> Cell.bit(cell.index))
                .reduce(0, (some, more) -> some | more);
        late = found.stream()
                .dropWhile(cell -> cell.isSeen)
                .filter(cell -> cell.isSeen)
                .toArray(Cell[]::new);
        List<Cell> early = late.length == 0 || symmetry.size() == 1
                ? List.of()
                : found.subList(0, late[late.length - 1].index).stream()
                        .filter(cell -> !cell.isSeen)
                        .toList();
        boolean isRenamed = early.stream().anyMatch(this::mayBeRenamed);
        early.forEach(cell -> cell.isFixed = !isRenamed);
        representatives = isRenamed ? new Representatives(this) : null;
    }

    /** A record that the VIEW hides usually describes the last step, and so names a node. */
    private boolean mayBeRenamed(Cell cell) {
        return facts.contains(new Fact(cell.table.variable, Trait.RENAMED))
                || Arrays.stream(cell.place, 0, symmetry.size()).anyMatch(place -> place != cell.place[0])
                || initial.lookup(cell.table.variable) instanceof RecordValue;
    }

    /** Divides one variable into cells. */
    private final class Division {
        private final String name;
        private final boolean isSeen;
        private final List<Cell> found;

        Division(String name, boolean isSeen, List<Cell> found) {
            this.name = name;
            this.isSeen = isSeen;
            this.found = found;
        }

        private boolean is(Trait trait) {
            return facts.contains(new Fact(name, trait));
        }

        Shape of(Value start) {
            long[] place = new long[symmetry.width()];
            Arrays.fill(place, Fingerprint.ofString(name));
            Value value = sorted(start);
            if (is(Trait.OPAQUE)) {
                return single(values(), place);
            } else if (value instanceof SetEnumValue) {
                return single(new SetTable(name, symmetry), place);
            } else if (is(Trait.DOMAIN_CHANGES)) {
                return single(!isPlain && fitsPairs(value) ? new FunctionTable(name, symmetry) : values(), place);
            } else if (isSmall(value)) {
                // Renamings move values from one argument to another, so all cells have the same table.
                ValueTable table = values();
                boolean isNested = !isPlain && !is(Trait.INNER_DOMAIN_CHANGES);
                return composite(
                        value,
                        place,
                        Trait.DOMAIN_CHANGES,
                        (result, at) -> isNested && isSmall(result)
                                ? composite(
                                        result, at, Trait.INNER_DOMAIN_CHANGES, (inner, there) -> single(table, there))
                                : single(table, at));
            } else if (value instanceof RecordValue record && record.names.length > 0 && isSeen && !isPlain) {
                return composite(value, place, Trait.DOMAIN_CHANGES, (field, at) -> single(values(), at));
            }
            return single(!isPlain && fitsPairs(value) ? valuesUntilPairs() : values(), place);
        }

        private ValueTable values() {
            return new ValueTable(name, symmetry, !is(Trait.UNLIKE_RECORDS));
        }

        /** An empty function may become a sequence, or a bag. */
        private ValueTable valuesUntilPairs() {
            return new ValueTable(name, symmetry, false) {
                @Override
                void admit(Value value) {
                    if (value instanceof FcnRcdValue && fitsPairs(value)) {
                        throw new Relayout(name, Trait.DOMAIN_CHANGES);
                    }
                }
            };
        }

        private Shape single(ValueTable table, long[] place) {
            Cell cell = new Cell(found.size(), table, isSeen, place);
            found.add(cell);
            return new Shape.Single(cell);
        }

        private Shape composite(Value value, long[] place, Trait otherwise, BiFunction<Value, long[], Shape> part) {
            FcnRcdValue function = (FcnRcdValue) value.toFcnRcd();
            Value[] arguments = function.getDomainAsValues();
            List<Shape> parts = new ArrayList<>();
            for (int i = 0; i < arguments.length; i++) {
                long[] at = symmetry.fingerprints(arguments[i]);
                Arrays.setAll(at, renaming -> Fingerprint.pair(place[renaming], at[renaming]));
                parts.add(part.apply(sorted(function.values[i]), at));
            }
            return new Shape.Composite(value, parts, name, otherwise);
        }
    }

    /** Sorted before the search, because TLC sorts in place, and the workers share the domains. */
    private static Value sorted(Value value) {
        Value whole = value instanceof FcnLambdaValue lazy ? lazy.toFcnRcd() : value;
        whole.deepNormalize();
        whole.normalize();
        return whole;
    }

    private static boolean isSmall(Value value) {
        return value instanceof FcnRcdValue function
                && function.values.length > 0
                && function.values.length <= MOST_ARGUMENTS;
    }

    private static boolean fitsPairs(Value value) {
        return (value instanceof FcnRcdValue || value instanceof TupleValue)
                && Arrays.stream(TlcValues.keys(value)).allMatch(FunctionTable::isArgument);
    }

    /** The initial state that this layout was created from. */
    int[] initial() {
        return numbers(initial);
    }

    /** Converts a state from TLC to numbers. */
    int[] numbers(TLCState state) {
        int[] numbers = new int[cells.length];
        numbers(numbers, TLCState.Empty, state, numbers);
        return numbers;
    }

    /**
     * Converts the state after a step.
     *
     * @param known the numbers of the state before
     */
    void numbers(int[] known, TLCState before, TLCState after, int[] numbers) {
        System.arraycopy(known, 0, numbers, 0, known.length);
        BiConsumer<Cell, Value> assign = (cell, value) -> {
            numbers[cell.index] = cell.table.number(value);
            cell.expect(numbers[cell.index]);
        };
        for (Variable variable : variables) {
            variable.shape.split((Value) after.lookup(variable.name()), (Value) before.lookup(variable.name()), assign);
        }
    }

    /** Converts a state to the values of the spec's variables. */
    Map<String, dev.quorate.checker.value.Value> values(int[] state) {
        TLCState whole = whole(state);
        Map<String, dev.quorate.checker.value.Value> values = new TreeMap<>();
        for (Variable variable : variables) {
            values.put(variable.name().toString(), TlcValues.toValue(whole.lookup(variable.name())));
        }
        return values;
    }

    /** Converts a state to TLC's representation. */
    TLCState whole(int[] state) {
        return assemble(cell -> cell.table.value(state[cell.index]));
    }

    /** The state of TLC whose cells have these values. */
    TLCState assemble(Function<Cell, Value> values) {
        TLCState made = initial.createEmpty();
        for (Variable variable : variables) {
            made.bind(variable.name(), variable.shape.assemble(values));
        }
        return made;
    }

    /** The cells that a set of bits stands for. */
    int[] cellsOf(long bits) {
        return IntStream.range(0, cells.length)
                .filter(i -> (Cell.bit(i) & bits) != 0)
                .toArray();
    }

    /** Computes the fingerprints of a state, one for each renaming. */
    void fingerprints(int[] state, long[] sums) {
        Arrays.fill(sums, 0);
        for (int i = 0; i < cells.length; i++) {
            if (cells[i].isSeen) {
                cells[i].add(state[i], sums);
            }
        }
    }

    /** Computes the fingerprints of a state from those of the state before it. */
    void fingerprints(int[] before, long[] sumsBefore, int[] state, long[] sums) {
        System.arraycopy(sumsBefore, 0, sums, 0, sums.length);
        for (int i = 0; i < cells.length; i++) {
            if (state[i] != before[i] && cells[i].isSeen) {
                cells[i].replace(before[i], state[i], sums);
            }
        }
    }

    /** Computes a fingerprint that is equal for all states that differ only by a renaming. It is never 0. */
    long fingerprint(int[] state) {
        long[] sums = new long[symmetry.width()];
        fingerprints(state, sums);
        return fingerprint(sums, representative(state), 0);
    }

    /**
     * The same, from the state's fingerprints for each renaming.
     *
     * @param representative that of the state
     * @param half 1 for the second half of a wide fingerprint, otherwise 0
     */
    long fingerprint(long[] sums, int representative, int half) {
        int first = half * symmetry.size();
        long fingerprint = 0;
        if (representative >= 0) {
            fingerprint = Fingerprint.mix(sums[first + representative]);
        } else {
            for (int i = first; i < first + symmetry.size(); i++) {
                fingerprint += Fingerprint.mix(sums[i]);
            }
        }
        return fingerprint == 0 ? 1 : fingerprint;
    }

    /** The renaming that gives TLC's representative of a state; -1 if the fingerprint does not depend on it. */
    int representative(int[] state) {
        return representatives != null && dependsOnHidden(state) ? representatives.of(state) : -1;
    }

    /** Whether TLC's choice of a representative can differ for equivalent states, because it sees hidden variables. */
    private boolean dependsOnHidden(int[] state) {
        for (Cell cell : late) {
            if (cell.isRenamed(state[cell.index])) {
                return true;
            }
        }
        return false;
    }

    /** The bits of the cells in which two states differ. */
    static long changes(int[] before, int[] after) {
        long changes = 0;
        for (int i = 0; i < after.length; i++) {
            changes |= after[i] == before[i] ? 0 : Cell.bit(i);
        }
        return changes;
    }

    /** A copy of a state in which each set has its lasting number. */
    int[] settled(int[] state) {
        int[] copy = state.clone();
        for (int i = 0; i < copy.length; i++) {
            if (copy[i] < 0) {
                copy[i] = cells[i].sets.lasting(copy[i]);
            }
        }
        return copy;
    }
}
