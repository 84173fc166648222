package dev.quorate.judge.exercise;

/**
 * The parts of the exercise, in the order in which the Raft paper explains them. An early stage leaves out the events
 * that need the rules of a later one.
 */
public enum ExerciseStage {
    /** No client sends a command (§5.2). */
    ELECTIONS(50_000),
    /** Only n1 has an election timer, so there is one leader (§5.3). */
    REPLICATION(50_000),
    /** Leaders change, and their logs conflict (§5.4). */
    SAFETY(500_000),
    /** Nodes also restart (Figure 2). */
    RESTARTS(200_000);

    /** The length of its search. */
    final long steps;

    ExerciseStage(long steps) {
        this.steps = steps;
    }
}
