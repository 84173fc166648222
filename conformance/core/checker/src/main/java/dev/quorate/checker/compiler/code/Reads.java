package dev.quorate.checker.compiler.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** The slots that a term reads and does not bind, the oldest first. */
public final class Reads {
    static final Reads NOTHING = new Reads(new Slot[0]);

    private final Slot[] slots;

    private Reads(Slot[] slots) {
        this.slots = slots;
    }

    static Reads of(Slot slot) {
        return new Reads(new Slot[] {slot});
    }

    Reads with(Reads other) {
        if (slots.length == 0 || other.slots.length == 0) {
            return slots.length == 0 ? other : this;
        }
        Slot[] all = new Slot[slots.length + other.slots.length];
        int size = 0;
        for (int i = 0, j = 0; i < slots.length || j < other.slots.length; ) {
            long mine = i < slots.length ? slots[i].age : Long.MAX_VALUE;
            long theirs = j < other.slots.length ? other.slots[j].age : Long.MAX_VALUE;
            all[size++] = mine <= theirs ? slots[i++] : other.slots[j];
            j += theirs <= mine ? 1 : 0;
        }
        if (size == slots.length || size == other.slots.length) {
            return size == slots.length ? this : other;
        }
        return new Reads(Arrays.copyOf(all, size));
    }

    Reads without(List<Slot> bound) {
        List<Slot> rest = new ArrayList<>(Arrays.asList(slots));
        return rest.removeAll(bound) ? new Reads(rest.toArray(new Slot[0])) : this;
    }

    /** With what the finished routines read, in their place. */
    Reads resolved() {
        for (Slot slot : slots) {
            if (slot.routine != null && slot.routine.isFinished()) {
                return without(List.of(slot)).with(slot.routine.reads()).resolved();
            }
        }
        return this;
    }

    public List<Slot> slots() {
        return Arrays.asList(slots);
    }

    public boolean has(Slot slot) {
        return slots().contains(slot);
    }

    public boolean has(Slot.Kind kind) {
        for (Slot slot : slots) {
            if (slot.kind == kind) {
                return true;
            }
        }
        return false;
    }

    public boolean areAll(Predicate<Slot> test) {
        return slots().stream().allMatch(test);
    }
}
