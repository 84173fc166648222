package dev.quorate.conformance.mapping;

import dev.quorate.conformance.tlc.TlcLoader;
import dev.quorate.conformance.tlc.TlcOptions;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.validation.ValidationProgress;
import dev.quorate.conformance.value.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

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

    /**
     * The arguments of {@link #of}, for a copy of TLC.
     *
     * @param start begins a run with its files
     */
    public record Job(
            Path mapping,
            List<Path> logs,
            List<Path> library,
            boolean countsStates,
            Function<List<Path>, ValidationProgress> start) {}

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
        List<ValidationProgress> runs = new CopyOnWriteArrayList<>();
        Function<List<Path>, ValidationProgress> start = files -> {
            runs.add(new ValidationProgress(files, progress));
            return runs.get(runs.size() - 1);
        };
        return TlcLoader.run(
                MappedCheck.class,
                new Job(mapping, logs, library, countStates, start),
                options,
                why -> unfinished(runs, why));
    }

    /** The results so far. Time may also run out before the first run, or after the last one. */
    private static LogCheck unfinished(List<ValidationProgress> runs, String why) {
        List<Validation> results = new ArrayList<>();
        runs.forEach(run -> results.add(run.result(why)));
        if (results.stream().noneMatch(result -> result.status() == Status.UNDECIDED)) {
            results.add(Validation.undecided(why));
        }
        return new LogCheck(results, Map.of(), Optional.empty());
    }

    /** Whether a file is a mapping file, and not the name of a spec. */
    public static boolean isMapping(String name) {
        return name.endsWith(".yaml") || name.endsWith(".yml");
    }
}
