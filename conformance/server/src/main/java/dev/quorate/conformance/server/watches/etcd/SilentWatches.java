package dev.quorate.conformance.server.watches.etcd;

import dev.quorate.conformance.server.watches.etcd.Observation.Replied;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.Event;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a watch which requires a leader delivers or fails. If it is still open at the last reply of the history, it
 * must have reported each change that a reply had shown {@link #PATIENCE} earlier.
 *
 * <p>Other silence is allowed. Without "require leader", etcd keeps a watch open on a server that is cut off. A suspended
 * server cannot end its watches, so only the end of the history counts, and all servers must run by then.
 */
public final class SilentWatches {
    /** etcd ends such a watch after about four seconds. The rest is for a busy machine. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A watch has had enough time for everything before this moment. */
    private final long deadline;

    /** The newest revision that a reply had shown by then. */
    private final long due;

    SilentWatches(List<Observation> history) {
        List<Replied> replies = history.stream()
                .filter(Replied.class::isInstance)
                .map(Replied.class::cast)
                .toList();
        deadline = replies.stream().mapToLong(Replied::end).max().orElse(0) - PATIENCE.toNanos();
        due = replies.stream()
                .filter(reply -> reply.end() <= deadline)
                .mapToLong(reply -> reply.answer().revision())
                .max()
                .orElse(0);
    }

    /** Checks a watch that is open at the end of the history. Returns what is wrong. */
    Optional<String> check(Watching watching, WatchOrder order) {
        if (!watching.requiresLeader() || watching.time() > deadline) {
            return Optional.empty();
        }
        return order.unreported(due).stream()
                .map(Event::revision)
                .findFirst()
                .map(revision -> "watch " + watching.watch() + " requires a leader, but has neither reported revision "
                        + revision + " nor ended within " + PATIENCE.toSeconds() + " s");
    }
}
