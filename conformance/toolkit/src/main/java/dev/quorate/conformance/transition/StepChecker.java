package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.binding.Network;
import dev.quorate.conformance.binding.NetworkEffect;
import dev.quorate.conformance.binding.NetworkValues;
import dev.quorate.conformance.model.Renaming;
import dev.quorate.conformance.transition.LocalTransition.Mismatch;
import dev.quorate.conformance.transition.LocalTransition.Networks;
import dev.quorate.conformance.transition.SpecSteps.Arrival;
import dev.quorate.conformance.transition.SpecSteps.NetworkChange;
import dev.quorate.conformance.transition.SpecSteps.NodeState;
import dev.quorate.conformance.transition.SpecSteps.Outcome;
import dev.quorate.conformance.transition.SpecSteps.Step;
import dev.quorate.conformance.value.Value;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks Java code against the local steps of a spec.
 *
 * <p>Where the spec does something, the code must do the same. Where the spec does nothing, the code must do nothing,
 * too. This does not need TLC, so the steps can be reused for any version of the code.
 */
public final class StepChecker implements CodeChecker {
    private final Code<?, ?, ?> code;
    private final Renaming renaming;
    private final Divergences divergences;
    private final Long2ObjectOpenHashMap<Execution> executions = new Long2ObjectOpenHashMap<>();

    /** The steps of the spec, also those of events that only ever lead outside the model's bounds. */
    private final LongOpenHashSet enabled = new LongOpenHashSet();

    /** The keys of the steps that were compared, and how many of them there are for each event. */
    private final Set<Long> counted = new HashSet<>();

    private final Map<String, Long> byEvent = new TreeMap<>();
    private long within;
    private long renamed;
    private long disabled;

    /** The place of the gravest divergence; empty if there is none, or if it is in an initial state. */
    private Optional<Place> gravest = Optional.empty();

    /**
     * A place in the state graph.
     *
     * @param state the fingerprint of the state
     * @param step the key of the diverging step
     * @param hasStep whether the spec has this step
     */
    public record Place(long state, long step, boolean hasStep) {}

    /** The outcome of the code; null if the code failed. */
    private static final class Execution {
        private final Step step;
        private final Code.Outcome outcome;
        private boolean matched;
        private boolean missed;
        private boolean diverges;

        private Execution(Step step, Code.Outcome outcome) {
            this.step = step;
            this.outcome = outcome;
        }
    }

    public StepChecker(Code<?, ?, ?> code, Renaming renaming) {
        this.code = code;
        this.renaming = renaming;
        divergences = new Divergences(code);
    }

    /** The place of the gravest divergence, which is the first one of the report. */
    public Optional<Place> gravestPlace() {
        return gravest;
    }

    private void diverges(Place place, Runnable report) {
        Optional<Divergence> before = divergences.gravest();
        try {
            report.run();
        } finally {
            if (!before.equals(divergences.gravest())) {
                gravest = Optional.of(place);
            }
        }
    }

    /** Whether the code does exactly what the spec does. Stops at the first difference. */
    public boolean conforms(SpecSteps spec) {
        return stoppingAtFirst().check(spec).divergenceCount() == 0;
    }

    /**
     * Makes {@link #check} stop at the first difference. The steps are checked in the order in which the search found
     * them, so this is the one that is closest to an initial state.
     */
    public StepChecker stoppingAtFirst() {
        divergences.stopAtFirst();
        return this;
    }

    /** Checks all steps. */
    public ConformanceReport check(SpecSteps spec) {
        try {
            checkAll(spec);
        } catch (Divergences.Found e) {
            // The report has the difference, and counts what was checked until then.
        }
        return new ConformanceReport(
                true,
                spec.edges(),
                spec.environmentEdges(),
                within,
                counted.size() - within,
                renamed,
                spec.states().size(),
                disabled,
                executions.values().stream()
                        .filter(each -> each.matched && each.missed)
                        .count(),
                0,
                byEvent,
                code.uncovered(byEvent.keySet()),
                divergences.list(),
                divergences.count(),
                0);
    }

    private void checkAll(SpecSteps spec) {
        for (NodeState start : spec.initial()) {
            divergences.initial(start.node(), start.state());
        }
        Set<String> met = new HashSet<>();
        for (Step step : spec.steps()) {
            if (step.isWithin()) {
                met.add(LocalTransition.label(step.event()));
            }
        }
        for (Step step : spec.steps()) {
            String label = LocalTransition.label(step.event());
            long key = LocalTransition.key(step.before(), step.event());
            enabled.add(key);
            if (met.contains(label)) {
                compare(key, step);
                if (counted.add(key)) {
                    byEvent.merge(label, 1L, Long::sum);
                    within += step.isWithin() ? 1 : 0;
                }
            }
        }
        checkRenamed(List.copyOf(executions.values()), renaming.others());
        checkDisabledEvents(spec);
    }

