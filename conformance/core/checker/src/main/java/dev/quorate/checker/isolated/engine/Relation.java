package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.isolated.engine.Layout.Variable;
import dev.quorate.checker.isolated.engine.SetTable.Change;
import dev.quorate.checker.value.Fingerprint;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Coverage;
import tlc2.tool.impl.EngineMode;
import tlc2.tool.impl.Speculation;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.HiddenCollection;
import tlc2.value.impl.Value;

/**
 * The next-state relation, split into branches: one for each disjunct and for each value that a quantifier can take.
 * The branches yield the steps of a state in the same order as TLC. Thread-safe.
 */
final class Relation {
    private static final Set<String> COMPARISONS =
            Set.of("=", "/=", "\\in", "\\notin", "\\lnot", "<", ">", "\\leq", "\\geq");

    /** Nested quantifiers multiply their branches, and each takes memory. After this many, a quantifier stays whole. */
    private static final int MANY_BRANCHES = 250_000;

    /** With this many steps, TLC knows sooner whether an action is enabled: it stops at the first. */
    static final int MANY_STEPS = 256;

    private static final int MANY_EXPRESSIONS = 1_000_000;

    private final AtomicLong created = new AtomicLong();
    private final Expressions expressions;
    private final Tool tool;
    private final Layout layout;
    private final Branch[] branches;
    private final Recorder recorder;
    private final boolean isSpeculative;

    /**
     * Splits the disjunction of some actions.
     *
     * @param recorder records each local step; null if they are not needed
     */
    Relation(Worker worker, List<Action> actions, Recorder recorder) {
        this(worker, actions, recorder, false);
    }

    /** @param isSpeculative whether TLC would only look for the first step. Then a costly branch is refused */
    Relation(Worker worker, List<Action> actions, Recorder recorder, boolean isSpeculative) {
        this.isSpeculative = isSpeculative;
        this.recorder = recorder;
        expressions = worker.expressions;
        tool = expressions.tool();
        layout = expressions.layout();
        List<Branch> found = new ArrayList<>();
        for (Action action : actions) {
            split(worker, new Conjunction(action.pred, action.con, null, Coverage.around(action)), found);
        }
        branches = found.toArray(new Branch[0]);
    }

    /** Finds every step from a state. */
    void steps(Worker worker, int[] state, List<Move> steps) {
        stepsOf(branches, worker, state, steps);
    }

    private static void stepsOf(Branch[] some, Worker worker, int[] state, List<Move> steps) {
        for (Branch branch : some) {
            branch.steps(worker, state, steps);
        }
    }

    /**
     * A formula, and the conjuncts that TLC continues with after it.
     *
     * @param rest null if there are none
     * @param entered the definitions that were split on the way here
     */
    record Conjunction(SemanticNode first, Context context, Conjunction rest, List<SymbolNode> entered) {
        Conjunction with(SemanticNode part, Context inside) {
            return new Conjunction(part, inside, rest, entered);
        }

        Conjunction others() {
            return new Conjunction(rest.first, rest.context, rest.rest, entered);
        }
    }

    /** One branch of the relation. */
    private interface Branch {
        void steps(Worker worker, int[] state, List<Move> steps);
    }

    /** A branch that TLC evaluates as a whole. */
    private final class Leaf extends Memo<Move[]> implements Branch {
        private final Conjunction formula;

        Leaf(Conjunction formula) {
            super(formula.first, false, false);
            created.incrementAndGet();
            this.formula = formula;
        }

        @Override
        public void steps(Worker worker, int[] state, List<Move> steps) {
            for (Move move : on(worker, state)) {
                steps.add(move);
            }
        }

        @Override
        Move[] evaluate(Worker worker) {
            List<Action> conjuncts = new ArrayList<>();
            for (Conjunction left = formula; left != null; left = left.rest) {
                conjuncts.add(new Action(left.first, left.context));
            }
            TLCState from = worker.tracker.before();
            StateVec next = isSpeculative
                    ? Speculation.within(
                                    MANY_EXPRESSIONS, () -> EngineMode.nextStates(tool, conjuncts, from, MANY_STEPS))
                            .filter(all -> all.size() < MANY_STEPS)
                            .orElseThrow(() -> new EngineRefusal("an action has too many steps"))
                    : EngineMode.nextStates(tool, conjuncts, from, Integer.MAX_VALUE);
            Move[] moves = new Move[next.size()];
            for (int i = 0; i < moves.length; i++) {
                moves[i] = move(worker.tracker, from, next.elementAt(i), formula.first);
            }
            if (moves.length > 0) {
                Coverage.fired(formula.entered);
            }
            if (recorder != null && moves.length > 0) {
                recorder.record(formula.first.getLocation() + " " + formula.context, worker.tracker, moves);
            }
            return moves;
        }

