package dev.quorate.checker.graph;

import dev.quorate.checker.value.Value;
import java.util.List;
import java.util.Map;

/** Finds the paths on which a search has reached places. A path has the values of all variables in each state. */
public interface Paths {
    /** The paths from an initial state to these places, in the same order. */
    List<List<Map<String, Value>>> to(List<Place> places);

    /** The path to one place. */
    default List<Map<String, Value>> to(Place place) {
        return place.equals(Place.NOWHERE) ? List.of() : to(List.of(place)).get(0);
    }
}
