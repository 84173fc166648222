package dev.quorate.torture.history;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Checks that the order of the numbers agrees with the clock. */
public final class RealTime {
    private RealTime() {}

    /**
     * Something that a client has seen.
     *
     * @param start when the request was sent, in nanoseconds
     * @param end when the reply arrived
     * @param number the state that the reply shows
     * @param writes whether the request has led to this state
     * @param latest whether the reply must show everything that any client had seen when the request began
     */
    public record Seen(int line, long start, long end, long number, boolean writes, boolean latest, Object request) {}

    /**
     * Checks all requests that must show the latest state.
     *
     * @param name what the number is called, such as zxid
     */
    public static void check(String name, List<Seen> allSeen, Consumer<Problem> problems) {
        Iterator<Seen> ended =
                allSeen.stream().sorted(Comparator.comparingLong(Seen::end)).iterator();
        Seen next = ended.hasNext() ? ended.next() : null;
        Seen newest = null;
        for (Seen seen : allSeen.stream()
                .filter(Seen::latest)
                .sorted(Comparator.comparingLong(Seen::start))
                .toList()) {
            while (next != null && next.end() < seen.start()) {
                newest = newest == null || next.number() > newest.number() ? next : newest;
                next = ended.hasNext() ? ended.next() : null;
            }
            if (newest != null && seen.number() < newest.number() + (seen.writes() ? 1 : 0)) {
                problems.accept(new Problem(
                        seen.line(),
                        seen.request() + " has the " + name + " " + seen.number()
                                + ", but before it began, the client of line " + newest.line()
                                + " had already seen the state at " + name + " " + newest.number()));
            }
        }
    }
}
