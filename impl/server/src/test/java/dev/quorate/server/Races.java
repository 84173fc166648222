package dev.quorate.server;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.StressOptions;

/** Runs Lincheck on structures that threads share. */
public final class Races {
    /** The JDK's concurrent collections, and the log. Threads take no turns inside them. */
    private static final String TRUSTED = "java.util.concurrent.Concurrent.*|org.slf4j.*";

    private Races() {}

    /**
     * Lets two threads call a class's {@code @Operation}s. In each interleaving that is tried, the results must be those of
     * some order of the calls, its {@code @Validate} method must pass at the end, and no thread may hang.
     */
    public static void check(Class<?> operations) {
        new ModelCheckingOptions()
                .threads(2)
                .actorsPerThread(2)
                .actorsBefore(1)
                .actorsAfter(2)
                .iterations(15)
                .invocationsPerIteration(100)
                .minimizeFailedScenario(false)
                .addGuarantee(
                        forClasses(name -> name.matches(TRUSTED)).allMethods().treatAsAtomic())
                .check(operations);
    }

    /** The same under the machine's own scheduling. The model checker refuses paths, and is too slow for a whole turn. */
    public static void stress(Class<?> operations) {
        stress(operations, 500);
    }

    /** The same with another number of runs for each scenario. */
    public static void stress(Class<?> operations, int repetitions) {
        new StressOptions()
                .threads(2)
                .actorsPerThread(3)
                .actorsBefore(0)
                .actorsAfter(1)
                .iterations(20)
                .invocationsPerIteration(repetitions)
                .minimizeFailedScenario(false)
                .check(operations);
    }
}
