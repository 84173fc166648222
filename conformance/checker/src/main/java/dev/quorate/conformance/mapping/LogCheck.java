package dev.quorate.conformance.mapping;

import dev.quorate.conformance.tlc.TlcLoader;
import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Whether the logs of a program are behaviours of a spec, according to a mapping file.
 *
 * @param runs the result for each run
 * @param actions the number of events for each action of the spec, also for those that never happened
 * @param states which states of the model were reached; empty unless asked for
 */
public record LogCheck(List<Validation> runs, Map<String, Long> actions, Optional<StateCoverage> states) {
    /**
     * The share of the model's states that the logs have reached.
     *
     * @param reached the number of different states
     * @param all the number of states of the model; 0 if it has too many to count
     * @param missed the number of states that were never reached, although only this action was missing
     */
    public record StateCoverage(long reached, long all, Map<String, Long> missed) {}

    /** The arguments of {@link #of}, for a copy of TLC. */
    public record Job(
            Path mapping, List<Path> logs, List<Path> library, boolean countsStates, Consumer<String> progress) {}

    /**
     * Checks logs. If the mapping says how to order events, all files belong to one run, and a folder stands for the
     * files of one run. Otherwise, each file is a run of its own.
     *
     * @param mapping the mapping file
     * @param library the folders and jars with modules that the spec uses
     * @param countStates whether to count the states that were reached, which takes more time
     * @throws BadInputException if the mapping, the spec or a log is invalid
     */
    public static LogCheck of(
            Path mapping,
            List<Path> logs,
            List<Path> library,
            boolean countStates,
            TlcOptions options,
            Consumer<String> progress) {
        return TlcLoader.run(
                MappedCheck.class,
                new Job(mapping, logs, library, countStates, progress),
                options,
                why -> new LogCheck(List.of(Validation.undecided(why)), Map.of(), Optional.empty()));
    }

    /** Whether a file is a mapping file, and not the name of a spec. */
    public static boolean isMapping(String name) {
        return name.endsWith(".yaml") || name.endsWith(".yml");
    }
}
