package tlc2.value.impl;

import java.util.Map;

/**
 * A set whose elements are hidden. Elements can be added and removed without looking at the others. Asking whether it
 * contains a certain element, or how many it has, reveals only that.
 */
public final class HiddenSet extends HiddenCollection implements Reducible {
    /** Each change copies the earlier ones. */
    private static final int MOST_CHANGES = 256;

    private static final long serialVersionUID = 1L;

    /** The function of which this set is the domain, or a subset of it; otherwise null. */
    final HiddenFunction function;

    private final boolean isOfFunction;

    public HiddenSet(HiddenPart.Keyed part) {
        super(part, Map.of());
        function = null;
        isOfFunction = false;
    }

    /** The domain of a function. */
    HiddenSet(HiddenFunction function) {
        super(function.keyed, function.changes);
        this.function = function;
        isOfFunction = true;
    }

    private HiddenSet(HiddenSet set, Value element, boolean isAdded) {
        super(set.keyed, set.and(element, isAdded ? element : null));
        function = isAdded ? null : set.function;
        isOfFunction = set.isOfFunction;
    }

    @Override
    public boolean isOriginal() {
        return super.isOriginal() && !isOfFunction;
    }

    /** Whether the set was made from the domain of a function, and not from a set. */
    public boolean isOfFunction() {
        return isOfFunction;
    }

    private HiddenSet with(Value other, boolean isAdded) {
        if (!(other instanceof Reducible)) {
            // It may be infinite, or very large.
            throw part.touch();
        }
        HiddenSet result = this;
        ValueEnumeration each = ((Enumerable) other).elements();
        for (Value element = each.nextElement(); element != null; element = each.nextElement()) {
            result = new HiddenSet(result, element, isAdded);
            if (result.changes.size() > MOST_CHANGES) {
                throw part.touch();
            }
        }
        return result;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public Value cup(Value other) {
        return other == this ? this : with(other, true);
    }

    @Override
    public Value diff(Value other) {
        return with(other, false);
    }

    @Override
    public Value cap(Value other) {
        throw part.touch();
    }

    @Override
    public boolean member(Value element) {
        return find(element) != null;
    }

    @Override
    public int size() {
        return changes.isEmpty() ? keyed.size() : super.size();
    }
}
