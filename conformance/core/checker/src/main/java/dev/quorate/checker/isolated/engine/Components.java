package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.tlc.TimeLimit;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the strongly connected components that contain a cycle, with Tarjan's algorithm (R. Tarjan, "Depth-First Search
 * and Linear Graph Algorithms", 1972). It is iterative, because recursion could go as deep as the graph.
 */
final class Components {
    private final IntArrayList[] successors;
    private final int[] order;
    private final int[] low;
    private final boolean[] isOpen;
    private final IntArrayList open = new IntArrayList();
    private final List<IntOpenHashSet> found = new ArrayList<>();
    private int count;

    private Components(IntArrayList[] successors) {
        this.successors = successors;
        order = new int[successors.length];
        low = new int[successors.length];
        isOpen = new boolean[successors.length];
    }

    static List<IntOpenHashSet> of(IntArrayList[] successors) {
        Components components = new Components(successors);
        for (int node = 0; node < successors.length; node++) {
            if (components.order[node] == 0) {
                components.search(node);
            }
        }
        return components.found;
    }

    private void search(int root) {
        IntArrayList path = new IntArrayList();
        IntArrayList next = new IntArrayList();
        enter(root, path, next);
        while (!path.isEmpty()) {
            TimeLimit.check();
            int node = path.topInt();
            int i = next.popInt();
            if (i < successors[node].size()) {
                next.push(i + 1);
                int to = successors[node].getInt(i);
                if (order[to] == 0) {
                    enter(to, path, next);
                } else if (isOpen[to]) {
                    low[node] = Math.min(low[node], order[to]);
                }
                continue;
            }
            path.popInt();
            if (!path.isEmpty()) {
                low[path.topInt()] = Math.min(low[path.topInt()], low[node]);
            }
            if (low[node] == order[node]) {
                close(node);
            }
        }
    }

    private void enter(int node, IntArrayList path, IntArrayList next) {
        order[node] = ++count;
        low[node] = count;
        isOpen[node] = true;
        open.push(node);
        path.push(node);
        next.push(0);
    }

    private void close(int root) {
        IntOpenHashSet component = new IntOpenHashSet();
        int node;
        do {
            node = open.popInt();
            isOpen[node] = false;
            component.add(node);
        } while (node != root);
        if (component.size() > 1 || successors[root].contains(root)) {
            found.add(component);
        }
    }
}
