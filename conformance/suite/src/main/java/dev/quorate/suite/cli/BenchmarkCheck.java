package dev.quorate.suite.cli;

import dev.quorate.conformance.engine.StepEngine;
import dev.quorate.conformance.engine.StepEngine.Answer;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.tlc.TlcResult;
import dev.quorate.conformance.tlc.TlcRun;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Compares the speed of the engine with TLC. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        modelTransformer = BenchmarkCheck.Options.class,
        description = "Compare the speed of the engine with TLC, on the same models.")
final class BenchmarkCheck implements Callable<Integer> {
    @Mixin
    private Inputs inputs;

    @Option(names = "--pairs", defaultValue = "3", description = "Number of runs of each. Default: ${DEFAULT-VALUE}.")
    private int pairs;

    static final class Options implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            return UnusedOptions.remove(command, "--engine", "--json", "--output", "--traces");
        }
    }

    @Override
    public Integer call() {
        BadInputException.checkRange("--pairs", pairs, 1, Long.MAX_VALUE);
        Catalog catalog = inputs.catalog();
        Console console = new Console();
        for (Model model : inputs.models(catalog)) {
            Supplier<TlcResult> engine = () -> byEngine(catalog, model, console);
            Supplier<TlcResult> tlc = () -> new TlcRun(model, catalog.library(), inputs.tlc())
                    .reporting(console::progress)
                    .run();
            List<Double> ratios = new ArrayList<>();
            for (int i = 0; i < pairs; i++) {
                // They take turns in going first, so that neither always benefits from a warm JVM.
                boolean engineFirst = i % 2 == 0;
                TlcResult first = (engineFirst ? engine : tlc).get();
                TlcResult second = (engineFirst ? tlc : engine).get();
                TlcResult ours = engineFirst ? first : second;
                TlcResult theirs = engineFirst ? second : first;
                ratios.add(seconds(theirs) / seconds(ours));
                console.line("%s: %s; %s", model, cost("engine", ours), cost("TLC", theirs));
            }
            Collections.sort(ratios);
            console.line(
                    "bench check: %s, %d runs of each: the engine is %.1f times as fast as TLC (median; %.1f to %.1f)",
                    model, pairs, ratios.get(ratios.size() / 2), ratios.get(0), ratios.get(ratios.size() - 1));
        }
        return 0;
    }

    private TlcResult byEngine(Catalog catalog, Model model, Console console) {
        Answer answer = StepEngine.check(new StepEngine.Task(
                model, catalog.library(), Optional.empty(), inputs.tlc().timeout(), console::progress));
        return answer.result()
                .orElseThrow(() -> new BadInputException(model + ": only TLC can check it: " + answer.refusal()));
    }

    private static double seconds(TlcResult result) {
        return Math.max(1, result.time().toMillis()) / 1e3;
    }

    private static String cost(String who, TlcResult result) {
        return "%s %.1f s, %,d states generated (%,.0f million per minute)"
                .formatted(who, seconds(result), result.generated(), result.generated() / seconds(result) * 60 / 1e6);
    }
}
