package dev.quorate.harness.isolated;

import dev.quorate.checker.isolated.GraphState;
import dev.quorate.checker.isolated.TlcValues;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.validation.Validation;
import dev.quorate.harness.validation.ValidationProgress;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows a log through the states of a spec, event by event.
 *
 * <p>It keeps all states that agree with the log so far. There are several if the log does not name every variable.
 *
 * <p>TLC's own search would give the same result for a short log. But it stores a fingerprint and a file for each
 * state, and it counts levels in a 16-bit number.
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
    private List<GraphState> reached;

    private long explained;
    private boolean isDisabled;
    private List<String> story = List.of();

    private LogSearch(TracedLog log, ValidationProgress progress) {
        this.log = log;
        this.progress = progress;
        reached = States.of(log.start()).list();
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
            List<GraphState> after = follow(line);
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
            line.action().ifPresent(action -> actions.merge(action, 1L, Long::sum));
            explained++;
            progress.explained(explained, log.lines());
            TimeLimit.check();
        }
        return Status.OK;
    }

    /** The states after a line. Stops once there are too many. */
    private List<GraphState> follow(TracedLog.Line line) {
        States after = new States();
        for (GraphState state : reached) {
            if (after.list().size() <= MOST_STATES) {
                line.fits(state).forEach(after::add);
            }
        }
        return after.list();
    }

    private Mismatch closestMismatch(TracedLog.Line line) {
        return reached.stream()
                .limit(MOST_MISMATCHES)
                .map(state -> new Mismatch(line, state, line.differences(state)))
                .min(Comparator.comparingInt(Mismatch::distance))
                .orElseThrow();
    }

    /** Names the variable that would narrow down the states most. */
    private static String tooMany(TracedLog.Line line, List<GraphState> states) {
        String most = "";
        int values = 0;
        for (String variable : states.get(0).variables()) {
            GraphState.Variable named = new GraphState.Variable(variable);
            Set<Value> different = new HashSet<>();
            states.forEach(state -> different.add(TlcValues.toValue(named.of(state))));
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
