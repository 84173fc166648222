package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Relayout.Trait;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.Map;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * Numbers functions whose domain changes, such as bags of messages. Each is stored as the set of its pairs
 * {@code <<argument, result>>}. TLC sorts such pairs by their arguments, and compares functions pair by pair.
 */
final class FunctionTable extends SetTable {
    private final SetTable domains;

    /** For each pair, the number of its argument. */
    private volatile int[] keys = new int[64];

    FunctionTable(String variable, Symmetry symmetry) {
        super(variable, symmetry);
        domains = new SetTable(variable, symmetry.none());
    }

    /** Whether a value may be an argument. With numbers or strings, TLC would treat a function as a sequence or a record. */
    static boolean isArgument(Object key) {
        return !(key instanceof IntValue || key instanceof StringValue);
    }

    @Override
    void addedElement(int pair) {
        int[] all = pair < keys.length ? keys : Arrays.copyOf(keys, 2 * pair);
        all[pair] = key(((TupleValue) elements.value(pair)).elems[0]);
        keys = all;
    }

    @Override
    SetTable domains() {
        return domains;
    }

    @Override
    int keyOf(int pair) {
        return keys[pair];
    }

    @Override
    int key(Value key) {
        if (!isArgument(key)) {
            throw new Relayout(variable, Trait.OPAQUE);
        }
        return domains.key(key);
    }

    @Override
    int find(int function, int key) {
        int[] pairs = members(function);
        int[] known = keys;
        for (int pair : pairs) {
            if (known[pair] == key) {
                return pair;
            }
        }
        return -1;
    }

    @Override
    Value resultOf(int pair) {
        return ((TupleValue) elements.value(pair)).elems[1];
    }

    /** Whether all results of a function are positive integers. */
    boolean isBag(int function) {
        for (int pair : members(function)) {
            if (!(resultOf(pair) instanceof IntValue copies && copies.val > 0)) {
                return false;
            }
        }
        return true;
    }

    /** Replaces pairs, so the change depends on the old results for these arguments. */
    @Override
    Change change(Map<Integer, Value> changes, ReadTracker.Part part) {
        IntArrayList added = new IntArrayList();
        IntArrayList removed = new IntArrayList();
        changes.forEach((key, result) -> {
            int before = part.member(key);
            int after = result == null ? -1 : elements.number(new TupleValue(domains.elements.value(key), result));
            if (before != after && before >= 0) {
                removed.add(before);
            }
            if (before != after && after >= 0) {
                added.add(after);
            }
        });
        return new Change(added.toIntArray(), removed.toIntArray());
    }

    @Override
    int number(Value value) {
        if (!(value.toFcnRcd() instanceof FcnRcdValue function)) {
            throw new Relayout(variable, Trait.OPAQUE);
        }
        Value[] arguments = function.getDomainAsValues();
        int[] pairs = new int[arguments.length];
        Arrays.setAll(pairs, i -> elements.number(new TupleValue(arguments[i], function.values[i])));
        elements.sort(pairs);
        return number(pairs, pairs.length);
    }

    @Override
    Value value(int function) {
        int[] pairs = members(function);
        Value[] arguments = new Value[pairs.length];
        Value[] results = new Value[pairs.length];
        Arrays.setAll(arguments, i -> domains.elements.value(keyOf(pairs[i])));
        Arrays.setAll(results, i -> resultOf(pairs[i]));
        return pairs.length == 0 ? TupleValue.EmptyTuple : new FcnRcdValue(arguments, results, true);
    }
}
