package tlc2.corrections;

import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.TLCGlobals;
import tlc2.tool.impl.Coverage;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.RandomEnumerableValues;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.SharedValues;
import tlc2.value.impl.Value;
import util.Assert;

/** Random values that TLC draws badly, too often, or too seldom. */
public final class Randoms {
    /** A set of this size can be listed for each draw. */
    private static final int LISTED = 2_000;

    /** Whether one was drawn since {@link #watch}. It matters only while TLC reads a spec, on one thread. */
    private static boolean isDrawn;

    private static boolean isSimulation;
    private static boolean wasEverDrawn;

    /** For each argument that was looked at, what its text contains. */
    private static final Map<SemanticNode, Text> TEXTS = new ConcurrentHashMap<>();

    private static final Set<String> EFFECTS = Set.of("TLCSet", "JavaTime");
    private static final Set<String> PRIMES = Set.of("'", "UNCHANGED", "$SquareAct", "$AngleAct");

    /** @param used all names, also behind definitions and overrides. A context may give some of them a meaning */
    private record Text(
            boolean draws,
            boolean hasEffects,
            boolean hasPrimes,
            List<SymbolNode> used,
            List<SymbolNode> operatorParameters) {}

    private Randoms() {}

    /** Called before a simulation reads its spec. */
    public static void beginSimulation(long seed) {
        RandomEnumerableValues.setSeed(seed);
        isSimulation = true;
    }

    static boolean isSimulation() {
        return isSimulation;
    }

    /** Called for each spec. */
    public static void forget() {
        wasEverDrawn = false;
        TEXTS.clear();
    }

    /** Called for each random value. */
    public static void note() {
        isDrawn = true;
        wasEverDrawn = true;
        Coverage.noteRandom();
    }

    /** Called before TLC evaluates something in advance. */
    public static void watch() {
        isDrawn = false;
    }

    static boolean isUnrepeatable(Tool tool, LazyValue argument, Value value) {
        // These have their effects later, in a copy of the state that may lack a variable.
        boolean isLazy = value instanceof FcnLambdaValue || value instanceof SetPredValue;
        return isDraw(tool, argument) || (!isLazy && textOf(tool, argument.expr).hasEffects());
    }

    private static boolean isDraw(Tool tool, LazyValue argument) {
        if (!wasEverDrawn) {
            return false;
        }
        Text text = textOf(tool, argument.expr);
        return text.operatorParameters().isEmpty() ? text.draws() : draws(tool, text, argument.con, new HashSet<>());
    }

    private static boolean draws(Tool tool, Text text, Context context, Set<SymbolNode> seen) {
        return text.draws()
                || text.operatorParameters().stream()
                        .filter(seen::add)
                        .map(context::lookup)
                        .anyMatch(operator -> operator instanceof OpDefNode definition
                                ? draws(tool, textOf(tool, definition), context, seen)
                                : Definitions.draws(operator));
    }

    /** Whether an argument is random, and does not depend on the next state. */
    static boolean isDrawWithoutPrimes(Tool tool, LazyValue argument) {
        return isDraw(tool, argument)
                && !hasPrimes(tool, argument.expr, argument.con, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** TLC's levels overlook overrides, and the arguments from outside an ENABLED. */
    private static boolean hasPrimes(Tool tool, SemanticNode expression, Context context, Set<Object> seen) {
        Text text = textOf(tool, expression);
        return text.hasPrimes()
                || text.used().stream()
                        .map(context::lookup)
                        .filter(seen::add)
                        .anyMatch(meaning -> meaning instanceof LazyValue lazy
                                ? hasPrimes(tool, lazy.expr, lazy.con, seen)
                                : (meaning instanceof OpDefNode operator && hasPrimes(tool, operator, context, seen)));
    }

    private static Text textOf(Tool tool, SemanticNode expression) {
        return TEXTS.computeIfAbsent(expression, unknown -> {
            List<SymbolNode> used = Definitions.usedBy(tool, List.of(expression));
            return new Text(
                    Definitions.usesRandom(tool, List.of(expression)),
                    used.stream()
                            .anyMatch(name -> EFFECTS.contains(name.getName().toString())),
                    used.stream()
                            .anyMatch(name -> PRIMES.contains(name.getName().toString())),
                    used,
                    used.stream()
                            .filter(name -> !(name instanceof OpDefNode) && name.getArity() > 0)
                            .toList());
        });
    }

    /** Whether each worker must evaluate a constant definition for itself. With a random one, they would disagree. */
    public static boolean needsCopies(IValue value) {
        SharedValues.shareDefinition(value);
        if (isDrawn && TLCGlobals.getNumWorkers() > 1) {
            Views.evaluateIfFinite(value);
        }
        return !isDrawn && value.mutates();
    }

    /** Throws if a simulation would split an action by random values, and so never draw them again. TLC then keeps it whole. */
    public static <T> T unlessDrawn(Supplier<T> evaluation) {
        watch();
        T value = evaluation.get();
        if (isSimulation && isDrawn) {
            throw new UnsupportedOperationException("this is random");
        }
        return value;
    }

    /** Replaces the listing of a set in {@code RandomElement(whole)}. Of a long interval, it lists only one random number. */
    @SuppressWarnings("ReferenceEquality") // It also lists the domain of a set of functions.
    public static Value candidates(Value set, Value whole) {
        return set == whole && set instanceof IntervalValue numbers && (long) numbers.high - numbers.low >= LISTED
                ? new SetEnumValue(
                        new Value[] {
                            IntValue.gen((int) RandomEnumerableValues.get().nextLong(numbers.low, numbers.high + 1L))
                        },
                        true)
                : set.toSetEnum();
    }

    private static boolean isSmall(Value set) {
        try {
            return set.size() <= LISTED;
        } catch (Assert.TLCRuntimeException overflow) {
            return false;
        }
    }

    /** Replaces a random subset of an interval, or of a listed or small set. TLC draws only the first element; the others follow from that. */
    public static Value subset(Value drawn, Value all) {
        if (!(all instanceof IntervalValue || all instanceof SetEnumValue)) {
            return isSmall(all) ? subset(drawn, all.toSetEnum()) : drawn;
        }
        // R. Floyd's algorithm, from J. Bentley, "A Sample of Brilliance" (1987).
        Random random = RandomEnumerableValues.get();
        Set<Integer> chosen = new TreeSet<>();
        for (int last = all.size() - drawn.size(); last < all.size(); last++) {
            if (!chosen.add(random.nextInt(last + 1))) {
                chosen.add(last);
            }
        }
        return new SetEnumValue(
                chosen.stream()
                        .map(i -> all instanceof IntervalValue numbers
                                ? IntValue.gen(numbers.low + i)
                                : ((SetEnumValue) all).elems.elementAt(i))
                        .toArray(Value[]::new),
                false);
    }
}
