package dev.quorate.conformance.driver;

import dev.quorate.conformance.check.DeltaDebugging;
import dev.quorate.conformance.engine.SpecGraph.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Repeats events on new instances of the code, to find a short way to a divergence. */
final class Shrinker {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Run.Setting setting;
    private final long end = System.nanoTime() + LIMIT.toNanos();

    Shrinker(Run.Setting setting) {
        this.setting = setting;
    }

    /** Whether there is no time left for a shorter way. */
    boolean isOverTime() {
        return System.nanoTime() > end;
    }

    /** The divergence after these events, if there is one. */
    Optional<Divergence> of(State initial, List<Event> events) {
        try {
            Run run = new Run(setting, initial);
            events.forEach(run::step);
            return Optional.empty();
        } catch (Divergence e) {
            return Optional.of(e);
        }
    }

    /** Leaves out events, as long as the code still diverges. */
    Divergence shortened(Divergence found) {
        if (found.kind() == Divergence.Kind.HANGS) {
            return found;
        }
        Optional<Divergence> again = of(found.initial(), events(found));
        if (again.isEmpty()) {
            return found.notRepeated();
        }
        return DeltaDebugging.shrink(
                again.get(), Shrinker::events, fewer -> of(found.initial(), fewer), this::isOverTime);
    }

    private static List<Event> events(Divergence divergence) {
        return divergence.events().stream().map(Divergence.Done::event).toList();
    }
}
