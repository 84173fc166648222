package dev.quorate.conformance.server.watches.etcd;

import dev.quorate.conformance.server.watches.etcd.Observation.Reported;
import dev.quorate.conformance.server.watches.etcd.Observation.Watching;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.KeyRange;
import dev.quorate.etcd.Store;
import java.util.List;
import java.util.Optional;

/**
 * Checks the events of one watch: each change once, in the order of the revisions, and all changes of a revision
 * together.
 */
final class WatchOrder {
    private final KeyRange keys;
    private final Store store;

    /** The first revision that has not been reported. */
    private long next;

    /** @param store contains all changes */
    WatchOrder(Watching watching, Store store) {
        keys = watching.keys();
        next = watching.revision();
        this.store = store;
    }

    /** Checks the next message. Returns what is wrong. */
    Optional<String> add(Reported reported) {
        List<Event> events = reported.events();
        long last = events.isEmpty() ? reported.revision() : events.getLast().revision();
        if (!events.isEmpty() && events.get(0).revision() < next) {
            return Optional.of("this watch has already reported everything before revision " + next);
        }
        List<Event> expected = unreported(last);
        next = Math.max(next, last + 1);
        return events.equals(expected) ? Optional.empty() : Optional.of("it should have reported " + expected);
    }

    /** The events up to a revision that the watch has yet to report. */
    List<Event> unreported(long last) {
        return store.eventsSince(next).stream()
                .takeWhile(event -> event.revision() <= last)
                .filter(event -> keys.contains(event.key()))
                .toList();
    }
}
