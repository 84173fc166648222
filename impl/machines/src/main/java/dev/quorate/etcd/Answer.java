package dev.quorate.etcd;

import java.util.List;
import java.util.Optional;

/** The answer to a request. Each contains the revision of the state that the request has led to or was answered from. */
public sealed interface Answer {
    long revision();

    /**
     * Keys that were read.
     *
     * @param count the number of keys in the range, without regard to limits and bounds
     * @param more whether there are more keys than the limit
     */
    record Found(long revision, List<KeyValue> keys, long count, boolean more) implements Answer {}

    /** A key was written. {@code previous} is empty if the key is new, or if the client did not ask for it. */
    record Written(long revision, Optional<KeyValue> previous) implements Answer {}

    /** Keys were deleted. {@code previous} is empty if nobody asked for it. */
    record Deleted(long revision, long count, List<KeyValue> previous) implements Answer {}

    /** A transaction was executed: an answer for each operation of {@code success} or {@code failure}. */
    record Executed(long revision, boolean succeeded, List<Answer> answers) implements Answer {}

    /**
     * An operation was executed without its reads; see {@link StateMachine#applyWithoutReads}. A {@link Transaction} on
     * {@code before} gives the whole answer.
     */
    record Unread(long revision, State before) implements Answer {}

    /** The request was done, and there is nothing more to say: compaction, and the end of a lease. */
    record Done(long revision) implements Answer {}

    record Granted(long revision, long lease, long ttl) implements Answer {}

    /** A server can submit requests with this connection. */
    record Opened(long revision, long connection) implements Answer {}

    /**
     * The request has not taken effect now, and nobody waits for an answer. Either it had taken effect before, or an earlier
     * request of the same connection is missing.
     */
    record Ignored(long revision) implements Answer {}

    /** Nothing has changed. */
    record Failed(long revision, ErrorCode error) implements Answer {}
}
