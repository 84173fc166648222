package tlc2.value.impl;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** A hidden set or function, with the changes that the evaluation has made to it. See {@link HiddenValue}. */
public abstract class HiddenCollection extends HiddenValue {
    private static final long serialVersionUID = 1L;

    final transient HiddenPart.Keyed keyed;
    final transient Map<Integer, Value> changes;

    HiddenCollection(HiddenPart.Keyed part, Map<Integer, Value> changes) {
        super(part);
        keyed = part;
        this.changes = changes;
    }

    public HiddenPart part() {
        return part;
    }

    /** By the number of an element or argument: that element or the new result; null if it was removed. */
    public Map<Integer, Value> changes() {
        return Collections.unmodifiableMap(changes);
    }

    @Override
    public boolean isOriginal() {
        return changes.isEmpty();
    }

    /** The element, or the result for an argument; null if there is none. */
    final Value find(Value key) {
        int number = keyed.number(key);
        return changes.containsKey(number) ? changes.get(number) : keyed.find(number);
    }

    /** The changes so far, and one more. */
    final Map<Integer, Value> and(Value key, Value result) {
        Map<Integer, Value> more = new HashMap<>(changes);
        more.put(keyed.number(key), result);
        return more;
    }
}
