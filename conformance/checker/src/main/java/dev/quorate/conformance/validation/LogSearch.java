package dev.quorate.conformance.validation;

import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.TimeLimit;
import dev.quorate.conformance.tlc.TlcValues;
import dev.quorate.conformance.value.Status;
import dev.quorate.conformance.value.Value;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows a log through the states of a spec, event by event.
 *
 * <p>It keeps all states that agree with the log so far. There are several if the log does not name every variable and
 * argument, if hidden steps may have happened, or if the order of some events is unknown.
 *
 * <p>TLC's own search would give the same result for a short log. But it stores a fingerprint and a file for each
 * state, and it counts levels in a 16-bit number.
 */
public final class LogSearch {
    /** Keeps the time for a line below a second or so. */
    public static final int MOST_STATES = 10_000;

    /** The number of states in which the reason for a failure is looked for. */
    private static final int MOST_MISMATCHES = 500;

    /** Limits the memory for the fingerprints in {@link #certain}. */
    private static final int MOST_CERTAIN = 1_000_000;

    private final SpecLog log;

    /** Whether hidden steps are tried before every line, and not only where a line needs them. */
    private final boolean isThorough;

    private final ValidationProgress progress;
    private final Map<String, Long> actions = new TreeMap<>();

    /** The fingerprints of the states that the run has certainly reached, if they are wanted. */
    private final Optional<Set<Long>> certain;

    /** For each order of the events so far, the states that agree with the log. */
    private Map<List<Long>, States> reached = new HashMap<>();

    private long explained;
    private List<String> failure = List.of();
    private Optional<String> undecided = Optional.empty();

    /** Whether there were too many states to try all hidden steps. */
    private boolean isIncomplete;

    /** Whether there is no verdict because of the number of states. */
    private boolean hasTooManyStates;

    /** The first line that was explained, but that might have other explanations in a larger model. */
    private Optional<String> outsideModel = Optional.empty();

    private LogSearch(SpecLog log, boolean isThorough, boolean countsStates, ValidationProgress progress) {
        this.log = log;
        this.isThorough = isThorough;
        this.progress = progress;
        certain = countsStates ? Optional.of(new HashSet<>()) : Optional.empty();
    }

