package dev.quorate.kv;

import dev.quorate.kv.Operation.Outcome;

/** The answer to a command, once a replica has applied it. */
public sealed interface Answer {
    /** The command came from no client, for example a protocol's no-op. */
    record Ignored() implements Answer {}

    /**
     * A session was opened.
     *
     * @param session the number of the session
     */
    record Registered(long session) implements Answer {}

    /**
     * The request took effect, either now or when it was first applied.
     *
     * @param index the log index at which the request took effect
     * @param outcome the result of the operation
     */
    record Done(long index, Outcome outcome) implements Answer {}

    /** The client has already sent a later request, so this one was not executed. It may have been executed earlier. */
    record Outdated() implements Answer {}

    /** The session has expired, so the request was not executed. It may have been executed earlier. */
    record Expired() implements Answer {}
}
