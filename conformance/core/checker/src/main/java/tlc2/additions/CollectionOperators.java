package tlc2.additions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tlc2.TLCGlobals;
import tlc2.tool.EvalControl;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/**
 * The CommunityModules' operators on sets, sequences and bags whose definitions are too slow, or do not give what their
 * Java code gives. Specs were written against that code, so these methods follow it, also in the order of a fold.
 *
 * <p>All are pure functions.
 */
public final class CollectionOperators {
    private CollectionOperators() {}

    /** The elements in TLC's order. */
    @Replaces(operator = "SequencesExt!SetToSeq", definition = "2876ab69")
    public static Value setToSeq(Value set) {
        return tuple(elements(set));
    }

    /** As a guard of an action, the definition would branch at each item that matches. */
    @Replaces(operator = "SequencesExt!Contains", definition = "c74954b0")
    public static Value contains(Value sequence, Value wanted) {
        return items(sequence).stream().anyMatch(item -> item.equals(wanted)) ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    /** As a guard of an action, the definition would take a stack frame for each pair of arguments. */
    @Replaces(operator = "Functions!IsInjective", definition = "e4c6a914")
    public static Value isInjective(Applicable function) {
        List<Value> values = elements(function.getDomain()).stream()
                .map(index -> function.apply(index, EvalControl.Clear))
                .toList();
        return IntStream.range(0, values.size())
                        .anyMatch(i -> values.subList(0, i).contains(values.get(i)))
                ? BoolValue.ValFalse
                : BoolValue.ValTrue;
    }

    /** All orders of the elements. */
    @Replaces(operator = "SequencesExt!SetToSeqs", definition = "6588dedc")
    public static Value setToSeqs(Value set) {
        List<List<Value>> orders = List.of(List.of());
        for (Value element : elements(set)) {
            List<List<Value>> longer = new ArrayList<>();
            for (List<Value> order : orders) {
                for (int at = 0; at <= order.size(); at++) {
                    longer.add(inserted(order, at, element));
                }
            }
            orders = longer;
        }
        return set(orders.stream().map(CollectionOperators::tuple).toList());
    }

    /** The subsets of a given size, without listing all others. */
    @Replaces(operator = "FiniteSetsExt!kSubset", definition = "3678fb9c")
    public static Value subsets(IntValue size, Value set) {
        List<Value> found = new ArrayList<>();
        List<Value> elements = elements(set);
        double count = 1;
        for (int i = 0; i < Math.min(size.val, elements.size() - size.val); i++) {
            count = count * (elements.size() - i) / (i + 1);
        }
        if (count > TLCGlobals.setBound) {
            throw Overrides.unsupported("a kSubset with more than " + TLCGlobals.setBound + " elements");
        }
        addSubsets(List.of(), size.val, elements, found);
        return set(found);
    }

    private static void addSubsets(List<Value> chosen, int missing, List<Value> rest, List<Value> found) {
        if (missing == 0) {
            found.add(set(chosen));
        }
        for (int i = 0; missing > 0 && i + missing <= rest.size(); i++) {
            addSubsets(inserted(chosen, 0, rest.get(i)), missing - 1, rest.subList(i + 1, rest.size()), found);
        }
    }

    /** Applies {@code op(element, result)}, from the smallest element on. */
    @Replaces(operator = "FiniteSetsExt!FoldSet", definition = "5607b3d8")
    public static Value foldSet(OpValue op, Value base, Value set) {
        Value result = base;
        for (Value element : elements(set)) {
            result = call(op, element, result);
        }
        return result;
    }

    /** Applies {@code op(function[index], result)}, from the smallest index on. */
    @Replaces(operator = "Functions!FoldFunctionOnSet", definition = "9b9026e4")
    public static Value foldFunctionOnSet(OpValue op, Value base, Applicable function, Value indices) {
        Value result = base;
        for (Value index : elements(indices)) {
            result = call(op, function.apply(index, EvalControl.Clear), result);
        }
        return result;
    }

    /** The same for all indices. Before 2026, its definition did not use FoldFunctionOnSet. */
    @Replaces(operator = "Functions!FoldFunction", definition = "c90f3531")
    public static Value foldFunction(OpValue op, Value base, Applicable function) {
        return foldFunctionOnSet(op, base, function, function.getDomain());
    }

    /** Applies {@code op(result, item)}, from the first item on. */
    @Replaces(operator = "SequencesExt!FoldLeft", definition = "f5eafa1a")
    public static Value foldLeft(OpValue op, Value base, Value sequence) {
        Value result = base;
        for (Value item : items(sequence)) {
            result = call(op, result, item);
        }
        return result;
    }

    /** Applies {@code op(item, result)}, from the last item on. */
    @Replaces(operator = "SequencesExt!FoldRight", definition = "c3f6e1c4")
    public static Value foldRight(OpValue op, Value sequence, Value base) {
        List<Value> items = items(sequence);
        Value result = base;
        for (int i = items.size() - 1; i >= 0; i--) {
            result = call(op, items.get(i), result);
        }
        return result;
    }

    /** Applies {@code op(result, element)} for each copy. The definition would use the base more than once. */
    @Replaces(operator = "BagsExt!FoldBag", definition = "4dad130a")
    public static Value foldBag(OpValue op, Value base, Applicable bag) {
        Value result = base;
        for (Value element : elements(bag.getDomain())) {
            Value copies = bag.apply(element, EvalControl.Clear);
            if (copies.compareTo(IntValue.ValZero) <= 0) {
                throw expected("a positive number of copies", copies);
            }
            for (int i = 0; i < ((IntValue) copies).val; i++) {
                result = call(op, result, element);
            }
        }
        return result;
    }

    /** The first index that passes the test, or 0. The definition would also test the later items, which may fail. */
    @Replaces(operator = "SequencesExt!SelectInSeq", definition = "a30ded49")
    public static Value selectFirstOfAll(Value sequence, OpValue test) {
        List<Value> items = items(sequence);
        return select(items, 1, items.size(), test, false);
    }

    /** The same for the last such index. */
    @Replaces(operator = "SequencesExt!SelectLastInSeq", definition = "ea53ef1f")
    public static Value selectLastOfAll(Value sequence, OpValue test) {
        List<Value> items = items(sequence);
        return select(items, 1, items.size(), test, true);
    }

    /** The first index in a range that passes the test, or 0. The definition would count from the start of the range. */
    @Replaces(operator = "SequencesExt!SelectInSubSeq", definition = "a8bfb103")
    public static Value selectFirst(Value sequence, IntValue from, IntValue to, OpValue test) {
        return select(items(sequence), from.val, to.val, test, false);
    }

    /** The same for the last such index. */
    @Replaces(operator = "SequencesExt!SelectLastInSubSeq", definition = "b17eac19")
    public static Value selectLast(Value sequence, IntValue from, IntValue to, OpValue test) {
        return select(items(sequence), from.val, to.val, test, true);
    }

    private static Value select(List<Value> items, int from, int to, OpValue test, boolean isBackwards) {
        if (from <= to && (from < 1 || to > items.size())) {
            throw new IllegalArgumentException("%d..%d is not within 1..%d".formatted(from, to, items.size()));
        }
        return IntValue.gen(IntStream.rangeClosed(from, to)
                .map(index -> isBackwards ? from + to - index : index)
                .filter(index -> call(test, items.get(index - 1)).equals(BoolValue.ValTrue))
                .findFirst()
                .orElse(0));
    }

    static Value call(OpValue op, Value... arguments) {
        return op.apply(arguments, EvalControl.Clear);
    }

    /** The elements of a set, sorted. */
    static List<Value> elements(Value set) {
        Value listed = set.toSetEnum();
        if (listed == null) {
            throw expected("a finite set", set);
        }
        return List.of(((SetEnumValue) listed.normalize()).elems.toArray());
    }

    static List<Value> items(Value sequence) {
        Value tuple = sequence.toTuple();
        if (tuple == null) {
            throw expected("a sequence", sequence);
        }
        return List.of(((TupleValue) tuple).elems);
    }

    static List<Value> inserted(List<Value> values, int at, Value value) {
        List<Value> longer = new ArrayList<>(values);
        longer.add(at, value);
        return longer;
    }

    static Value tuple(List<Value> items) {
        return new TupleValue(items.toArray(Value[]::new));
    }

    static Value set(List<Value> elements) {
        return new SetEnumValue(elements.toArray(Value[]::new), false);
    }

    static IllegalArgumentException expected(String what, Object found) {
        return new IllegalArgumentException("expected " + what + ", found " + found);
    }
}
