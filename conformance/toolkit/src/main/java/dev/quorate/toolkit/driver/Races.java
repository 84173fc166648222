package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the pairs of calls that two threads should make at once, in the places that the code has reached.
 *
 * <p>A model of some size has more pairs than can be tried, but most of them are alike. So they are sorted into groups,
 * and the groups take turns.
 */
final class Races {
    private static final int MOST_PAIRS = 500_000;

    /** The most states whose steps TLC computes only for this search. That takes most of the time. */
    private static final int MOST_NEW_STATES = 5_000;

    /** A group in which the spec shows a conflict gets this many turns for each turn of another group. */
    private static final int PREFERENCE = 4;

    /** One in so many races is tried again with a second call in each thread, which may undo the first. */
    private static final int LONGER = 8;

    /** How two calls interfere in the spec. */
    enum Kind {
        EXCLUSIVE("disable each other"),
        DISABLING("one disables the other"),
        ORDERED("do not commute"),
        SAME_VARIABLE("change the same variable"),
        ENABLING("one enables the other"),
        /** The code may still share something between them, such as a map. */
        INDEPENDENT("independent"),
        /** The code may carry it out, and then undo it. */
        DISABLED("one is disabled");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /** The calls of two threads, which begin in a place. */
    record Race(Place place, Kind kind, List<Event> one, List<Event> other) {}

    /** What a call does, without its values. Calls that differ in this probably take different paths in the code. */
    private record Effect(Method method, Set<String> changed) {}

    private record Group(Kind kind, Set<Effect> effects, long sharedArguments) {}

    /** A call in a place, with the states after it. */
    private record Move(Event event, Set<State> after, Set<Event> enabledAfter, Effect effect) {}

    private final Moves moves;
    private final Random random = new Random(0);
    private final Map<Group, List<Race>> groups = new LinkedHashMap<>();
    private int pairs;

    /** They have a limit of their own. Otherwise, they would end the search before it has seen a rare action. */
    private int disabledPairs;

    Races(Moves moves, List<Place> reached) {
        this.moves = moves;
        List<Place> places = new ArrayList<>(reached);
        spread(places, Comparator.comparingInt(Place::depth));
        int end = moves.evaluated() + MOST_NEW_STATES;
        for (int i = 0; i < places.size() && pairs - disabledPairs < MOST_PAIRS && moves.evaluated() < end; i++) {
            collect(places.get(i));
        }
    }

    /** The number of pairs that were found. */
    int pairs() {
        return pairs;
    }

    private void collect(Place place) {
        List<Move> enabled = moves.enabled(place.position).stream()
                .map(event -> move(place.position, event))
                .toList();
        for (int i = 0; i < enabled.size(); i++) {
            Move one = enabled.get(i);
            // A call can race with itself: two increments may lose an update.
            for (Move other : enabled.subList(i, enabled.size())) {
                add(place, kind(one, other), one, other);
            }
            for (Event event : moves.disabled(place.position, place.position)) {
                Move other = new Move(event, Set.of(), Set.of(), new Effect(event.method(), Set.of()));
                add(place, one.enabledAfter.contains(event) ? Kind.ENABLING : Kind.DISABLED, one, other);
            }
        }
    }

    private Move move(Set<State> position, Event event) {
        Set<State> after = moves.outcomes(position, event);
        State from = position.iterator().next();
        Set<String> changed = from.values().keySet().stream()
                .filter(name -> moves.after(Set.of(from), event).stream()
                        .anyMatch(to ->
                                !to.values().get(name).equals(from.values().get(name))))
                .collect(Collectors.toSet());
        return new Move(event, after, moves.enabled(after), new Effect(event.method(), changed));
    }

    private Kind kind(Move one, Move other) {
        boolean disables = !one.enabledAfter.contains(other.event);
        boolean isDisabled = !other.enabledAfter.contains(one.event);
        if (disables || isDisabled) {
            return disables && isDisabled ? Kind.EXCLUSIVE : Kind.DISABLING;
        } else if (!moves.after(one.after, other.event).equals(moves.after(other.after, one.event))) {
            return Kind.ORDERED;
        }
        return Collections.disjoint(one.effect.changed, other.effect.changed) ? Kind.INDEPENDENT : Kind.SAME_VARIABLE;
    }

    private void add(Place place, Kind kind, Move one, Move other) {
        if (kind == Kind.DISABLED) {
            if (disabledPairs == MOST_PAIRS) {
                return;
            }
            disabledPairs++;
        }
        long shared = one.event.call().arguments().stream()
                .filter(other.event.call().arguments()::contains)
                .count();
        groups.computeIfAbsent(
                        new Group(kind, Set.copyOf(List.of(one.effect, other.effect)), shared),
                        group -> new ArrayList<>())
                .add(new Race(place, kind, List.of(one.event), List.of(other.event)));
        pairs++;
    }

    /** The races of some kinds that are most worth trying, the best first. */
    List<Race> best(int count, Predicate<Kind> isWanted) {
        record Ranked(Race race, int turn) {}
        List<Ranked> ranked = new ArrayList<>();
        groups.forEach((group, races) -> {
            if (!isWanted.test(group.kind)) {
                return;
            }
            boolean isConflict = group.kind != Kind.ENABLING && group.kind != Kind.INDEPENDENT;
            List<Race> varied = varied(races);
            for (int i = 0; i < Math.min(count, varied.size()); i++) {
                ranked.add(new Ranked(varied.get(i), isConflict ? i : i * PREFERENCE));
            }
        });
        ranked.sort(Comparator.comparingInt(Ranked::turn)
                .thenComparing(each -> each.race.kind)
                // Two different callers make the clearer counterexample.
                .thenComparing(each -> each.race.one.equals(each.race.other)));
        List<Race> best = new ArrayList<>();
        for (int i = 0; i < ranked.size() && best.size() < count; i++) {
            Race race = ranked.get(i).race;
            best.add(race);
            if (i % LONGER == LONGER - 1) {
                best.add(new Race(race.place, race.kind, longer(race.place, race.one), longer(race.place, race.other)));
            }
        }
        return best;
    }

    /** The races of a group, in an order in which no initial state comes twice before each has come once. */
    private List<Race> varied(List<Race> races) {
        spread(races, Comparator.comparingInt(race -> race.place.depth()));
        Map<Place, State> initial = new HashMap<>();
        Map<State, Integer> seen = new HashMap<>();
        List<List<Race>> rounds = new ArrayList<>();
        for (Race race : races) {
            int round = seen.merge(initial.computeIfAbsent(race.place, Place::initial), 1, Integer::sum);
            if (rounds.size() < round) {
                rounds.add(new ArrayList<>());
            }
            rounds.get(round - 1).add(race);
        }
        return rounds.stream().flatMap(List::stream).toList();
    }

    /** Shuffles a list, and then puts the shallowest and the deepest element first. */
    private <T> void spread(List<T> list, Comparator<T> depth) {
        Collections.shuffle(list, random);
        Collections.swap(list, 0, list.indexOf(Collections.min(list, depth)));
        if (list.size() > 1) {
            Collections.swap(list, 1, list.indexOf(Collections.max(list.subList(1, list.size()), depth)));
        }
    }

    /** A call, and one that is enabled after it. */
    private List<Event> longer(Place place, List<Event> calls) {
        List<Event> next = List.copyOf(moves.enabled(moves.after(place.position, calls.get(0))));
        return next.isEmpty() ? calls : List.of(calls.get(0), next.get(random.nextInt(next.size())));
    }
}
