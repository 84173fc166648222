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
 */
public record TlcOptions(
        List<Path> jars,
        Optional<Duration> timeout,
        Optional<String> memory,
        OptionalInt workers,
        Map<String, String> properties) {
    /** The property that tells TLC's process the working directory of its parent. */
    public static final String STARTED_IN = "quorate.startedIn";

    /** The included version of TLC, without limits. */
    public static final TlcOptions DEFAULT =
            new TlcOptions(List.of(), Optional.empty(), Optional.empty(), OptionalInt.empty());

    /** Options without properties. */
    public TlcOptions(List<Path> jars, Optional<Duration> timeout, Optional<String> memory, OptionalInt workers) {
        this(jars, timeout, memory, workers, Map.of());
    }

    /** The same options with other properties. */
    public TlcOptions withProperties(Map<String, String> others) {
        return new TlcOptions(jars, timeout, memory, workers, others);
    }

    /** The same options with another time limit. */
    public TlcOptions withTimeout(Duration limit) {
        return new TlcOptions(jars, Optional.of(limit), memory, workers, properties);
    }

    /** The same options with another number of workers. */
    public TlcOptions withWorkers(int number) {
        return new TlcOptions(jars, timeout, memory, OptionalInt.of(number), properties);
    }
}
