package tlc2.additions;

import static tlc2.additions.CollectionOperators.call;
import static tlc2.additions.CollectionOperators.elements;
import static tlc2.additions.CollectionOperators.inserted;
import static tlc2.additions.CollectionOperators.items;
import static tlc2.additions.CollectionOperators.set;
import static tlc2.additions.CollectionOperators.tuple;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import tlc2.module.Integers;
import tlc2.tool.EvalControl;
import tlc2.value.impl.Applicable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/**
 * The CommunityModules' operators on graphs whose definitions range over all sequences, which TLC cannot list. A second fingerprint is that of the releases before 18 July 2026.
 *
 * <p>All are pure functions.
 */
public final class GraphOperators {
    private GraphOperators() {}

    /** The paths of a directed graph that visit no node twice. */
    @Replaces(
            operator = "Graphs!SimplePath",
            definition = {"ddd1adce", "1dd2f770"})
    public static Value directedPaths(Applicable graph) {
        return Graph.of(graph, CollectionOperators::tuple).simplePaths();
    }

    /** The same for an undirected graph. */
    @Replaces(operator = "UndirectedGraphs!SimplePath", definition = "966a722e")
    public static Value undirectedPaths(Applicable graph) {
        return Graph.of(graph, CollectionOperators::set).simplePaths();
    }

    /** Whether a directed graph has a path from one node to another. */
    @Replaces(
            operator = "Graphs!AreConnectedIn",
            definition = {"b6e81b8a", "993454d1"})
    public static Value hasDirectedPath(Value from, Value to, Applicable graph) {
        return Graph.of(graph, CollectionOperators::tuple).hasPath(from, to);
    }

    /** The same for an undirected graph. */
    @Replaces(operator = "UndirectedGraphs!AreConnectedIn", definition = "9454846a")
    public static Value hasUndirectedPath(Value from, Value to, Applicable graph) {
        return Graph.of(graph, CollectionOperators::set).hasPath(from, to);
    }

    /** As a guard of an action, the definition would take a stack frame for each pair of nodes. */
    @Replaces(
            operator = "Graphs!IsStronglyConnected",
            definition = {"c53be2a5", "db5810fe"})
    public static Value isStronglyConnected(Applicable record) {
        Graph forward = Graph.of(record, CollectionOperators::tuple);
        Graph backward = Graph.of(record, ends -> tuple(List.of(ends.get(1), ends.get(0))));
        return forward.isRooted() && backward.isRooted() ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    /** The connected components of an undirected graph, as sets of nodes. */
    @Replaces(operator = "UndirectedGraphs!ConnectedComponents", definition = "bc0e96c5")
    public static Value components(Applicable record) {
        Graph graph = Graph.of(record, CollectionOperators::set);
        return set(graph.nodes.stream().map(node -> set(graph.reachable(node))).toList());
    }

    /**
     * A graph.
     *
     * @param edge makes the edge between two nodes: a tuple if the graph is directed, and otherwise a set
     */
    private record Graph(List<Value> nodes, Value edges, Function<List<Value>, Value> edge) {
        static Graph of(Applicable graph, Function<List<Value>, Value> edge) {
            Value nodes = graph.apply(new StringValue("node"), EvalControl.Clear);
            return new Graph(elements(nodes), graph.apply(new StringValue("edge"), EvalControl.Clear), edge);
        }

        List<Value> successors(Value from, List<Value> except) {
            return nodes.stream()
                    .filter(to -> !except.contains(to) && edges.member(edge.apply(List.of(from, to))))
                    .toList();
        }

        List<Value> reachable(Value from) {
            List<Value> found = new ArrayList<>(List.of(from));
            for (int i = 0; i < found.size(); i++) {
                found.addAll(successors(found.get(i), found));
            }
            return found;
        }

        /** Whether the first node reaches all others. */
        boolean isRooted() {
            return nodes.isEmpty() || reachable(nodes.get(0)).size() == nodes.size();
        }

        Value hasPath(Value from, Value to) {
            return nodes.contains(from) && reachable(from).contains(to) ? BoolValue.ValTrue : BoolValue.ValFalse;
        }

        Value simplePaths() {
            List<List<Value>> paths = new ArrayList<>();
            nodes.forEach(node -> paths.add(List.of(node)));
            for (int i = 0; i < paths.size(); i++) {
                List<Value> path = paths.get(i);
                for (Value next : successors(path.getLast(), path)) {
                    paths.add(inserted(path, path.size(), next));
                }
            }
            return set(paths.stream().map(CollectionOperators::tuple).toList());
        }
    }

    /**
     * Sorts a log by the sums of its vector clocks. An entry that happened before another has the smaller sum. The
     * definition leaves the order of concurrent entries open, and the CommunityModules' code may choose another.
     */
    @Replaces(operator = "VectorClocks!CausalOrder", definition = "1134229e")
    public static Value causalOrder(Value log, OpValue clock, Value node, OpValue domain) {
        return tuple(items(log).stream()
                .sorted(Comparator.comparingInt(entry -> sum(call(clock, entry), domain)))
                .toList());
    }

    private static int sum(Value clock, OpValue domain) {
        IntValue sum = IntValue.ValZero;
        for (Value node : elements(call(domain, clock))) {
            sum = Integers.Plus(sum, (IntValue) ((Applicable) clock).apply(node, EvalControl.Clear));
        }
        return sum.val;
    }
}
