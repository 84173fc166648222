package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.liveness.Atoms.Condition;
import dev.quorate.checker.compiler.liveness.Tableau.Move;
import java.util.List;

/**
 * The product of a state graph and a {@link Tableau}. A node is a state and a node of the tableau. An edge is a step,
 * also a stuttering one, and a move whose label it satisfies. The edges of a node are numbered from 0, whether their
 * labels hold or not.
 */
final class Product {
    final StateGraph graph;
    final Tableau tableau;
    private final int width;
    private final Move[][] moves;
    private final Condition[][] labels;

    /** A test of an edge. */
    interface Edges {
        boolean has(int node, int edge);
    }

    Product(StateGraph graph, Tableau tableau, Atoms atoms) {
        this.graph = graph;
        this.tableau = tableau;
        width = tableau.size();
        if ((long) width * graph.size() > Integer.MAX_VALUE - Long.SIZE) {
            throw new OutOfMemoryError("too many states for a check of liveness");
        }
        moves = new Move[width][];
        labels = new Condition[width][];
        for (int i = 0; i < width; i++) {
            List<Move> own = tableau.moves.get(i);
            moves[i] = own.toArray(Move[]::new);
            labels[i] = own.stream().map(move -> atoms.of(move.label())).toArray(Condition[]::new);
        }
    }

    int size() {
        return width * graph.size();
    }

    int node(int state, int obligations) {
        return state * width + obligations;
    }

    int state(int node) {
        return width == 1 ? node : node / width;
    }

    private int obligations(int node) {
        return width == 1 ? 0 : node % width;
    }

    int edges(int node) {
        int state = state(node);
        return (1 + graph.firstStep(state + 1) - graph.firstStep(state)) * moves[obligations(node)].length;
    }

    /** The first edges stutter. */
    int step(int node, int edge) {
        int ways = moves[obligations(node)].length;
        return edge < ways ? StateGraph.STUTTER : graph.firstStep(state(node)) + (ways == 1 ? edge : edge / ways) - 1;
    }

    Move move(int node, int edge) {
        Move[] own = moves[obligations(node)];
        return own[own.length == 1 ? 0 : edge % own.length];
    }

    int target(int node, int edge) {
        int step = step(node, edge);
        return node(
                step == StateGraph.STUTTER ? state(node) : graph.target(step),
                move(node, edge).target());
    }

    boolean exists(int node, int edge) {
        Condition[] own = labels[obligations(node)];
        return own[own.length == 1 ? 0 : edge % own.length].holds(state(node), step(node, edge));
    }

    Edges where(Condition condition) {
        return (node, edge) -> condition.holds(state(node), step(node, edge));
    }
}
