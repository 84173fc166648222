package dev.quorate.checker.isolated.engine;

import dev.quorate.checker.tlc.TimeLimit;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Speculation;
import tlc2.util.Context;
import tlc2.value.impl.HiddenPart;
import tlc2.value.impl.HiddenValue;
import tlc2.value.impl.Value;

/** Lets TLC evaluate an expression without seeing anything of a state. If that works, the result holds in all states. */
final class Blindfold implements HiddenPart {
    /** Each variable is hidden as a whole. An action may give it a value of another shape. */
    private final TLCState before;

    private final TLCState after;

    /** Only the cells are hidden, so it shows the domains that all states of the layout have. */
    private final TLCState shaped;

    private boolean isTouched;

    Blindfold(Layout layout) {
        shaped = layout.assemble(cell -> new HiddenValue(this));
        before = shaped.createEmpty();
        after = shaped.createEmpty();
        for (Layout.Variable variable : layout.variables) {
            before.bind(variable.name(), new HiddenValue(this));
            after.bind(variable.name(), new HiddenValue(this));
        }
    }

    /** The result of an evaluation on any state that fits the layout; empty if it depends on the state, takes long, or fails. */
    <R> Optional<R> evaluate(Function<TLCState, R> evaluation) {
        return evaluate((now, next) -> evaluation.apply(shaped));
    }

    /** The result of an evaluation on any step; empty if it depends on the step, takes long, or fails. */
    <R> Optional<R> evaluate(BiFunction<TLCState, TLCState, R> evaluation) {
        isTouched = false;
        try {
            return Speculation.within(Speculation.SHORT, () -> evaluation.apply(before, after))
                    .filter(result -> !isTouched);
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
