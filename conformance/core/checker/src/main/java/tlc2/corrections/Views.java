package tlc2.corrections;

import java.io.IOException;
import tla2sany.semantic.OpDeclNode;
import tlc2.TLCGlobals;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.queue.IStateQueue;
import tlc2.value.IValue;
import tlc2.value.IValueOutputStream;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.Value;
import util.Assert;

/**
 * TLC evaluates the lazy parts of a state when it takes its fingerprint, and so misses those that a VIEW hides. Its queue then
 * writes {@code {x \in S : P}} to disk as S.
 */
public final class Views {
    private Views() {}

    /** Replaces a worker's call of the queue, so that the evaluation is outside the queue's lock. */
    public static void enqueue(IStateQueue queue, TLCState state) {
        evaluate(state);
        queue.sEnqueue(state);
    }

    /** Replaces the writing of S. */
    public static void write(Value unfiltered, IValueOutputStream out, SetPredValue filter) throws IOException {
        filter.toSetEnum().write(out);
    }

    /** Called before a state enters the queue. */
    public static void evaluate(TLCState state) {
        if (TLCGlobals.mainChecker != null && TLCGlobals.mainChecker.tool.getViewSpec() != null) {
            for (OpDeclNode variable : state.getVars()) {
                evaluateIfFinite(state.lookup(variable.getName()));
            }
        }
    }

    static void evaluateIfFinite(IValue value) {
        try {
            value.initialize();
        } catch (Assert.TLCRuntimeException | EvalException infinite) {
            // Such a value fails only if somebody has to list it.
        }
    }
}
