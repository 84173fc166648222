package dev.quorate.checker.isolated;

import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import util.UniqueString;

/**
 * Creates TLC's own values. They are immutable, so new values share the unchanged parts of existing ones. The results
 * are always normalized and never lazy, because some versions of TLC handle lazy values incorrectly.
 */
public final class TlcMaker {
    private TlcMaker() {}

    /** Converts a value to TLC's representation. */
    public static Object of(Value value) {
        return make(value);
    }

    private static tlc2.value.impl.Value make(Value value) {
        if (value instanceof Value.Int integer) {
            return IntValue.gen(Math.toIntExact(integer.value()));
        } else if (value instanceof Value.Bool bool) {
            return bool.value() ? BoolValue.ValTrue : BoolValue.ValFalse;
        } else if (value instanceof Value.Str string) {
            return new StringValue(string.value());
        } else if (value instanceof Value.ModelValue model) {
            return ModelValue.make(model.name());
        } else if (value instanceof Value.Seq sequence) {
            return new TupleValue(
                    sequence.elements().stream().map(TlcMaker::make).toArray(tlc2.value.impl.Value[]::new));
        } else if (value instanceof Value.SetValue set) {
            return new SetEnumValue(
                            set.elements().stream().map(TlcMaker::make).toArray(tlc2.value.impl.Value[]::new), false)
                    .normalize();
        } else if (value instanceof Value.Rec record) {
            UniqueString[] names = new UniqueString[record.fields().size()];
            tlc2.value.impl.Value[] values = new tlc2.value.impl.Value[names.length];
            int i = 0;
            for (Map.Entry<String, Value> field : record.fields().entrySet()) {
                names[i] = UniqueString.uniqueStringOf(field.getKey());
                values[i] = make(field.getValue());
                i++;
            }
            return new RecordValue(names, values, false).normalize();
        }
        List<tlc2.value.impl.Value> domain = new ArrayList<>();
        List<tlc2.value.impl.Value> values = new ArrayList<>();
        ((Value.Fun) value).mappings().forEach((argument, result) -> {
            domain.add(make(argument));
            values.add(make(result));
        });
        return new FcnRcdValue(
                        domain.toArray(new tlc2.value.impl.Value[0]),
                        values.toArray(new tlc2.value.impl.Value[0]),
                        false)
                .normalize();
    }

    /**
     * Converts a value so that no part of it is lazy.
     *
     * @param known a value that is already converted; parts that both share are not checked again
     */
    @SuppressWarnings("ReferenceEquality")
    public static Object whole(Object value, Object known) {
        if (value == known
                || value instanceof IntValue
                || value instanceof StringValue
                || value instanceof ModelValue
                || value instanceof BoolValue) {
            return value;
        } else if (value instanceof RecordValue record) {
            tlc2.value.impl.Value[] values = whole(
                    record.values,
                    known instanceof RecordValue other && other.names.length == record.names.length
                            ? other.values
                            : new tlc2.value.impl.Value[0]);
            // Copy the names, because TLC sorts a record in place, both names and values.
            return values == record.values
                    ? value
                    : new RecordValue(record.names.clone(), values, record.isNormalized());
        } else if (value instanceof TupleValue tuple) {
            tlc2.value.impl.Value[] elements =
                    whole(tuple.elems, known instanceof TupleValue other ? other.elems : new tlc2.value.impl.Value[0]);
            return elements == tuple.elems ? value : new TupleValue(elements);
        } else if (value instanceof SetEnumValue set) {
            tlc2.value.impl.Value[] elements =
                    Arrays.copyOf(TlcValues.elements(set), set.elems.size(), tlc2.value.impl.Value[].class);
            tlc2.value.impl.Value[] whole = whole(elements, new tlc2.value.impl.Value[0]);
            return whole == elements ? value : new SetEnumValue(whole, true);
        } else if (value instanceof FcnRcdValue function) {
            return whole(function, known);
        } else if (value instanceof FcnLambdaValue lazy) {
            return whole(lazy.toFcnRcd(), known);
        }
        // A set that cannot be enumerated, such as Nat, has only one form.
        Object set = value instanceof Enumerable ? ((tlc2.value.impl.Value) value).toSetEnum() : null;
        return set == null ? value : whole(set, known);
    }

    @SuppressWarnings("ReferenceEquality")
    private static Object whole(FcnRcdValue function, Object known) {
        function.normalize();
        Object[] keys = TlcValues.keys(function);
        tlc2.value.impl.Value[] results = whole(
                function.values, known instanceof FcnRcdValue other ? other.values : new tlc2.value.impl.Value[0]);
        if (isSequence(keys)) {
            return new TupleValue(results);
        } else if (Arrays.stream(keys).allMatch(StringValue.class::isInstance)) {
            UniqueString[] names =
                    Arrays.stream(keys).map(key -> ((StringValue) key).val).toArray(UniqueString[]::new);
            return new RecordValue(names, results.clone(), false).normalize();
        }
        tlc2.value.impl.Value[] domain =
                whole(Arrays.copyOf(keys, keys.length, tlc2.value.impl.Value[].class), new tlc2.value.impl.Value[0]);
        return results == function.values && Arrays.equals(domain, function.domain)
                ? function
                : new FcnRcdValue(domain, results, true);
    }

    /** Whether a function with this sorted domain is a sequence. */
    private static boolean isSequence(Object[] keys) {
        for (int i = 0; i < keys.length; i++) {
            if (!(keys[i] instanceof IntValue key) || key.val != i + 1) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality")
    private static tlc2.value.impl.Value[] whole(tlc2.value.impl.Value[] values, tlc2.value.impl.Value[] known) {
        tlc2.value.impl.Value[] copy = values;
        for (int i = 0; i < values.length; i++) {
            Object whole = whole(values[i], i < known.length ? known[i] : null);
            if (whole != values[i]) {
                copy = copy == values ? values.clone() : copy;
                copy[i] = (tlc2.value.impl.Value) whole;
            }
        }
        return copy;
    }
}
