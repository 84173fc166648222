package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Carries out every step of a model on the code, and tries every disabled action in every state.
 *
 * <p>The code may be mutable, so there is no way back. An instance goes on as long as there are new steps. The next one
 * takes the shortest path to a state that has some left.
 */
final class EveryStep {
    /** The longest life of an instance. A failure that depends on its whole past is still quick to shorten. */
    private static final int LONGEST_RUN = 20_000;

    /** How many disabled actions are tried more than once, to see whether they spoil the steps that follow. */
    private static final long REPEATED = 100_000;

    private static final int ATTEMPTS = 3;

    /** The calls of the random walks for code that hides variables: for each place, and at most. */
    private static final int CALLS_PER_PLACE = 2_000;

    private static final int MOST_CALLS = 30_000;
    private static final int WALK_LENGTH = 12;

    /** Only slow code needs this long for them, such as a method that waits a while where it is disabled. */
    private static final Duration WALK_TIME = Duration.ofSeconds(10);

    /** In these walks, the spec disables every third event. */
    private static final int DISABLED = 3;

    private final Run.Setting setting;
    private final Moves moves;
    private final Coverage coverage;

    /** For each place, the enabled events that were not carried out there yet. */
    private final Map<Place, Deque<Event>> left = new HashMap<>();

    /** The places in which the disabled events were not tried yet. */
    private final Set<Place> untried = new HashSet<>();

    private long repeated;
    private long notTried;

    EveryStep(Run.Setting setting, Coverage coverage) {
        this.setting = setting;
        this.coverage = coverage;
        moves = setting.moves();
    }

    /**
     * Checks everything.
     *
     * @throws Divergence if the code does something that the spec does not allow
     */
    void check() {
        List<Place> first = new ArrayList<>();
        for (State state : setting.start().states()) {
            try (Run run = new Run(setting, state)) {
                first.add(coverage.begin(run));
            }
        }
        discover(first);
        // More places are discovered on the way.
        for (int i = 0; i < coverage.places().size(); i++) {
            Place place = coverage.places().get(i);
            // If the code may choose between several steps, it need not come here again.
            for (int failed = 0; hasWork(place) && failed < ATTEMPTS; ) {
                int before = left.get(place).size();
                try (Run run = new Run(setting, place.initial())) {
                    run.walkTo(place);
                    walk(run);
                    coverage.end(run);
                }
                failed = left.get(place).size() < before ? 0 : failed + 1;
            }
            notTried += left.get(place).size();
        }
        if (!setting.code().notCompared().isEmpty()) {
            wander();
        }
    }

    /**
     * Repeats calls in other orders. Only later steps show what a call has done to a hidden variable, even if its action
     * was disabled.
     */
    private void wander() {
        Random random = new Random(0);
        long calls =
                Math.min(MOST_CALLS, (long) CALLS_PER_PLACE * coverage.places().size());
        long end = System.nanoTime() + WALK_TIME.toNanos();
        while (calls > 0) {
            if (System.nanoTime() >= end) {
                coverage.ranOutOfTime("random walks for the variables that are not compared");
                return;
            }
            Place place = coverage.places().get(random.nextInt(coverage.places().size()));
            try (Run run = new Run(setting, place.initial())) {
                run.walkTo(place);
                for (int j = 0; j < WALK_LENGTH && moves.isInside(run.position()); j++) {
                    List<Event> events = random.nextInt(DISABLED) == 0 ? run.disabled() : run.enabled();
                    if (!events.isEmpty()) {
                        run.step(events.get(random.nextInt(events.size())));
                    }
                }
                calls -= Math.max(WALK_LENGTH, run.events().size());
            }
        }
    }

    /** The number of steps from places that the code did not reach again. */
    long notTried() {
        return notTried;
    }

    private boolean hasWork(Place place) {
        return !left.get(place).isEmpty() || untried.contains(place);
    }