        @Override
        boolean remembersAll() {
            return recorder != null;
        }
    }

    /** \E x \in v : A(x), where v is a variable that holds sets, or its domain. Each element has its branches. */
    private final class EachElement implements Branch {
        private final Conjunction formula;
        private final Cell cell;
        private final Slots<Branch[]> known = new Slots<>();

        EachElement(Conjunction formula, Cell cell) {
            this.formula = formula;
            this.cell = cell;
        }

        @Override
        public void steps(Worker worker, int[] state, List<Move> steps) {
            for (int member : cell.sets.members(state[cell.index])) {
                int key = cell.sets.keyOf(member);
                Branch[] found = known.get(key);
                stepsOf(found == null ? create(worker, key) : found, worker, state, steps);
            }
        }

        private synchronized Branch[] create(Worker worker, int key) {
            if (known.get(key) == null) {
                OpApplNode exists = (OpApplNode) formula.first;
                Value element = cell.sets.domains().elements.value(key);
                Context inside = formula.context.cons(exists.getBdedQuantSymbolLists()[0][0], element);
                known.set(key, split(worker, formula.with(exists.getArgs()[0], inside)));
            }
            return known.get(key);
        }
    }

    /** \E x \in S : A(x), where S depends on the state in another way. Each element has its branches, too. */
    private final class Choice extends Memo<Branch[]> implements Branch {
        private final Conjunction formula;
        private final OpApplNode exists;

        /** The branches for each element, by its fingerprint. */
        private final Map<Long, Branch[]> known = new ConcurrentHashMap<>();

        Choice(Conjunction formula) {
            super(formula.first, false, false);
            this.formula = formula;
            exists = (OpApplNode) formula.first;
        }

        @Override
        public void steps(Worker worker, int[] state, List<Move> steps) {
            stepsOf(on(worker, state), worker, state, steps);
        }

        @Override
        Branch[] evaluate(Worker worker) {
            List<Branch> found = new ArrayList<>();
            for (Context each : expressions.contexts(exists, formula.context, worker.tracker.before())) {
                Collections.addAll(
                        found,
                        known.computeIfAbsent(
                                fingerprintOf(each),
                                unknown -> split(
                                        worker,
                                        formula.with(
                                                exists.getArgs()[0],
                                                Expressions.lasting(exists, formula.context, each)))));
            }
            return found.toArray(new Branch[0]);
        }

        private long fingerprintOf(Context element) {
            long fingerprint = 0;
            for (FormalParamNode name : Expressions.namesOf(exists)) {
                fingerprint = Fingerprint.pair(fingerprint, TlcValues.fingerprint(element.lookup(name)));
            }
            return fingerprint;
        }
    }

    /** g /\ A, where g is about the state before the step. So A is not evaluated again for each state that g reads. */
    private final class Guarded implements Branch {
        private final Formula guard;
        private final Conjunction others;

        /** Null until the guard holds. Splitting A may take long, or fail. */
        private volatile Branch[] rest;

        Guarded(Worker worker, Conjunction formula) {
            created.incrementAndGet();
            guard = Formula.ofStates(worker, formula.first, formula.context);
            others = formula.others();
        }

        @Override
        public void steps(Worker worker, int[] state, List<Move> steps) {
            if (guard.holds(worker, state)) {
                if (rest == null) {
                    rest = split(worker, others);
                }
                stepsOf(rest, worker, state, steps);
            }
        }
    }

    private Branch[] split(Worker worker, Conjunction formula) {
        List<Branch> found = new ArrayList<>();
        split(worker, formula, found);
        return found.toArray(new Branch[0]);
    }

    /** Does what TLC does with the first formula, as far as that is the same in all states. */
    private void split(Worker worker, Conjunction formula, List<Branch> found) {
        SemanticNode first = formula.first;
        if (formula.rest != null && first instanceof ExprNode conjunct && expressions.isConstant(conjunct)) {
            // TLC evaluates conjuncts in order, and one of them may fail. So only the first one can be left out.
            int solutions =
                    expressions.solutions(worker, conjunct, formula.context).orElse(Integer.MAX_VALUE);
            if (solutions > 1) {
                found.add(new Leaf(formula));
            } else if (solutions == 1) {
                split(worker, formula.others(), found);
            }
        } else if (recorder != null && (formula.rest != null || !(first instanceof OpApplNode))) {
            // A recorder has to see everything that a step depends on, and one branch for each event.
            found.add(new Leaf(formula));
        } else if (first instanceof OpApplNode application) {
            split(worker, formula, application, found);
        } else if (first instanceof SubstInNode instance && isAction(instance.getBody())) {
            split(worker, formula.with(instance.getBody(), SpecActions.inside(tool, instance, formula.context)), found);
        } else if (first instanceof LetInNode let
                && Expressions.operatorOf(let.getBody()).equals("$BoundedExists")) {
            // In other cases, it is better to evaluate the definitions once for all branches.
            split(worker, formula.with(let.getBody(), formula.context), found);
        } else {
            found.add(new Leaf(formula));
        }
    }

