package dev.quorate.checker.value;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Lets the states of a trace share their equal parts (hash consing). A step changes little, and a trace may have thousands. */
public final class ValuePool {
    /** Estimates in bytes: of a value with its place in the pool, of a map's entry, and of a list's. */
    private static final long VALUE = 120;

    private static final long ENTRY = 44;
    private static final long ITEM = 4;

    /** A state gets a name, lines of text and a few copies. */
    private static final long STATE = 500;

    private final Map<Value, Value> known = new HashMap<>();
    private long bytes;

    /** An equal value from this pool. */
    public Value share(Value value) {
        Value shared = known.get(value);
        if (shared == null) {
            shared = ofSharedParts(value);
            known.put(shared, shared);
            bytes += VALUE;
        }
        return shared;
    }

    /** An equal state, whose values are from this pool. */
    public Map<String, Value> share(Map<String, Value> state) {
        bytes += STATE + 3 * ENTRY * state.size();
        return fields(state);
    }

    private Map<String, Value> fields(Map<String, Value> fields) {
        bytes += ENTRY * fields.size();
        Map<String, Value> shared = new LinkedHashMap<>();
        fields.forEach((name, value) -> shared.put(name.intern(), share(value)));
        return shared;
    }

    private Value ofSharedParts(Value value) {
        if (value instanceof Value.SetValue set) {
            bytes += ENTRY * set.elements().size();
            return Value.set(set.elements().stream().map(this::share).toList());
        } else if (value instanceof Value.Seq sequence) {
            bytes += ITEM * sequence.elements().size();
            return Value.sequence(sequence.elements().stream().map(this::share).toList());
        } else if (value instanceof Value.Rec record) {
            return Value.record(fields(record.fields()));
        } else if (value instanceof Value.Fun function) {
            bytes += ENTRY * function.mappings().size();
            Map<Value, Value> mappings = new HashMap<>();
            function.mappings().forEach((key, mapped) -> mappings.put(share(key), share(mapped)));
            return new Value.Fun(mappings);
        } else if (value instanceof Value.Str text) {
            bytes += text.value().length();
        }
        return value;
    }

    /** Whether the states take so much of the heap that there would be no room to explain them. */
    public boolean isFull() {
        return bytes > Runtime.getRuntime().maxMemory() / 3;
    }
}
