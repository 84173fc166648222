package dev.quorate.harness.validation;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TlcOptions;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.evaluation.Evaluator;
import dev.quorate.harness.log.LogReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Whether a log is a behaviour of its spec.
 *
 * @param status OK if the spec explains every line; UNDECIDED if too many states agree with the log, if the spec
 *     cannot be evaluated at a line, or if time or memory ran out
 * @param files the log
 * @param lines the number of lines in the log, without the header
 * @param explained how many lines from the start, including those with Init, are a behaviour of the spec
 * @param nodes the number of nodes in the cluster; 0 if time or memory ran out
 * @param events the number of explained events for each action
 * @param story why the next event is not explained, as a {@link dev.quorate.checker.verdict.Failure}, or why there is
 *     no verdict; empty if all events are explained
 * @param isDisabled whether the spec does not allow the next event at all, whatever comes of it
 * @param time the wall-clock time
 * @param cpu the processor time
 */
public record Validation(
        Status status,
        List<Path> files,
        long lines,
        long explained,
        int nodes,
        Map<String, Long> events,
        List<String> story,
        boolean isDisabled,
        Duration time,
        Duration cpu) {

    /** The reason in a story if the spec allows no such event at all. */
    public static final String DISABLED = "the spec does not enable this event here";

    /** The arguments of {@link #of}. */
    record Job(
            List<Path> files,
            Map<String, Value> constants,
            List<Path> library,
            Map<String, String> properties,
            ValidationProgress progress) {}

    /**
     * Validates a log.
     *
     * @param files one file, or one for each process
     * @param library the folders of the specs
     * @throws BadInputException if the log is invalid or belongs to another spec, or if the trace spec has an error
     */
    public static Validation of(
            String spec, List<Path> files, List<Path> library, TlcOptions options, Consumer<String> progress) {
        return of(spec, Map.of(), files, library, options, progress);
    }

    /** The same with other values for some constants of the trace spec. */
    public static Validation of(
            String spec,
            Map<String, Value> constants,
            List<Path> files,
            List<Path> library,
            TlcOptions options,
            Consumer<String> progress) {
        try (LogReader first = LogReader.open(files.get(0), false)) {
            if (!first.header().spec().equals(spec)) {
                throw new BadInputException("%s:1: spec: expected \"%s\", found \"%s\""
                        .formatted(files.get(0), spec, first.header().spec()));
            }
        }
        ValidationProgress run = new ValidationProgress(files, progress);
        Job job = new Job(files, constants, library, options.properties(), run);
        return Evaluator.within(options.timeout(), () -> LogSearch.search(job), run::result);
    }
}
