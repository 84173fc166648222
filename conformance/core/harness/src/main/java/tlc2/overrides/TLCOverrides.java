package tlc2.overrides;

import dev.quorate.checker.isolated.TraceOperators;
import dev.quorate.harness.isolated.TraceLogs;

/**
 * Registers operators that are written in Java. TLC looks for a class with this name. Without a log, there are none.
 */
public final class TLCOverrides implements ITLCOverrides {
    @Override
    @SuppressWarnings("rawtypes") // As TLC declares it.
    public Class[] get() {
        TraceLogs.showNamedByProperty();
        return TraceOperators.hasLog() ? new Class<?>[] {TraceOperators.class} : new Class<?>[0];
    }
}
