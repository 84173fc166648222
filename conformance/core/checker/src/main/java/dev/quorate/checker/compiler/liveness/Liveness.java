package dev.quorate.checker.compiler.liveness;

import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.liveness.FairComponents.Component;
import dev.quorate.checker.compiler.liveness.Product.Edges;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import it.unimi.dsi.fastutil.ints.IntList;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Looks for a behaviour that satisfies a spec's fairness and a formula. In a finite graph, it is a path into a cycle.
 *
 * <p>Most states are on no fair cycle at all, and that is found out once. For each formula, the cycles are then looked
 * for first, and only then a way to one. So formulas are evaluated on few steps. TLC evaluates them on all, and would
 * report an error there.
 */
public final class Liveness {
    private final StateGraph graph;
    private final Atoms atoms;
    private final Formula spec;
    private final BitSet onFairCycle = new BitSet();
    private boolean isPrepared;

    /**
     * A behaviour that ends in a cycle.
     *
     * @param loop the index of the state that follows the last one
     */
    public record Lasso(IntList states, int loop) {}

    /**
     * Prepares searches of a graph that no longer changes.
     *
     * @param machine has the atoms of all formulas as its roots
     */
    public Liveness(StateGraph graph, List<Formula> fairness, Machine machine, List<Term> roots) {
        this.graph = graph;
        atoms = new Atoms(machine, roots, graph);
        spec = Formula.and(fairness);
    }

    /** The state in which an evaluation has failed. */
    public int lastState() {
        return atoms.lastState();
    }

    /** Without one, every property of liveness would hold. */
    public boolean hasFairBehaviour() {
        prepare();
        return spec.conjuncts().stream().allMatch(part -> Fairness.of(part).isPresent())
                ? !onFairCycle.isEmpty()
                : satisfying(Formula.And.TRUE).isPresent();
    }

    /** A fair behaviour that violates a property. */
    public Optional<Lasso> violating(Formula property) {
        prepare();
        for (Formula way : property.negated().disjuncts()) {
            Optional<Lasso> lasso = satisfying(way);
            if (lasso.isPresent()) {
                return lasso;
            }
        }
        return Optional.empty();
    }

    private void prepare() {
        if (!isPrepared) {
            Product product = new Product(graph, new Tableau(Formula.And.TRUE), atoms);
            new FairComponents(product, fairnessIn(spec), atoms)
                    .find(
                            IntArrayList.wrap(IntStream.range(0, graph.size()).toArray()),
                            component -> mark(component, onFairCycle));
            isPrepared = true;
        }
    }

    private static boolean mark(Component component, BitSet marks) {
        for (int i = 0; i < component.nodes().size(); i++) {
            marks.set(component.nodes().getInt(i));
        }
        return false;
    }

    private static List<Fairness> fairnessIn(Formula formula) {
        return formula.conjuncts().stream()
                .flatMap(part -> Fairness.of(part).stream())
                .toList();
    }

    private Optional<Lasso> satisfying(Formula formula) {
        Formula whole = Formula.and(List.of(formula, spec));
        Tableau tableau = new Tableau(Formula.and(whole.conjuncts().stream()
                .filter(part -> Fairness.of(part).isEmpty())
                .toList()));
        Product product = new Product(graph, tableau, atoms);
        IntArrayList nodes = new IntArrayList();
        tableau.recurrent().stream()
                .forEach(node -> onFairCycle.stream().forEach(state -> nodes.add(product.node(state, node))));
        FairComponents components = new FairComponents(product, fairnessIn(whole), atoms);
        BitSet accepted = new BitSet();
        components.find(nodes, component -> mark(component, accepted));
        if (accepted.isEmpty()) {
            return Optional.empty();
        }
        IntList starts = IntArrayList.wrap(IntStream.range(0, graph.initialStates())
                .map(state -> product.node(state, 0))
                .toArray());
        IntList path = shortestPath(product, starts, product::exists, accepted::get);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        int entry = path.size() - 1;
        components.find(nodes, component -> {
            boolean isReached = component.nodes().contains(path.getInt(entry));
            if (isReached) {
                addCycle(product, path, components.inside(component), components.needs(component));
            }
            return isReached;
        });
        return Optional.of(withoutStuttering(product, path, entry));
    }

    /** Goes on from the last node of a path, through an edge of each kind, and back to that node. */
    private static void addCycle(Product product, IntList path, Edges inside, List<Edges> needs) {
        int home = path.getInt(path.size() - 1);
        List<Edges> open = new ArrayList<>(needs);
        while (!open.isEmpty()) {
            Edges need = open.getFirst();
            Edges wanted = (node, edge) -> inside.has(node, edge) && need.has(node, edge);
            walk(product, path, inside, node -> firstEdge(product, node, wanted) >= 0);
            int node = path.getInt(path.size() - 1);
            int edge = firstEdge(product, node, wanted);
            open.removeIf(each -> each.has(node, edge));
            path.add(product.target(node, edge));
        }
        walk(product, path, inside, node -> node == home);
    }

    private static int firstEdge(Product product, int node, Edges wanted) {
        return IntStream.range(0, product.edges(node))
                .filter(edge -> wanted.has(node, edge))
                .findFirst()
                .orElse(-1);
    }

    private static void walk(Product product, IntList path, Edges allowed, IntPredicate isGoal) {
        path.addAll(shortestPath(product, IntList.of(path.removeInt(path.size() - 1)), allowed, isGoal));
    }

    /** Returns an empty path if no goal can be reached. */
    private static IntList shortestPath(Product product, IntList starts, Edges allowed, IntPredicate isGoal) {
        IntArrayList queue = new IntArrayList(starts);
        IntArrayList parents = new IntArrayList(Collections.nCopies(starts.size(), -1));
        BitSet seen = new BitSet();
        starts.forEach(seen::set);
        IntArrayList path = new IntArrayList();
        for (int head = 0; head < queue.size() && path.isEmpty(); head++) {
            int node = queue.getInt(head);
            for (int at = isGoal.test(node) ? head : -1; at >= 0; at = parents.getInt(at)) {
                path.add(queue.getInt(at));
            }
            for (int edge = 0, edges = product.edges(node); edge < edges && path.isEmpty(); edge++) {
                int target = product.target(node, edge);
                if (!seen.get(target) && allowed.has(node, edge)) {
                    seen.set(target);
                    queue.add(target);
                    parents.add(head);
                }
            }
        }
        return IntArrayList.wrap(IntArrays.reverse(path.toIntArray()));
    }

    /** @param path ends with the node that it has at {@code entry} */
    private static Lasso withoutStuttering(Product product, IntList path, int entry) {
        IntList states = new IntArrayList();
        int loop = 0;
        for (int i = 0; i < path.size(); i++) {
            int state = product.state(path.getInt(i));
            if (states.isEmpty() || state != states.getInt(states.size() - 1)) {
                states.add(state);
            }
            loop = i == entry ? states.size() - 1 : loop;
        }
        return new Lasso(loop == states.size() - 1 ? states : states.subList(0, states.size() - 1), loop);
    }
}
