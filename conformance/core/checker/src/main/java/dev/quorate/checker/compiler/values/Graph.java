package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A graph of the CommunityModules. Their definitions range over all sequences, which cannot be listed. */
public final class Graph {
    private final Values values;
    private final int[] nodes;
    private final int edges;
    private final boolean isDirected;

    /** @param isDirected whether an edge is a tuple, and not a set */
    public Graph(Values values, int record, boolean isDirected) {
        this.values = values;
        this.isDirected = isDirected;
        nodes = Listing.elements(values, Functions.apply(values, record, values.string("node")));
        edges = Functions.apply(values, record, values.string("edge"));
    }

    private boolean hasEdge(int from, int to) {
        int[] ends = {from, to};
        return Sets.contains(values, isDirected ? Sequences.of(values, ends) : Sets.of(values, ends), edges);
    }

    private int reachable(int from, boolean isForwards) {
        IntList found = IntArrayList.of(from);
        for (int i = 0; i < found.size(); i++) {
            int node = found.getInt(i);
            for (int other : nodes) {
                if (!found.contains(other) && (isForwards ? hasEdge(node, other) : hasEdge(other, node))) {
                    found.add(other);
                }
            }
        }
        return Sets.of(values, found.toIntArray());
    }

    public boolean hasPath(int from, int to) {
        int index = Sets.indexOf(values, Sets.of(values, nodes), from);
        return index >= 0 && Sets.contains(values, to, reachable(nodes[index], true));
    }

    public boolean isStronglyConnected() {
        return nodes.length == 0
                || (values.size(reachable(nodes[0], true)) == nodes.length
                        && values.size(reachable(nodes[0], false)) == nodes.length);
    }

    /** The sets of nodes that reach each other, if it is undirected. */
    public int components() {
        return Sets.of(
                values, Arrays.stream(nodes).map(node -> reachable(node, true)).toArray());
    }

    /** The paths that visit no node twice. */
    public int simplePaths() {
        List<IntList> paths = new ArrayList<>();
        Arrays.stream(nodes).forEach(node -> paths.add(IntList.of(node)));
        for (int i = 0; i < paths.size(); i++) {
            IntList path = paths.get(i);
            Listing.requireRoom(values, edges, paths.size());
            for (int next : nodes) {
                if (!path.contains(next) && hasEdge(path.getInt(path.size() - 1), next)) {
                    paths.add(new IntArrayList(path));
                    paths.getLast().add(next);
                }
            }
        }
        return Sets.of(
                values,
                paths.stream()
                        .mapToInt(path -> Sequences.of(values, path.toIntArray()))
                        .toArray());
    }
}
