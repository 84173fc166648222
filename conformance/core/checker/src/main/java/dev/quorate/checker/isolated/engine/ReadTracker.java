package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.isolated.engine.Look.Kind;
import dev.quorate.checker.isolated.engine.Look.Time;
import dev.quorate.checker.isolated.engine.ValueTable.Difference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.HiddenCollection;
import tlc2.value.impl.HiddenFunction;
import tlc2.value.impl.HiddenPart;
import tlc2.value.impl.HiddenSet;
import tlc2.value.impl.HiddenValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Value;

/**
 * Finds out what an evaluation looks at. TLC gets states whose parts are hidden, and can see a part only by way of a
 * {@link Look} that is recorded. So the result depends on nothing but these looks. Each worker has a tracker.
 *
 * <p>If TLC tries to use a hidden value as it is, the attempt fails, and the next one starts with that part shown. That is
 * slow. So the tracker notes which expression had the hidden value, and from then on reveals the value of that expression
 * at once. A wrong note can only add a look.
 */
final class ReadTracker {
    private final Worker worker;
    private final Layout layout;

    /** Each cell before the step, and after it. */
    private final Part[] earlier;

    private final Part[] later;

    /** For each text, the expressions whose values are revealed at once. */
    private final IdentityHashMap<Object, Set<SemanticNode>> notes = new IdentityHashMap<>();

    /** The looks of this evaluation: those that it was given, then the new ones. */
    private final List<Look> looks = new ArrayList<>();

    private int given;

    /** Those of them that ask a question about a part, and do not show it. */
    private final Set<Look> questions = new HashSet<>();

    private Set<SemanticNode> revealing;
    private boolean byField;
    private int[] before;
    private int[] after;
    private long evaluation;
    private long attempt;

    /** The part that this attempt has failed on. TLC may catch the exception, or replace it. */
    private Part touched;

    /** The hidden part that an expression of this attempt had last. */
    private Part latest;

    private Relayout relayout;

    /** Ends an attempt. */
    static final class Touched extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Shared and without a stack trace, because it is thrown often. */
        @SuppressWarnings("StaticAssignmentOfThrowable")
        static final Touched INSTANCE = new Touched();

