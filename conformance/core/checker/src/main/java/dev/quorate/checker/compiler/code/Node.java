package dev.quorate.checker.compiler.code;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A term whose slots are indexes of a frame, or a cell or a memo around it. This is what the back ends run. */
final class Node {
    final Op op;
    final Term term;
    final Node[] operands;

    /** The value of a constant, the index of a slot or a cell, or the number of a covered action. */
    final int number;

    /** What a binder sets. */
    final Region region;

    /** A {@link Primitive}, a {@link Host}, a {@link Callee}, a {@link Memo} or a {@link DeferredBody}. */
    private final @Nullable Object target;

    /** Its number in {@link Compiled#run}; -1 if it has none. */
    int method = -1;

    /** If it applies a function to a constant: where the interpreter has first found that. */
    @Nullable
    Hint hint;

    /** A pinned domain, and the index of an element. */
    record Hint(int domain, int index) {}

    /** A part of the frame: slots that are bound together, and then their cells. */
    record Region(int start, int cells, int end) {
        static final Region NONE = new Region(0, 0, 0);
    }

    /** A routine. */
    static final class Callee {
        final Region parameters;

        /** What a call must give back to an earlier one that is still running. */
        Region[] saved = {};

        @Nullable
        Node body;

        Callee(Region parameters) {
            this.parameters = parameters;
        }

        Node body() {
            return Objects.requireNonNull(body);
        }
    }

    Node(Op op, Term term, Node[] operands, int number, Region region, @Nullable Object target) {
        this.op = op;
        this.term = term;
        this.operands = operands;
        this.number = number;
        this.region = region;
        this.target = target;
    }

    Object target() {
        return Objects.requireNonNull(target);
    }

    Primitive primitive() {
        return (Primitive) target();
    }

    Node last() {
        return operands[operands.length - 1];
    }
}
