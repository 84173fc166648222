package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.SpecActions;
import dev.quorate.checker.isolated.TlcValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.ValueConstants;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.Value;

/**
 * An invariant, a constraint or a step property, split into its conjuncts. Each conjunct reads only a small part of the
 * state, so it is evaluated only once for all states that agree in that part. Thread-safe.
 */
final class Formula {
    /** A larger quantifier stays whole. TLC would stop at the first value for which it fails. */
    private static final int MOST_CONJUNCTS = 1 << 12;

    private final Expressions expressions;
    private final Conjunct[] conjuncts;

    /** For [A]_v: the complete formula, which is evaluated only where A does not hold. */
    private final Conjunct orUnchanged;

    private final boolean ofSteps;

    private Formula(Worker worker, SemanticNode formula, Context context, boolean ofSteps) {
        expressions = worker.expressions;
        this.ofSteps = ofSteps;
        boolean isSquare = ofSteps && Expressions.operatorOf(formula).equals("$SquareAct");
        orUnchanged = isSquare ? new Leaf(formula, context) : null;
        conjuncts = split(worker, isSquare ? ((OpApplNode) formula).getArgs()[0] : formula, context);
    }

    static Formula ofStates(Worker worker, SemanticNode formula, Context context) {
        return new Formula(worker, formula, context, false);
    }

    static Formula ofSteps(Worker worker, SemanticNode formula, Context context) {
        return new Formula(worker, formula, context, true);
    }

    /** Whether the formula holds in a state, without knowing anything about the previous one. */
    boolean holds(Worker worker, int[] state) {
        for (Conjunct conjunct : conjuncts) {
            if (!conjunct.holds(worker, state, state)) {
                return false;
            }
        }
        return true;
    }

    Conjunct[] conjuncts() {
        return conjuncts;
    }

    /** The bits of the cells that the formula has read so far. */
    long cells() {
        return read(Conjunct::cells);
    }

    /** Those whose values it has read. Of the others, it only knows whether a step changes them. */
    long values() {
        return read(Conjunct::values);
    }

    private long read(ToLongFunction<Conjunct> cells) {
        long read = orUnchanged == null ? 0 : cells.applyAsLong(orUnchanged);
        for (Conjunct conjunct : conjuncts) {
            read |= cells.applyAsLong(conjunct);
        }
        return read;
    }

    /** Evaluates the formula on the steps of one worker, which come state by state. */
    final class Steps {
        private final Worker worker;

        /** For each conjunct, whether it has held for a step from {@link #idleIn} that changed none of the cells that it reads. */
        private final boolean[] holdsIfIdle = new boolean[conjuncts.length];

        private int[] idleIn;

        Steps(Worker worker) {
            this.worker = worker;
        }

        /**
         * Whether the formula holds for a step.
         *
         * @param changes the bits of the cells that the step changes
         */
        @SuppressWarnings("ReferenceEquality")
        boolean holds(int[] before, int[] after, long changes) {
            if (idleIn != before) {
                idleIn = before;
                Arrays.fill(holdsIfIdle, false);
            }
            for (int i = 0; i < conjuncts.length; i++) {
                if (holdsIfIdle[i] && (conjuncts[i].cells() & changes) == 0) {
                    continue;
                }
                if (!conjuncts[i].holds(worker, before, after)) {
                    return orUnchanged != null && orUnchanged.holds(worker, before, after);
                }
                // The evaluation may have read further cells.
                holdsIfIdle[i] |= (conjuncts[i].cells() & changes) == 0;
            }
            return true;
        }
    }

    /** A part of a formula. */
    interface Conjunct {
        boolean holds(Worker worker, int[] before, int[] after);

        /** The bits of the cells that the conjunct has read so far, for any worker. */
        long cells();

        /** Those whose values it has read. Of the others, it only knows whether a step changes them. */
        long values();
    }

    /** A conjunct that TLC evaluates as a whole. */
    private class Leaf extends Memo<Boolean> implements Conjunct {
        private final SemanticNode formula;
        private final Context context;
        private volatile long cells;
        private volatile long values;

