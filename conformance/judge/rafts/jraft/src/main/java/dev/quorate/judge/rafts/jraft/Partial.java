package dev.quorate.judge.rafts.jraft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.function.Function;

/** Implements only those methods of an interface that a node calls. The others differ from release to release. */
final class Partial {
    private Partial() {}

    /** Each function gets the arguments of the method with its name. Any other abstract method throws. */
    static <T> T of(Class<T> type, Map<String, Function<Object[], Object>> methods) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            } else if (!methods.containsKey(method.getName())) {
                throw new UnsupportedOperationException("the adapter lacks " + method);
            }
            return methods.get(method.getName()).apply(arguments);
        };
        return type.cast(Proxy.newProxyInstance(Partial.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
