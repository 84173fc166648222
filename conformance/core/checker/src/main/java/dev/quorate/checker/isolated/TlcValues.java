package dev.quorate.checker.isolated;

import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import util.UniqueString;

/**
 * Reads TLC's own values without converting them, unless asked to. It uses only public fields that exist in both TLC
 * 1.7.3 and 1.8. Values of other classes, which are usually lazy, are parsed from their text.
 */
public final class TlcValues {
    private static final Fingerprints STRINGS = new Fingerprints(Fingerprint::ofString);
    private static final Fingerprints MODEL_VALUES = new Fingerprints(Fingerprint::ofModelValue);

    /** Caches the fingerprints of strings, by the numbers that TLC assigns to them. */
    private static final class Fingerprints {
        private final ToLongFunction<String> compute;

        /**
         * Contains 0 for an unknown fingerprint. The array is replaced by a larger one when needed. If a concurrent
         * update gets lost, the fingerprint is just computed again.
         */
        private volatile long[] known = new long[256];

        Fingerprints(ToLongFunction<String> compute) {
            this.compute = compute;
        }

        long of(UniqueString text) {
            int number = text.getTok();
            long[] fingerprints = known;
            if (number < fingerprints.length && fingerprints[number] != 0) {
                return fingerprints[number];
            }
            long fingerprint = compute.applyAsLong(text.toString());
            if (number >= fingerprints.length) {
                fingerprints = Arrays.copyOf(fingerprints, Integer.highestOneBit(number) * 2);
                known = fingerprints;
            }
            fingerprints[number] = fingerprint;
            return fingerprint;
        }
    }

    private TlcValues() {}

    /** Clears the cache, because TLC assigns new numbers to all strings. */
    public static void forgetNames() {
        STRINGS.known = new long[256];
        MODEL_VALUES.known = new long[256];
    }

    /** The fingerprint of a value, equal to {@link Fingerprint#of} of the converted value. */
    public static long fingerprint(Object value) {
        return fingerprint(value, 0);
    }

    /** Another hash of a value for each salt. Values that have the same hash with one salt rarely do with another. */
    public static long fingerprint(Object value, long salt) {
        if (value instanceof IntValue integer) {
            return Fingerprint.ofInt(integer.val) ^ salt;
        } else if (value instanceof StringValue string) {
            return STRINGS.of(string.val) ^ salt;
        } else if (value instanceof ModelValue model) {
            return MODEL_VALUES.of(model.val) ^ salt;
        } else if (value instanceof BoolValue bool) {
            return Fingerprint.ofBool(bool.val) ^ salt;
        } else if (value instanceof RecordValue record) {
            long sum = salt;
            for (int i = 0; i < record.names.length; i++) {
                sum += Fingerprint.pair(STRINGS.of(record.names[i]) ^ salt, fingerprint(record.values[i], salt));
            }
            return Fingerprint.ofFunction(sum);
        } else if (value instanceof TupleValue tuple) {
            long sum = salt;
            for (int i = 0; i < tuple.elems.length; i++) {
                sum += Fingerprint.pair(Fingerprint.ofInt(i + 1) ^ salt, fingerprint(tuple.elems[i], salt));
            }
            return Fingerprint.ofFunction(sum);
        } else if (value instanceof FcnRcdValue function) {
            Object[] keys = keys(function);
            long sum = salt;
            for (int i = 0; i < keys.length; i++) {
                sum += Fingerprint.pair(fingerprint(keys[i], salt), fingerprint(function.values[i], salt));
            }
            return Fingerprint.ofFunction(sum);
        } else if (value instanceof SetEnumValue set) {
            // TLC may keep duplicate elements until it sorts the set. elements() returns each one once.
            long sum = salt;
            for (Object element : elements(set)) {
                sum += Fingerprint.mix(fingerprint(element, salt));
            }
            return Fingerprint.ofSet(sum);
        } else if (value instanceof FcnLambdaValue lazy) {
            return fingerprint(lazy.toFcnRcd(), salt);
        }
        if (value instanceof tlc2.value.impl.Value lazy && lazy.toSetEnum() != null) {
            return fingerprint(lazy.toSetEnum(), salt);
        }
        throw new IllegalArgumentException("TLC cannot keep this value in a state: " + value);
    }

    /** Converts a value. */
    public static Value toValue(Object value) {
        return switch (value) {
            case IntValue integer -> Value.of(integer.val);
            case StringValue string -> Value.of(string.val.toString());
            case ModelValue model -> Value.model(model.val.toString());
            case BoolValue bool -> Value.of(bool.val);
            case RecordValue record -> {
                Map<String, Value> fields = new TreeMap<>();
                for (int i = 0; i < record.names.length; i++) {
                    fields.put(record.names[i].toString(), toValue(record.values[i]));
                }
                yield Value.record(fields);
            }
            case TupleValue tuple -> Value.sequence(toValues(tuple.elems));
            case FcnRcdValue function -> {
                Object[] keys = keys(function);
                Map<Value, Value> mappings = new HashMap<>();
                for (int i = 0; i < keys.length; i++) {
                    mappings.put(toValue(keys[i]), toValue(function.values[i]));
                }
                yield Value.function(mappings);
            }
            case SetEnumValue set -> Value.set(toValues(elements(set)));
            case FcnLambdaValue lazy -> toValue(lazy.toFcnRcd());
            default -> ValueParser.parse(value.toString());
        };
    }

    /** Whether the value is a set. */
    public static boolean isSet(Object value) {
        return value instanceof SetEnumValue;
    }

    /** The domain of a function or sequence. {@link #values} returns the results in the same order. */
    public static Object[] keys(Object value) {
        return switch (value) {
            case FcnRcdValue function -> {
                if (function.domain != null) {
                    yield function.domain;
                }
                IntervalValue interval = function.intv;
                Object[] keys = new Object[function.values.length];
                for (int i = 0; i < keys.length; i++) {
                    keys[i] = IntValue.gen(interval.low + i);
                }
                yield keys;
            }
            case TupleValue tuple -> {
                Object[] keys = new Object[tuple.elems.length];
                for (int i = 0; i < keys.length; i++) {
                    keys[i] = IntValue.gen(i + 1);
                }
                yield keys;
            }
            case FcnLambdaValue lazy -> keys(lazy.toFcnRcd());
            default -> throw new IllegalArgumentException("expected a function or a sequence, found " + value);
        };
    }

    /** The results of a function or sequence. */
    public static Object[] values(Object value) {
        return switch (value) {
            case FcnRcdValue function -> function.values;
            case TupleValue tuple -> tuple.elems;
            case FcnLambdaValue lazy -> values(lazy.toFcnRcd());
            default -> throw new IllegalArgumentException("expected a function or a sequence, found " + value);
        };
    }

    /** The elements of a set, without duplicates. */
    public static Object[] elements(Object value) {
        if (value instanceof SetEnumValue set) {
            if (!set.isNormalized()) {
                set.normalize();
            }
            Object[] elements = new Object[set.elems.size()];
            for (int i = 0; i < elements.length; i++) {
                elements[i] = set.elems.elementAt(i);
            }
            return elements;
        }
        throw new IllegalArgumentException("expected a set, found " + value);
    }

    private static List<Value> toValues(Object[] values) {
        List<Value> converted = new ArrayList<>(values.length);
        for (Object value : values) {
            converted.add(toValue(value));
        }
        return converted;
    }
}
