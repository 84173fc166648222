package dev.quorate.harness.transition;

import dev.quorate.checker.graph.Events;
import dev.quorate.checker.graph.Place;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.graph.SpecSteps.MachineStep;
import dev.quorate.checker.value.Differences;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.Words;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares one step of a state machine with the spec. The binding says which results must be equal. */
final class MachineComparison implements MachineBinding.Step {
    private final Set<String> cases = new HashSet<>();
    private final List<String> differences = new ArrayList<>();
    private Value request;
    private Value state = Value.sequence(List.of());
    private boolean isCompared;

    private MachineComparison(Value event) {
        request = event;
    }

    /** Compares all steps. */
    static void compare(SpecSteps spec, MachineBinding machine, Constants constants, Findings findings) {
        Set<String> reached = new HashSet<>();
        Set<Value> states = new HashSet<>();
        for (MachineStep step : spec.machineSteps()) {
            if (machine.environment().contains(Events.label(step.event()))) {
                findings.environmentEdges += step.edges();
                continue;
            }
            MachineComparison taken = take(step.event(), machine, constants);
            if (taken.isCompared) {
                reached.add(Events.label(taken.request));
                states.add(taken.state);
                taken.addTo(findings, step);
            } else {
                findings.uncheckedEdges += Math.max(1, step.edges());
            }
        }
        findings.states = states.size();
        findings.uncovered = machine.actions().stream()
                .filter(action -> !reached.contains(action))
                .map(action -> "action " + action)
                .toList();
    }

    private static MachineComparison take(Value event, MachineBinding machine, Constants constants) {
        MachineComparison taken = new MachineComparison(event);
        try {
            machine.take(event, constants, taken);
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            taken.isCompared = true;
            taken.differences.add(0, Code.thrown(e, machine));
        }
        return taken;
    }

    private void addTo(Findings findings, MachineStep step) {
        String action = Events.label(request);
        findings.within++;
        if (cases.isEmpty()) {
            findings.byEvent.merge(action, 1L, Long::sum);
        }
        cases.forEach(name -> findings.byEvent.merge(action + " " + name, 1L, Long::sum));
        if (!differences.isEmpty()) {
            Divergence.Kind kind = step.edges() == 0 ? Divergence.Kind.INITIAL : Divergence.Kind.STEP;
            Place place = Place.of(step.from(), step.event());
            findings.add(
                    kind,
                    request,
                    () -> new Divergence(
                            kind, "", request.toString(), state.toString(), Words.text(state), differences, place));
        }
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
            differences.addAll(fields.isEmpty() ? List.of(name + ": the spec " + spec + ", the code " + code) : fields);
        }
    }
}
