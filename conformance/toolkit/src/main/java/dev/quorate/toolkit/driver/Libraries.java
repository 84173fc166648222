package dev.quorate.toolkit.driver;

import static java.lang.StackWalker.Option.DROP_METHOD_INFO;
import static java.lang.StackWalker.Option.RETAIN_CLASS_REFERENCE;

import java.lang.StackWalker.StackFrame;
import java.security.CodeSource;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the threads switch only once in each call from the user's own code to a library. A library is any jar but that of
 * the class under test. Such a call can make hundreds of reads and writes. If each of them were a switch point, a sample of
 * interleavings would have hardly any switch in the user's code. This only leaves out interleavings, so it cannot make
 * right code fail.
 *
 * <p>A race can also be inside a jar, which the user may have written. So later rounds open the jars, the smallest first.
 */
final class Libraries {
    /**
     * The switch points that the open libraries of a round may have together in one execution. The best races get 200
     * interleavings. These can try each of 200 points, or each pair of 20.
     */
    static final List<Integer> MOST_SWITCH_POINTS = List.of(20, 100, 200);

    /** Stands for the JDK and for generated classes. They count as a part of their caller. */
    private static final String JDK = "";

    /** The only part of the JDK that counts as a library. */
    private static final String LOGGING = "java.util.logging";

    private static final StackWalker STACK = StackWalker.getInstance(Set.of(RETAIN_CLASS_REFERENCE, DROP_METHOD_INFO));

    /** The jar or the folder of each class. */
    private final Map<Class<?>, String> origins = new ConcurrentHashMap<>();

    /** The threads that have had a switch point in a library since the user's code made its last call. */
    private final Set<Thread> served = ConcurrentHashMap.newKeySet();

    /** The switch points of each library in the current race, skipped or not. */
    private final Map<String, Integer> switchPoints = new ConcurrentHashMap<>();

    /**
     * The libraries that have made a call since the last switch point. The next one counts for them, too: with only final
     * fields, a jar has no point of its own, but once it is open, each of its calls to another library has one.
     */
    private final Set<String> callers = ConcurrentHashMap.newKeySet();

    /** Where the class under test comes from. */
    private volatile String home = JDK;

    private volatile Set<String> opened = Set.of();
    private volatile boolean hasSkipped;

    /** @param opened the libraries that count as the user's own code in this race */
    void beginRace(Set<String> opened) {
        this.opened = opened;
        switchPoints.clear();
    }

    /** Each execution must have the same switch points, or Lincheck could not repeat it. */
    void beginExecution(Object instance) {
        home = origin(instance.getClass());
        served.clear();
        callers.clear();
    }

    void beforeCall() {
        if (!served.contains(Thread.currentThread())) {
            return;
        }
        String caller = running();
        if (isLibrary(caller)) {
            callers.add(caller);
        } else {
            served.remove(Thread.currentThread());
        }
    }

    /** Whether this thread should pass over the switch point that it has reached. */
    boolean skipsSwitch() {
        String origin = running();
        if (!isLibrary(origin)) {
            return false;
        }
        callers.add(origin);
        callers.forEach(library -> switchPoints.merge(library, 1, Integer::sum));
        callers.clear();
        boolean skips = !served.add(Thread.currentThread());
        if (skips) {
            hasSkipped = true;
        }
        return skips;
    }

    /** Whether any switch point has been left out. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /**
     * The libraries to open in the rounds between the first and the last. Each set is larger than the one before. None is
     * empty, and none has all libraries of the race.
     *
     * @param executions how often the current race has run
     */
    List<Set<String>> smallestFirst(int executions) {
        return smallestFirst(switchPoints, executions);
    }

    static List<Set<String>> smallestFirst(Map<String, Integer> switchPoints, int executions) {
        return MOST_SWITCH_POINTS.stream()
                .map(most -> smallest(switchPoints, most * executions))
                .filter(small -> !small.isEmpty() && small.size() < switchPoints.size())
                .distinct()
                .toList();
    }

    private static Set<String> smallest(Map<String, Integer> switchPoints, int most) {
        // The result must not depend on the folders of the jars.
        Comparator<String> byName = Comparator.comparing(library -> library.substring(library.lastIndexOf('/') + 1));
        Set<String> small = new HashSet<>();
        int sum = 0;
        for (String library : switchPoints.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(switchPoints::get).thenComparing(byName))
                .toList()) {
            sum += switchPoints.get(library);
            if (sum <= most) {
                small.add(library);
            }
        }
        return small;
    }

    boolean isLibrary(String origin) {
        return (origin.endsWith(".jar") || origin.equals(LOGGING)) && !origin.equals(home) && !opened.contains(origin);
    }

    /** The origin of the innermost method of the watched code that is not the JDK's. */
    private String running() {
        return STACK.walk(frames -> {
            // A stream would be slow here, because Lincheck may have changed its classes.
            boolean isBelowLincheck = false;
            for (Iterator<StackFrame> each = frames.iterator(); each.hasNext(); ) {
                Class<?> type = each.next().getDeclaringClass();
                isBelowLincheck |= type.getName().startsWith("sun.nio.ch.lincheck.");
                String origin = isBelowLincheck ? origins.computeIfAbsent(type, Libraries::origin) : JDK;
                if (!origin.equals(JDK)) {
                    return type == ConcurrentCalls.Shared.class ? home : origin;
                }
            }
            return JDK;
        });
    }

    static String origin(Class<?> type) {
        if (type.getPackageName().equals(LOGGING)) {
            return LOGGING;
        }
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return Unwatched.isOfJdk(type) || source == null || source.getLocation() == null
                ? JDK
                : source.getLocation().getPath();
    }
}
