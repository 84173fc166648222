package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.toolkit.driver.Run.Outcome;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Where the code has been, and what it has done there. */
final class Coverage {
    private static final int MOST_DOUBTS = 10;

    /** The most states in all places together. With hidden variables, any set of states can be a place. */
    private static final int MOST_HELD = 3_000_000;

    private final Run.Setting setting;
    private final Moves moves;
    private final Map<Key, Place> places = new HashMap<>();
    private final Set<Set<State>> positions = new HashSet<>();
    private final Set<Set<State>> trusted = new HashSet<>();
    private final List<Place> order = new ArrayList<>();
    private final Set<State> begun = new HashSet<>();
    private final Map<Method, Map<Outcome, Long>> counts = new HashMap<>();

    /** For each method, the shortest runs in which only an unseen refusal explains what it did. */
    private final Map<Method, List<Doubt>> doubts = new LinkedHashMap<>();

    private final List<String> unfinished = new ArrayList<>();

    private long held;

    /** A run that follows the spec only if the code has refused a step without showing it. */
    record Doubt(State initial, List<Event> events) {}

    private record Key(Set<State> position, Set<State> trusted) {}

    Coverage(Run.Setting setting) {
        this.setting = setting;
        moves = setting.moves();
    }

    /** The places, in the order in which they were found. */
    List<Place> places() {
        return order;
    }

    /** The place for a position and its {@linkplain Run#trusted trusted} part; null if there is none yet. */
    Place at(Set<State> position, Set<State> trustedPart) {
        return places.get(new Key(position, trustedPart));
    }

    /**
     * Whether a run is at no place, but one place has its position and another its trusted part. There are too many
     * such pairs to visit them all.
     */
    boolean isBetweenPlaces(Run run) {
        return at(run.position(), run.trusted()) == null
                && positions.contains(run.position())
                && trusted.contains(run.trusted());
    }

    /** Adds a place, unless there is one like it. Returns the one that is there afterwards. */
    Place add(Place place) {
        return places.computeIfAbsent(new Key(place.position, place.trusted), unknown -> {
            order.add(place);
            positions.add(place.position);
            trusted.add(place.trusted);
            held += place.position.size();
            if (held > MOST_HELD) {
                throw new BadInputException(("%s.state() leaves open too many states of the spec. Let it show more"
                                + " of these variables, or take their initial values in the constructor: %s")
                        .formatted(
                                setting.code().name(),
                                String.join(", ", setting.code().notCompared())));
            }
            return place;
        });
    }

    /** The place of a new run. */
    Place begin(Run run) {
        begun.addAll(run.position());
        return add(new Place(run.position(), run.initial()));
    }

    /** The place of a run after an event that the spec enables. */
    Place moved(Run run, Place from, Event event) {
        Place to = add(new Place(run.position(), run.trusted(), from, event));
        from.leadsTo(event, to);
        return to;
    }

    /** Keeps the doubts of a run. */
    void end(Run run) {
        for (List<Divergence.Done> done :
                run.doubts().stream().limit(MOST_DOUBTS).toList()) {
            List<Event> events = done.stream().map(Divergence.Done::event).toList();
            List<Doubt> kept = doubts.computeIfAbsent(events.getLast().method(), method -> new ArrayList<>());
            kept.add(new Doubt(run.initial(), events));
            kept.sort(Comparator.comparingInt(doubt -> doubt.events.size()));
            kept.subList(Math.min(kept.size(), MOST_DOUBTS), kept.size()).clear();
        }
    }

    List<Doubt> doubts() {
        return doubts.values().stream().flatMap(List::stream).toList();
    }

    /** Notes a part of the check that its time limit has ended. A faster machine might have found a fault there. */
    void ranOutOfTime(String part) {
        unfinished.add("\n  not finished in time: " + part);
    }

    /** Those parts, as further lines for the report. */
    String unfinished() {
        return String.join("", unfinished);
    }

    void count(Event event, Outcome outcome) {
        counts.computeIfAbsent(event.method(), method -> new EnumMap<>(Outcome.class))
                .merge(outcome, 1L, Long::sum);
    }

    private long count(Method method, Outcome outcome) {
        return counts.getOrDefault(method, Map.of()).getOrDefault(outcome, 0L);
    }

    private long count(Outcome outcome) {
        return counts.keySet().stream()
                .mapToLong(method -> count(method, outcome))
                .sum();
    }

    /**
     * How often a method has carried out its action. A call that shows nothing counts only if the code has never been
     * seen to refuse, or has been seen to act: otherwise, an empty method would pass.
     */
    private long done(Method method) {
        long done = count(method, Outcome.DONE);
        return done == 0 && count(method, Outcome.REFUSED) > 0 ? 0 : done + count(method, Outcome.UNKNOWN);
    }

    /** The actions that the spec enables somewhere, and that the code has never carried out. */
    Set<String> neverDone(Collection<String> excused) {
        Set<String> never = new TreeSet<>();
        setting.code().actions().forEach((method, action) -> {
            if (moves.isEverEnabled(method)
                    && done(method) == 0
                    && excused.stream().noneMatch(method.getName()::equalsIgnoreCase)) {
                never.add(action);
            }
        });
        return never;
    }

    /**
     * The result so far.
     *
     * @param notTried the number of steps that should have been carried out, but were not
     */
    Report report(String title, long notTried, Duration time) {
        Set<State> reached = new HashSet<>();
        positions.forEach(reached::addAll);
        Map<String, Report.Calls> actions = new TreeMap<>();
        moves.neverEnabled().forEach(action -> actions.put(action, new Report.Calls(0, 0, 0)));
        setting.code().actions().forEach((method, action) -> {
            long unknown = count(method, Outcome.UNKNOWN);
            actions.put(action, new Report.Calls(count(method, Outcome.DONE), count(method, Outcome.REFUSED), unknown));
        });
        Set<String> notCompared = new LinkedHashSet<>(setting.code().notCompared());
        notCompared.addAll(moves.results().ignored());
        Set<String> notTriedEverywhere = moves.notTriedEverywhere().stream()
                .map(setting.code().actions()::get)
                .collect(Collectors.toCollection(TreeSet::new));
        return new Report(
                title,
                reached.size(),
                count(Outcome.DONE) + count(Outcome.UNKNOWN),
                notTried,
                count(Outcome.DISABLED),
                time,
                notCompared,
                notTaken(),
                begun.size(),
                moves.initial().size(),
                actions,
                List.copyOf(moves.notPassed().values()),
                notTriedEverywhere,
                moves.sampled(),
                setting.code().byParts());
    }

    /** The choices that the spec leaves to the code, and that the code never made. */
    private List<String> notTaken() {
        Set<String> notTaken = new LinkedHashSet<>();
        for (Place place : order) {
            place.next.forEach((event, next) -> {
                Set<State> allowed = moves.outcomes(place.position, event);
                if (allowed.size() == 1 || allowed.stream().noneMatch(next.position::contains)) {
                    return;
                }
                Map<String, Value> taken =
                        Words.fields(moves.shown(next.position.iterator().next()));
                for (State other : allowed) {
                    List<String> different = Words.fields(moves.shown(other)).entrySet().stream()
                            .filter(variable -> !variable.getValue().equals(taken.get(variable.getKey())))
                            .map(variable -> variable.getKey() + " = " + variable.getValue())
                            .toList();
                    if (!different.isEmpty()) {
                        notTaken.add(event + " with " + String.join(", ", different));
                    }
                }
            });
        }
        return List.copyOf(notTaken);
    }
}
