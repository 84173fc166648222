package dev.quorate.etcd;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The watches at one server that are not behind its state. They advance together, so that a change costs little even if
 * there are many watches. A watch whose client is slow is removed, and delivers its events alone until it has caught up.
 * Immutable.
 *
 * @param <W> identifies a watch
 * @param revision all events up to this revision were sent
 * @param byId the watches. Their own {@code next} may be lower; see {@link #get}
 * @param byPrefix the watches by their keys, and these by their common prefix. So a change meets only the watches whose prefix
 *     its key has
 */
public record Watches<W>(long revision, PMap<W, Watch> byId, PSortedMap<String, PMap<KeyRange, PSet<W>>> byPrefix) {

    /**
     * The watches in a new state of the server.
     *
     * @param events what to send, for each watch that has events
     * @param compacted watches that were removed, because some of their events are missing in the new state
     */
    public record Advanced<W>(Watches<W> watches, Map<W, List<Event>> events, List<W> compacted) {}

    /** No watches, at a server in this state. */
    public static <W> Watches<W> none(State s) {
        return new Watches<>(s.revision(), HashTreePMap.empty(), TreePMap.empty());
    }

    /** Adds a watch that is not behind. */
    public Watches<W> add(W id, Watch watch) {
        if (watch.next() <= revision) {
            throw new IllegalArgumentException("the watch is behind: it needs revision " + watch.next());
        }
        return new Watches<>(revision, byId.plus(id, watch), change(watch.keys(), ids -> ids.plus(id)));
    }

    /** Removes a watch, if it is there. */
    public Watches<W> remove(W id) {
        return byId.containsKey(id)
                ? new Watches<>(revision, byId.minus(id), change(stored(id).keys(), ids -> ids.minus(id)))
                : this;
    }

    private PSortedMap<String, PMap<KeyRange, PSet<W>>> change(KeyRange keys, UnaryOperator<PSet<W>> change) {
        String prefix = keys.prefix();
        PMap<KeyRange, PSet<W>> before = byPrefix.getOrDefault(prefix, HashTreePMap.empty());
        PSet<W> ids = change.apply(before.getOrDefault(keys, HashTreePSet.empty()));
        PMap<KeyRange, PSet<W>> after = ids.isEmpty() ? before.minus(keys) : before.plus(keys, ids);
        return after.isEmpty() ? byPrefix.minus(prefix) : byPrefix.plus(prefix, after);
    }

    /** A watch that is here, as far as it has got. */
    public Watch get(W id) {
        return stored(id).reached(revision);
    }

    private Watch stored(W id) {
        return requireNonNull(byId.get(id));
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
        return new Advanced<>(new Watches<>(s.revision(), rest.byId, rest.byPrefix), rest.eventsSince(s), compacted);
    }

    private Map<W, List<Event>> eventsSince(State s) {
        if (byId.isEmpty()) {
            // Every server looks after every write, and many have no watches.
            return Map.of();
        }
        // Watches of the same keys share one list.
        Map<KeyRange, List<Event>> byRange = new LinkedHashMap<>();
        for (Event event : s.store().eventsSince(revision + 1)) {
            forEachRangeOf(
                    event.key(),
                    keys -> byRange.computeIfAbsent(keys, _ -> new ArrayList<>())
                            .add(event));
        }
        Map<W, List<Event>> events = new LinkedHashMap<>();
        byRange.forEach((keys, all) -> {
            for (W id :
                    requireNonNull(requireNonNull(byPrefix.get(keys.prefix())).get(keys))) {
                long next = stored(id).next();
                if (next <= all.getLast().revision()) {
                    events.put(
                            id,
                            next <= all.getFirst().revision()
                                    ? all
                                    : all.stream()
                                            .filter(event -> event.revision() >= next)
                                            .toList());
                }
            }
        });
        return Collections.unmodifiableMap(events);
    }

    /** Visits the watched ranges that contain a key. Finds the prefixes of the key from the longest to the shortest. */
    private void forEachRangeOf(String key, Consumer<KeyRange> visit) {
        for (String prefix = byPrefix.floorKey(key); prefix != null; ) {
            if (key.startsWith(prefix)) {
                requireNonNull(byPrefix.get(prefix)).keySet().stream()
                        .filter(keys -> keys.contains(key))
                        .forEach(visit);
                prefix = byPrefix.lowerKey(prefix);
            } else {
                prefix = byPrefix.floorKey(KeyRange.commonPrefix(key, prefix));
            }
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
