package dev.quorate.checker.compiler.code;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A place for one value, such as a variable or a bound name. A slot that is bound inside another one is younger. */
public final class Slot {
    private static final AtomicLong CREATED = new AtomicLong();

    /** Owns the cells of constants, which are never emptied. See {@link Plan}. */
    static final Slot RUN = new Slot(Kind.MARK, "run");

    /** Owns the cells that depend on the current state. */
    public static final Slot STATE = new Slot(Kind.MARK, "state");

    /** Owns those that depend on the next state. */
    public static final Slot STEP = new Slot(Kind.MARK, "step");

    // Marks hold no value. A term "reads" one to say that it is more than a function of its slots.

    /** It reports successors. */
    public static final Slot EMITS = new Slot(Kind.MARK, "emits");

    /** It gives values to variables. */
    public static final Slot ASSIGNS = new Slot(Kind.MARK, "assigns");

    public static final Slot PRINTS = new Slot(Kind.MARK, "prints");
    public static final Slot RANDOM = new Slot(Kind.MARK, "random");

    /** It calls a user's Java code. */
    public static final Slot FOREIGN = new Slot(Kind.MARK, "foreign");

    /** It reads or writes something that changes during a search, such as a register or a file. */
    public static final Slot STATEFUL = new Slot(Kind.MARK, "stateful");

    /** It has a temporal operator. */
    public static final Slot TEMPORAL = new Slot(Kind.MARK, "temporal");

    /** What a slot holds. */
    public enum Kind {
        /** A part of the current state. */
        NOW,
        /** A part of a complete next state. */
        NEXT,
        /** A variable that an action is about to assign, and so perhaps nothing. */
        OPEN,
        BOUND,
        /** An argument of a routine; nothing if its evaluation has failed. */
        ARGUMENT,
        MARK,
        /** Stands for all that a routine reads, while that is not known. */
        ROUTINE
    }

    final long age = CREATED.incrementAndGet();
    final Kind kind;
    final String name;

    /** Its index in every frame; -1 if each program chooses one. */
    final int index;

    final @Nullable Routine routine;

    public Slot(Kind kind, String name) {
        this(kind, name, -1, null);
    }

    Slot(Kind kind, String name, int index, @Nullable Routine routine) {
        this.kind = kind;
        this.name = name;
        this.index = index;
        this.routine = routine;
    }

    public String name() {
        return name;
    }

    public Kind kind() {
        return kind;
    }

    boolean mayBeEmpty() {
        return kind == Kind.OPEN || kind == Kind.ARGUMENT;
    }

    @Override
    public String toString() {
        return name;
    }
}