        private Touched() {
            super("an evaluation looks at what it was not shown", null, false, false);
        }
    }

    ReadTracker(Worker worker, Layout layout) {
        this.worker = worker;
        this.layout = layout;
        earlier = new Part[layout.cells.length];
        later = new Part[layout.cells.length];
        Arrays.setAll(earlier, i -> new Part(new Look(Time.BEFORE, layout.cells[i], Kind.WHOLE, 0, null)));
        Arrays.setAll(later, i -> new Part(new Look(Time.AFTER, layout.cells[i], Kind.WHOLE, 0, null)));
    }

    /**
     * Begins an evaluation.
     *
     * @param text stands for what is evaluated
     * @param next the state after the step; null if it is only about a state
     * @param known the looks that are recorded already
     */
    void begin(Object text, boolean fields, int[] state, int[] next, List<Look> known) {
        revealing = notes.computeIfAbsent(text, unknown -> Collections.newSetFromMap(new IdentityHashMap<>(4)));
        byField = fields;
        before = state;
        after = next;
        evaluation++;
        looks.clear();
        questions.clear();
        known.forEach(this::record);
        given = looks.size();
    }

    /**
     * Repeats the evaluation until it gets by with what it may see.
     *
     * @throws EngineRefusal if it fails although it sees everything
     */
    <R> R run(Supplier<R> evaluate) {
        boolean seesAll = false;
        while (true) {
            attempt++;
            touched = null;
            latest = null;
            relayout = null;
            try {
                R result = evaluate.get();
                if (touched == null && relayout == null) {
                    return result;
                }
            } catch (RuntimeException | StackOverflowError e) {
                touched = touched == null && relayout == null ? suspect(e) : touched;
                if (touched == null && relayout == null) {
                    giveUp(e, seesAll);
                    seesAll = true;
                }
            }
            if (touched != null) {
                touched.takeNote();
                record(touched.look);
            } else if (relayout != null) {
                throw relayout;
            }
        }
    }

    /** TLC may reject a hidden value by its class alone, such as the index of a tuple. Null if no part can be to blame. */
    private Part suspect(Throwable error) {
        boolean isOfTlc =
                !(error instanceof Relayout || error instanceof EngineRefusal || error instanceof StackOverflowError);
        return isOfTlc && latest != null && !latest.isShown() ? latest : null;
    }

    /** An error may be due to any other hidden value, too. So there is one more attempt, with none. */
    private void giveUp(Throwable error, boolean seesAll) {
        if (error instanceof Relayout || error instanceof EngineRefusal) {
            throw (RuntimeException) error;
        } else if (seesAll) {
            throw new EngineRefusal("TLC cannot evaluate a part of it: " + error.getMessage(), error);
        }
        for (Cell cell : layout.cells) {
            record(earlier[cell.index].look);
            if (after != null) {
                record(later[cell.index].look);
            }
        }
    }

    /** The looks that the evaluation has added, in order. */
    List<Look> newLooks() {
        return List.copyOf(looks.subList(given, looks.size()));
    }

    private void record(Look look) {
        if (look.time() == Time.BOTH || (look.kind() != Kind.WHOLE && look.kind() != Kind.FIELD)) {
            if (questions.add(look)) {
                looks.add(look);
            }
        } else if (!partOf(look.time(), look).isShown()) {
            partOf(look.time(), look).shown = evaluation;
            looks.add(look);
        }
    }

    private Part partOf(Time time, Look look) {
        Part cell = (time == Time.BEFORE ? earlier : later)[look.cell().index];
        return look.kind() == Kind.FIELD ? cell.fields()[look.argument()] : cell;
    }

    /** The state before the step, as this attempt sees it. */
    TLCState before() {
        return layout.assemble(cell -> earlier[cell.index].value());
    }

    /** The state after the step, as this attempt sees it. */
    TLCState after() {
        return layout.assemble(cell -> later[cell.index].value());
    }

    /** The state before the step, in numbers. */
    int[] state() {
        return before;
    }

    /** A cell before the step. */
    Part cell(int index) {
        return earlier[index];
    }

    /** A cell or a field, before or after the step. */
    final class Part implements HiddenPart.Keyed {
        private final Look look;
        private final SetTable sets;
        private final HiddenValue hidden;
        private Part[] fields;

        /** The last evaluation that could see the part. */
        private long shown;

        /** The real value, in the attempt {@link #realIn}. Sets are costly to put together. */
        private Value real;

        private long realIn;

        /** The last expression whose value was the hidden part, in the attempt {@link #sourceIn}. */
        private SemanticNode source;

        private long sourceIn;

        private Part(Look look) {
            this.look = look;
            sets = look.cell().sets;
            hidden = sets == null
                    ? new HiddenValue(this)
                    : sets instanceof FunctionTable ? new HiddenFunction(this) : new HiddenSet(this);
        }

        private Part[] fields() {
            if (fields == null) {
                fields = new Part[look.cell().table.fields().length];
                Arrays.setAll(fields, i -> new Part(new Look(look.time(), look.cell(), Kind.FIELD, i, null)));
            }
            return fields;
        }

        boolean isShown() {
            return shown == evaluation;
        }

        /** Whether a value is the part itself, hidden or revealed. */
        @SuppressWarnings("ReferenceEquality") // Comparing the values would look at them.
        boolean is(Value value) {
            return value == hidden || (realIn == attempt && value == real);
        }

        /** Whether a value was made by changing some elements or results of the part, and is still of its kind. */
        boolean isSourceOf(Value value) {
            return value instanceof HiddenCollection made
                    && made.part() == this
                    && !(made instanceof HiddenSet set && set.isOfFunction());
        }

        /** The value at the beginning of an attempt. */
        private Value value() {
            ValueTable table = look.cell().table;
            if (isShown()) {
                return reveal();
            } else if (!byField || look.kind() == Kind.FIELD || table.fields() == null) {
                return hidden;
            }
            Value[] values = new Value[fields().length];
            Arrays.setAll(values, i -> fields[i].value());
            return new RecordValue(table.shape().names, values, true);
        }

        @Override
        public Value reveal() {
            if (realIn != attempt) {
                record(look);
                int number = (look.time() == Time.BEFORE ? before : after)[look.cell().index];
                ValueTable table = look.cell().table;
                real = look.kind() == Kind.WHOLE
                        ? table.value(number)
                        : table.fields()[look.argument()].value(table.fieldNumber(number, look.argument()));
                realIn = attempt;
            }
            return real;
        }

        @Override
        public RuntimeException touch() {
            touched = touched == null ? this : touched;
            return Touched.INSTANCE;
        }

        private void takeNote() {
            // If the twin is shown, TLC has probably just compared x' with x. A later evaluation may need neither.
            if (sourceIn == attempt && !twin().isShown()) {
                revealing.add(source);
            }
        }

        /** The same part at the other time. */
        private Part twin() {
            return partOf(look.time() == Time.BEFORE ? Time.AFTER : Time.BEFORE, look);
        }

        @Override
        public Value standIn(HiddenValue value, SemanticNode expression, Context context) {
            if (value.isOriginal() && (isShown() || revealing.contains(expression))) {
                return reveal();
            } else if (value instanceof HiddenSet set && set.changes().isEmpty() && !isShown()) {
                Filter filter = worker.expressions.filters().of(sets, expression, context);
                if (filter != null) {
                    return sets.domains().value(ask(Kind.FILTER, 0, filter));
                }
            }
            if (value.isOriginal() && touched == null) {
                source = expression;
                sourceIn = attempt;
                latest = this;
            }
            return value;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing the values would look at them.
        public Boolean isSame(Object other) {
            if (other != twin().hidden) {
                return null;
            }
            Look both = new Look(Time.BOTH, look.cell(), look.kind(), look.argument(), null);
            record(both);
            int found = both.find(worker, before, after);
            // Let TLC see values of different types, so that it reports the error.
            return found == Difference.INCOMPARABLE.number ? null : found == Difference.SAME.number;
        }

        private int ask(Kind kind, int argument, Filter filter) {
            Look question = new Look(look.time(), look.cell(), kind, argument, filter);
            if (!isShown()) {
                record(question);
            }
            return question.find(worker, before, after);
        }

        /** The member of the set that stands for an element or an argument; negative if there is none. */
        int member(int key) {
            return ask(Kind.MEMBER, key, null);
        }

        @Override
        public int number(Value key) {
            try {
                return sets.key(key);
            } catch (Relayout e) {
                relayout = e;
                throw e;
            }
        }

        @Override
        public Value find(int key) {
            int member = member(key);
            return member < 0 ? null : sets.resultOf(member);
        }

        @Override
        public int size() {
            return ask(Kind.SIZE, 0, null);
        }

        @Override
        public boolean isBag() {
            return ask(Kind.BAG, 0, null) == 1;
        }
    }
}
