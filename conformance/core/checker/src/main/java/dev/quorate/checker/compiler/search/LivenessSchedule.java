package dev.quorate.checker.compiler.search;

/**
 * Decides when a search looks for cycles, because it may never end. The measure of its work is states times depth: in a model
 * without bounds, deeper states are larger and take longer. The clock would make the result vary.
 */
final class LivenessSchedule {
    /** The work grows by this factor from one check to the next. */
    private static final int GROWTH = 8;

    /** The first levels of a small model may grow even faster, and say nothing about the next. */
    private static final int STEEPEST = 64;

    private long due;
    private long statesBefore = Long.MAX_VALUE;

    /** @param first the work before the first check */
    LivenessSchedule(long first) {
        due = first;
    }

    /** Whether to check within a level, which has gone far beyond the threshold. */
    boolean isOverdue(long states, int level) {
        if (states * level / 2 < due) {
            return false;
        }
        due = GROWTH * states * level;
        return true;
    }

    /** Whether to check before a level is searched. Levels count from 1. If it is likely to pass the threshold, the check comes first. */
    boolean isDue(long states, int level) {
        long work = states * level;
        long expected = work * Math.max(1, Math.min(STEEPEST, states / statesBefore));
        statesBefore = Math.max(1, states);
        if (expected < due) {
            return false;
        }
        due = Math.max(due, GROWTH * work);
        return true;
    }
}
