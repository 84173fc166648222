package dev.quorate.checker.isolated;

/**
 * Receives every edge of the state graph while TLC generates it, inside TLC's process.
 *
 * <p>Several TLC workers call it in parallel. Edges to states outside the model's constraints are not reported.
 *
 * @param <R> the type of its report
 */
public interface GraphVisitor<R> {
    /** Called for each initial state. */
    void initial(GraphState state);

    /**
     * Called for each edge.
     *
     * @param isNew whether this is the first edge to the state {@code to}
     */
    default void edge(GraphState from, GraphState to, boolean isNew) {}

    /** Whether the visitor has all that it needs. TLC then ends without a verdict. */
    default boolean isDone() {
        return false;
    }

    /** Called when the visitor is done, or when TLC has searched the whole graph without an error. */
    R report();

    /** Describes a visitor. It is a record, because it travels to TLC's process as JSON, and so does the report. */
    interface Job<R> {
        GraphVisitor<R> start(SpecEvaluator spec);
    }
}