        Leaf(SemanticNode formula, Context context) {
            super(formula, ofSteps, true);
            this.formula = formula;
            this.context = context;
        }

        @Override
        public boolean holds(Worker worker, int[] before, int[] after) {
            return on(worker, before, after);
        }

        @Override
        public long cells() {
            return cells;
        }

        @Override
        public long values() {
            return values;
        }

        @Override
        synchronized void sees(Look look) {
            long bit = Cell.bit(look.cell().index);
            values = values | (look.isComparison() ? 0 : bit);
            if ((cells & bit) == 0) {
                cells = cells | bit;
                expressions.readings.incrementAndGet();
            }
        }

        @Override
        Boolean evaluate(Worker worker) {
            TLCState from = worker.tracker.before();
            TLCState to = ofSteps ? worker.tracker.after() : TLCState.Empty;
            Value value =
                    expressions.tool().eval(formula, context, from, to, EvalControl.Clear, CostModel.DO_NOT_RECORD);
            // Calling getKind() on a hidden value counts as a look at it.
            if (value.getKind() != ValueConstants.BOOLVALUE) {
                throw new EngineRefusal("a property that is neither true nor false, at " + formula);
            }
            return ((BoolValue) value).val;
        }
    }

    /** One cell of v in {@code v \in [S -> T]}, as type invariants have it. */
    private final class InRange extends Leaf {
        private final Cell cell;
        private final Value range;

        InRange(SemanticNode formula, Cell cell, Value range) {
            super(formula, Context.Empty);
            this.cell = cell;
            this.range = range;
        }

        @Override
        Boolean evaluate(Worker worker) {
            return range.member(worker.tracker.cell(cell.index).reveal());
        }
    }

    /** \A x \in v : P(x), where v is a variable that holds sets, or its domain. Each element has its conjuncts. */
    private final class ForEachElement implements Conjunct {
        private final OpApplNode formula;
        private final Context context;
        private final Cell cell;
        private final Slots<Conjunct[]> known = new Slots<>();
        private final AtomicLong cells;

        ForEachElement(OpApplNode formula, Context context, Cell cell) {
            this.formula = formula;
            this.context = context;
            this.cell = cell;
            cells = new AtomicLong(Cell.bit(cell.index));
        }

        @Override
        public boolean holds(Worker worker, int[] before, int[] after) {
            for (int member : cell.sets.members(before[cell.index])) {
                int key = cell.sets.keyOf(member);
                Conjunct[] each = known.get(key);
                if (each == null) {
                    each = create(worker, key);
                }
                long read = 0;
                boolean isConstant = false;
                for (Conjunct conjunct : each) {
                    if (!conjunct.holds(worker, before, after)) {
                        return false;
                    }
                    read |= conjunct.cells();
                    isConstant |= conjunct.cells() == 0;
                }
                if ((read & ~cells.get()) != 0) {
                    cells.accumulateAndGet(read, (some, more) -> some | more);
                }
                if (isConstant) {
                    // A conjunct that reads no part of the state holds everywhere, so it need not be evaluated again.
                    known.set(
                            key,
                            Arrays.stream(each)
                                    .filter(conjunct -> conjunct.cells() != 0)
                                    .toArray(Conjunct[]::new));
                }
            }
            return true;
        }

        private Conjunct[] create(Worker worker, int key) {
            Value element = cell.sets.domains().elements.value(key);
            Conjunct[] each =
                    split(worker, formula.getArgs()[0], context.cons(formula.getBdedQuantSymbolLists()[0][0], element));
            known.set(key, each);
            return each;
        }

        @Override
        public long cells() {
            return cells.get();
        }

        @Override
        public long values() {
            return cells.get();
        }
    }

    private Conjunct[] split(Worker worker, SemanticNode formula, Context context) {
        List<Conjunct> found = new ArrayList<>();
        split(worker, formula, context, found);
        return found.toArray(Conjunct[]::new);
    }