    /**
     * Follows the log of one run. Hidden steps may happen anywhere, but almost all logs can be explained if they happen
     * as late as possible. So this tries every place only if that fails.
     *
     * @param log opens the log at its start
     * @param states receives the fingerprints of the states that the run has certainly reached
     */
    public static Validation search(Supplier<SpecLog> log, Optional<Set<Long>> states, ValidationProgress progress) {
        long start = System.nanoTime();
        long cpuStart = cpuNanos();
        LogSearch quick = new LogSearch(log.get(), false, states.isPresent(), progress).run();
        LogSearch search = quick;
        if (quick.status() != Status.OK && !quick.hasTooManyStates && quick.log.hiddenSteps() > 0) {
            LogSearch thorough = new LogSearch(log.get(), true, states.isPresent(), progress).run();
            search = thorough.hasTooManyStates ? quick : thorough;
            if (thorough.hasTooManyStates && quick.undecided.isEmpty()) {
                quick.undecided =
                        thorough.undecided.map("this may be wrong, if a hidden step happened earlier: "::concat);
            }
        }
        search.certain.ifPresent(found -> states.orElseThrow().addAll(found));
        return new Validation(
                search.status(),
                search.log.files(),
                search.log.lines(),
                search.explained,
                search.log.nodes(),
                search.actions,
                Stream.concat(search.failure.stream(), search.undecided.stream())
                        .toList(),
                Duration.ofNanos(System.nanoTime() - start),
                Duration.ofNanos(cpuNanos() - cpuStart));
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private Status status() {
        if (undecided.isPresent()) {
            return Status.UNDECIDED;
        }
        return failure.isEmpty() ? Status.OK : Status.FAILED;
    }

    private LogSearch run() {
        try (log) {
            List<GraphState> start = log.start();
            if (start.isEmpty()) {
                throw new BadInputException("the spec has no state in which the log may start");
            }
            reached.put(Collections.nCopies(log.separateFiles(), 0L), States.of(start));
            countState();
            Line line = next();
            while (line.last != null && advance(line)) {
                explained++;
                progress.explained(explained, log.lines());
                TimeLimit.check();
                line = next();
            }
            return this;
        }
    }

    /** The events that can come next, and the states after them. */
    private static final class Line {
        final Map<List<Long>, States> after = new LinkedHashMap<>();

        /** The actions that are certain to have happened, because each possible step has them. */
        Set<String> actions;

        /** One of the events; null at the end of the log. */
        SpecLog.Event last;

        /** An event with a value that the model lacks. */
        Optional<String> outsideModel = Optional.empty();
    }

    /** Moves to the states after a line, unless there are none or too many. */
    private boolean advance(Line line) {
        if (line.after.isEmpty() && line.outsideModel.isPresent()) {
            undecided = line.outsideModel;
            return false;
        } else if (line.after.isEmpty()) {
            failure = closestMismatch().describe(size(reached));
            undecided = outsideModel.map("this may be wrong, because of an earlier line: "::concat);
            if (isIncomplete) {
                hasTooManyStates = true;
                undecided = Optional.of(
                        "this may be wrong: not all hidden steps were tried, because they lead to too many states");
            }
            return false;
        } else if (size(line.after) > MOST_STATES) {
            hasTooManyStates = true;
            undecided = Optional.of(tooMany(line));
            return false;
        }
        reached = line.after;
        outsideModel = outsideModel.or(() -> line.outsideModel);
        line.actions.forEach(action -> actions.merge(action, 1L, Long::sum));
        countState();
        log.forget(reached.keySet().stream().reduce(LogSearch::least).orElseThrow());
        return true;
    }

    private void countState() {
        if (certain.isPresent() && size(reached) == 1 && certain.get().size() < MOST_CERTAIN) {
            certain.get().add(all(reached).get(0).fingerprint());
        }
    }

    /** Follows the next event. Adds the states after hidden steps to those that were reached before it. */
    private Line next() {
        if (log.hiddenSteps() > 0
                && reached.keySet().stream().allMatch(taken -> log.next(taken).isEmpty())) {
            return new Line();
        }
        Line line = isThorough ? new Line() : follow();
        for (int i = 0; i < log.hiddenSteps() && line.after.isEmpty(); i++) {
            int before = size(reached);
            reached.values().forEach(this::addHidden);
            isIncomplete |= size(reached) > MOST_STATES;
            if (size(reached) == before || size(reached) > MOST_STATES) {
                break;
            } else if (!isThorough) {
                line = follow();
            }
        }
        return isThorough ? follow() : line;
    }

    private void addHidden(States states) {
        for (GraphState state : states.latest()) {
            if (states.list().size() <= MOST_STATES) {
                log.afterHiddenStep(state).forEach(states::add);
            }
        }
    }

    private Line follow() {
        Line line = new Line();
        reached.forEach((taken, states) -> {
            for (SpecLog.Event event : log.next(taken)) {
                line.last = event;
                List<Long> then = new ArrayList<>(taken);
                then.set(event.file(), taken.get(event.file()) + 1);
                states.list().forEach(state -> follow(event, state, then, line));
                line.outsideModel =
                        line.outsideModel.or(() -> event.outsideModel().map(why -> event.place() + ": " + why));
            }
        });
        return line;
    }

    private static void follow(SpecLog.Event event, GraphState state, List<Long> taken, Line line) {
        if (line.after.containsKey(taken) && line.after.get(taken).list().size() > MOST_STATES) {
            return;
        }
        for (SpecLog.Fit fit : event.fits(state)) {
            line.after.computeIfAbsent(taken, any -> new States()).add(fit.after());
            if (line.actions == null) {
                line.actions = new HashSet<>(fit.actions());
            }
            line.actions.retainAll(fit.actions());
        }
    }

    private Mismatch closestMismatch() {
        List<Mismatch> mismatches = new ArrayList<>();
        reached.forEach((taken, states) -> {
            for (SpecLog.Event event : log.next(taken)) {
                states.list().stream()
                        .limit(MOST_MISMATCHES)
                        .forEach(state -> mismatches.add(new Mismatch(event, state, event.differences(state))));
            }
        });
        return Collections.min(mismatches, Comparator.comparingInt(Mismatch::distance));
    }

    /** Names the variable that would narrow down the states most. */
    private static String tooMany(Line line) {
        if (line.after.size() > 100) {
            return "%s: the events can be in more than %,d orders; reduce `tolerance` in the mapping file"
                    .formatted(line.last.place(), line.after.size());
        }
        List<GraphState> states = all(line.after);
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
                .formatted(line.last.place(), MOST_STATES, most, values);
    }

    private static List<GraphState> all(Map<List<Long>, States> orders) {
        return orders.values().stream()
                .flatMap(states -> states.list().stream())
                .toList();
    }

    private static int size(Map<List<Long>, States> orders) {
        return orders.values().stream().mapToInt(states -> states.list().size()).sum();
    }

    /** How many events of each file both orders have taken. */
    private static List<Long> least(List<Long> one, List<Long> other) {
        return IntStream.range(0, one.size())
                .mapToObj(file -> Math.min(one.get(file), other.get(file)))
                .toList();
    }
}
