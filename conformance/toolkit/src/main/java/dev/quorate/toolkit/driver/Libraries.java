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
 * Lets the threads switch only once in each call from the user's own code, which is in a folder, to a library, which is in a
 * jar. Such a call can make hundreds of reads and writes. If each of them were a switch point, a sample of interleavings would
 * have hardly any switch in the user's code. This only leaves out interleavings, so it cannot make right code fail.
 */
final class Libraries {
    /** The JDK counts as a part of its caller. Only its loggers count as a library. */
    private enum Origin {
        JDK,
        LIBRARY,
        USER
    }

    private static final StackWalker STACK = StackWalker.getInstance(Set.of(RETAIN_CLASS_REFERENCE, DROP_METHOD_INFO));

    private final Map<Class<?>, Origin> origins = new ConcurrentHashMap<>();

    /** The threads that have had a switch point in a library since the user's code made its last call. */
    private final Set<Thread> served = ConcurrentHashMap.newKeySet();

    /** If not, nothing tells the user's code from a library. */
    private volatile boolean isCodeInFolder;

    private volatile boolean hasSkipped;

    /** Each execution must have the same switch points, or Lincheck could not repeat it. */
    void beginExecution(Object instance) {
        isCodeInFolder = originOf(instance.getClass()) == Origin.USER;
        served.clear();
    }

    void beforeCall() {
        if (served.contains(Thread.currentThread()) && !isInLibrary()) {
            served.remove(Thread.currentThread());
        }
    }

    /** Whether this thread should pass over the switch point that it has reached. */
    boolean skipsSwitch() {
        boolean skips = isCodeInFolder && isInLibrary() && !served.add(Thread.currentThread());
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

    private Origin originOf(Class<?> type) {
        return origins.computeIfAbsent(type, Libraries::origin);
    }

    private static Origin origin(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (type.getPackageName().equals("java.util.logging")) {
            return Origin.LIBRARY;
        } else if (Unwatched.isOfJdk(type) || source == null || source.getLocation() == null) {
            return Origin.JDK;
        }
        return source.getLocation().getPath().endsWith(".jar") ? Origin.LIBRARY : Origin.USER;
    }
}
