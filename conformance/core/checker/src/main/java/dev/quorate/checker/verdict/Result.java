package dev.quorate.checker.verdict;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of one check, of whatever kind. All reports are written from these records.
 *
 * @param kind what was checked
 * @param group the spec, or what else belongs together; may be empty
 * @param name the name within the group
 * @param status how the check ended
 * @param seconds how long it took
 * @param counts how much was checked, such as the number of {@code distinct} states
 * @param facts what else is known: texts and numbers, and records that only the JSON report shows
 * @param problems the deviations and remarks; each may have several lines
 */
public record Result(
        Kind kind,
        String group,
        String name,
        Status status,
        double seconds,
        Map<String, Long> counts,
        Map<String, Object> facts,
        List<String> problems) {
    /** The fact that a cached result has: the date of its check. */
    public static final String UNCHANGED_SINCE = "unchangedSince";

    /** What was checked. */
    public enum Kind {
        MODEL,
        PROOF,
        TRACE,
        SIMULATION,
        LOG,
        HISTORY,
        CLAIM
    }

    public Result {
        counts = Collections.unmodifiableMap(new TreeMap<>(counts));
        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
        problems = List.copyOf(problems);
    }

    /** The whole name, such as {@code raft/small}. */
    public String id() {
        return group.isEmpty() ? name : group + "/" + name;
    }

    public boolean passed() {
        return status == Status.OK;
    }

    /** A count; 0 if this check has none of this name. */
    public long count(String what) {
        return counts.getOrDefault(what, 0L);
    }

    /** A fact as text; empty if it is not known. */
    public String fact(String what) {
        return facts.getOrDefault(what, "").toString();
    }

    /** This result with one more fact. */
    public Result with(String what, Object fact) {
        Map<String, Object> more = new TreeMap<>(facts);
        more.put(what, fact);
        return new Result(kind, group, name, status, seconds, counts, more, problems);
    }

    /** Says in one line that something was asked for and not checked. */
    public static String notChecked(String what) {
        return "not checked: " + what;
    }

    /** The result of a check with two parts: the worse status, and the sums of the counts. */
    public Result and(Result other) {
        Map<String, Long> sums = new TreeMap<>(counts);
        other.counts.forEach((what, count) -> sums.merge(what, count, Long::sum));
        Map<String, Object> known = new TreeMap<>(other.facts);
        known.putAll(facts);
        List<String> both =
                Stream.concat(problems.stream(), other.problems.stream()).toList();
        return new Result(kind, group, name, status.and(other.status), seconds + other.seconds, sums, known, both);
    }
}
