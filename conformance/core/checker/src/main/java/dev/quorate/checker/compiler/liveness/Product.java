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

    private int lastNode = -1;
    private int lastState;
    private int firstStep;
    private Move[] lastMoves = {};
    private Condition[] lastLabels = {};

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

    /** Most questions are about the same node as the one before. */
    private void turnTo(int node) {
        if (node != lastNode) {
            lastNode = node;
            lastState = state(node);
            lastMoves = moves[node - lastState * width];
            lastLabels = labels[node - lastState * width];
            firstStep = graph.firstStep(lastState);
        }
    }

    int edges(int node) {
        turnTo(node);
        return (1 + graph.firstStep(lastState + 1) - firstStep) * lastMoves.length;
    }

    /** The first edges stutter. */
    private int step(int edge) {
        int ways = lastMoves.length;
        return edge < ways ? StateGraph.STUTTER : firstStep + (ways == 1 ? edge : edge / ways) - 1;
    }

    private int way(int edge) {
        return lastMoves.length == 1 ? 0 : edge % lastMoves.length;
    }

    Move move(int node, int edge) {
        turnTo(node);
        return lastMoves[way(edge)];
    }

    int target(int node, int edge) {
        turnTo(node);
        int step = step(edge);
        return node(step == StateGraph.STUTTER ? lastState : graph.target(step), lastMoves[way(edge)].target());
    }

    boolean exists(int node, int edge) {
        turnTo(node);
        return lastLabels[way(edge)].holds(lastState, step(edge));
    }

    Edges where(Condition condition) {
        return (node, edge) -> {
            turnTo(node);
            return condition.holds(lastState, step(edge));
        };
    }
}