    private void split(Worker worker, Conjunction formula, OpApplNode first, List<Branch> found) {
        String operator = Expressions.operatorOf(first);
        ExprOrOpArgNode[] arguments = first.getArgs();
        // Alternatives in a condition would only repeat the same action.
        boolean hasBranches = formula.rest == null || isAction(first);
        if (Expressions.isConjunction(first)) {
            Conjunction all = formula.rest;
            for (int i = arguments.length - 1; i >= 0; i--) {
                all = new Conjunction(arguments[i], formula.context, all, formula.entered);
            }
            split(worker, all, found);
        } else if (hasBranches && (operator.equals("$DisjList") || operator.equals("\\lor"))) {
            for (ExprOrOpArgNode argument : arguments) {
                split(worker, formula.with(argument, formula.context), found);
            }
        } else if (hasBranches && operator.equals("$BoundedExists")) {
            splitExists(worker, formula, first, found);
        } else if (formula.rest != null
                && first.getLevel() == LevelConstants.VariableLevel
                && COMPARISONS.contains(operator)) {
            // TLC finds these either true or false. After others, such as \E, it may repeat the steps.
            found.add(new Guarded(worker, formula));
        } else {
            expand(formula, first)
                    .ifPresentOrElse(body -> split(worker, body, found), () -> found.add(new Leaf(formula)));
        }
    }

    private void splitExists(Worker worker, Conjunction formula, OpApplNode exists, List<Branch> found) {
        if (recorder == null && created.get() > MANY_BRANCHES) {
            found.add(new Leaf(formula));
        } else if (expressions.isConstant(exists.getBdedQuantBounds())) {
            for (Context each : expressions.contexts(exists, formula.context, TLCState.Empty)) {
                Expressions.namesOf(exists).forEach(name -> Expressions.shared(each.lookup(name)));
                split(worker, formula.with(exists.getArgs()[0], each), found);
            }
        } else {
            Cell cell = expressions.setOf(exists, formula.context);
            found.add(cell == null ? new Choice(formula) : new EachElement(formula, cell));
        }
    }

    /** Replaces an operator with constant arguments by its definition. */
    private Optional<Conjunction> expand(Conjunction formula, OpApplNode first) {
        ExprOrOpArgNode[] arguments = first.getArgs();
        if (!(tool.lookup(first.getOperator(), formula.context, false) instanceof OpDefNode definition)
                || definition.getBody() == null
                || definition.getArity() != arguments.length
                || !expressions.isConstant(arguments)
                || Expressions.isBuiltIn(definition)) {
            return Optional.empty();
        }
        Context inside = formula.context;
        for (int i = 0; i < arguments.length; i++) {
            Value value = expressions.value(arguments[i], formula.context);
            if (value == null || value instanceof BoolValue) {
                // TLC may use a formula as a part of the action, and continue once for each way in which it holds.
                return Optional.empty();
            }
            inside = inside.cons(definition.getParams()[i], Expressions.shared(value));
        }
        List<SymbolNode> entered = Stream.concat(formula.entered.stream(), Stream.of(first.getOperator()))
                .toList();
        return Optional.of(new Conjunction(definition.getBody(), inside, formula.rest, entered));
    }

    private static boolean isAction(ExprNode formula) {
        return formula.getLevel() == LevelConstants.ActionLevel;
    }

    /** The difference between two states. The first one may be partly hidden. */
    private Move move(ReadTracker tracker, TLCState from, TLCState to, SemanticNode action) {
        IntArrayList values = new IntArrayList();
        Map<Cell, Change> changes = new LinkedHashMap<>();
        BiConsumer<Cell, Value> assign = (cell, value) -> {
            ReadTracker.Part part = tracker.cell(cell.index);
            if (part.is(value)) {
                return;
            } else if (part.isSourceOf(value)) {
                changes.put(cell, cell.sets.change(((HiddenCollection) value).changes(), part));
                cell.expectMembers(changes.get(cell).added());
                return;
            }
            int number = cell.table.number(value);
            cell.expect(number);
            // With a recorder, every cell counts that gets a value.
            if (recorder != null || !part.isShown() || number != tracker.state()[cell.index]) {
                values.add(cell.index);
                values.add(number);
            }
        };
        for (Variable variable : layout.variables) {
            Value after = (Value) to.lookup(variable.name());
            if (after == null) {
                throw new EngineRefusal(
                        "the action at " + action.getLocation() + " leaves " + variable.name() + " without a value");
            }
            variable.shape().split(after, (Value) from.lookup(variable.name()), assign);
        }
        return new Move(values, changes);
    }
}
