package tlc2.additions;

import static tlc2.additions.CollectionOperators.tuple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tla2sany.semantic.ExprOrOpArgNode;
import tlc2.TLCGlobals;
import tlc2.module.TLC;
import tlc2.output.EC;
import tlc2.tool.AbstractChecker;
import tlc2.tool.EarlyLiveness;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.tool.ModelChecker;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.TLCStateInfo;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.util.IdThread;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;

/** The operators that ask TLC about its search. */
public final class SearchOperators {
    /** Switches on action composition in a newer TLC. Here it is always on. */
    private static final String COMPOSITION = "-Dtlc2.tool.impl.Tool.cdot";

    /** No place in TLC's file of states. */
    private static final long COPY_OF_EXPLORED = Long.MIN_VALUE;

    /** The registers that one of several workers has set. */
    private static final Set<Integer> CHANGED = ConcurrentHashMap.newKeySet();

    private SearchOperators() {}

    /** TLC's own TLCGet, with more keys. TLC prescribes the parameters. */
    @Replaces(operator = "TLC!TLCGet", isConstant = false)
    @SuppressWarnings("ReferenceEquality")
    public static Value tlcGet(
            Tool tool,
            ExprOrOpArgNode[] arguments,
            Context context,
            TLCState now,
            TLCState next,
            int control,
            CostModel costs) {
        Value key = tool.eval(arguments[0], context, now, next, control, costs);
        boolean isLevel = key instanceof StringValue name && name.val.equals("level");
        return isLevel && now != TLCState.Empty ? IntValue.gen(level(now, control)) : get(key);
    }

    /**
     * The level of the state in which a formula is evaluated: 1 for an initial state, and 0 while there is none yet.
     * Version 1.7.3 gives the level of the state that it explores, which is one too small in invariants and constraints.
     */
    private static int level(TLCState now, int control) {
        TLCState explored = IdThread.getCurrentState();
        if (EvalControl.isInit(control)) {
            return 0;
        } else if (explored == null) {
            if (TLCGlobals.simulator == null) {
                requireSearch();
            }
            return now.getLevel();
        }
        // A successor gets its level only when TLC stores it. Until then, it looks like an initial state.
        return isExplored(now) ? explored.getLevel() : now.isInitial() ? explored.getLevel() + 1 : now.getLevel();
    }

