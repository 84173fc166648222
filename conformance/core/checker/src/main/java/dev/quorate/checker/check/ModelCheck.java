package dev.quorate.checker.check;

import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Progress;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Checks one model: searches it, names the violated property, judges the result, and explains a failure. */
record ModelCheck(Checks checks, Model model, Criteria criteria, Consumer<String> progress) {
    private static final String LATE_CYCLES =
            "any liveness is checked after fixed numbers of states; a TLC from --tla2tools goes by the clock, and may find a cycle sooner";

    private static final String COPIED_DEFINITIONS =
            "copies of the CommunityModules, such as SequencesExt, can be far slower unless --library names their jar";

    private static final int PATIENCE_SECONDS = 15;

    /** A model with a recorded size has ended before, but its spec may have changed since. */
    private static final int RECORDED_PATIENCE_SECONDS = 120;

    /** Runs all phases of a check within the time limit. An error of the engine becomes the outcome. */
    ModelOutcome run() {
        if (!checks.usesBundledTlc()) {
            return withinLimits();
        }
        int patience = model.expectation().distinct().isEmpty() ? PATIENCE_SECONDS : RECORDED_PATIENCE_SECONDS;
        Future<?> notice = CompletableFuture.runAsync(
                () -> whySlow().ifPresent(why -> progress.accept(Progress.NOTE + why)),
                CompletableFuture.delayedExecutor(patience, TimeUnit.SECONDS));
        try {
            ModelOutcome outcome = withinLimits();
            return outcome.result()
                            .message()
                            .startsWith(TimeLimit.message(checks.tlc().timeout()))
                    ? whySlow().map(outcome::withNote).orElse(outcome)
                    : outcome;
        } finally {
            notice.cancel(false);
        }
    }

    /** Why a check may take much longer than it needs to. */
    private Optional<String> whySlow() {
        ModuleFiles files = new ModuleFiles(model.module(), checks.library());
        if (files.mentions("SequencesExt") && files.communityOperators().isEmpty()) {
            return Optional.of(COPIED_DEFINITIONS);
        }
        boolean mayHaveLiveness = checks.tlc().simulation().isEmpty()
                && !model.configuration().properties().isEmpty();
        return mayHaveLiveness ? Optional.of(LATE_CYCLES) : Optional.empty();
    }

    private ModelOutcome withinLimits() {
        AtomicReference<ModelOutcome> unexplained = new AtomicReference<>();
        try {
            return TimeLimit.within(
                    checks.tlc().timeout(),
                    () -> judged(unexplained::set),
                    () -> unexplained.get() == null
                            ? ModelOutcome.of(
                                    model,
                                    TlcResult.tooLate(checks.tlc().timeout().orElseThrow()))
                            : withoutTrace(unexplained.get())
                                    .with("the time limit has left no time to explain the counterexample"));
        } catch (EngineError e) {
            return ModelOutcome.of(model, e);
        } catch (OutOfMemoryError e) {
            return ModelOutcome.of(
                    model, TlcResult.undecided("memory ran out (--memory gives it more)", 0, Duration.ZERO));
        }
    }

    /** Printing a trace would take time, too. */
    private static ModelOutcome withoutTrace(ModelOutcome outcome) {
        TlcResult result = outcome.result();
        return outcome.withResult(
                result.withTrace(Collections.nCopies(result.trace().size(), Map.of()), List.of()));
    }

    /** @param failed receives a violation or an error before it is explained, which may take longer than the search */
    private ModelOutcome judged(Consumer<ModelOutcome> failed) {
        EngineChoice choice = new EngineChoice(checks, model, criteria.steps(), progress);
        Search search = choice.search(criteria::accepts);
        TlcResult result = search.result();
        // To evaluate only an expression, the TLA+ Toolbox writes a false initial predicate, and marks it.
        if (result.hasNoStates()
                && ModelFile.hasBehaviours(model.text())
                && !TextFile.readLeniently(model.module()).contains("@modelBehaviorNoSpec")) {
            result = result.lacking("any behaviour, because no initial state is within the model");
        }
        ModelOutcome outcome = criteria.judge(ModelOutcome.of(model, result).byTlc(choice.whyTlc()), search);
        if (outcome.status() != Status.FAILED
                || !List.of(Verdict.VIOLATED, Verdict.ERROR).contains(result.verdict())) {
            return outcome;
        }
        failed.accept(outcome);
        return explained(outcome);
    }

    private ModelOutcome explained(ModelOutcome outcome) {
        try {
            return withStory(outcome);
        } catch (OutOfMemoryError | StackOverflowError e) {
            return outcome.with("the counterexample is too large or too deep to be explained");
        }
    }

    /** Describes a violation or an error, and saves the trace that leads to it. */
    private ModelOutcome withStory(ModelOutcome outcome) {
        TlcResult result = NamedSteps.of(
                outcome.result(), model, checks.library(), checks.tlc().properties());
        Failure story = new Story(model, result, criteria.listsSteps()).tell().repeat(criteria.repeatCommand(model));
        if (!result.hasStates()) {
            return outcome.with(story.toString());
        }
        try {
            story.trace(checks.save(model, criteria.traceOf(model, result)), criteria.showCommand());
        } catch (IllegalArgumentException e) {
            // With an ALIAS, the states need not have the same variables.
            story.trace("not saved: " + e.getMessage());
        }
        ModelOutcome told = outcome.withResult(result.withTrace(
                        outcome.result().trace(), result.details().actions()))
                .with(story.toString());
        return withAlias(told, result);
    }

    private ModelOutcome withAlias(ModelOutcome told, TlcResult result) {
        try (Printout lines = new Printout(checks.fileOf(model, ".alias.txt"), 50)) {
            List<Value> alias = Alias.show(model, checks.library(), result, checks.tlc(), lines::add);
            return lines.lines().isEmpty()
                    ? told
                    : told.withResult(told.result().withAlias(alias)).with(String.join("\n", lines.lines()));
        }
    }
}
