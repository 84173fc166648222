package dev.quorate.toolkit.driver;

import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.toolkit.driver.Coverage.Doubt;
import dev.quorate.toolkit.driver.Run.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out which steps the code has refused, where {@code state()} does not show it.
 *
 * <p>For example, two transactions write the same key, and both commit. That follows the spec if the second write was
 * refused. So a new instance repeats the events up to that write, and commits at once. If the key changes, the write
 * was not refused.
 */
final class Refusals {
    /** The number of further calls that may be needed to see the effect of a step. */
    private static final int LOOK_AHEAD = 2;

    private final Run.Setting setting;
    private final Shrinker replay;

    Refusals(Run.Setting setting, Shrinker replay) {
        this.setting = setting;
        this.replay = replay;
    }

    /**
     * Looks at the runs of a refinement that only an unseen refusal explains.
     *
     * @throws Divergence if there was no such refusal
     * @throws BadInputException if the time does not suffice, so that a refusal may still excuse a mistake
     */
    void audit(Coverage coverage) {
        for (Doubt doubt : coverage.doubts()) {
            Optional<Divergence> wrong = replay.of(doubt.initial(), doubt.events(), index -> Refusal.IF_SEEN)
                    .map(found -> replay.shortened(found, Refusal.IF_SEEN))
                    .flatMap(this::withoutExcuse);
            if (wrong.isPresent()) {
                throw wrong.get();
            }
        }
        if (replay.isOverTime()) {
            throw new BadInputException("cannot tell whether the code refines the spec: it takes too long to rule out"
                    + " the refusals that state() does not show. Let the methods that may refuse return a boolean");
        }
    }

    private Optional<Divergence> withoutExcuse(Divergence found) {
        List<Event> events = Shrinker.events(found);
        Set<Integer> done = IntStream.range(0, events.size() - 1)
                .filter(index -> isCarriedOut(found.initial(), events.subList(0, index + 1), index, LOOK_AHEAD))
                .boxed()
                .collect(Collectors.toSet());
        return replay.of(found.initial(), events, index -> done.contains(index) ? Refusal.IF_SEEN : Refusal.ALLOWED);
    }

    /**
     * Says which step the code has refused, if that is all that is wrong. It may be an earlier step than the last.
     *
     * @return some sentences; none if the code does something that the spec does not allow
     */
    List<String> behind(Divergence found) {
        if (setting.mayRefuse()
                || found.kind() != Divergence.Kind.REPEATABLE
                || withoutExcuse(found).isPresent()
                || !needsRefusal(found)) {
            return List.of();
        }
        List<Event> events = Shrinker.events(found);
        List<String> refused = new ArrayList<>();
        for (int i = 0; i < events.size() && !replay.isOverTime(); i++) {
            int only = i;
            boolean explains = replay.of(
                            found.initial(), events, index -> index == only ? Refusal.ALLOWED : Refusal.FORBIDDEN)
                    .isEmpty();
            if (explains && i == events.size() - 1) {
                refused.add(events.get(i).toString());
            } else if (explains && !isCarriedOut(found.initial(), events.subList(0, i + 1), i, LOOK_AHEAD)) {
                refused.add("%s (step %d, whose effect state() does not show)".formatted(events.get(i), i + 1));
            }
        }
        return List.of(
                "the code does less than the spec allows: it refuses "
                        + (refused.isEmpty() ? "several of these steps" : String.join(" or ", refused)),
                "If it may do so, test it with asRefinement()");
    }

    /** A run may also follow the spec because threads have not shown their bug this time. */
    private boolean needsRefusal(Divergence found) {
        try (Run run = new Run(setting, found.initial())) {
            boolean hasRefused = false;
            for (Event event : Shrinker.events(found)) {
                hasRefused |= run.isPossible(event) && run.step(event, Refusal.ALLOWED) == Run.Outcome.REFUSED;
            }
            return hasRefused || !run.doubts().isEmpty();
        } catch (Divergence wrong) {
            return false;
        }
    }

    /** Whether these events, or a few more, show that the one at an index was not refused. */
    private boolean isCarriedOut(State initial, List<Event> events, int index, int more) {
        if (replay.of(initial, events, each -> each == index ? Refusal.ASSUMED : Refusal.ALLOWED)
                .isPresent()) {
            return true;
        } else if (more == 0) {
            return false;
        }
        List<Event> next;
        try (Run run = new Run(setting, initial)) {
            // These include the calls that only the step makes possible.
            replay.on(run, events, each -> Refusal.ALLOWED);
            next = run.enabled();
        } catch (Divergence notDeterministic) {
            return false;
        }
        return next.stream()
                .takeWhile(event -> !replay.isOverTime())
                .anyMatch(event -> isCarriedOut(
                        initial,
                        Stream.concat(events.stream(), Stream.of(event)).toList(),
                        index,
                        more - 1));
    }
}
