package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.Call;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Supplier;

/**
 * An action of the spec with its arguments, and the method that carries it out. The arguments include the choices that
 * the method takes. Events are compared by identity: there is one for each method and arguments.
 */
final class Event {
    private final Call call;
    private final Method method;
    private final List<Supplier<Object>> arguments;

    /**
     * Creates an event.
     *
     * @param arguments each creates an argument as a Java object
     */
    Event(Call call, Method method, List<Supplier<Object>> arguments) {
        this.call = call;
        this.method = method;
        this.arguments = arguments;
    }

    Call call() {
        return call;
    }

    Method method() {
        return method;
    }

    /** New objects for each call. Otherwise, code that compares them with {@code ==} would pass. */
    Object[] arguments() {
        return arguments.stream().map(Supplier::get).toArray();
    }

    @Override
    public String toString() {
        return call.toString();
    }
}
