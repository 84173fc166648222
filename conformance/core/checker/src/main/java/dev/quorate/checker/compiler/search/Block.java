package dev.quorate.checker.compiler.search;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** What a worker has found for some states in a row: the successors that may be new, in their order. */
final class Block {
    /** The note of a candidate that is not known, and violates an invariant or cannot be checked. */
    static final int SUSPECT = -2;

    // The numbers of a candidate, which its state follows.

    /** The state before it, counted from {@link #first}. */
    static final int PARENT = 0;

    /** Its position among the successors of that state. */
    static final int ORDINAL = 1;

    /** The mask of the changed variables. */
    static final int CHANGED = 2;

    /** {@link #SUSPECT}, or what {@link Fingerprints#find} has said. */
    static final int NOTE = 3;

    /** The successors that the worker had generated for this block, up to this one. */
    static final int GENERATED = 4;

    /** The number of the action that leads to it. */
    static final int ACTION = 5;

    static final int STATE = 6;

    /** The problem of each suspect candidate, in their order. */
    final Queue<Problem> suspicions = new ArrayDeque<>();

    final int stride;
    long first;
    long[] prints = new long[64];
    int[] candidates;
    int size;
    int generated;

    /** The same for each action. */
    final int[] generatedBy;

    /** Where the search ends, unless it does at a candidate. */
    @Nullable
    Ending ending;

    /**
     * A problem.
     *
     * @param state the number of the state that was expanded; -1 for the one before the initial states
     * @param last the successor that has the problem, if it is one
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Ending(Problem problem, long state, int @Nullable [] last) {}

    Block(int variables, int actions) {
        generatedBy = new int[actions];
        stride = STATE + variables;
        candidates = new int[prints.length * stride];
    }

    void clear(long firstState) {
        first = firstState;
        size = 0;
        generated = 0;
        Arrays.fill(generatedBy, 0);
        ending = null;
        suspicions.clear();
    }

    /** Returns where the numbers of the new candidate go. */
    int add(long print) {
        if (size == prints.length) {
            prints = Arrays.copyOf(prints, 2 * size);
            candidates = Arrays.copyOf(candidates, 2 * size * stride);
        }
        prints[size] = print;
        return size++ * stride;
    }

    void move(int from, int to) {
        if (from != to) {
            prints[to] = prints[from];
            System.arraycopy(candidates, from * stride, candidates, to * stride, stride);
        }
    }
}
