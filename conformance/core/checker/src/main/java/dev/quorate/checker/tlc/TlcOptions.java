package dev.quorate.checker.tlc;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Options for running TLC.
 *
 * @param jars an official {@code tla2tools.jar} that replaces the version included in Quorate, and jars with more modules
 *     for it; empty for the included version
 * @param timeout the time limit for a run, after which the result is undecided
 * @param memory the size of TLC's heap in Java's notation, such as {@code 4g}
 * @param workers the number of workers for models that do not set it; if empty, one per core
 * @param properties the properties of TLC's JVM
 * @param simulation empty for a search of all states
 * @param acceptsView whether liveness counts as tested, and not as undecided, if a VIEW or a SYMMETRY merges states
 */
public record TlcOptions(
        List<Path> jars,
        Optional<Duration> timeout,
        Optional<String> memory,
        OptionalInt workers,
        Map<String, String> properties,
        Optional<Simulation> simulation,
        boolean acceptsView) {
    /**
     * Random behaviours in place of a whole search.
     *
     * @param depth the most steps in each one
     */
    public record Simulation(long seed, int behaviours, int depth) {
        /** The options that repeat it. */
        @Override
        public String toString() {
            return "--simulate --seed " + seed + " --behaviours " + behaviours + " --depth " + depth;
        }
    }

    /** The included version of TLC, without limits. */
    public static final TlcOptions DEFAULT =
            new TlcOptions(List.of(), Optional.empty(), Optional.empty(), OptionalInt.empty());

    /** Options without properties. */
    public TlcOptions(List<Path> jars, Optional<Duration> timeout, Optional<String> memory, OptionalInt workers) {
        this(jars, timeout, memory, workers, Map.of(), Optional.empty(), false);
    }

    /** The same options with other properties. */
    public TlcOptions withProperties(Map<String, String> others) {
        return new TlcOptions(jars, timeout, memory, workers, others, simulation, acceptsView);
    }

    /** The same options for a simulation. One worker always finds the same for a seed. */
    public TlcOptions simulating(Simulation walks) {
        return new TlcOptions(jars, timeout, memory, OptionalInt.of(1), properties, Optional.of(walks), acceptsView);
    }

    /** The same options, which accept TLC's answer about liveness under a VIEW or a SYMMETRY. */
    public TlcOptions acceptingView() {
        return new TlcOptions(jars, timeout, memory, workers, properties, simulation, true);
    }

    /** The same options with another number of workers. */
    public TlcOptions withWorkers(int number) {
        return new TlcOptions(jars, timeout, memory, OptionalInt.of(number), properties, simulation, acceptsView);
    }
}
