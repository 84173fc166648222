package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Collects the results of a command, and sums them up. Its clock starts when it is created. */
public final class Results {
    private final List<Result> all = new ArrayList<>();
    private final Map<String, String> skipped = new TreeMap<>();
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final long startNanos = System.nanoTime();

    public void add(Result result) {
        all.add(result);
    }

    /** Notes something that was not asked for, and why it is not checked. */
    public void skip(String name, String reason) {
        skipped.put(name, reason);
    }

    Map<String, String> skipped() {
        return skipped;
    }

    public List<Result> list() {
        return List.copyOf(all);
    }

    public int size() {
        return all.size();
    }

    public Results of(Result.Kind kind) {
        return where(result -> result.kind() == kind);
    }

    public Results where(Predicate<Result> condition) {
        Results some = new Results();
        all.stream().filter(condition).forEach(some::add);
        return some;
    }

    /** Divides the results into groups, which are sorted by name. */
    public Map<String, Results> by(Function<Result, String> group) {
        Map<String, Results> groups = new TreeMap<>();
        all.forEach(result -> groups.computeIfAbsent(group.apply(result), name -> new Results())
                .add(result));
        return groups;
    }

    /** The worst status. */
    public Status status() {
        return all.stream().map(Result::status).reduce(Status.OK, Status::and);
    }

    /** The highest status that TLC has for any of the models. It is 0 only if {@link #status} is OK, too. */
    public int tlcExitStatus() {
        return all.stream()
                .mapToInt(result -> result.facts().get("tlcExitStatus") instanceof Integer status
                                && status > 0
                                && result.status() != Status.UNDECIDED
                        ? status
                        : result.status().exitStatus())
                .max()
                .orElse(0);
    }

    /** The number of results with this status. */
    public int count(Status status) {
        return where(result -> result.status() == status).size();
    }

    public long sum(String count) {
        return all.stream().mapToLong(result -> result.count(count)).sum();
    }

    /** A summary such as "3 of 4 models as expected". */
    public String asExpected(String things) {
        return count(Status.OK) + " of " + size() + " " + things + " as expected";
    }

    /** The end of a line that says when these results were found; empty unless all of them are cached. */
    public String unchanged() {
        List<String> dates = all.stream()
                .map(result -> result.fact(Result.UNCHANGED_SINCE))
                .sorted()
                .toList();
        return dates.isEmpty() || dates.contains("") ? "" : ", unchanged since " + dates.getLast();
    }

    Instant start() {
        return start;
    }

    public double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
