package tlc2.value.impl;

import dev.quorate.checker.isolated.TlcValues;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.BinaryOperator;
import tlc2.module.Bags;
import tlc2.tool.impl.EngineMode;

/** The operator {@code @@} and those of the module Bags, for a {@link HiddenFunction}. */
final class FunctionOperators {
    private FunctionOperators() {}

    /** The result of an operator; null if TLC's own code must compute it. */
    static Value apply(Method operator, Value[] arguments) {
        Class<?> module = operator.getDeclaringClass();
        if (module == Bags.class && EngineMode.isOn()) {
            return ofBags(operator.getName(), arguments);
        } else if (module != tlc2.module.TLC.class || !operator.getName().equals("CombineFcn")) {
            return null;
        } else if (arguments[0] instanceof HiddenFunction left) {
            return merged(left, arguments[1], (own, other) -> own != null ? own : other);
        }
        return arguments[1] instanceof HiddenFunction right ? merged(right, arguments[0], (own, other) -> other) : null;
    }

    @SuppressWarnings("ReferenceEquality")
    private static Value ofBags(String operator, Value[] arguments) {
        HiddenFunction hidden = null;
        Value other = null;
        for (Value argument : arguments) {
            if (hidden == null && argument instanceof HiddenFunction function && isBag(function)) {
                hidden = function;
            } else if (!(argument instanceof OpValue)) {
                // Touches whatever is hidden in it. TLC would silently take a hidden count for one that is no number.
                TlcValues.fingerprint(argument);
                other = argument;
            }
        }
        if (hidden == null) {
            return null;
        }
        boolean isFirst = arguments[0] == hidden;
        return switch (operator) {
            case "BagToSet" -> hidden.getDomain();
            case "BagIn" -> isFirst ? null : hidden.find(other) != null ? BoolValue.ValTrue : BoolValue.ValFalse;
            case "CopiesIn" -> isFirst ? null : IntValue.gen(count(hidden.find(other)));
            case "BagCup" ->
                isBag(other) ? merged(hidden, other, (own, more) -> copies(count(own) + count(more))) : null;
            case "BagDiff" ->
                isFirst && isBag(other) ? merged(hidden, other, (own, less) -> copies(count(own) - count(less))) : null;
            default -> null;
        };
    }

    private static boolean isBag(Value value) {
        return value instanceof HiddenFunction function
                ? function.keyed.isBag()
                        && function.changes.values().stream()
                                .filter(Objects::nonNull)
                                .allMatch(result -> result instanceof IntValue copies && copies.val > 0)
                : Bags.IsABag(value).getVal();
    }

    private static int count(Value copies) {
        return copies == null ? 0 : ((IntValue) copies).val;
    }

    private static Value copies(int count) {
        return count > 0 ? IntValue.gen(count) : null;
    }

    /** Combines the results of two functions, for the arguments of the second. Null if that is no function. */
    private static Value merged(HiddenFunction hidden, Value other, BinaryOperator<Value> combine) {
        if (!(other.toFcnRcd() instanceof FcnRcdValue function)) {
            return null;
        }
        HiddenFunction result = hidden;
        Value[] arguments = function.getDomainAsValues();
        for (int i = 0; i < arguments.length; i++) {
            result = result.with(arguments[i], combine.apply(hidden.find(arguments[i]), function.values[i]));
        }
        return result;
    }
}
