package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.Call;
import java.lang.reflect.Method;

/**
 * An action of the spec with its arguments, and the method that carries it out. The arguments include the choices that
 * the method takes. Events are compared by identity: there is one for each method and arguments.
 */
final class Event {
    private final Call call;
    private final Method method;
    private final Object[] arguments;

    /**
     * Creates an event.
     *
     * @param arguments the arguments as Java objects
     */
    Event(Call call, Method method, Object[] arguments) {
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

    Object[] arguments() {
        return arguments;
    }

    @Override
    public String toString() {
        return call.toString();
    }
}
