package dev.quorate.conformance.server.watches;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that the numbers in the replies describe one order of all changes, and collects the problems of a history. */
public final class NumberedOrder {

    /**
     * A state machine that executes the requests of a history, and reports each reply that {@link #disagrees}.
     *
     * @param <R> the requests
     * @param <A> the answers
     */
    public interface Model<R, A> {

        /**
         * Goes on to the state with a number.
         *
         * @param write the request that has led to this state, if the history has it
         */
        void advance(long number, Optional<PlacedRequest<R, A>> write);

        /** Answers a request that has changed nothing. */
        void read(PlacedRequest<R, A> request);
    }

    private final String name;
    private final List<Problem> problems = new ArrayList<>();

    /** @param name what the numbers are called, such as zxid */
    public NumberedOrder(String name) {
        this.name = name;
    }

    /**
     * Executes the writes in the order of their numbers. The other requests see the state after the write with their number.
     *
     * @param numbers further states, which no request shows
     */
    public <R, A> void replay(List<PlacedRequest<R, A>> requests, Collection<Long> numbers, Model<R, A> model) {
        SortedMap<Long, List<PlacedRequest<R, A>>> byNumber = new TreeMap<>();
        numbers.forEach(number -> byNumber.put(number, new ArrayList<>()));
        requests.forEach(request -> byNumber.computeIfAbsent(request.number(), _ -> new ArrayList<>())
                .add(request));
        byNumber.forEach((number, same) -> {
            Optional<PlacedRequest<R, A>> write =
                    same.stream().filter(PlacedRequest::writes).findFirst();
            model.advance(number, write);
            for (PlacedRequest<R, A> request : same) {
                if (!request.writes()) {
                    model.read(request);
                } else if (!request.equals(write.orElseThrow())) {
                    add(
                            request,
                            "has the same " + name + " " + number + " as the write of line "
                                    + write.get().line());
                }
            }
        });
    }

    /** Checks that the order agrees with the clock, for all requests that must show the latest state. */
    public void checkRealTime(List<? extends PlacedRequest<?, ?>> requests) {
        Iterator<? extends PlacedRequest<?, ?>> ended = requests.stream()
                .sorted(Comparator.comparingLong(PlacedRequest::end))
                .iterator();
        PlacedRequest<?, ?> next = ended.hasNext() ? ended.next() : null;
        PlacedRequest<?, ?> newest = null;
        for (PlacedRequest<?, ?> request : requests.stream()
                .filter(PlacedRequest::latest)
                .sorted(Comparator.comparingLong(PlacedRequest::start))
                .toList()) {
            while (next != null && next.end() < request.start()) {
                newest = newest == null || next.number() > newest.number() ? next : newest;
                next = ended.hasNext() ? ended.next() : null;
            }
            if (newest != null && request.number() < newest.number() + (request.writes() ? 1 : 0)) {
                add(
                        request,
                        "has the " + name + " " + request.number() + ", but before it began, the client of line "
                                + newest.line() + " had already seen the state at " + name + " " + newest.number());
            }
        }
    }

    /** Reports a reply that is not the one that the state machine gives. */
    public void disagrees(PlacedRequest<?, ?> request, Object expected, Object actual) {
        add(
                request,
                "does not agree with the state at " + name + " " + request.number() + ".\n  expected: " + expected
                        + "\n  actual:   " + actual);
    }

    private void add(PlacedRequest<?, ?> request, String text) {
        add(new Problem(request.line(), request.request() + " " + text));
    }

    /** Reports any other problem. */
    public void add(Problem problem) {
        problems.add(problem);
    }

    /** Everything that is wrong, in the order of the history. */
    public List<Problem> problems() {
        return problems.stream().sorted(Comparator.comparingInt(Problem::line)).toList();
    }
}
