package tlc2.tool.impl;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Spares TLC some work that has no effect on a result. */
public final class Savings {
    private static final Map<Method, MethodHandle> SPREADERS = new ConcurrentHashMap<>();

    private Savings() {}

    /**
     * Replaces {@code MethodHandle.asSpreader} for an operator that is written in Java, such as {@code +}. TLC makes new
     * handles for each spec, and the JVM would generate and compile code for each. A handle depends only on its method.
     */
    public static MethodHandle spreader(MethodHandle handle, Class<?> array, int length, Method method) {
        return SPREADERS.computeIfAbsent(method, any -> handle.asSpreader(array, length));
    }

    /** Replaces TLC's copy of each message to the JVM's flight recorder, which takes a tenth of a second to load. */
    public static String unrecorded(String message) {
        return message;
    }

    /** The same for the numbers of states. */
    public static void unrecordedProgress() {}
}
