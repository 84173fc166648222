package dev.quorate.conformance.engine.search;

import dev.quorate.conformance.tlc.TimeLimit;
import java.util.Optional;
import java.util.function.BiFunction;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.HiddenPart;
import tlc2.value.impl.HiddenValue;
import tlc2.value.impl.Value;

/** Lets TLC evaluate an expression without seeing anything of a state. If that works, the result holds in all states. */
final class Blindfold implements HiddenPart {
    private final TLCState before;
    private final TLCState after;
    private boolean isTouched;

    Blindfold(Layout layout) {
        before = layout.assemble(cell -> new HiddenValue(this));
        after = layout.assemble(cell -> new HiddenValue(this));
    }

    /** The result of an evaluation on any step; empty if it depends on the step, or fails. */
    <R> Optional<R> evaluate(BiFunction<TLCState, TLCState, R> evaluation) {
        isTouched = false;
        try {
            R result = evaluation.apply(before, after);
            return isTouched ? Optional.empty() : Optional.of(result);
        } catch (RuntimeException | StackOverflowError e) {
            TimeLimit.check();
            return Optional.empty();
        }
    }

    @Override
    public RuntimeException touch() {
        isTouched = true;
        return ReadTracker.Touched.INSTANCE;
    }

    @Override
    public Value standIn(HiddenValue value, SemanticNode expression, Context context) {
        return value;
    }

    @Override
    public Boolean isSame(Object other) {
        return null;
    }

    @Override
    public Value reveal() {
        throw touch();
    }
}
