package dev.quorate.harness.transition;

import dev.quorate.checker.graph.Events;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.Arrival;
import dev.quorate.checker.graph.SpecSteps.NetworkChange;
import dev.quorate.checker.graph.SpecSteps.NodeState;
import dev.quorate.checker.graph.SpecSteps.Outcome;
import dev.quorate.checker.graph.SpecSteps.SideEffect;
import dev.quorate.checker.graph.SpecSteps.Step;
import dev.quorate.checker.model.Renaming;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.transition.Divergence.Kind;
import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the code of a protocol with the spec: its initial states, its steps, and the events that it must refuse. */
final class ProtocolComparison {
    private static final Value INIT = Value.record(Map.of("type", Value.of("Init")));

    private final Code<?, ?, ?> code;
    private final Findings findings;
    private final Long2ObjectOpenHashMap<Execution> executions = new Long2ObjectOpenHashMap<>();

    /** A local step, and the outcome of the code; null if the code failed. */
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

    ProtocolComparison(Code<?, ?, ?> code, Findings findings) {
        this.code = code;
        this.findings = findings;
    }

    void compare(SpecSteps spec, Renaming renaming) {
        findings.order = Divergence.GRAVEST_FIRST;
        findings.states = spec.states().size();
        spec.initial().stream()
                .collect(Collectors.groupingBy(NodeState::node, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(this::checkInitial);
        for (Step step : spec.steps()) {
            check(step, executions.computeIfAbsent(Events.key(step.before(), step.event()), _ -> executeFirst(step)));
        }
        List<Execution> all = List.copyOf(executions.values());
        checkRenamed(all, renaming.others());
        checkDisabledEvents(spec, all.stream().map(each -> each.step.event()).toList());
        spec.sideEffects().forEach(this::addSideEffect);
        findings.severalOutcomes =
                all.stream().filter(each -> each.matched && each.missed).count();
        findings.uncovered = code.uncovered(spec.steps().stream()
                .filter(Step::isWithin)
                .map(step -> Events.label(step.event()))
                .collect(Collectors.toSet()));
    }

    /** The code of a node must start in one of the states that the spec allows. */
    private void checkInitial(List<NodeState> allowed) {
        NodeState start = allowed.getFirst();
        List<String> differences = allowed.stream()
                .map(each -> Outcomes.initially(code, each.node(), each.state(), "the spec"))
                .min(Comparator.comparingInt(List::size))
                .orElseThrow();
        if (!differences.isEmpty()) {
            findings.add(
                    Kind.INITIAL,
                    INIT,
                    () -> new Divergence(
                            Kind.INITIAL,
                            start.node().toString(),
                            INIT.toString(),
                            "",
                            "",
                            differences,
                            Place.NOWHERE));
        }
    }

    private Execution executeFirst(Step step) {
        findings.byEvent.merge(Events.label(step.event()), 1L, Long::sum);
        findings.within += step.isWithin() ? 1 : 0;
        findings.boundary += step.isWithin() ? 0 : 1;
        return new Execution(step, execute(step.before(), step.event()));
    }

    private Code.Outcome execute(Value before, Value event) {
        try {
            return code.step(before, event);
        } catch (Code.StepFailure e) {
            return null;
        }
    }

    private void check(Step step, Execution execution) {
        boolean given = false;
        for (Outcome outcome : step.outcomes()) {
            boolean same = execution.outcome != null && Outcomes.agree(outcome, execution.outcome);
            given |= same;
            execution.missed |= !same;
        }
        execution.matched |= given;
        if (!given && !execution.diverges) {
            execution.diverges = true;
            add(Kind.STEP, step.before(), step.event(), step.outcomes().get(0), Place.of(step.from(), step.event()));
        }
    }

    /** Checks that the code does the same after nodes have been renamed. */
    private void checkRenamed(List<Execution> original, List<Map<Value, Value>> others) {
        findings.renamed = (long) original.size() * others.size();
        List<Execution> different = original.parallelStream()
                .filter(each -> each.outcome != null && others.stream().anyMatch(names -> !isSymmetric(each, names)))
                .toList();
        for (Execution each : different) {
            for (Map<Value, Value> names : others) {
                if (!isSymmetric(each, names)) {
                    Code.Outcome expected = each.outcome.rename(names);
                    add(
                            Kind.SYMMETRY,
                            each.step.before().rename(names),
                            each.step.event().rename(names),
                            sending(expected.after(), expected.messages()),
                            Place.of(each.step.from(), each.step.event()));
                }
            }
        }
    }

    private boolean isSymmetric(Execution original, Map<Value, Value> names) {
        Code.Outcome found = execute(
                original.step.before().rename(names), original.step.event().rename(names));
        return found != null && code.areAlike(found, original.outcome.rename(names));
    }

    /** Tries every event of the graph at every node, in each state in which the spec does not enable it. */
    private void checkDisabledEvents(SpecSteps spec, List<Value> events) {
        Map<Value, List<Value>> byNode = new HashMap<>();
        for (NodeState state : spec.states()) {
            for (Value event : byNode.computeIfAbsent(state.node(), node -> Events.like(events, node))) {
                checkDisabled(state.state(), event, state.from());
            }
        }
        Map<Value, Function<Value, List<Value>>> receipts = new HashMap<>();
        for (Arrival arrival : spec.arrivals()) {
            if (isFor(arrival)) {
                receipts.computeIfAbsent(arrival.node(), node -> Events.receipts(events, node))
                        .apply(arrival.message())
                        .forEach(event -> checkDisabled(arrival.state(), event, arrival.from()));
            }
        }
    }

    private boolean isFor(Arrival arrival) {
        try {
            return code.isFor(arrival.message(), arrival.node());
        } catch (RuntimeException e) {
            // The message does not fit the types of the code. The step that sends it has failed, and says so.
            return true;
        }
    }

    private void checkDisabled(Value state, Value event, long from) {
        if (!executions.containsKey(Events.key(state, event))) {
            findings.disabled++;
            Code.Outcome does = execute(state, event);
            // An event that the code's types rule out, such as a message to oneself, cannot happen.
            if (does == null ? code.canExpress(event) : !does.isNothing(state)) {
                add(Kind.ENABLED, state, event, sending(state, Set.of()), Place.of(from));
            }
        }
    }

    private void addSideEffect(SideEffect effect) {
        findings.add(
                Kind.NOT_LOCAL,
                effect.event(),
                () -> new Divergence(
                        Kind.NOT_LOCAL,
                        effect.node(),
                        effect.event(),
                        effect.before(),
                        summary(effect.node(), effect.before()),
                        Differences.between(
                                "nodes[" + effect.node() + "]",
                                effect.after(),
                                effect.before(),
                                "the spec",
                                "the code"),
                        Place.of(effect.from(), effect.event())));
    }

    private static Outcome sending(Value after, Set<Value> messages) {
        return new Outcome(after, new NetworkChange.Difference(messages, Set.of(), Set.of()));
    }

    private void add(Kind kind, Value before, Value event, Outcome expected, Place place) {
        Value node = Words.fields(event).get("node");
        findings.add(
                kind,
                event,
                () -> new Divergence(
                        kind, node, event, before, summary(node, before), differences(before, event, expected), place));
    }

    private List<String> differences(Value before, Value event, Outcome expected) {
        try {
            return Outcomes.differences(expected, code.step(before, event), "the spec");
        } catch (Code.StepFailure e) {
            return List.of(e.getMessage());
        }
    }

    /** Describes a state by its differences from the initial one. */
    private String summary(Value node, Value state) {
        try {
            return Failure.state(node.toString(), state, code.initial(node));
        } catch (Code.StepFailure e) {
            return Failure.state(node.toString(), state, Value.of(""));
        }
    }
}
