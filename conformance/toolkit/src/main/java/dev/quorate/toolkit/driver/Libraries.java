package dev.quorate.toolkit.driver;

import java.lang.StackWalker.StackFrame;
import java.security.CodeSource;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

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

    /** @param index the place of the call in its method's bytecode */
    private record CallSite(Class<?> caller, int index) {}

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Map<Class<?>, Origin> origins = new ConcurrentHashMap<>();

    /** For each thread, the last call that has had its switch point. */
    private final Map<Thread, CallSite> latest = new ConcurrentHashMap<>();

    private volatile boolean isCodeInFolder;
    private volatile boolean wereCalled;
    private volatile boolean hasSkipped;

    /** Each execution must have the same switch points, or Lincheck could not repeat it. */
    void beginExecution(Object instance) {
        isCodeInFolder = originOf(instance.getClass()) == Origin.USER;
        latest.clear();
    }

    /** A look at the stack takes long, so it is left out until the code has called an object of a library. */
    void beforeCall(Object receiver) {
        if (!wereCalled && receiver != null && originOf(receiver.getClass()) == Origin.LIBRARY) {
            wereCalled = true;
        }
    }

    /** Whether this thread should pass over the switch point that it has reached. */
    boolean skipsSwitch() {
        CallSite call = isCodeInFolder && wereCalled ? STACK.walk(this::libraryCall) : null;
        boolean skips = call != null && call.equals(latest.put(Thread.currentThread(), call));
        if (skips) {
            hasSkipped = true;
        }
        return skips;
    }

    /** Whether any switch point has been left out. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /** Where the user's innermost method has called a library that is running now; or null. */
    private CallSite libraryCall(Stream<StackFrame> stack) {
        Iterator<StackFrame> frames = stack.iterator();
        boolean isBelowLincheck = false;
        boolean isInLibrary = false;
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            Class<?> type = frame.getDeclaringClass();
            isBelowLincheck |= type.getName().startsWith("sun.nio.ch.lincheck.");
            if (type == ConcurrentCalls.Shared.class) {
                break;
            } else if (isBelowLincheck) {
                Origin origin = originOf(type);
                if (origin == Origin.USER) {
                    return isInLibrary ? new CallSite(type, frame.getByteCodeIndex()) : null;
                }
                isInLibrary |= origin == Origin.LIBRARY;
            }
        }
        return null;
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
