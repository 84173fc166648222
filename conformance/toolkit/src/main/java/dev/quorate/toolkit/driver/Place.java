package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A place that the code can reach, with a way to get there. */
final class Place {
    /** The states in which the spec may be. */
    final Set<State> position;

    /** The part of the position in which it probably is; see {@link Run#trusted}. */
    final Set<State> trusted;

    /** Where the events that were carried out here have led. */
    final Map<Event, Place> next = new LinkedHashMap<>();

    /** The initial state from which the code was created; null unless the code begins here. */
    private final State initial;

    private Place before;
    private Event by;
    private int depth;

    /** A place in which the code begins. */
    Place(Set<State> position, State initial) {
        this.position = position;
        this.initial = initial;
        trusted = position;
    }

    /** A place that an event leads to. */
    Place(Set<State> position, Set<State> trusted, Place before, Event by) {
        this.position = position;
        this.trusted = trusted.equals(position) ? position : trusted;
        initial = null;
        this.before = before;
        this.by = by;
        depth = before.depth + 1;
    }

    /** Notes where an event has led, which may be a shorter way to that place. */
    void leadsTo(Event event, Place after) {
        next.put(event, after);
        if (depth + 1 < after.depth) {
            after.before = this;
            after.by = event;
            after.depth = depth + 1;
        }
    }

    /** The event that leads here. */
    Event by() {
        return by;
    }

    /** An upper bound for the length of the path. */
    int depth() {
        return depth;
    }

    /** The initial state in which the path begins. */
    State initial() {
        Place first = this;
        while (first.before != null) {
            first = first.before;
        }
        return first.initial;
    }

    /** The places on the way, without the first and with this one. */
    List<Place> path() {
        Deque<Place> path = new ArrayDeque<>();
        for (Place place = this; place.before != null; place = place.before) {
            path.push(place);
        }
        return List.copyOf(path);
    }

    /** The events on the way. */
    List<Event> events() {
        return path().stream().map(Place::by).toList();
    }
}
