package dev.quorate.etcd;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.TreePMap;

/**
 * The watches at one server that are not behind its state. They advance together, so that a change costs little even if
 * there are many watches. A watch whose client is slow is removed, and delivers its events alone until it has caught up.
 * Immutable.
 *
 * @param <W> identifies a watch
 * @param revision all events up to this revision were sent
 * @param byId the watches. Their own {@code next} may be lower; see {@link #get}
 * @param byKey the watches of a single key. It is sorted, because a client could choose keys with one hash code
 * @param ranges the other watches
 */
public record Watches<W>(long revision, PMap<W, Watch> byId, PMap<String, PSet<W>> byKey, PSet<W> ranges) {
    /** A binary search among the events costs about as much as to look at this many. */
    public static final int SEARCH_STEPS = 20;

    /**
     * The watches in a new state of the server.
     *
     * @param events what to send, for each watch that has events
     * @param compacted watches that were removed, because some of their events are missing in the new state
     */
    public record Advanced<W>(Watches<W> watches, Map<W, List<Event>> events, List<W> compacted) {}

    /** No watches, at a server in this state. */
    public static <W> Watches<W> none(State s) {
        return new Watches<>(s.revision(), HashTreePMap.empty(), TreePMap.empty(), HashTreePSet.empty());
    }

    /** Adds a watch that is not behind. */
    public Watches<W> add(W id, Watch watch) {
        if (watch.next() <= revision) {
            throw new IllegalArgumentException("the watch is behind: it needs revision " + watch.next());
        }
        KeyRange keys = watch.keys();
        return keys.isSingleKey()
                ? new Watches<>(
                        revision,
                        byId.plus(id, watch),
                        byKey.plus(keys.key(), of(keys.key()).plus(id)),
                        ranges)
                : new Watches<>(revision, byId.plus(id, watch), byKey, ranges.plus(id));
    }

    /** Removes a watch, if it is there. */
    public Watches<W> remove(W id) {
        if (!byId.containsKey(id)) {
            return this;
        }
        String key = stored(id).keys().key();
        PSet<W> others = of(key).minus(id);
        return new Watches<>(
                revision,
                byId.minus(id),
                others.isEmpty() ? byKey.minus(key) : byKey.plus(key, others),
                ranges.minus(id));
    }

    /** A watch that is here, as far as it has got. */
    public Watch get(W id) {
        return stored(id).reached(revision);
    }

    private Watch stored(W id) {
        return requireNonNull(byId.get(id));
    }

    private PSet<W> of(String key) {
        return byKey.getOrDefault(key, HashTreePSet.empty());
    }

    /** The watches after the server has reached a later state, by its log or by a snapshot. */
    public Advanced<W> advance(State s) {
        // Only a snapshot can skip events.
        List<W> compacted = revision + 1 < s.store().compacted()
                ? byId.keySet().stream().filter(id -> get(id).isCompacted(s)).toList()
                : List.of();
        Watches<W> rest = this;
        for (W id : compacted) {
            rest = rest.remove(id);
        }
        return new Advanced<>(
                new Watches<>(s.revision(), rest.byId, rest.byKey, rest.ranges), rest.eventsSince(s), compacted);
    }

    private Map<W, List<Event>> eventsSince(State s) {
        if (byId.isEmpty()) {
            // Every server looks after every write, and many have no watches.
            return Map.of();
        }
        Map<W, List<Event>> events = new LinkedHashMap<>();
        List<Event> all = s.store().eventsSince(revision + 1);
        Set<W> concerned = concernedRanges(all);
        for (Event event : all) {
            of(event.key()).forEach(id -> add(events, id, event));
            concerned.forEach(id -> add(events, id, event));
        }
        return Collections.unmodifiableMap(events);
    }

    /** The watches of ranges that must look at these events. A deletion of many keys must not cost each other watch a pass. */
    public Set<W> concernedRanges(List<Event> events) {
        if (events.size() <= SEARCH_STEPS || ranges.size() <= SEARCH_STEPS) {
            return ranges;
        }
        List<String> keys = events.stream().map(Event::key).sorted().toList();
        Set<W> concerned = new LinkedHashSet<>();
        for (W id : ranges) {
            KeyRange range = stored(id).keys();
            int found = Collections.binarySearch(keys, range.key());
            int first = found >= 0 ? found : -found - 1;
            if (first < keys.size() && range.contains(keys.get(first))) {
                concerned.add(id);
            }
        }
        return concerned;
    }

    private void add(Map<W, List<Event>> events, W id, Event event) {
        Watch watch = stored(id);
        if (event.revision() >= watch.next() && watch.keys().contains(event.key())) {
            events.computeIfAbsent(id, none -> new ArrayList<>()).add(event);
        }
    }

    /**
     * The revision for a progress notification to a client with these watches: it has received all their events up to this
     * one. There is none if a watch is behind, or waits for a future revision.
     */
    public OptionalLong progress(Collection<W> ids) {
        return ids.stream().allMatch(id -> byId.containsKey(id) && stored(id).next() <= revision + 1)
                ? OptionalLong.of(revision)
                : OptionalLong.empty();
    }
}
