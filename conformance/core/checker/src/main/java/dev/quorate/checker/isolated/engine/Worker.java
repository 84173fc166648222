package dev.quorate.checker.isolated.engine;

/** What one thread of a search needs for itself. The tables and memos are shared. */
final class Worker {
    final Expressions expressions;
    final ReadTracker tracker;
    final SelfCheck selfCheck;

    private final int index;
    private final int workers;
    private int[] buffer = new int[64];
    private Blindfold blindfold;

    /**
     * One of some workers.
     *
     * @param index from 0 to below their number
     */
    Worker(Expressions expressions, SelfCheck selfCheck, int index, int workers) {
        this.expressions = expressions;
        this.selfCheck = selfCheck;
        this.index = index;
        this.workers = workers;
        tracker = new ReadTracker(this, expressions.layout());
    }

    /** A different number for each number and worker. */
    int own(int number) {
        return number * workers + index;
    }

    /** An array with at least this length, which is valid until the next call. */
    int[] buffer(int length) {
        if (buffer.length < length) {
            buffer = new int[2 * length];
        }
        return buffer;
    }

    Blindfold blindfold() {
        if (blindfold == null) {
            blindfold = new Blindfold(expressions.layout());
        }
        return blindfold;
    }
}
