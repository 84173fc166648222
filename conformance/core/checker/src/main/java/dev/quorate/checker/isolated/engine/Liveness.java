package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.tlc.TimeLimit;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import tlc2.tool.Action;
import tlc2.tool.TLCState;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.FairCycle;
import tlc2.tool.liveness.FairFormula;
import tlc2.tool.liveness.LiveExprNode;
import tlc2.tool.liveness.OrderOfSolution;
import tlc2.tool.liveness.PossibleErrorModel;
import tlc2.tool.liveness.TBGraph;
import tlc2.tool.liveness.TBGraphNode;

/**
 * Searches for a fair behaviour that violates a temporal property.
 *
 * <p>TLC translates fairness and the property into conditions on a cycle in the state graph, and into a tableau if that
 * is not enough (Z. Manna, A. Pnueli, "Temporal Verification of Reactive Systems: Safety", 1995, section 5.5). This
 * class then searches for such a cycle in the strongly connected components of the product of graph and tableau.
 */
final class Liveness {

    private final Worker worker;
    private final Relation next;
    private final LiveGraph graph;
    private final SelfCheck selfCheck;
    private final OrderOfSolution[] solutions;

    /** The nodes of the product of state graph and tableau. */
    private final Long2IntOpenHashMap numbers = new Long2IntOpenHashMap();

    private final IntArrayList states = new IntArrayList();
    private final IntArrayList places = new IntArrayList();
    private final List<IntArrayList> successors = new ArrayList<>();

    /** For each node, the one from which it was reached first. */
    private final IntArrayList reachedFrom = new IntArrayList();

    private Predicate[] statePredicates;
    private Predicate[] stepPredicates;

    /**
     * A counterexample: a path that ends in a loop.
     *
     * @param states the numbers of its states
     * @param loop the index of the state that follows the last one
     */
    record Lasso(List<Integer> states, int loop) {}

    /** A predicate on states or steps, which are given by number. */
    private interface Predicate {
        boolean holds(int from, int to);
    }

    /** A predicate that TLC evaluates as a whole. */
    private final class Whole extends Memo<Boolean> implements Predicate {
        private final LiveExprNode formula;
        private final boolean ofSteps;

        Whole(LiveExprNode formula, boolean ofSteps) {
            super(formula, ofSteps, false);
            this.formula = formula;
            this.ofSteps = ofSteps;
        }

        @Override
        Boolean evaluate(Worker own) {
            return formula.eval(own.expressions.tool(), own.tracker.before(), ofSteps ? own.tracker.after() : null);
        }

        @Override
        public boolean holds(int from, int to) {
            return on(worker, graph.state(from), graph.state(to));
        }
    }

    /**
     * Whether an action is enabled and changes something. The steps of a state are known, or most of the parts that
     * they consist of.
     */
    private final class Enabled implements Predicate {
        private final Relation steps;
        private final List<Cell> cells;
        private final Predicate byTlc;
        private final BitSet known = new BitSet();
        private final BitSet enabled = new BitSet();
        private boolean asksTlc;

        Enabled(Relation steps, List<Cell> cells, Predicate byTlc) {
            this.steps = steps;
            this.cells = cells;
            this.byTlc = byTlc;
        }

        @Override
        public boolean holds(int state, int same) {
            if (!known.get(state)) {
                known.set(state);
                enabled.set(state, asksTlc ? byTlc.holds(state, state) : isEnabled(state));
            }
            return enabled.get(state);
        }

        private boolean isEnabled(int number) {
            int[] state = graph.state(number);
            List<Move> moves = new ArrayList<>();
            boolean found = false;
            try {
                steps.steps(worker, state, moves);
                asksTlc = !steps.equals(next) && moves.size() >= Relation.MANY_STEPS;
                for (Move move : moves) {
                    found |= move.changes(worker, state, cells);
                }
            } catch (EngineRefusal e) {
                // For example, the action leaves a variable without a value in this state.
                asksTlc = true;
                return byTlc.holds(number, number);
            }
            return found;
        }
    }

