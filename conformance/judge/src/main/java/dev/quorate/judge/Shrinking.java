package dev.quorate.judge;

import dev.quorate.harness.search.DeltaDebugging;
import dev.quorate.judge.Scenario.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Makes the scenario of a failure short. Each attempt is a whole run, which takes long with some libraries. So a few
 * attempts that know about clusters come before delta debugging.
 */
final class Shrinking {
    /** A run that fails, and its scenario up to the failure. */
    record Failing(JudgedRun run, Scenario scenario) {
        List<Line> lines() {
            return scenario.lines();
        }
    }

    private static final Comparator<Failing> BY_LENGTH =
            Comparator.comparingInt(failing -> failing.lines().size());

    private final Subject subject;
    private final Function<JudgedRun, Optional<Scenario>> failure;
    private final BooleanSupplier isOverTime;

    /** Prepares to shrink. {@code failure} gives the scenario of a run if that fails in the right way. */
    Shrinking(Subject subject, Function<JudgedRun, Optional<Scenario>> failure, BooleanSupplier isOverTime) {
        this.subject = subject;
        this.failure = failure;
        this.isOverTime = isOverTime;
    }

    /** The shortest failure that one of these scenarios shrinks to. */
    Failing shortest(List<Scenario> scenarios) {
        List<Failing> coarse = scenarios.stream()
                .map(scenario -> attempt(scenario)
                        .orElseThrow(() -> new AdapterException(
                                "The adapter is not deterministic: a failure does not repeat", scenario)))
                .map(this::coarse)
                .sorted(BY_LENGTH)
                .toList();
        return coarse.stream().map(this::fine).min(BY_LENGTH).orElseThrow();
    }

    private Optional<Failing> attempt(Scenario scenario) {
        JudgedRun run = scenario.play(subject);
        return failure.apply(run).map(shown -> new Failing(run, shown));
    }

    /** The failure with these lines if they still fail, or else the given one. */
    private Failing orWith(Failing failing, List<Line> lines) {
        return lines.equals(failing.lines()) || isOverTime.getAsBoolean()
                ? failing
                : attempt(failing.scenario().with(lines))
                        .filter(other -> BY_LENGTH.compare(other, failing) <= 0)
                        .orElse(failing);
    }

    private Failing without(Failing failing, Predicate<Line> isLeftOut) {
        return orWith(
                failing, failing.lines().stream().filter(isLeftOut.negate()).toList());
    }

    private Failing coarse(Failing failing) {
        Failing shorter = without(without(failing, isAfterthought(failing)), line -> line.verb() != Verb.HEAL);
        for (Ending simpler : failing.run().ending().simpler()) {
            shorter = orWith(shorter, shorter.scenario().with(simpler).lines());
        }
        for (int node : NodeSet.list(NodeSet.all(failing.scenario().setup().nodes()))) {
            shorter = without(shorter, line -> line.node() == node);
            shorter = orWith(shorter, withTimeouts(shorter, node));
        }
        for (String kind : shorter.lines().stream().map(Line::kind).distinct().toList()) {
            shorter = without(shorter, line -> line.kind().equals(kind));
        }
        return without(shorter, isAfterthought(shorter));
    }

    private Failing fine(Failing failing) {
        Failing shorter = coarse(DeltaDebugging.shrink(
                failing, Failing::lines, lines -> attempt(failing.scenario().with(lines)), isOverTime));
        return BY_LENGTH.compare(shorter, failing) < 0 ? fine(shorter) : shorter;
    }

    /** Selects the lines that cannot have influenced the last one, as its vector clock says. */
    private static Predicate<Line> isAfterthought(Failing failing) {
        List<JudgedRun.Taken> steps = failing.run().history().stream()
                .filter(step -> step.event() <= failing.lines().size())
                .toList();
        Set<Integer> causes = new HashSet<>();
        for (int i = 0; i < steps.size(); i++) {
            if (i < steps.getLast().seen().clock()[steps.get(i).at().node()]) {
                causes.add(steps.get(i).event());
            }
        }
        return line -> line.node() != Event.ALL && !causes.contains(line.place());
    }

    /**
     * Replaces the ticks of a node by timeouts. A timeout takes as many ticks as it needs, so it survives the removal of
     * other lines.
     */
    private static List<Line> withTimeouts(Failing failing, int node) {
        Set<Integer> sending = new HashSet<>();
        for (JudgedRun.Taken step : failing.run().history()) {
            if (step.seen().facts().stream().anyMatch(Letter.class::isInstance)) {
                sending.add(step.event());
            }
        }
        List<Line> lines = new ArrayList<>();
        for (Line line : failing.lines()) {
            if (line.verb() != Verb.TICK || line.node() != node) {
                lines.add(line);
            } else if (sending.contains(line.place())) {
                lines.add(new Line(line.place(), Verb.TIMEOUT, node, 0, line.message()));
            }
        }
        return lines;
    }
}