    /** Checks that the code does the same after nodes have been renamed. */
    private void checkRenamed(List<Execution> original, List<Map<Value, Value>> others) {
        renamed += (long) original.size() * others.size();
        List<Step> different = original.parallelStream()
                .filter(each -> each.outcome != null && others.stream().anyMatch(names -> !isSymmetric(each, names)))
                .map(each -> each.step)
                .toList();
        for (Step step : different) {
            others.forEach(names -> divergences.renamed(step.before(), step.event(), names));
        }
    }

    private boolean isSymmetric(Execution original, Map<Value, Value> names) {
        return divergences.isSymmetric(original.step.before(), original.step.event(), original.outcome, names);
    }

    private void compare(long key, Step step) {
        Execution execution = executions.get(key);
        if (execution == null) {
            execution = new Execution(step, execute(step.before(), step.event()));
            executions.put(key, execution);
        }
        boolean given = false;
        for (Outcome outcome : step.outcomes()) {
            boolean same = execution.outcome != null && gives(execution.outcome, step.event(), outcome);
            given |= same;
            execution.missed |= !same;
        }
        execution.matched |= given;
        if (!given && !execution.diverges) {
            execution.diverges = true;
            diverges(
                    new Place(step.from(), key, true),
                    () -> divergences.step(
                            step.before(),
                            step.event(),
                            mismatch(step.outcomes().get(0))));
        }
    }

    private Code.Outcome execute(Value before, Value event) {
        try {
            return code.step(before, event);
        } catch (Code.StepFailure e) {
            return null;
        }
    }

    /** Whether this is the step of the gravest divergence, and its outcomes are not those of the code. */
    public boolean isGravest(Step step) {
        if (gravest.stream().noneMatch(place -> place.step() == LocalTransition.key(step.before(), step.event()))) {
            return false;
        }
        Code.Outcome does = execute(step.before(), step.event());
        return does == null || step.outcomes().stream().noneMatch(outcome -> gives(does, step.event(), outcome));
    }

    private boolean gives(Code.Outcome does, Value event, Outcome allowed) {
        if (!does.after().equals(allowed.after())) {
            return false;
        } else if (allowed.network() instanceof NetworkChange.Difference difference) {
            Value received = event instanceof Value.Rec fields ? fields.fields().get("message") : null;
            return !does.traffic().hangsUp()
                    && does.messages().equals(difference.added().elements())
                    && difference.removed().elements().stream().allMatch(message -> message.equals(received));
        }
        NetworkChange.Whole whole = (NetworkChange.Whole) allowed.network();
        Network<Value, Value> before = NetworkValues.parse(whole.before()).orElseThrow();
        if (does.traffic().received().stream().anyMatch(letter -> !before.delivers(letter))) {
            return false;
        }
        Value after = NetworkValues.of(before.after(does.traffic()));
        return after.equals(whole.after())
                || (after instanceof Value.SetValue set && isWithout(set, whole.after(), does.traffic()));
    }

    /** Whether the second set equals the first one without the received message. */
    private static boolean isWithout(Value.SetValue all, Value some, NetworkEffect<Value, Value> traffic) {
        Set<Value> left = new HashSet<>(all.elements());
        traffic.received().ifPresent(letter -> left.remove(letter.message()));
        return Value.set(left).equals(some);
    }

    private static Mismatch mismatch(Outcome outcome) {
        if (outcome.network() instanceof NetworkChange.Difference difference) {
            return new Mismatch(outcome.after(), Set.copyOf(difference.added().elements()), Optional.empty());
        }
        NetworkChange.Whole whole = (NetworkChange.Whole) outcome.network();
        return new Mismatch(outcome.after(), Set.of(), Optional.of(new Networks(whole.before(), whole.after())));
    }

    /** Tries every event of the graph at every node, in each state in which the spec does not enable it. */
    private void checkDisabledEvents(SpecSteps spec) {
        List<Value> events =
                executions.values().stream().map(each -> each.step.event()).toList();
        List<EventUniverse.Shape> shapes = EventUniverse.of(events);
        for (NodeState state : spec.states()) {
            for (Value event : EventUniverse.eventsAt(state.node(), shapes)) {
                disabled += checkDisabled(state.state(), event, state.from());
            }
        }
        List<String> receipts = EventUniverse.receipts(events);
        for (Arrival arrival : spec.arrivals()) {
            if (code.isFor(arrival.message(), arrival.node())) {
                for (String type : receipts) {
                    Value event = Value.record(
                            Map.of("type", Value.of(type), "node", arrival.node(), "message", arrival.message()));
                    disabled += checkDisabled(arrival.state(), event, arrival.from());
                }
            }
        }
    }

    private int checkDisabled(Value state, Value event, long from) {
        if (enabled.contains(LocalTransition.key(state, event))) {
            return 0;
        }
        Code.Outcome does = execute(state, event);
        if (does == null || !does.isNothing(state)) {
            diverges(
                    new Place(from, LocalTransition.key(state, event), false), () -> divergences.enabled(state, event));
        }
        return 1;
    }
}