    /**
     * Prepares the check of a graph, which may still grow until {@link #check} is called.
     *
     * @param next the next-state relation that the graph was created with
     */
    Liveness(Worker worker, Relation next, LiveGraph graph) {
        this.worker = worker;
        selfCheck = worker.selfCheck;
        this.next = next;
        this.graph = graph;
        // Before the search, because TLC may refuse the formula.
        solutions = tlc2.tool.liveness.Liveness.processLiveness(worker.expressions.tool());
    }

    /**
     * Returns the first counterexample that is found.
     *
     * @param expanded the number of states whose steps are known. As in TLC, the later ones do not even stutter
     */
    Optional<Lasso> check(int expanded) {
        return check(solutions, expanded);
    }

    /** Whether the whole graph has a fair behaviour. */
    boolean hasFairBehaviour() {
        Tool tool = worker.expressions.tool();
        return tool.getTemporals().length == 0
                || check(fairness(tool), graph.size()).isPresent();
    }

    /** The conditions for a fair behaviour. TLC derives them if the model seems to have no temporal properties. */
    private static OrderOfSolution[] fairness(Tool tool) {
        Action[] properties = tool.getImpliedTemporals();
        try {
            Field field = SpecProcessor.class.getDeclaredField("impliedTemporals");
            field.setAccessible(true);
            field.set(tool.getSpecProcessor(), new Action[0]);
            try {
                return tlc2.tool.liveness.Liveness.processLiveness(tool);
            } finally {
                field.set(tool.getSpecProcessor(), properties);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot hide its properties", e);
        }
    }

    private Optional<Lasso> check(OrderOfSolution[] conditions, int expanded) {
        for (OrderOfSolution solution : conditions) {
            statePredicates = checked(solution.getCheckState(), false);
            stepPredicates = checked(solution.getCheckAction(), true);
            evaluateEverywhere();
            multiply(solution.getTableau(), expanded);
            for (PossibleErrorModel model : solution.getPems()) {
                Optional<Lasso> found = check(new FairCycle(solution, model));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Evaluates each predicate in each state, so that its errors show as they do in TLC. On steps that change the state,
     * that would take five times as long; there it is only evaluated if the verdict depends on it.
     */
    private void evaluateEverywhere() {
        for (int state = 0; state < graph.size(); state++) {
            TimeLimit.check();
            for (Predicate[] predicates : List.of(statePredicates, stepPredicates)) {
                for (Predicate predicate : predicates) {
                    predicate.holds(state, state);
                }
            }
        }
    }

    /** Predicates of which TLC evaluates a sample again. */
    private Predicate[] checked(LiveExprNode[] formulas, boolean ofSteps) {
        return Arrays.stream(formulas)
                .map(formula -> checked(formula, predicate(formula, ofSteps)))
                .toArray(Predicate[]::new);
    }

    private Predicate checked(LiveExprNode formula, Predicate predicate) {
        return (from, to) -> {
            boolean holds = predicate.holds(from, to);
            if (selfCheck.isDue()) {
                selfCheck.compare(
                        formula,
                        holds,
                        graph.state(from),
                        graph.state(to),
                        (before, after) -> byTlc(formula, before, after).orElse(holds));
            }
            return holds;
        };
    }

    /**
     * TLC's value of a formula. Within {@code ENABLED}, TLC may evaluate Q in a guard {@code P \/ Q} although P is true. It
     * does not when it computes steps, nor does the engine. So an error there is no difference, and the result is empty.
     */
    private Optional<Boolean> byTlc(LiveExprNode formula, TLCState before, TLCState after) {
        try {
            return Optional.of(formula.eval(worker.expressions.tool(), before, after));
        } catch (RuntimeException e) {
            if (hasEnabled(formula)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean hasEnabled(LiveExprNode formula) {
        FairFormula parts = FairFormula.of(formula);
        return parts instanceof FairFormula.Enabled
                || (parts instanceof FairFormula.Not not && hasEnabled(not.formula()))
                || (parts instanceof FairFormula.Or or && or.formulas().stream().anyMatch(Liveness::hasEnabled));
    }

    private Predicate predicate(LiveExprNode formula, boolean ofSteps) {
        FairFormula parts = FairFormula.of(formula);
        if (parts instanceof FairFormula.Not not) {
            Predicate negated = predicate(not.formula(), ofSteps);
            return (from, to) -> !negated.holds(from, to);
        } else if (parts instanceof FairFormula.Or or) {
            Predicate[] any =
                    or.formulas().stream().map(each -> predicate(each, ofSteps)).toArray(Predicate[]::new);
            return (from, to) -> Arrays.stream(any).anyMatch(each -> each.holds(from, to));
        }
        Predicate whole = new Whole(formula, ofSteps);
        if (parts instanceof FairFormula.Enabled enabled) {
            Expressions expressions = worker.expressions;
            List<Cell> cells = expressions.cellsOf(enabled.subscript(), enabled.context());
            // In an instance, ENABLED asks for values of the instance's variables, which are not those of the spec.
            if (!cells.isEmpty()
                    && !expressions.isSubstituted(List.of(enabled.action(), enabled.subscript()), enabled.context())) {
                Action action = new Action(enabled.action(), enabled.context());
                return new Enabled(
                        expressions.isNext(action) ? next : new Relation(worker, List.of(action), null, true),
                        cells,
                        whole);
            }
        }
        return whole;
    }

    private void multiply(TBGraph tableau, int expanded) {
        numbers.clear();
        states.clear();
        places.clear();
        successors.clear();
        reachedFrom.clear();
        BitSet[] consistent = tableau == null ? null : consistent(tableau);
        for (int state = 0; state < graph.initialCount(); state++) {
            for (int place = 0; place < (tableau == null ? 1 : tableau.getInitCnt()); place++) {
                if (tableau == null || consistent[place].get(state)) {
                    node(state, place, -1);
                }
            }
        }
        for (int node = 0; node < states.size(); node++) {
            TimeLimit.check();
            IntArrayList next = new IntArrayList();
            int place = places.getInt(node);
            int from = states.getInt(node);
            for (int state : from < expanded ? graph.successors(from) : IntArrayList.of()) {
                if (tableau == null) {
                    next.add(node(state, 0, node));
                    continue;
                }
                TBGraphNode there = tableau.getNode(place);
                for (int i = 0; i < there.nextSize(); i++) {
                    int follower = there.nextAt(i).getIndex();
                    if (consistent[follower].get(state)) {
                        next.add(node(state, follower, node));
                    }
                }
            }
            successors.add(next);
        }
    }

    private int node(int state, int place, int from) {
        long key = (long) place << Integer.SIZE | state;
        int known = numbers.getOrDefault(key, -1);
        if (known >= 0) {
            return known;
        }
        numbers.put(key, states.size());
        states.add(state);
        places.add(place);
        reachedFrom.add(from);
        return states.size() - 1;
    }

    /** For each node of the tableau, the states that satisfy its predicates. */
    private BitSet[] consistent(TBGraph tableau) {
        BitSet[] consistent = new BitSet[tableau.size()];
        for (int place = 0; place < consistent.length; place++) {
            TBGraphNode node = tableau.getNode(place);
            Memo<Boolean> isConsistent = new Memo<>(node, false, false) {
                @Override
                Boolean evaluate(Worker own) {
                    return node.isConsistent(own.tracker.before(), own.expressions.tool());
                }
            };
            consistent[place] = new BitSet();
            for (int state = 0; state < graph.size(); state++) {
                consistent[place].set(state, isConsistent.on(worker, graph.state(state)));
            }
        }
        return consistent;
    }

    private Optional<Lasso> check(FairCycle wanted) {
        IntArrayList[] allowed = new IntArrayList[states.size()];
        int[] always = wanted.always();
        for (int node = 0; node < allowed.length; node++) {
            TimeLimit.check();
            int from = node;
            allowed[node] = new IntArrayList();
            for (int to : successors.get(node)) {
                if (Arrays.stream(always).allMatch(action -> isStep(action, from, to))) {
                    allowed[node].add(to);
                }
            }
        }
        for (IntOpenHashSet component : Components.of(allowed)) {
            TimeLimit.check();
            Optional<Lasso> lasso = lasso(component, allowed, wanted);
            if (lasso.isPresent()) {
                return lasso;
            }
        }
        return Optional.empty();
    }

    private static boolean holds(Predicate predicate, int state) {
        return predicate.holds(state, state);
    }

    private boolean isStep(int action, int from, int to) {
        return stepPredicates[action].holds(states.getInt(from), states.getInt(to));
    }

    /** A cycle in a component that satisfies every condition of a counterexample; empty if there is none. */
    private Optional<Lasso> lasso(IntOpenHashSet component, IntArrayList[] allowed, FairCycle wanted) {
        int start = component.intStream().min().orElseThrow();
        List<Integer> cycle = new ArrayList<>(List.of(start));
        for (int predicate : wanted.states()) {
            if (!extend(cycle, component, allowed, node -> holds(statePredicates[predicate], states.getInt(node)))) {
                return Optional.empty();
            }
        }
        for (int i = 0; i < wanted.promises(); i++) {
            int promise = i;
            if (!extend(cycle, component, allowed, node -> wanted.isKept(promise, places.getInt(node)))) {
                return Optional.empty();
            }
        }
        for (int action : wanted.steps()) {
            int[] step = new int[1];
            if (!extend(cycle, component, allowed, node -> {
                for (int to : allowed[node]) {
                    if (component.contains(to) && isStep(action, node, to)) {
                        step[0] = to;
                        return true;
                    }
                }
                return false;
            })) {
                return Optional.empty();
            }
            cycle.add(step[0]);
        }
        if (cycle.getLast() != start || cycle.size() == 1) {
            int last = cycle.getLast();
            if (!allowed[last].contains(start)) {
                extend(cycle, component, allowed, node -> allowed[node].contains(start));
            }
        } else {
            cycle.removeLast();
        }
        Deque<Integer> way = new ArrayDeque<>();
        for (int node = reachedFrom.getInt(start); node >= 0; node = reachedFrom.getInt(node)) {
            way.addFirst(states.getInt(node));
        }
        List<Integer> all = new ArrayList<>(way);
        int loop = all.size();
        cycle.forEach(node -> all.add(states.getInt(node)));
        return Optional.of(new Lasso(withoutStuttering(all, loop), Math.min(loop, all.size() - 1)));
    }

    /**
     * Removes repeated states from a path. A repeated state is a stuttering step, which only matters if the whole loop
     * is one.
     */
    private static List<Integer> withoutStuttering(List<Integer> path, int loop) {
        for (int i = path.size() - 1; i > loop; i--) {
            if (path.get(i).equals(path.get(i - 1))) {
                path.remove(/* index */ i);
            }
        }
        return path;
    }

    /** Extends a path to the nearest node that satisfies the condition. */
    private static boolean extend(
            List<Integer> path, IntOpenHashSet component, IntArrayList[] allowed, IntPredicate isWanted) {
        int start = path.getLast();
        Long2IntOpenHashMap from = new Long2IntOpenHashMap();
        from.put(start, -1);
        Deque<Integer> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            int node = queue.poll();
            if (isWanted.test(node)) {
                Deque<Integer> way = new ArrayDeque<>();
                for (int at = node; at != start; at = from.get(at)) {
                    way.addFirst(at);
                }
                path.addAll(way);
                return true;
            }
            for (int to : allowed[node]) {
                if (component.contains(to) && !from.containsKey(to)) {
                    from.put(to, node);
                    queue.add(to);
                }
            }
        }
        return false;
    }
}
