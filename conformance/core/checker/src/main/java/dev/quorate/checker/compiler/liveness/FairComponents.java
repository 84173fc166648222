package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.liveness.Product.Edges;
import dev.quorate.checker.tlc.TimeLimit;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the strongly connected parts of a {@link Product} in which a cycle can be fair and keep its promises, after
 * Emerson and Lei (1987). If a component has a request but not its response, the edges with the request are taken out,
 * and what is left is split again.
 */
final class FairComponents {
    private final Product product;

    /** Those that have failed last come first. Neighbouring components mostly fail for the same reason. */
    private final List<Demand> demands = new ArrayList<>();

    private final List<Edges> neverAllowed = new ArrayList<>();

    /** For each node, the number of the set of nodes that it is in now. */
    private final int[] regions;

    /** Tarjan's numbers of the nodes; 0 before the visit. */
    private final int[] numbers;

    private final Deque<Component> waiting = new ArrayDeque<>();
    private int lastRegion;

    /** @param request null if the response is always needed */
    private record Demand(@Nullable Edges request, Edges response) {}

    /**
     * Some nodes.
     *
     * @param banned the edges that may not be used
     */
    record Component(IntArrayList nodes, List<Edges> banned) {}

    FairComponents(Product product, List<Fairness> fairness, Atoms atoms) {
        this.product = product;
        regions = new int[product.size()];
        numbers = new int[product.size()];
        demands.add(new Demand(null, (_, _) -> true));
        for (Formula promise : product.tableau.promises) {
            demands.add(new Demand(
                    null, (node, edge) -> !product.move(node, edge).putOff().contains(promise)));
        }
        for (Fairness each : fairness) {
            Edges request = product.where(atoms.of(each.request()));
            if (each.response().equals(Formula.Or.FALSE)) {
                neverAllowed.add(request);
            } else {
                demands.add(new Demand(
                        each.request().equals(Formula.And.TRUE) ? null : request,
                        product.where(atoms.of(each.response()))));
            }
        }
    }

    /**
     * Reports the largest fair components among some nodes. Their lists of nodes are used again.
     *
     * @param listener returns whether to stop. {@link #inside} and {@link #needs} then go on working for that component
     */
    void find(IntArrayList nodes, Predicate<Component> listener) {
        waiting.clear();
        waiting.push(new Component(nodes, neverAllowed));
        while (!waiting.isEmpty()) {
            if (split(waiting.pop(), listener)) {
                return;
            }
        }
    }

    /** The edges between the nodes of the component that is being looked at. */
    Edges inside(Component component) {
        return (node, edge) ->
                regions[product.target(node, edge)] == regions[node] && isAllowed(node, edge, component.banned);
    }

    /** What a fair cycle in a fair component must pass. */
    List<Edges> needs(Component component) {
        return demands.stream()
                .map(Demand::response)
                .filter(response -> has(component, response))
                .toList();
    }

    private boolean isAllowed(int node, int edge, List<Edges> banned) {
        for (int i = 0; i < banned.size(); i++) {
            if (banned.get(i).has(node, edge)) {
                return false;
            }
        }
        return product.exists(node, edge);
    }

    /** Tarjan's algorithm. The path has three numbers for each node: the node, its next edge, and its low link. */
    private boolean split(Component whole, Predicate<Component> listener) {
        int region = ++lastRegion;
        for (int i = 0; i < whole.nodes.size(); i++) {
            regions[whole.nodes.getInt(i)] = region;
            numbers[whole.nodes.getInt(i)] = 0;
        }
        IntArrayList stack = new IntArrayList();
        IntArrayList path = new IntArrayList();
        Component found = new Component(new IntArrayList(), whole.banned);
        int count = 0;
        for (int i = 0; i < whole.nodes.size(); i++) {
            int next = numbers[whole.nodes.getInt(i)] == 0 ? whole.nodes.getInt(i) : -1;
            while (next >= 0 || !path.isEmpty()) {
                if (next >= 0) {
                    numbers[next] = ++count;
                    stack.add(next);
                    path.add(next);
                    path.add(0);
                    path.add(count);
                }
                next = advance(path, region, whole.banned);
                if (next < 0 && leave(path, stack, found) && isFair(found) && listener.test(found)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Follows the edges of the last node of the path, up to one that leads to a new node. Returns that, or -1. */
    private int advance(IntArrayList path, int region, List<Edges> banned) {
        int[] entries = path.elements();
        int top = path.size() - 3;
        int node = entries[top];
        for (int edges = product.edges(node); entries[top + 1] < edges; ) {
            int edge = entries[top + 1]++;
            int target = product.target(node, edge);
            boolean matters = regions[target] == region && numbers[target] < entries[top + 2];
            if (matters && isAllowed(node, edge, banned)) {
                if (numbers[target] == 0) {
                    return target;
                }
                entries[top + 2] = numbers[target];
            }
        }
        return -1;
    }

    /** Takes the last node off the path. Returns whether that completes a component, which it then puts in {@code found}. */
    private boolean leave(IntArrayList path, IntArrayList stack, Component found) {
        int top = path.size() - 3;
        int node = path.getInt(top);
        int low = path.getInt(top + 2);
        path.size(top);
        if (low < numbers[node]) {
            path.set(top - 1, Math.min(low, path.getInt(top - 1)));
            return false;
        }
        TimeLimit.check();
        lastRegion++;
        found.nodes.clear();
        for (int member = -1; member != node; ) {
            member = stack.popInt();
            regions[member] = lastRegion;
            found.nodes.add(member);
        }
        return true;
    }

    private boolean isFair(Component component) {
        List<Edges> banned = component.banned;
        for (int i = 0; i < demands.size(); i++) {
            Demand demand = demands.get(i);
            if (has(component, demand.response)) {
                continue;
            }
            if (demand.request == null) {
                Collections.swap(demands, 0, i);
                return false;
            } else if (has(component, demand.request)) {
                banned = new ArrayList<>(banned);
                banned.add(demand.request);
                waiting.push(new Component(component.nodes.clone(), banned));
                Collections.swap(demands, 0, i);
                return false;
            }
        }
        return true;
    }

    private boolean has(Component component, Edges wanted) {
        for (int i = 0; i < component.nodes.size(); i++) {
            int node = component.nodes.getInt(i);
            for (int edge = 0, edges = product.edges(node); edge < edges; edge++) {
                if (regions[product.target(node, edge)] == regions[node]
                        && isAllowed(node, edge, component.banned)
                        && wanted.has(node, edge)) {
                    return true;
                }
            }
        }
        return false;
    }
}
