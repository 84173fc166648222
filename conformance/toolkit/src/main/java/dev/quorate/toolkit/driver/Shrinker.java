package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.harness.search.DeltaDebugging;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Repeats events on new instances of the code, to find a short way to a divergence. */
final class Shrinker {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Run.Setting setting;
    private final long end;

    Shrinker(Run.Setting setting) {
        this(setting, LIMIT);
    }

    Shrinker(Run.Setting setting, Duration limit) {
        this.setting = setting;
        end = System.nanoTime() + limit.toNanos();
    }

    /** Whether there is no time left for a shorter way. */
    boolean isOverTime() {
        return System.nanoTime() > end;
    }

    /** The divergence after these events, if there is one. Events whose arguments are not possible are left out. */
    Optional<Divergence> of(State initial, List<Event> events) {
        return of(initial, events, index -> setting.refusal());
    }

    /** The same, where the index of an event decides whether the code may refuse it. */
    Optional<Divergence> of(State initial, List<Event> events, IntFunction<Run.Refusal> refusal) {
        try (Run run = new Run(setting, initial)) {
            on(run, events, refusal);
            return Optional.empty();
        } catch (Divergence e) {
            return Optional.of(e);
        }
    }

    /**
     * Carries out the events whose arguments are possible.
     *
     * @throws Divergence if the spec does not allow what the code does
     */
    void on(Run run, List<Event> events, IntFunction<Run.Refusal> refusal) {
        for (int i = 0; i < events.size(); i++) {
            if (run.isPossible(events.get(i))) {
                run.step(events.get(i), refusal.apply(i));
            }
        }
    }

    /** Leaves out events, as long as the code still diverges in the same way. */
    Divergence shortened(Divergence found) {
        if (found.kind() == Divergence.Kind.HANGS) {
            return found;
        }
        Optional<Divergence> again = of(found.initial(), events(found));
        if (again.isEmpty()) {
            return found.notRepeated();
        }
        return shortened(again.get(), setting.refusal());
    }

    /** The same for a divergence that can be repeated. */
    Divergence shortened(Divergence found, Run.Refusal refusal) {
        return DeltaDebugging.shrink(
                found,
                Shrinker::events,
                fewer -> of(found.initial(), fewer, index -> refusal).filter(found::isLike),
                this::isOverTime);
    }

    /** Everything that was done up to a divergence. */
    static List<Event> events(Divergence divergence) {
        return divergence.events().stream().map(Divergence.Done::event).toList();
    }
}
