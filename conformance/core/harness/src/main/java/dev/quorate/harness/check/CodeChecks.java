package dev.quorate.harness.check;

import dev.quorate.checker.check.Checks;
import dev.quorate.checker.check.ExpectedResult;
import dev.quorate.checker.check.ModelOutcome;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.compiler.front.Source;
import dev.quorate.checker.engine.Follower;
import dev.quorate.checker.engine.OpenSpec;
import dev.quorate.checker.engine.SpecGraph;
import dev.quorate.checker.graph.Paths;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.graph.SpecSteps;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Expectation;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.trace.Replay;
import dev.quorate.harness.transition.ConformanceReport;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks the models of specs that may have Java code.
 *
 * @param traces the committed traces, which that code replays
 */
public record CodeChecks(Checks checks, Traces traces) {
    /** Whether Java code can be checked against a model: the model expects no violation, and its spec has a binding. */
    public static boolean canConform(Model model) {
        return model.conformable() && StepChecker.bindingOf(model.spec()).isPresent();
    }

    /** Model-checks a model. If a counterexample is expected, it must equal the committed one. */
    public ModelOutcome check(Model model, Consumer<String> progress) {
        return checks.check(model, new WithCode(Optional.empty(), progress), progress);
    }

    /** Model-checks a model, and checks the Java code of its spec against it. */
    public ModelOutcome conform(Model model, Consumer<String> progress) {
        return conform(model, StepChecker.of(model), progress);
    }

    /** Does the same for any code. The outcome has a {@link ConformanceReport} if the model is verified. */
    public ModelOutcome conform(Model model, StepChecker code, Consumer<String> progress) {
        return checks.check(model, new WithCode(Optional.of(code), progress), progress);
    }

    /** Checks a model, with the Java code if that is possible. */
    public ModelOutcome verify(Model model, Consumer<String> progress) {
        return canConform(model) ? conform(model, progress) : check(model, progress);
    }

    /** The same, unless the cache has the result. */
    public ModelOutcome verify(ResultCache cache, Model model, Consumer<String> progress) {
        return cached(cache, model, canConform(model) ? "code" : "", () -> verify(model, progress));
    }

    /**
     * The outcome of one of these checks, from the cache if neither the model, its trace nor the code has changed.
     *
     * @param variant tells different checks of one model apart
     */
    public ModelOutcome cached(ResultCache cache, Model model, String variant, Supplier<ModelOutcome> check) {
        List<Class<?>> code = new ArrayList<>(List.of(CodeChecks.class));
        StepChecker.bindingOf(model.spec()).ifPresent(code::add);
        return cache.of(model, variant, code, List.of(traces.fileOf(model)), check);
    }

    /**
     * The trace of an expected violation. It records the first step that the correct code must refuse, because only the
     * planted bug allows it.
     */
    public static Trace traceOf(Model model, TlcResult result) {
        Trace trace = Trace.of(model, model.description(), result, OptionalInt.empty());
        return Binding.of(model.spec()).isEmpty() || result.verdict() == TlcResult.Verdict.ERROR
                ? trace
                : Trace.of(
                        model,
                        model.description(),
                        result,
                        Replay.of(trace, model.id()).divergedAt());
    }

    private final class WithCode extends ExpectedResult {
        private final Optional<StepChecker> code;
        private final Consumer<String> progress;

        WithCode(Optional<StepChecker> code, Consumer<String> progress) {
            super(checks);
            this.code = code;
            this.progress = progress;
        }

        @Override
        public ModelOutcome judge(ModelOutcome found, Search search) {
            ModelOutcome outcome = comparedWithCommitted(super.judge(found, search));
            if (code.isEmpty() || (outcome.status() != Status.OK && outcome.status() != Status.FAILED)) {
                return outcome;
            }
            return search.steps()
                    .map(steps -> withReport(outcome, code.get().check(steps), search.paths(), progress))
                    .orElseGet(() -> outcome.with("the code was not checked against the model"));
        }

        @Override
        public Optional<SpecSteps.Kind> steps() {
            return code.map(StepChecker::kind);
        }

        @Override
        public boolean accepts(SpecSteps steps) {
            return code.orElseThrow().conforms(steps);
        }

        @Override
        public Trace traceOf(Model model, TlcResult result) {
            return CodeChecks.traceOf(model, result);
        }
    }

