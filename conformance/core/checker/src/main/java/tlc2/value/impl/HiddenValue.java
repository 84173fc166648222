package tlc2.value.impl;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.impl.Speculation;
import tlc2.util.Context;
import tlc2.value.IMVPerm;
import tlc2.value.IValue;

/**
 * A value that can be copied, but not read unnoticed. TLC evaluates an expression on a state with hidden parts. The
 * result does not depend on the parts that were not read.
 *
 * <p>Only a few methods pass on to the real value. TLC often tests the class of a value first, so the others cannot know
 * what it would have done with the real one, and end the evaluation. The value may stand for a set or a function. TLC must
 * not notice the difference before it calls a method.
 */
public class HiddenValue extends EnumerableValue implements Hidden, Applicable {
    private static final long serialVersionUID = 1L;

    final transient HiddenPart part;

    public HiddenValue(HiddenPart part) {
        this.part = part;
    }

    /** Called with each value that TLC has evaluated. */
    public static Value evaluated(Value value, SemanticNode expression, Context context) {
        Speculation.count();
        return value instanceof HiddenValue hidden ? hidden.part.standIn(hidden, expression, context) : value;
    }

    /** Replaces TLC's call of an operator that is written in Java. */
    public static Value call(MethodHandle operator, Value[] arguments, Method method) throws Throwable {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof HiddenValue hidden && !method.getParameterTypes()[i].isInstance(hidden)) {
                // The call would fail without telling which argument was hidden, such as an operand of an addition.
                throw hidden.part.touch();
            }
        }
        Value result = FunctionOperators.apply(method, arguments);
        return result != null ? result : (Value) operator.invoke(arguments);
    }

    /** Whether it stands for the part itself, and not for a value that was computed from it. */
    public boolean isOriginal() {
        return true;
    }

    private Value real() {
        if (!isOriginal()) {
            throw part.touch();
        }
        return part.reveal();
    }

    private Applicable function() {
        if (real() instanceof Applicable function) {
            return function;
        }
        throw part.touch();
    }

    @Override
    public Value select(Value argument) {
        return function().select(argument);
    }

    @Override
    public Value getDomain() {
        return function().getDomain();
    }

    @Override
    public Value apply(Value argument, int control) {
        throw part.touch();
    }

    @Override
    public Value apply(Value[] arguments, int control) {
        throw part.touch();
    }

    @Override
    public Value takeExcept(ValueExcept change) {
        // If the whole value is replaced, its old content does not matter.
        return change.idx >= change.path.length ? change.value : real().takeExcept(change);
    }

    @Override
    public boolean equals(Object other) {
        Boolean same = other == this ? Boolean.TRUE : isOriginal() ? part.isSame(other) : null;
        return same != null ? same : real().equals(other);
    }

    @Override
    public int compareTo(Object other) {
        return other == this ? 0 : real().compareTo(other);
    }

    @Override
    public byte getKind() {
        throw part.touch();
    }

    @Override
    public String getKindString() {
        throw part.touch();
    }

    @Override
    public boolean member(Value element) {
        throw part.touch();
    }

    @Override
    public ValueEnumeration elements() {
        throw part.touch();
    }

    @Override
    public Value takeExcept(ValueExcept[] changes) {
        throw part.touch();
    }

    @Override
    boolean assignable(Value value) {
        throw part.touch();
    }

    @Override
    public long fingerPrint(long seed) {
        throw part.touch();
    }

    @Override
    public IValue permute(IMVPerm names) {
        throw part.touch();
    }

    @Override
    public Value toSetEnum() {
        throw part.touch();
    }

    @Override
    public Value toFcnRcd() {
        throw part.touch();
    }

    @Override
    public Value toRcd() {
        throw part.touch();
    }

    @Override
    public Value toTuple() {
        throw part.touch();
    }

    @Override
    public boolean isFinite() {
        throw part.touch();
    }

    @Override
    public int size() {
        throw part.touch();
    }

    @Override
    public StringBuffer toString(StringBuffer text, int offset, boolean swallow) {
        throw part.touch();
    }

    @Override
    public Value normalize() {
        return this;
    }

    @Override
    public void deepNormalize() {
        // The content is hidden, so there is nothing to sort.
    }

    @Override
    public boolean isNormalized() {
        return true;
    }

    @Override
    public boolean isDefined() {
        return true;
    }

    @Override
    public IValue deepCopy() {
        return this;
    }

    @Override
    public boolean mutates() {
        return false;
    }
}
