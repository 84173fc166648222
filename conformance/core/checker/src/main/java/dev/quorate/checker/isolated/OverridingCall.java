package dev.quorate.checker.isolated;

import static dev.quorate.checker.isolated.OverridingMethods.describe;

import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.value.Value;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;

/** Calls a user's override, with the values in TLC's classes. A set arrives as a {@code SetEnumValue}. */
@NullMarked
record OverridingCall(Method method) implements Function<List<Value>, Value> {
    @Override
    public Value apply(List<Value> arguments) {
        try {
            Object[] converted = new Object[arguments.size()];
            for (int i = 0; i < converted.length; i++) {
                converted[i] = as(method.getParameterTypes()[i], arguments.get(i));
            }
            Object result = method.invoke(null, converted);
            if (result == null) {
                throw Failure.error(describe(method) + " has returned null");
            }
            return tree((tlc2.value.impl.Value) result);
        } catch (Failure e) {
            throw e;
        } catch (InvocationTargetException e) {
            throw failure(e.getCause());
        } catch (IllegalAccessException | RuntimeException e) {
            throw failure(e);
        }
    }

    /** TLC has several classes for one value. */
    private Object as(Class<?> type, Value argument) {
        tlc2.value.impl.Value value = (tlc2.value.impl.Value) TlcMaker.of(argument);
        Object converted = value;
        if (type == FcnRcdValue.class) {
            converted = value.toFcnRcd();
        } else if (type == RecordValue.class) {
            converted = value.toRcd();
        } else if (type == TupleValue.class) {
            converted = value.toTuple();
        }
        if (!type.isInstance(converted)) {
            throw Failure.unsupported(
                    "%s, which takes a %s, for %s".formatted(describe(method), type.getSimpleName(), argument));
        }
        return converted;
    }

    private Failure failure(@Nullable Throwable cause) {
        if (cause instanceof VirtualMachineError error) {
            throw error;
        }
        // A cast may be right for the class that TLC would have chosen.
        return cause instanceof LinkageError || cause instanceof ClassCastException
                ? Failure.unsupported(describe(method) + ", which has thrown " + cause)
                : Failure.error(describe(method) + " has thrown " + cause);
    }

    /** Lists what TLC has kept lazy. */
    private Value tree(tlc2.value.impl.Value value) {
        if (value instanceof IntValue
                || value instanceof BoolValue
                || value instanceof StringValue
                || value instanceof ModelValue) {
            return TlcValues.toValue(value);
        } else if (value instanceof Enumerable) {
            return Value.set(Stream.of(TlcValues.elements(value.toSetEnum()))
                    .map(element -> tree((tlc2.value.impl.Value) element))
                    .toList());
        } else if (value.toFcnRcd() instanceof FcnRcdValue function) {
            Object[] keys = TlcValues.keys(function);
            Map<Value, Value> mappings = new HashMap<>();
            for (int i = 0; i < keys.length; i++) {
                mappings.put(tree((tlc2.value.impl.Value) keys[i]), tree(function.values[i]));
            }
            return Value.function(mappings);
        }
        throw Failure.unsupported(describe(method) + ", whose result " + value + " cannot be listed");
    }
}