    /** Replaces the copy of a state that a lazy function or set keeps. It would look like a successor. */
    public static TLCState copy(TLCState state) {
        if (state instanceof TLCStateFun) {
            // It never changes, and remembered arguments know it by its identity.
            return state;
        }
        TLCState copy = state.copy();
        if ((TLCGlobals.mainChecker != null || TLCGlobals.simulator != null) && isExplored(state)) {
            copy.uid = COPY_OF_EXPLORED;
        }
        return copy;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isExplored(TLCState state) {
        return state.uid == COPY_OF_EXPLORED || state == IdThread.getCurrentState();
    }

    private static Value get(Value key) {
        if (!(key instanceof StringValue string)) {
            return register(key);
        }
        String name = string.val.toString();
        return switch (name) {
            case "level", "duration" -> TLC.TLCGet(key);
            case "diameter", "distinct", "queue" -> {
                requireSearch();
                yield TLC.TLCGet(key);
            }
            case "generated" -> IntValue.gen(Math.toIntExact(search().getStatesGenerated()));
            case "stats" -> statistics();
            case "config" -> configuration();
            case COMPOSITION -> new StringValue("true");
            default -> {
                if (!name.startsWith("-D")) {
                    throw Overrides.unsupported("TLCGet(" + key + ")");
                }
                yield new StringValue(System.getProperty(name.substring(2), name));
            }
        };
    }

    /** Called when a register of a worker is set: by itself during the search, or for all workers before it. */
    public static void noteWrite(IdThread worker, int register) {
        if (Thread.currentThread() == worker && TLCGlobals.getNumWorkers() > 1) {
            CHANGED.add(register);
        }
    }

    /** Each worker has its own registers. If they differ, chance would decide the verdict. */
    private static Value register(Value key) {
        if (key instanceof IntValue number && CHANGED.contains(number.val)) {
            throw new IllegalStateException(
                    Overrides.UNSUPPORTED + "this TLCGet: it can read registers that change only with --workers 1");
        }
        return TLC.TLCGet(key);
    }

    private static Value statistics() {
        Map<String, Value> fields = new TreeMap<>(Map.of("worker", IntValue.gen(IdThread.GetId(0))));
        for (String name : List.of("generated", "diameter", "distinct", "duration", "queue")) {
            fields.put(name, get(new StringValue(name)));
        }
        return FileOperators.record(fields);
    }

    private static Value configuration() {
        if (TLCGlobals.simulator != null) {
            return FileOperators.record(
                    new TreeMap<>(Map.of("mode", new StringValue("simulate"), "worker", IntValue.ValOne)));
        }
        boolean checksDeadlock = search().tool.getModelConfig().getCheckDeadlock();
        return FileOperators.record(new TreeMap<>(Map.of(
                "mode",
                new StringValue("bfs"),
                "worker",
                IntValue.gen(TLCGlobals.getNumWorkers()),
                "deadlock",
                checksDeadlock ? BoolValue.ValTrue : BoolValue.ValFalse)));
    }

    /** The value of a register, or a default if nobody has set it. */
    @Replaces(operator = "TLCExt!TLCGetOrDefault", isConstant = false)
    public static Value getOrDefault(Value key, Value otherwise) {
        if (!(key instanceof IntValue)) {
            throw Overrides.unsupported("TLCGetOrDefault(" + key + ", ...)");
        }
        try {
            return register(key);
        } catch (EvalException e) {
            if (e.getErrorCode() != EC.TLC_MODULE_TLCGET_UNDEFINED) {
                throw e;
            }
            return otherwise;
        }
    }

    /** The states from an initial one to the current one, as records. TLC prescribes the parameters. */
    @Replaces(operator = "TLCExt!Trace", definition = "TRUE", isConstant = false)
    public static Value trace(
            Tool tool,
            ExprOrOpArgNode[] arguments,
            Context context,
            TLCState now,
            TLCState next,
            int control,
            CostModel costs)
            throws IOException {
        if (!now.allAssigned()) {
            throw new IllegalArgumentException("Trace needs a state in which every variable has a value");
        }
        // TLC has not stored an initial state or a successor while it checks it. It has stored the one that it
        // explores.
        TLCState explored = IdThread.getCurrentState();
        List<Value> states = new ArrayList<>();
        if (explored == null) {
            requireSearch();
        } else {
            if (!explored.isInitial()) {
                // TLC computes the earlier states again, and the first of them is no successor.
                IdThread.resetCurrentState();
                // No lock of our own: a worker that prints a counterexample has this one, and comes here, too.
                synchronized (search().trace) {
                    for (TLCStateInfo earlier : search().trace.getTrace(explored)) {
                        states.add(new RecordValue(earlier.state));
                    }
                }
                IdThread.setCurrentState(explored);
            }
            if (!isExplored(now)) {
                states.add(new RecordValue(explored));
            }
        }
        states.add(new RecordValue(now));
        return tuple(states);
    }

    /** Replaces the effect of {@code TLCSet("exit", TRUE)}. The argument is null outside a search. */
    public static void stop(AbstractChecker search) {
        requireSearch();
        if (!EarlyLiveness.isChecking()) {
            search.stop();
        }
    }

    private static ModelChecker search() {
        requireSearch();
        return (ModelChecker) TLCGlobals.mainChecker;
    }

    /** Outside a search, nobody knows how a state was reached. */
    private static void requireSearch() {
        if (TLCGlobals.simulator != null) {
            throw Overrides.unsupported("this in a simulation");
        } else if (TLCGlobals.mainChecker == null) {
            throw new IllegalStateException("this has a value only while TLC searches a model");
        }
    }
}
