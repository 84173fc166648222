package dev.quorate.checker.isolated.engine;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Remembers the results of an evaluation by the parts of the state that it looked at. Thread-safe.
 *
 * <p>What an evaluation looks at next depends on what it has found so far. So the memory is a tree of looks. TLC evaluates
 * once for each path through the tree, however many states share that path.
 *
 * @param <R> the result
 */
abstract class Memo<R> {
    /** This many results are remembered in any case. */
    private static final int FEW = 1 << 12;

    /** Each result that is used again makes room for this many more. */
    private static final int FOR_EACH_REUSED = 8;

    /** Every 16th result is remembered anyway, to notice when results begin to repeat. */
    private static final int SAMPLE = 16;

    /** About the memory of a node or a step, and that of a memo with its formula. */
    private static final long NODE_BYTES = 60;

    private static final long MEMO_BYTES = 400;

    private final boolean byField;
    private final boolean hasStep;

    /** Stands for the text that is evaluated. Many memos have the same, with other arguments. */
    private final Object text;

    private volatile Node root;
    private long evaluated;
    private long remembered;

    /** Workers may lose each other's increments. That only changes what is remembered. */
    private long reused;

    /** A look at one part of the state, or a result after the last look. */
    private static final class Node {
        /** What the previous look has found to get here. */
        final int found;

        /** Null for a result. */
        final Look look;

        final Object result;

        /** The node that followed first, and what leads to it. Most nodes have no other. */
        final Node first;

        final int foundFirst;

        /** The other nodes that follow, by what this look finds. A hash table that is at most half full, or null. */
        private volatile Node[] others;

        private int size;
        private boolean isReused;

        Node(int found, Look look, Node first, Object result) {
            this.found = found;
            this.look = look;
            this.first = first;
            this.result = result;
            foundFirst = first == null ? 0 : first.found;
        }

        /** Returns null if this was not found before. */
        Node after(int wanted) {
            if (wanted == foundFirst) {
                return first;
            }
            Node[] nodes = others;
            if (nodes == null) {
                return null;
            }
            for (int at = wanted; ; at++) {
                Node node = nodes[at & nodes.length - 1];
                if (node == null || node.found == wanted) {
                    return node;
                }
            }
        }

        /** The caller has the memo's lock. */
        void add(Node node) {
            size++;
            if (others == null || 2 * size > others.length) {
                Node[] more = new Node[others == null ? 2 : 2 * others.length];
                for (int i = 0; others != null && i < others.length; i++) {
                    if (others[i] != null) {
                        put(others[i], more);
                    }
                }
                others = more;
            }
            put(node, others);
        }

        private static void put(Node node, Node[] nodes) {
            int at = node.found & nodes.length - 1;
            while (nodes[at] != null) {
                at = at + 1 & nodes.length - 1;
            }
            // See Slots.
            VarHandle.releaseFence();
            nodes[at] = node;
        }
    }

    /**
     * An empty memory.
     *
     * @param hasStep whether the evaluation is about a step, not a state
     * @param byField whether an evaluation can look at a field of a record, and not at the others
     */
    Memo(Object text, boolean hasStep, boolean byField) {
        this.text = text;
        this.hasStep = hasStep;
        this.byField = byField;
    }

    /** Has TLC evaluate the result. The worker's tracker has the partly hidden states. */
    abstract R evaluate(Worker worker);

    /** Called for each part of the state that a result depends on, before that result is used. */
    void sees(Look look) {}

    /** Whether no evaluation may ever be repeated. */
    boolean remembersAll() {
        return false;
    }

    /** The result for a state. */
    final R on(Worker worker, int[] state) {
        return on(worker, state, state);
    }

    /** The result for a step. */
    @SuppressWarnings("unchecked")
    final R on(Worker worker, int[] before, int[] after) {
        Node node = root;
        while (node != null && node.look != null) {
            node = node.after(node.look.find(worker, before, after));
        }
        if (node == null) {
            return learn(worker, before, after);
        } else if (!node.isReused) {
            node.isReused = true;
            reused++;
        }
        return (R) node.result;
    }

    /** Evaluates the result, and remembers it below the last node that this step gets to. */
    private R learn(Worker worker, int[] before, int[] after) {
        List<Look> path = new ArrayList<>();
        Node last = null;
        for (Node node = root;
                node != null && node.look != null;
                node = node.after(node.look.find(worker, before, after))) {
            path.add(node.look);
            last = node;
        }
        ReadTracker tracker = worker.tracker;
        tracker.begin(text, byField, before, hasStep ? after : null, path);
        R result = tracker.run(() -> evaluate(worker));
        List<Look> more = tracker.newLooks();
        more.forEach(this::sees);
        if (isWorthIt() || remembersAll()) {
            Node node = null;
            for (int i = more.size(); i >= 0; i--) {
                Look previous = i > 0 ? more.get(i - 1) : last == null ? null : last.look;
                int found = previous == null ? 0 : previous.find(worker, before, after);
                node = node == null ? new Node(found, null, null, result) : new Node(found, more.get(i), node, null);
            }
            remember(last, node);
            worker.expressions.remembered.addAndGet((last == null ? MEMO_BYTES : 0)
                    + NODE_BYTES * (more.size() + 1L)
                    + (result instanceof Object[] parts ? NODE_BYTES * parts.length : 0));
        }
        return result;
    }

    /** If few results are used again, TLC just evaluates each one, as in its own search. That saves time and memory. */
    private synchronized boolean isWorthIt() {
        evaluated++;
        return remembered < FEW + FOR_EACH_REUSED * reused + evaluated / SAMPLE;
    }

    /** Does nothing if another worker has been quicker. */
    private synchronized void remember(Node last, Node node) {
        remembered++;
        if (last == null && root == null) {
            root = node;
        } else if (last != null && last.after(node.found) == null) {
            last.add(node);
        }
    }
}
