package dev.quorate.checker.isolated.engine;

import dev.quorate.bugs.Original;
import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.value.Fingerprint;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.Value;

/** Bugs that are planted in the engine. */
public final class EngineBugs {
    private static final Map<Object, Object> FIRST = Collections.synchronizedMap(new IdentityHashMap<>());

    private EngineBugs() {}

    /** Plants the bug with this name in this method. */
    public static PlantedBug plant(String type, String method, String bug) {
        try {
            return PlantedBug.of(
                    Class.forName(EngineBugs.class.getPackageName() + "." + type),
                    method,
                    Arrays.stream(EngineBugs.class.getDeclaredMethods())
                            .filter(each -> each.getName().equals(bug))
                            .findFirst()
                            .orElseThrow());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Of several steps from a state, only the first two are found. */
    static void lostStep(Original<Void> steps, Relation relation, Worker worker, int[] state, List<Move> found) {
        List<Move> all = new ArrayList<>();
        steps.call(worker, state, all);
        all.stream().limit(2).forEach(found::add);
    }

    /** No step is found. */
    static void noSteps(Relation relation, Worker worker, int[] state, List<Move> found) {}

    /** A table has the same result for all states. */
    static Object firstEntry(Original<Object> on, Memo<?> memo, Worker worker, int[] state) {
        return FIRST.computeIfAbsent(memo, each -> on.call(worker, state));
    }

    /** No step changes the fingerprint. */
    static void sameFingerprint(Cell cell, int before, int after, long[] sums) {}

    /** Only one renaming is used. */
    static Value oneRenaming(Original<Value> rename, Symmetry symmetry, Value value, int renaming) {
        return rename.call(value, Math.min(renaming, 1));
    }

    static boolean uncheckedInvariant(StateRules rules, int[] after, long changes) {
        return true;
    }

    static boolean uncheckedStep(Formula.Steps formula, int[] before, int[] after, long changes) {
        return true;
    }

    /** A property that asks whether a field changes is remembered by whether its cell changes. */
    static boolean fieldAsCell(Look look) {
        return look.time() == Look.Time.BOTH;
    }

    /** The key of a verdict is a hash of a sum of small numbers, and outlives the cells that it is about. */
    static KeyCache keyAsSum(StateRules rules, int[] state) {
        long cells = (long) field(rules, "bits");
        long hash = cells;
        for (long left = cells; left != 0; left &= left - 1) {
            long two = state[Long.numberOfTrailingZeros(left)];
            left &= left - 1;
            if (left != 0) {
                two = two << Integer.SIZE | state[Long.numberOfTrailingZeros(left)];
            }
            hash = Fingerprint.mix(hash + two);
        }
        KeyCache known = (KeyCache) FIRST.computeIfAbsent(rules, each -> new KeyCache(2));
        known.key[0] = (int) (hash >>> Integer.SIZE) & Integer.MAX_VALUE;
        known.key[1] = (int) hash & Integer.MAX_VALUE;
        return known;
    }

    /** Liveness is checked although a VIEW merges states. */
    static boolean livenessWithView(Tool tool) {
        return tool.hasSymmetry();
    }

    /** ENABLED in an instance is computed as if there were no substitution. */
    static boolean ignoredSubstitution(Expressions all, List<? extends SemanticNode> expressions, Context context) {
        return false;
    }

    /** A branch with a false constant conjunct is dropped, together with the conjuncts before it. */
    static void constantsFirst(
            Original<Void> split, Relation relation, Worker worker, Relation.Conjunction formula, List<?> found) {
        Expressions expressions = worker.expressions;
        boolean isDropped = formula.first() instanceof OpApplNode conjunction
                && Expressions.isConjunction(conjunction)
                && Arrays.stream(conjunction.getArgs())
                        .anyMatch(each -> expressions.isConstant(each)
                                && expressions
                                        .solutions(worker, each, formula.context())
                                        .equals(OptionalInt.of(0)));
        if (!isDropped) {
            split.call(worker, formula, found);
        }
    }

    /** A conjunct that looks constant is dropped, although it gives a variable its value. */
    static OptionalInt droppedHook(
            Original<OptionalInt> solutions, Expressions all, Worker worker, SemanticNode conjunct, Context context) {
        return Expressions.operatorOf(conjunct).equals("Hook")
                ? OptionalInt.of(1)
                : solutions.call(worker, conjunct, context);
    }

    /** A constant operator in a VIEW shows nothing of its arguments. */
    static void blindView(Original<Void> collect, Tool tool, SemanticNode view, Set<String> seen) {
        if (!Expressions.operatorOf(view).equals("Shown")) {
            collect.call(tool, view, seen);
        }
    }

    /** Cells beyond the 64th are in no set of cells. */
    static long only64Cells(int index) {
        return index < Long.SIZE ? 1L << index : 0;
    }

    /** A filter leaves out an element for which the body holds, although TLC counts each way in which it does. */
    static boolean holdsTwice(Filters filters, OpApplNode forAll, Supplier<Context> element, TLCState state) {
        return true;
    }

    /** Filters for the same expression are shared, whatever its arguments are. */
    static Context sameFilter(
            Original<Context> extract, Filters filters, SemanticNode expression, Context context, List<Object> key) {
        return extract.call(expression, context, new ArrayList<>());
    }

    /** Every function is taken for a bag. */
    static boolean alwaysBag(FunctionTable table, int function) {
        return true;
    }

    /** A string may be looked for among numbers. */
    static int everythingComparable(Original<Integer> place, ValueTable table, Value value) {
        try {
            return place.call(value);
        } catch (RuntimeException e) {
            return 0;
        }
    }

    private static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** A variable that an action leaves without a value keeps its old one. */
    static Move unassignedVariable(
            Original<Move> move,
            Relation relation,
            ReadTracker tracker,
            TLCState from,
            TLCState to,
            SemanticNode action) {
        for (OpDeclNode variable : to.getVars()) {
            if (to.lookup(variable.getName()) == null) {
                to.bind(variable.getName(), from.lookup(variable.getName()));
            }
        }
        return move.call(tracker, from, to, action);
    }
}
