package dev.quorate.conformance.transition;

import dev.quorate.conformance.binding.Code;
import dev.quorate.conformance.binding.Constants;
import dev.quorate.conformance.binding.MachineBinding;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.value.Differences;
import dev.quorate.conformance.value.Value;
import dev.quorate.conformance.value.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Executes each distinct step of a state machine's model with the Java code. Not thread-safe. */
public final class MachineChecker implements CodeChecker {
    private final MachineBinding binding;
    private final Constants constants;
    private final Consumer<Value> events;
    private final Map<String, Long> byEvent = new TreeMap<>();
    private final Set<String> reached = new HashSet<>();
    private final Set<Value> states = new HashSet<>();

    /** The first divergence of each action, in the order of the search. */
    private final Map<String, Divergence> divergences = new LinkedHashMap<>();

    private long divergenceCount;
    private long steps;
    private long edges;
    private long environmentEdges;
    private long uncheckedEdges;

    /**
     * Prepares the check of a model.
     *
     * @throws BadInputException if the model has a symmetry, which hides steps from the code
     */
    public MachineChecker(MachineBinding binding, Model model) {
        this(binding, model, event -> {});
    }

    /** The same, but passes on each event, so that other code can be checked without another search. */
    public MachineChecker(MachineBinding binding, Model model, Consumer<Value> events) {
        if (!model.configuration().symmetric().isEmpty()) {
            throw new BadInputException(model + ": a state machine cannot be checked against a model with SYMMETRY");
        }
        this.binding = binding;
        this.events = events;
        constants = new Constants(model.configuration().constants());
    }

    /**
     * Checks one step.
     *
     * @param event a value of the variable {@code event} that was not checked before
     * @param count the number of edges with this event; 0 if only initial states have it
     * @return whether the code differs from the spec
     */
    public boolean take(Value event, long count) {
        events.accept(event);
        edges += count;
        if (binding.environment().contains(LocalTransition.label(event))) {
            environmentEdges += count;
            return false;
        }
        Step step = new Step(event);
        try {
            binding.take(event, constants, step);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            step.isCompared = true;
            step.differences.add(0, Code.thrown(e, binding));
        }
        if (!step.isCompared) {
            uncheckedEdges += Math.max(1, count);
            return false;
        }
        String action = LocalTransition.label(step.request);
        steps++;
        reached.add(action);
        states.add(step.state);
        if (step.cases.isEmpty()) {
            byEvent.merge(action, 1L, Long::sum);
        }
        step.cases.forEach(name -> byEvent.merge(action + " " + name, 1L, Long::sum));
        if (step.differences.isEmpty()) {
            return false;
        }
        divergenceCount++;
        divergences.computeIfAbsent(
                action,
                first -> new Divergence(
                        count == 0 ? Divergence.Kind.INITIAL : Divergence.Kind.STEP,
                        "",
                        step.request.toString(),
                        step.state.toString(),
                        Words.text(step.state),
                        List.copyOf(step.differences),
                        ""));
        return true;
    }

    /** The result, after all events of the model were taken. */
    public ConformanceReport report() {
        Runtime memory = Runtime.getRuntime();
        return new ConformanceReport(
                true,
                edges,
                environmentEdges,
                steps,
                0,
                0,
                states.size(),
                0,
                0,
                uncheckedEdges,
                new TreeMap<>(byEvent),
                binding.actions().stream()
                        .filter(action -> !reached.contains(action))
                        .map(action -> "action " + action)
                        .toList(),
                List.copyOf(divergences.values()),
                divergenceCount,
                memory.totalMemory() - memory.freeMemory());
    }

    private static final class Step implements MachineBinding.Step {
        private final Set<String> cases = new HashSet<>();
        private final List<String> differences = new ArrayList<>();
        private Value request;
        private Value state = Value.sequence(List.of());
        private boolean isCompared;

        Step(Value event) {
            request = event;
        }

        @Override
        public void given(Value what, Value before) {
            request = what;
            state = before;
        }

        @Override
        public void covers(String name) {
            cases.add(name);
        }

        @Override
        public void compare(String name, Object spec, Object code) {
            isCompared = true;
            if (!spec.equals(code)) {
                List<String> fields =
                        Differences.between(name, JavaValues.of(spec), JavaValues.of(code), "the spec", "the code");
                differences.addAll(
                        fields.isEmpty() ? List.of(name + ": the spec " + spec + ", the code " + code) : fields);
            }
        }
    }
}
