package dev.quorate.toolkit.driver;

import static java.lang.StackWalker.Option.DROP_METHOD_INFO;
import static java.lang.StackWalker.Option.RETAIN_CLASS_REFERENCE;

import java.lang.StackWalker.StackFrame;
import java.security.CodeSource;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the threads switch only once in each call from the user's own code to a library. A library is any jar but that of
 * the class under test. Such a call can make hundreds of reads and writes. If each of them were a switch point, a sample of
 * interleavings would have hardly any switch in the user's code. This only leaves out interleavings, so it cannot make
 * right code fail.
 */
final class Libraries {
    /** The JDK counts as a part of its caller. Only its loggers count as a library. */
    enum Origin {
        JDK,
        LIBRARY,
        USER
    }

    private static final StackWalker STACK = StackWalker.getInstance(Set.of(RETAIN_CLASS_REFERENCE, DROP_METHOD_INFO));

    private final Map<Class<?>, Origin> origins = new ConcurrentHashMap<>();

    /** The threads that have had a switch point in a library since the user's code made its last call. */
    private final Set<Thread> served = ConcurrentHashMap.newKeySet();

    /** Where the class under test comes from. */
    private volatile String home = "";

    private volatile boolean hasSkipped;

    /** Each execution must have the same switch points, or Lincheck could not repeat it. */
    void beginExecution(Object instance) {
        home = location(instance.getClass());
        served.clear();
    }

    void beforeCall() {
        if (served.contains(Thread.currentThread()) && !isInLibrary()) {
            served.remove(Thread.currentThread());
        }
    }

    /** Whether this thread should pass over the switch point that it has reached. */
    boolean skipsSwitch() {
        boolean skips = isInLibrary() && !served.add(Thread.currentThread());
        if (skips) {
            hasSkipped = true;
        }
        return skips;
    }

    /** Whether any switch point has been left out. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /** Judges by the innermost method of the watched code that is not the JDK's. */
    private boolean isInLibrary() {
        return STACK.walk(frames -> {
            // A stream would be slow here, because Lincheck may have changed its classes.
            boolean isBelowLincheck = false;
            for (Iterator<StackFrame> each = frames.iterator(); each.hasNext(); ) {
                Class<?> type = each.next().getDeclaringClass();
                isBelowLincheck |= type.getName().startsWith("sun.nio.ch.lincheck.");
                if (isBelowLincheck && originOf(type) != Origin.JDK) {
                    return originOf(type) == Origin.LIBRARY && type != ConcurrentCalls.Shared.class;
                }
            }
            return false;
        });
    }

    Origin originOf(Class<?> type) {
        return origins.computeIfAbsent(type, this::origin);
    }

    private Origin origin(Class<?> type) {
        String location = location(type);
        if (type.getPackageName().equals("java.util.logging")) {
            return Origin.LIBRARY;
        } else if (Unwatched.isOfJdk(type) || location.isEmpty()) {
            return Origin.JDK;
        }
        return location.endsWith(".jar") && !location.equals(home) ? Origin.LIBRARY : Origin.USER;
    }

    /** Is empty for a class that was generated. */
    private static String location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? ""
                : source.getLocation().getPath();
    }
}