    private void split(Worker worker, SemanticNode formula, Context context, List<Conjunct> found) {
        Tool tool = expressions.tool();
        if (formula instanceof LetInNode let
                && Stream.of(let.getLets())
                        .noneMatch(each -> each.getArity() == 0 && isCostly(each.getBody(), context))) {
            Context inside = context;
            for (OpDefNode definition : let.getLets()) {
                if (definition.getArity() == 0) {
                    inside = inside.cons(
                            definition, new LazyValue(definition.getBody(), inside, false, CostModel.DO_NOT_RECORD));
                }
            }
            split(worker, let.getBody(), inside, found);
        } else if (!(formula instanceof OpApplNode application)) {
            found.add(new Leaf(formula, context));
        } else if (Expressions.isConjunction(application)) {
            for (ExprOrOpArgNode argument : application.getArgs()) {
                split(worker, argument, context, found);
            }
        } else if (Expressions.operatorOf(application).equals("$BoundedForall")) {
            splitForAll(worker, application, context, found);
        } else if (Expressions.operatorOf(application).equals("\\in")) {
            splitMembership(application, context, found);
        } else if (tool.lookup(application.getOperator(), context, false) instanceof OpDefNode definition
                && definition.getBody() != null
                && definition.getArity() == application.getArgs().length
                && !Expressions.isBuiltIn(definition)
                && Stream.of(application.getArgs()).noneMatch(each -> isCostly(each, context))) {
            split(
                    worker,
                    definition.getBody(),
                    tool.getOpContext(definition, application.getArgs(), context, false),
                    found);
        } else {
            found.add(new Leaf(formula, context));
        }
    }

    /** TLC evaluates an argument or a definition of a LET once. After a split, it would do so at each use. */
    private boolean isCostly(SemanticNode argument, Context context) {
        return !expressions.isCheap(argument, context);
    }

    private void splitMembership(OpApplNode in, Context context, List<Conjunct> found) {
        // With a context, a name that looks constant may stand for a variable.
        boolean isConstant = context.equals(Context.Empty) && expressions.isConstant(in.getArgs()[1]);
        Layout.Variable variable = isConstant ? expressions.variableOf(in.getArgs()[0], context) : null;
        List<Conjunct> cells = new ArrayList<>();
        boolean isSplit = variable != null
                && variable.shape() instanceof Shape.Composite
                && splitRange(in, variable.shape(), expressions.value(in.getArgs()[1], context), cells);
        found.addAll(isSplit ? cells : List.of(new Leaf(in, context)));
    }

    /** Returns whether the set consists of the functions with the domains that the shape has. */
    private boolean splitRange(OpApplNode in, Shape shape, Value set, List<Conjunct> found) {
        if (shape instanceof Shape.Single single) {
            return found.add(new InRange(in, single.cell(), Expressions.shared(set)));
        }
        Shape.Composite function = (Shape.Composite) shape;
        return set instanceof SetOfFcnsValue functions
                && (functions.domain instanceof SetEnumValue || functions.domain instanceof IntervalValue)
                && function.sample() instanceof FcnRcdValue sample
                && functions.domain.size() == sample.size()
                && TlcValues.fingerprint(functions.domain) == TlcValues.fingerprint(sample.getDomain())
                && function.parts().stream().allMatch(part -> splitRange(in, part, functions.range, found));
    }

    private void splitForAll(Worker worker, OpApplNode forAll, Context context, List<Conjunct> found) {
        Cell cell = expressions.setOf(forAll, context);
        if (cell != null) {
            found.add(new ForEachElement(forAll, context, cell));
            return;
        }
        Optional<List<Context>> elements = worker.blindfold()
                .evaluate(hidden ->
                        SpecActions.contexts(expressions.tool(), forAll, context, hidden, MOST_CONJUNCTS - found.size())
                                .stream()
                                .map(each -> Expressions.lasting(forAll, context, each))
                                .toList())
                .filter(all -> found.size() + all.size() < MOST_CONJUNCTS);
        elements.ifPresentOrElse(
                all -> all.forEach(each -> split(worker, forAll.getArgs()[0], each, found)),
                () -> found.add(new Leaf(forAll, context)));
    }
}
