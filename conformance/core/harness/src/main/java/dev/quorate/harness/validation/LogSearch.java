package dev.quorate.harness.validation;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.evaluation.State;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows a log through the states of a spec, event by event.
 *
 * <p>It keeps all states that agree with the log so far. There are several if the log does not name every variable.
 */
final class LogSearch {
    /** Keeps the time for a line below a second or so. */
    private static final int MOST_STATES = 10_000;

    /** The number of states in which the reason for a failure is looked for. */
    private static final int MOST_MISMATCHES = 500;

    private final TracedLog log;
    private final ValidationProgress progress;
    private final Map<String, Long> actions = new TreeMap<>();

    /** The states that agree with the log so far. */
    private List<State> reached;

    private long explained;
    private boolean isDisabled;
    private List<String> story = List.of();

    private LogSearch(TracedLog log, ValidationProgress progress) {
        this.log = log;
        this.progress = progress;
        reached = log.start().stream().distinct().toList();
    }

    /** Follows a log to its end, or to the first line that the spec does not explain. */
    static Validation search(Validation.Job job) {
        long start = System.nanoTime();
        long cpuStart = cpuNanos();
        try (TracedLog log = new TracedLog(job)) {
            LogSearch search = new LogSearch(log, job.progress());
            Status status = search.run();
            return new Validation(
                    status,
                    job.files(),
                    log.lines(),
                    search.explained,
                    log.nodes(),
                    search.actions,
                    search.story,
                    search.isDisabled,
                    Duration.ofNanos(System.nanoTime() - start),
                    Duration.ofNanos(cpuNanos() - cpuStart));
        }
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private Status run() {
        if (reached.isEmpty()) {
            throw new BadInputException("the spec has no state in which the log may start");
        }
        Optional<Failure> error = Optional.empty();
        while (explained < log.lines()) {
            TracedLog.Line line = log.line(Math.toIntExact(explained + 1));
            List<State> after = follow(line);
            error = error.or(line::error);
            if (after.isEmpty() && error.isPresent()) {
                // The states that the error has cost, also at an earlier line, might have explained this one.
                story = error.get().lines();
                return Status.UNDECIDED;
            } else if (after.isEmpty()) {
                Mismatch closest = closestMismatch(line);
                story = closest.describe(reached.size());
                isDisabled = closest.isDisabled();
                return Status.FAILED;
            } else if (after.size() > MOST_STATES) {
                story = List.of(tooMany(line, after));
                return Status.UNDECIDED;
            }
            reached = after;
            log.evaluator().keepOnly(reached);
            line.action().ifPresent(action -> actions.merge(action, 1L, Long::sum));
            explained++;
            progress.explained(explained, log.lines());
            TimeLimit.check();
        }
        return Status.OK;
    }

    /** The states after a line. Stops once there are too many. */
    private List<State> follow(TracedLog.Line line) {
        Set<State> after = new LinkedHashSet<>();
        for (State state : reached) {
            if (after.size() <= MOST_STATES) {
                after.addAll(line.fits(state));
            }
        }
        return List.copyOf(after);
    }

    private Mismatch closestMismatch(TracedLog.Line line) {
        return reached.stream()
                .limit(MOST_MISMATCHES)
                .map(state -> new Mismatch(line, state, line.differences(state)))
                .min(Comparator.comparingInt(Mismatch::distance))
                .orElseThrow();
    }

    /** Names the variable that would narrow down the states most. */
    private String tooMany(TracedLog.Line line, List<State> states) {
        String most = "";
        int values = 0;
        for (String variable : log.evaluator().variables()) {
            Set<Integer> different = new HashSet<>();
            states.forEach(state -> different.add(log.evaluator().variable(state, variable)));
            if (different.size() > values) {
                most = variable;
                values = different.size();
            }
        }
        return ("%s: more than %,d states agree with the log up to here. They differ most in %s, which has %,d values:"
                        + " log it, or a part of it")
                .formatted(line.place(), MOST_STATES, most, values);
    }
}
