package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Slot;
import java.util.HashSet;
import java.util.Set;

/** The variables that have a value at some point of an action: on every way there, and on some way. */
record Assigned(Set<Slot> surely, Set<Slot> perhaps) {
    static final Assigned NOTHING = new Assigned(Set.of(), Set.of());

    /** After this, and then another part. */
    Assigned then(Assigned other) {
        return new Assigned(union(surely, other.surely), union(perhaps, other.perhaps));
    }

    /** After this, or else another part. */
    Assigned or(Assigned other) {
        Set<Slot> both = new HashSet<>(surely);
        both.retainAll(other.surely);
        return new Assigned(both, union(perhaps, other.perhaps));
    }

    private static Set<Slot> union(Set<Slot> one, Set<Slot> other) {
        if (one.containsAll(other)) {
            return one;
        }
        Set<Slot> all = new HashSet<>(one);
        all.addAll(other);
        return all;
    }
}
