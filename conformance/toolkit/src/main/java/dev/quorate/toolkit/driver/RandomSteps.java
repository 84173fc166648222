package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/** Carries out long random sequences of actions, also beyond the bounds of the model. */
final class RandomSteps {
    /** The number of runs, unless there are more initial states. */
    private static final int RUNS = 200;

    private static final int LENGTH = 100;
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** One in so many events is one that the spec does not enable. */
    private static final int DISABLED = 5;

    private final Run.Setting setting;
    private final Coverage coverage;

    /** Not a {@link Random}, which begins with nearly the same numbers for neighbouring seeds. */
    private SplittableRandom random;

    private long seed;

    RandomSteps(Run.Setting setting, Coverage coverage, long seed) {
        this.setting = setting;
        this.coverage = coverage;
        this.seed = seed - 1;
    }

    /**
     * Carries out the sequences. They begin in the initial states in turn.
     *
     * @throws Divergence if the code does something that the spec does not allow
     */
    void check() {
        List<State> initial = new ArrayList<>(setting.start().states());
        // TLC lists similar states together, and the time may not be enough for all of them.
        Collections.shuffle(initial, new Random(0));
        long end = System.nanoTime() + LIMIT.toNanos();
        for (int i = 0; i < Math.max(RUNS, initial.size()) && System.nanoTime() < end; i++) {
            // Each run has a seed of its own, so that it can be repeated alone.
            seed++;
            random = new SplittableRandom(seed);
            try (Run run = new Run(setting, initial.get(Math.floorMod(seed, initial.size())))) {
                walk(run);
                coverage.end(run);
            }
            setting.code().refuseMissing();
        }
    }

    private void walk(Run run) {
        Place place = coverage.begin(run);
        for (int i = 0; i < LENGTH; i++) {
            List<Event> enabled = run.enabled();
            List<Event> disabled = run.disabled();
            if (!disabled.isEmpty() && random.nextInt(DISABLED) == 0) {
                Event event = choose(disabled);
                coverage.count(event, run.step(event));
            } else if (enabled.isEmpty()) {
                return;
            } else {
                Event event = choose(enabled);
                coverage.count(event, run.step(event));
                place = coverage.moved(run, place, event);
            }
        }
    }

    /** Chooses an action first, then its arguments. Otherwise, actions with few arguments would be rare. */
    private Event choose(List<Event> events) {
        Map<String, List<Event>> actions = new LinkedHashMap<>();
        events.forEach(event -> actions.computeIfAbsent(event.method().getName(), name -> new ArrayList<>())
                .add(event));
        return any(any(List.copyOf(actions.values())));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The seed of the last run. */
    long seed() {
        return seed;
    }
}
