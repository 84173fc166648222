package dev.quorate.etcd;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A client's watch at one server. The client receives all events of the keys, in order, from a revision on.
 *
 * <p>There is one rule, whether the watch is new, the server has fallen behind, or a snapshot has replaced its state: it
 * sends the events from {@code next} on, and {@code next} never falls. etcd had a second way to remember how far a watch
 * was, and sent events again, too early or too late.
 *
 * @param next the first revision whose events were not sent. It may be a future one, if the client has seen more at another
 *     server
 */
public record Watch(KeyRange keys, long next) {
    /**
     * Events for the client.
     *
     * @param rest the watch after they were sent
     */
    public record Delivery(List<Event> events, Watch rest) {}

    /**
     * Starts a watch.
     *
     * @param revision the first revision that the client wants to hear of, or 0 for the next one
     * @param s the state of the server
     */
    public static Watch start(KeyRange keys, long revision, State s) {
        return new Watch(keys, revision != 0 ? revision : s.revision() + 1);
    }

    /** Whether events are missing in this state. Then the watch must end, and the client must read the keys again. */
    public boolean isCompacted(State s) {
        return next < s.store().compacted();
    }

    /** Whether this state may have events for the client. */
    public boolean isBehind(State s) {
        return next <= s.revision();
    }

    /**
     * The next events of a watch that is not compacted. Sends a revision as a whole.
     *
     * @param limit how many events to send, approximately. If the watch is still behind after this, there are more
     */
    public Delivery deliver(State s, int limit) {
        List<Event> events = new ArrayList<>();
        for (Iterator<Event> all = s.store().events().since(next, keys).iterator(); all.hasNext(); ) {
            Event event = all.next();
            if (events.size() >= limit
                    && (events.isEmpty() || event.revision() > events.getLast().revision())) {
                return new Delivery(events, reached(event.revision() - 1));
            }
            events.add(event);
        }
        return new Delivery(events, reached(s.revision()));
    }

    /** The watch after all events up to this revision were sent. */
    Watch reached(long revision) {
        return new Watch(keys, Math.max(next, revision + 1));
    }
}