    private ModelOutcome comparedWithCommitted(ModelOutcome outcome) {
        Model model = outcome.model();
        TlcResult result = outcome.result();
        if (outcome.status() != Status.OK
                || result.trace().isEmpty()
                || Binding.of(model.spec()).isEmpty()) {
            // Committed traces exist only to be replayed on code.
            return outcome;
        }
        Path committed = traces.fileOf(model);
        if (!Files.exists(committed)) {
            return outcome.with("missing trace " + committed + "; run `quorate check --write-traces " + model + "`");
        }
        Trace trace = Itf.read(committed);
        // Another search may find another loop, or another path of the same length.
        boolean isAlike = trace.loop().isPresent() == result.loop().isPresent()
                && (trace.loop().isPresent()
                        || trace.states().size() == result.trace().size());
        Trace found = Trace.of(model, "", result, OptionalInt.empty());
        boolean hasSameStates =
                trace.states().equals(found.states()) && trace.loop().equals(found.loop());

        return hasSameStates || (isAlike && isBehaviour(trace, model))
                ? outcome
                : outcome.with("the counterexample differs from " + committed
                        + "; if the change is intended, run `quorate check --write-traces " + model + "`");
    }

    private boolean isBehaviour(Trace trace, Model model) {
        try {
            return OpenSpec.withRoom(Optional.empty(), () -> {
                OpenSpec spec = new OpenSpec(
                        new Source(model, checks.library()), checks.tlc().properties());
                int states = new Follower(new SpecGraph(spec))
                        .follow(trace, model.id())
                        .size();
                return trace.loop().isEmpty() || states > trace.states().size();
            });
        } catch (BadInputException e) {
            // Its states no longer fit the spec.
            return false;
        }
    }

    private ModelOutcome withReport(
            ModelOutcome ofSpec, ConformanceReport report, Paths paths, Consumer<String> progress) {
        Model model = ofSpec.model();
        ModelOutcome outcome = ofSpec.withReport(report);
        for (String problem : problemsOf(model.expectation(), report)) {
            outcome = outcome.with(problem);
        }
        if (report.divergences().isEmpty()) {
            return outcome;
        }
        progress.accept("looking for the trace to the first divergence");
        Divergence first = report.divergences().get(0);
        return outcome.with(story(model, first, saved(model, paths, first)));
    }

    private static List<String> problemsOf(Expectation expected, ConformanceReport report) {
        List<String> problems = new ArrayList<>();
        if (report.edges() == 0) {
            problems.add("the model has no edges to check the code against");
        }
        if (report.uncheckedEdges() > 0) {
            problems.add("%,d edges were not checked".formatted(report.uncheckedEdges()));
        }
        if (!expected.unreached().containsAll(report.uncovered())) {
            problems.add(
                    "the model never reaches: " + String.join(", ", without(report.uncovered(), expected.unreached())));
        }
        if (!report.uncovered().containsAll(expected.unreached())) {
            problems.add("the model reaches these, but lists them under @unreached: "
                    + String.join(", ", without(expected.unreached(), report.uncovered())));
        }
        if (report.divergenceCount() > 0) {
            problems.add("the spec and the code differ in %,d local transitions: %s"
                    .formatted(
                            report.divergenceCount(),
                            report.divergences().stream()
                                    .map(Divergence::label)
                                    .distinct()
                                    .collect(Collectors.joining(", "))));
        }
        return problems;
    }

    private static List<String> without(List<String> names, List<String> others) {
        return names.stream().filter(name -> !others.contains(name)).toList();
    }

    private static String story(Model model, Divergence divergence, Optional<Path> trace) {
        Failure failure = divergence.failure().repeat(ExpectedResult.command("conform", model));
        // Only the code of a protocol can replay a trace.
        String command = Binding.of(model.spec()).isPresent() ? "quorate conform" : "quorate show";
        trace.ifPresent(file -> failure.trace(file, command));
        return failure.toString();
    }

    /**
     * Saves the trace to a divergence. If the spec does not enable the event, the last step says that the event changes
     * nothing. So the code fails the replay in either case.
     */
    private Optional<Path> saved(Model model, Paths paths, Divergence divergence) {
        List<Map<String, Value>> path = new ArrayList<>(paths.to(divergence.place()));
        if (!path.isEmpty() && divergence.kind() == Divergence.Kind.ENABLED) {
            Map<String, Value> same = new TreeMap<>(path.getLast());
            same.put("event", ValueParser.parse(divergence.event()));
            path.add(same);
        }
        return path.isEmpty()
                ? Optional.empty()
                : Optional.of(checks.save(model, Trace.of(model, divergence.description(), path)));
    }
}
