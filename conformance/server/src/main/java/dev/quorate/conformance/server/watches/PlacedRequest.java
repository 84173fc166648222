package dev.quorate.conformance.server.watches;

import java.util.Optional;

/**
 * A request whose place in the order of all changes is known.
 *
 * @param start when the request was sent, in nanoseconds
 * @param end when the reply arrived
 * @param number the revision or zxid of the state that the client has seen
 * @param answer empty if the client has received no reply, but somebody has seen what it wrote
 * @param writes whether the request has led to this state
 * @param latest whether the reply must show everything that any client had seen when the request began
 * @param <R> the requests
 * @param <A> the answers
 */
public record PlacedRequest<R, A>(
        int line, long start, long end, long number, R request, Optional<A> answer, boolean writes, boolean latest) {

    /** A write without a reply, whose value somebody has seen. */
    public static <R, A> PlacedRequest<R, A> unanswered(int line, long start, long number, R request) {
        return new PlacedRequest<>(line, start, Long.MAX_VALUE, number, request, Optional.empty(), true, true);
    }
}
