package dev.quorate.suite.bugs;

import java.util.List;
import java.util.Optional;

/**
 * The bugs that are planted in the server, and the layers that run its code. Another module implements this,
 * and {@link java.util.ServiceLoader} finds it.
 */
public interface ServerBugs {
    /** The classes with the bugs. */
    List<Class<?>> families();

    /** Whether a layer runs the code that has the bug. */
    boolean runs(KnownBug bug, Layer layer);

    /** Has a layer look for a bug that {@link #runs} there. Returns empty if it notices nothing. */
    Optional<BugFinding> find(KnownBug bug, Layer layer);

    /** Looks for a bug first where a layer has found it before. */
    Optional<BugFinding> confirm(KnownBug bug, BugFinding known);
}
