package dev.quorate.checker.compiler.search;

import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * How to search. None of this changes the result of a search that comes to its end.
 *
 * @param workers the number of threads; if empty, the running searches share the cores
 * @param mostStates the search gives up when it has found more
 * @param mostBytes the memory above which it uses the disk, if the JVM does not set a lower limit
 * @param livenessAfter when states times depth reaches this, liveness is checked in the graph so far
 * @param checksAll whether bytecode runs from the start, and the interpreter repeats every state, not just a sample
 * @param progress receives messages, one line at a time
 */
public record Options(
        OptionalInt workers,
        long mostStates,
        long mostBytes,
        long livenessAfter,
        boolean checksAll,
        Consumer<String> progress,
        Extras extras) {
    public static final Options DEFAULT =
            new Options(OptionalInt.empty(), Long.MAX_VALUE, Long.MAX_VALUE, 250_000, false, _ -> {}, Extras.NONE);

    public Options withWorkers(OptionalInt number) {
        return new Options(number, mostStates, mostBytes, livenessAfter, checksAll, progress, extras);
    }

    public Options withMostStates(long states) {
        return new Options(workers, states, mostBytes, livenessAfter, checksAll, progress, extras);
    }

    public Options withMostBytes(long bytes) {
        return new Options(workers, mostStates, bytes, livenessAfter, checksAll, progress, extras);
    }

    public Options checkingAll() {
        return new Options(workers, mostStates, mostBytes, livenessAfter, true, progress, extras);
    }

    public Options reporting(Consumer<String> listener) {
        return new Options(workers, mostStates, mostBytes, livenessAfter, checksAll, listener, extras);
    }

    public Options with(Extras others) {
        return new Options(workers, mostStates, mostBytes, livenessAfter, checksAll, progress, others);
    }
}