    /**
     * Notes the work in new places, and in all that the code must reach from there because the spec leaves it no
     * choice.
     */
    private void discover(List<Place> first) {
        Deque<Place> found = new ArrayDeque<>(first);
        while (!found.isEmpty()) {
            Place place = found.poll();
            if (left.putIfAbsent(place, new ArrayDeque<>()) != null || !moves.isInside(place.position)) {
                continue;
            }
            untried.add(place);
            for (Event event : moves.enabled(place.position, place.trusted)) {
                left.get(place).add(event);
                Set<State> after = moves.after(place.position, event);
                if (coverage.at(after, after) == null && isCertain(event, after)) {
                    found.add(coverage.add(new Place(after, after, place, event)));
                }
            }
        }
    }

    /** Whether nothing that correct code shows or returns can tell the states after an event apart. */
    private boolean isCertain(Event event, Set<State> after) {
        return !setting.mayRefuse()
                && (after.size() == 1
                        || (event.method().getReturnType() == void.class
                                && after.stream().map(moves::shown).distinct().count() == 1));
    }

    private void walk(Run run) {
        Place place = coverage.at(run.position(), run.trusted());
        while (place != null && run.events().size() < LONGEST_RUN) {
            tryDisabled(run, place);
            Event event = left.get(place).poll();
            if (event != null) {
                coverage.count(event, run.step(event));
            } else {
                event = towardsWork(place);
                if (event == null) {
                    return;
                }
                run.step(event);
            }
            if (coverage.isBetweenPlaces(run)) {
                return;
            }
            place = coverage.moved(run, place, event);
            discover(List.of(place));
        }
    }

    /**
     * Finds the shortest way to a divergence.
     *
     * @param found the divergence that ended the check, usually after a long run
     */
    Divergence nearest(Divergence found, Shrinker replay) {
        if (found.kind() == Divergence.Kind.HANGS) {
            // The code would only hang again. The shortest path would hide a senseless argument that may be the cause.
            Place place = coverage.at(found.position(), found.position());
            boolean isSuspect = Shrinker.events(found).stream().anyMatch(moves::isAlwaysKeptOut);
            return place == null || found.events().isEmpty() || isSuspect ? found : found.after(place.events());
        }
        // Earlier places come first, and their steps that were already carried out are right.
        for (Place place : coverage.places()) {
            List<Event> path = place.events();
            List<Event> suspects = new ArrayList<>(left.getOrDefault(place, new ArrayDeque<>()));
            if (place.position.equals(found.position()) && !found.events().isEmpty()) {
                suspects.add(found.events().getLast().event());
            }
            if (untried.contains(place)) {
                suspects.addAll(moves.disabled(place.position, place.trusted));
            }
            for (Event event : suspects) {
                List<Event> events = new ArrayList<>(path);
                events.add(event);
                Optional<Divergence> nearest = replay.of(place.initial(), events);
                if (nearest.isPresent()) {
                    // The paths of a refinement are those that the code happened to take.
                    return setting.mayRefuse() ? replay.shortened(nearest.get()) : nearest.get();
                } else if (replay.isOverTime()) {
                    return found;
                }
            }
            if (place.position.equals(found.position())) {
                break;
            }
        }
        return replay.shortened(found);
    }

    private void tryDisabled(Run run, Place place) {
        boolean isFirst = untried.contains(place);
        if (!isFirst && (left.get(place).isEmpty() || repeated > REPEATED)) {
            return;
        }
        for (Event event : moves.disabled(place.position, place.trusted)) {
            Run.Outcome outcome = run.step(event);
            if (isFirst) {
                coverage.count(event, outcome);
            } else {
                repeated++;
            }
        }
        untried.remove(place);
    }

    /** An event that was already carried out here, and leads to a place with steps that were not. */
    private Event towardsWork(Place place) {
        return place.next.entrySet().stream()
                .filter(next -> hasWork(next.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }
}
