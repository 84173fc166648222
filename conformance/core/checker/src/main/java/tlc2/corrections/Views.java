package tlc2.corrections;

import java.io.IOException;
import tla2sany.semantic.OpDeclNode;
import tlc2.TLCGlobals;
import tlc2.tool.EvalException;
import tlc2.tool.TLCState;
import tlc2.tool.queue.IStateQueue;
import tlc2.value.IValue;
import tlc2.value.IValueOutputStream;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.Assert;
import util.WrongInvocationException;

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

    /** Writes the filtered set where TLC would write S for {@code {x \in S : P}}. */
    public static void write(Value unfiltered, IValueOutputStream out, SetPredValue filter) throws IOException {
        filter.toSetEnum().write(out);
    }

    /** Called before a state enters the queue. */
    public static void evaluate(TLCState state) {
        if (TLCGlobals.mainChecker != null && TLCGlobals.mainChecker.tool.getViewSpec() != null) {
            for (OpDeclNode variable : state.getVars()) {
                evaluateLazyParts(state.lookup(variable.getName()));
            }
        }
    }

    /** A fingerprint of the whole value would do, too, but takes several times as long for a history. */
    private static void evaluateLazyParts(IValue... values) {
        for (IValue value : values) {
            if (value instanceof TupleValue tuple) {
                evaluateLazyParts(tuple.elems);
            } else if (value instanceof RecordValue record) {
                evaluateLazyParts(record.values);
            } else if (value instanceof FcnRcdValue function) {
                evaluateLazyParts(function.values);
            } else if (value instanceof SetEnumValue set) {
                evaluateLazyParts(set.elems.toArray());
            } else if (value instanceof SetPredValue || value instanceof FcnLambdaValue) {
                evaluateIfFinite(value);
            }
        }
    }

    static void evaluateIfFinite(IValue value) {
        try {
            value.initialize();
        } catch (Assert.TLCRuntimeException | EvalException | WrongInvocationException tooLarge) {
            // Such a value fails only if somebody has to list it.
        }
    }
}
