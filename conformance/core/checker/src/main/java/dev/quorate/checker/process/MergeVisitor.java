package dev.quorate.checker.process;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.GraphVisitor;
import dev.quorate.checker.isolated.SpecEvaluator;
import dev.quorate.checker.output.TlcOutput;
import dev.quorate.checker.tlc.TlcMessages;
import dev.quorate.checker.value.Fingerprint;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import tlc2.TLCGlobals;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;

/**
 * Finds out whether a VIEW or a SYMMETRY ever lets one state stand for another. If not, TLC has built the real state
 * graph, and its answer about liveness holds. That is so for most trace specs.
 */
final class MergeVisitor implements GraphVisitor<Boolean> {
    /** The fingerprints of all variables of each state that TLC has kept. */
    private final LongSet states = new LongOpenHashSet();

    /** The same, each paired with that of its view. A view may depend on more than the state. */
    private final LongSet kept = new LongOpenHashSet();

    /**
     * The same pairs for the states that TLC has dropped as duplicates. With several workers, the edge that keeps a
     * state may be reported later.
     */
    private final LongSet dropped = new LongOpenHashSet();

    private final ITool tool = TLCGlobals.mainChecker.tool;

    /** False if there is no liveness property, or once a state may have been merged. */
    private volatile boolean mayBeWhole = !tool.livenessIsTrue();

    record Job() implements GraphVisitor.Job<Boolean> {
        @Override
        public GraphVisitor<Boolean> start(SpecEvaluator spec) {
            return new MergeVisitor();
        }
    }

    @Override
    public void initial(GraphState state) {
        edge(state, state, true);
    }

    @Override
    public void edge(GraphState from, GraphState to, boolean isNew) {
        try {
            if (mayBeWhole) {
                long whole = to.fingerprint();
                add(whole, Fingerprint.pair(whole, ((TLCState) to.state()).fingerPrint()), isNew);
            }
        } catch (RuntimeException e) {
            // A hidden variable may have an infinite value.
            mayBeWhole = false;
        }
    }

    private synchronized void add(long whole, long state, boolean isNew) {
        if (isNew) {
            // A VIEW with TLCGet("level") can keep a state twice, and so hide a cycle.
            kept.add(state);
            if (!states.add(whole)) {
                mayBeWhole = false;
            }
            dropped.remove(state);
        } else if (!kept.contains(state) && dropped.add(state) && dropped.size() > TLCGlobals.getNumWorkers()) {
            mayBeWhole = false;
        }
    }

    /** Whether no state was merged. TLC does not show the initial states that it drops. */
    @Override
    public synchronized Boolean report() {
        if (mayBeWhole) {
            GraphState.all(tool.getInitStates(), "Init").stream()
                    .filter(state -> tool.isInModel((TLCState) state.state()))
                    .forEach(state -> edge(state, state, false));
        }
        boolean isWhole = mayBeWhole && dropped.isEmpty();
        if (isWhole) {
            TlcMessages.print(TlcOutput.NOT_MERGED, "");
        }
        return isWhole;
    }
}
