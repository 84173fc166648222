package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Relayout.Trait;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Value;

/** How the value of a variable, or a part of it, is divided into cells. */
sealed interface Shape {
    /** Puts the value together from the values of the cells. */
    Value assemble(Function<Cell, Value> cells);

    /**
     * Takes a value apart.
     *
     * @param known a value that was assembled, whose parts need not be reported if they are the very same; or null
     * @throws Relayout if the value has another shape
     */
    void split(Value value, Value known, BiConsumer<Cell, Value> cells);

    /** A value that is kept in one piece. */
    record Single(Cell cell) implements Shape {
        @Override
        public Value assemble(Function<Cell, Value> cells) {
            return cells.apply(cell);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing the values would look at them.
        public void split(Value value, Value known, BiConsumer<Cell, Value> cells) {
            if (value != known) {
                cells.accept(cell, value);
            }
        }
    }

    /**
     * A function or a record that keeps its domain.
     *
     * @param sample its value in some state, sorted
     * @param parts one for each argument or field
     * @param otherwise the trait that the {@link Relayout} reports if the domain changes
     */
    record Composite(Value sample, List<Shape> parts, String variable, Trait otherwise) implements Shape {
        @Override
        public Value assemble(Function<Cell, Value> cells) {
            Value[] results = new Value[parts.size()];
            for (int i = 0; i < results.length; i++) {
                results[i] = parts.get(i).assemble(cells);
            }
            if (sample instanceof FcnRcdValue function) {
                return function.domain != null
                        ? new FcnRcdValue(function.domain, results, true)
                        : new FcnRcdValue(function.intv, results);
            }
            return new RecordValue(((RecordValue) sample).names, results, true);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing the values would look at them.
        public void split(Value value, Value known, BiConsumer<Cell, Value> cells) {
            if (value != known) {
                Value[] results = resultsOf(value);
                Value[] old = known == null ? null : resultsOf(known);
                for (int i = 0; i < results.length; i++) {
                    parts.get(i).split(results[i], old == null ? null : old[i], cells);
                }
            }
        }

        @SuppressWarnings("ReferenceEquality") // Only a shortcut.
        private Value[] resultsOf(Value value) {
            if (sample instanceof RecordValue fields && value instanceof RecordValue record) {
                record.normalize();
                if (Arrays.equals(record.names, fields.names)) {
                    return record.values;
                }
            } else if (value.toFcnRcd() instanceof FcnRcdValue function) {
                function.normalize();
                FcnRcdValue own = (FcnRcdValue) sample.toFcnRcd();
                if ((own.domain != null && own.domain == function.domain)
                        || Arrays.equals(fingerprints(own), fingerprints(function))) {
                    return function.values;
                }
            }
            throw new Relayout(variable, otherwise);
        }

        /** TLC's own comparison fails on arguments of different types. */
        private static long[] fingerprints(FcnRcdValue function) {
            Object[] keys = TlcValues.keys(function);
            long[] fingerprints = new long[keys.length];
            Arrays.setAll(fingerprints, i -> TlcValues.fingerprint(keys[i]));
            return fingerprints;
        }
    }
}
