package dev.quorate.conformance.mapping;

import dev.quorate.conformance.log.LogLine;
import dev.quorate.conformance.mapping.MappedSpec.Step;
import dev.quorate.conformance.tlc.GraphState;
import dev.quorate.conformance.tlc.Routes;
import dev.quorate.conformance.tlc.SpecActions.Call;
import dev.quorate.conformance.validation.SpecLog;
import dev.quorate.conformance.validation.Validation;
import dev.quorate.conformance.value.Failure;
import dev.quorate.conformance.value.Value;
import dev.quorate.conformance.value.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A line of a log, and the steps of the spec for which it may stand. */
final class MappedEvent implements SpecLog.Event {
    private static final int LONGEST_EVENT = 60;
    private static final int ALLOWED = 12;

    private final Mapping mapping;
    private final MappedSpec spec;
    private final int file;
    private final LoggedEvent line;

    /** For the number of a step, a constant bound that lacks one of its arguments. */
    private final Map<Integer, Supplier<String>> outside = new TreeMap<>();

    /** The numbers of the steps whose arguments some bounds have. A client is not outside because it is no server. */
    private final Set<Integer> inside = new HashSet<>();

    MappedEvent(Mapping mapping, MappedSpec spec, int file, LoggedEvent line) {
        this.mapping = mapping;
        this.spec = spec;
        this.file = file;
        this.line = line;
    }

    LoggedEvent line() {
        return line;
    }

    @Override
    public int file() {
        return file;
    }

    @Override
    public LogLine.Place place() {
        return line.place();
    }

    @Override
    public List<SpecLog.Fit> fits(GraphState before) {
        List<SpecLog.Fit> fits = new ArrayList<>();
        for (Step step : paths(before, false)) {
            if (differences(step).isEmpty()) {
                fits.add(new SpecLog.Fit(step.calls().stream().map(Call::name).toList(), step.after()));
            }
        }
        return fits;
    }

    @Override
    public Optional<String> outsideModel() {
        return outside.keySet().stream()
                .filter(number -> !inside.contains(number))
                .findFirst()
                .map(number -> "%s is outside the model: %s"
                        .formatted(
                                Words.cut(line.rule().steps().get(number).filled(line.fields()), LONGEST_EVENT),
                                outside.get(number).get()));
    }

    @Override
    public List<List<String>> differences(GraphState before) {
        return paths(before, true).stream().map(this::differences).toList();
    }

    private List<String> differences(Step step) {
        List<String> differences = new ArrayList<>(step.differences());
        differences.addAll(spec.differences(line.rule().state(), line.fields(), step.after()));
        differences.addAll(spec.differences(mapping.state(), line.fields(), step.after()));
        return differences;
    }

    /**
     * All steps or sequences of steps for which the line may stand.
     *
     * @param withDifferent whether to return steps that differ from {@code where}, too
     */
    private List<Step> paths(GraphState before, boolean withDifferent) {
        List<Step> paths = List.of(new Step(List.of(), before));
        for (int number = 0; number < line.rule().steps().size(); number++) {
            StepPattern pattern = line.rule().steps().get(number);
            List<Step> longer = new ArrayList<>(pattern.isOptional() ? paths : List.of());
            for (Step path : paths) {
                for (ActionPattern action : pattern.actions()) {
                    steps(number, action, path.after(), withDifferent).forEach(step -> longer.add(path.then(step)));
                }
            }
            paths = number == 0 || longer.size() < 2 ? longer : merged(longer);
        }
        return paths;
    }

    private List<Step> steps(int number, ActionPattern action, GraphState state, boolean withDifferent) {
        if (spec.isInitial(action)) {
            return spec.initial().stream()
                    .map(initial -> new Step(List.of(), initial))
                    .toList();
        }
        return spec.evaluate(
                () -> place() + ": " + Words.cut(action.filled(line.fields()), LONGEST_EVENT),
                () -> withDifferent
                        ? spec.similarSteps(action, line.rule().where(), line.fields(), state)
                        : spec.steps(action, line.rule().where(), line.fields(), state, found -> note(number, found)));
    }

    private void note(int number, Routes.Found found) {
        found.outside().ifPresent(why -> outside.putIfAbsent(number, why));
        if (!found.branches().isEmpty()) {
            inside.add(number);
        }
    }

    /** Keeps one path to each state, with the actions that all of them have. An optional step doubles the paths. */
    private static List<Step> merged(List<Step> paths) {
        Map<List<Object>, Step> merged = new LinkedHashMap<>();
        for (Step path : paths) {
            merged.merge(List.of(path.after().fingerprint(), path.differences()), path, Step::common);
        }
        return List.copyOf(merged.values());
    }

    @Override
    public String whyDisabled(GraphState before) {
        SortedSet<String> allowed = spec.allowed(before);
        return Validation.DISABLED + "; it allows "
                + (allowed.isEmpty()
                        ? "nothing"
                        : allowed.stream().limit(ALLOWED).collect(Collectors.joining(", ")))
                + (allowed.size() > ALLOWED ? " and %,d more".formatted(allowed.size() - ALLOWED) : "");
    }

    @Override
    public void describe(GraphState before, Failure failure) {
        String actions = line.rule().steps().stream()
                .map(step -> (step.isOptional() ? "optional " : "") + step.filled(line.fields()))
                .collect(Collectors.joining(", then "));
        failure.event(Words.cut(line.text(), LONGEST_EVENT) + ": " + actions)
                .state(Failure.state(
                        "the spec",
                        Value.record(before.values()),
                        Value.record(spec.initial().get(0).values())));
    }
}
