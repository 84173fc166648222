package dev.quorate.checker.compiler.code;

import java.util.List;
import java.util.stream.IntStream;

/** The slots with which every frame of a spec begins: a state and its level, the same for the next state, and a mask. */
public final class Variables {
    private static final int MASK_BITS = 30;

    /** The mask of all variables. */
    public static final int ALL = (1 << MASK_BITS) - 1;

    private final List<String> names;
    private final List<Slot> now;
    private final List<Slot> next;
    private final List<Slot> open;
    private final Slot level;
    private final Slot nextLevel;
    private final Slot changed;

    public Variables(List<String> names) {
        this.names = names;
        int size = names.size();
        now = slots(Slot.Kind.NOW, 0);
        level = new Slot(Slot.Kind.NOW, "level", size, null);
        next = slots(Slot.Kind.NEXT, size + 1);
        open = slots(Slot.Kind.OPEN, size + 1);
        nextLevel = new Slot(Slot.Kind.NEXT, "level", 2 * size + 1, null);
        changed = new Slot(Slot.Kind.NEXT, "changed", 2 * size + 2, null);
    }

    private List<Slot> slots(Slot.Kind kind, int first) {
        return IntStream.range(0, names.size())
                .mapToObj(i -> new Slot(kind, names.get(i), first + i, null))
                .toList();
    }

    public List<String> names() {
        return names;
    }

    public int size() {
        return names.size();
    }

    public List<Slot> now() {
        return now;
    }

    public List<Slot> next() {
        return next;
    }

    /** The same places as {@link #next}, while an action assigns them. */
    public List<Slot> open() {
        return open;
    }

    /** {@code TLCGet("level")}: 1 in an initial state. */
    public Slot level() {
        return level;
    }

    public Slot nextLevel() {
        return nextLevel;
    }

    /** A number that has the {@link #bit} of each variable that the step changes. */
    public Slot changed() {
        return changed;
    }

    /** The last bit stands for all further variables. */
    public static int bit(int variable) {
        return 1 << Math.min(variable, MASK_BITS - 1);
    }

    int frameSize() {
        return changed.index + 1;
    }
}
