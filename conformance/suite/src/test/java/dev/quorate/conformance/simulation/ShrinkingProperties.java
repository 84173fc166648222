package dev.quorate.conformance.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.binding.Binding;
import dev.quorate.conformance.binding.World;
import dev.quorate.conformance.trace.Itf;
import dev.quorate.conformance.trace.Replay;
import dev.quorate.conformance.trace.Trace;
import dev.quorate.suite.bugs.BugCatalog;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/** Checks that random schedules find planted bugs, and shrink to examples that a person can read. */
class ShrinkingProperties {
    private static final int NODES = 3;
    private static final int TRIES = 20_000;

    /** Shrinking can get stuck in a local minimum. So it starts from the shortest of this many failing schedules. */
    private static final int FAILING = 25;

    private static final int LONGEST = 80;

    @Example
    void aSecondVoteShrinksToTwoElections() {
        assertShrinks("second-vote", "ElectionSafety", 8);
    }

    @Tag("full")
    @Example
    void aForgottenVoteShrinksToTwoElectionsWithARestartBetween() {
        assertShrinks("forgotten-vote", "ElectionSafety", 16);
    }

    @Tag("full")
    @Example
    void aFalseAcknowledgementShrinksToALostEntry() {
        assertShrinks("false-acknowledgement", "LeaderCompleteness", 20);
    }

    private static void assertShrinks(String bug, String property, int steps) {
        assertShrinks(BugCatalog.find("raft/" + bug).orElseThrow().binding(), bug, property, steps);
    }

    private static <S, E, M> void assertShrinks(Binding<S, E, M> fault, String bug, String property, int steps) {
        Schedule<S, E, M, ?> shortest = play(fault, shortestFailing(fault));
        assertEquals(Optional.of(property), shortest.broken());
        assertTrue(shortest.steps() <= steps, () -> "expected at most " + steps + " steps, found " + shortest.steps());

        Path file = Path.of("target", "schedules", bug + ".itf.json");
        Trace trace = shortest.trace(bug + " violates " + property, Schedules.constants(NODES));
        Itf.write(trace, file);
        assertEquals(trace, Itf.read(file), "the trace, saved and read");
        assertTrue(Replay.of(trace, file.toString()).divergedAt().isPresent(), "the correct code does not do the same");
        System.out.printf("%s: %d steps: %s%n", bug, shortest.steps(), file);
    }

    private static List<ScheduledChoice> shortestFailing(Binding<?, ?, ?> fault) {
        RandomGenerator<List<ScheduledChoice>> generator =
                Schedules.any(LONGEST).generator(TRIES, false);
        Random random = new Random(42);
        Shrinkable<List<ScheduledChoice>> failing = IntStream.range(0, TRIES)
                .mapToObj(i -> generator.next(random))
                .filter(schedule -> fails(fault, schedule.value()))
                .limit(FAILING)
                .min(Comparator.comparing(
                        schedule -> play(fault, schedule.value()).steps()))
                .orElseThrow(() -> new AssertionError("the bug is not found in " + TRIES + " schedules"));
        Optional<Shrinkable<List<ScheduledChoice>>> smaller = Optional.of(failing);
        while (smaller.isPresent()) {
            failing = smaller.get();
            smaller = failing.shrink()
                    .filter(schedule -> fails(fault, schedule.value()))
                    .findFirst();
        }
        return failing.value();
    }

    private static boolean fails(Binding<?, ?, ?> fault, List<ScheduledChoice> schedule) {
        return play(fault, schedule).broken().isPresent();
    }

    private static <S, E, M> Schedule<S, E, M, ?> play(Binding<S, E, M> fault, List<ScheduledChoice> schedule) {
        return play(fault.world(Schedules.constants(NODES)), schedule);
    }

    private static <S, E, M, G> Schedule<S, E, M, G> play(World<S, E, M, G> world, List<ScheduledChoice> schedule) {
        return new Schedule<>(world, new Observer<>() {}).play(schedule);
    }
}
