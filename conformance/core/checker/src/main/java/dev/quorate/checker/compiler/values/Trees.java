package dev.quorate.checker.compiler.values;

import dev.quorate.checker.value.Value;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts between the values of a heap and the trees of {@link Value}, which all the rest of Quorate uses. */
public final class Trees {
    private final Values values;

    /** By hash, which survives a collection. So the trees of one converter share their equal parts. */
    private final Long2ObjectOpenHashMap<Value> known = new Long2ObjectOpenHashMap<>();

    public Trees(Values values) {
        this.values = values;
    }

    /**
     * The value outside the heap.
     *
     * @throws Failure if the value is infinite
     */
    public Value tree(int value) {
        int settled = Listing.settled(values, value);
        Value tree = known.get(values.hash(settled));
        if (tree == null) {
            tree = build(settled);
            known.put(values.hash(settled), tree);
        }
        return tree;
    }

    /** The variables of a state, by name. One without a value is left out. */
    public Map<String, Value> state(List<String> variables, int[] state) {
        Map<String, Value> named = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            if (state[i] != 0) {
                named.put(variables.get(i), tree(state[i]));
            }
        }
        return named;
    }

    private Value build(int value) {
        return switch (values.kind(value)) {
            case NUMBER -> Value.of(Numbers.intOf(values, value));
            case BOOLEAN -> Value.of(value == Values.TRUE);
            case STRING -> Value.of(values.text(value));
            case MODEL_VALUE -> Value.model(values.text(value));
            case SET -> Value.set(trees(Listing.elements(values, value)));
            default -> {
                if (Sequences.isSequence(values, value)) {
                    yield Value.sequence(trees(Sequences.items(values, value)));
                }
                Map<Value, Value> mappings = new HashMap<>();
                for (int i = 1; i < values.size(value); i++) {
                    mappings.put(tree(values.part(values.part(value, 0), i - 1)), tree(values.part(value, i)));
                }
                yield Value.function(mappings);
            }
        };
    }

    private List<Value> trees(int[] parts) {
        return Arrays.stream(parts).mapToObj(this::tree).toList();
    }

    /**
     * The value in the heap.
     *
     * @throws Failure if a number is too large, or if the elements of a set cannot be compared
     */
    public static int valueOf(Values values, Value tree) {
        return switch (tree) {
            case Value.Int(long number) -> Numbers.of(values, number);
            case Value.Bool(boolean truth) -> Values.bool(truth);
            case Value.Str(String text) -> values.string(text);
            case Value.ModelValue(String name) -> values.modelValue(name);
            case Value.Seq(List<Value> items) -> Sequences.of(values, valuesOf(values, items));
            case Value.SetValue set -> Sets.of(values, valuesOf(values, new ArrayList<>(set.elements())));
            case Value.Rec _, Value.Fun _ -> {
                Map<Value, Value> mappings = tree.asMappings();
                yield Functions.ofPairs(
                        values,
                        valuesOf(values, new ArrayList<>(mappings.keySet())),
                        valuesOf(values, new ArrayList<>(mappings.values())));
            }
        };
    }

    private static int[] valuesOf(Values values, List<Value> trees) {
        int[] all = new int[trees.size()];
        Arrays.setAll(all, i -> valueOf(values, trees.get(i)));
        return all;
    }
}
