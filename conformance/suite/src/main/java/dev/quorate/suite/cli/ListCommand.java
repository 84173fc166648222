package dev.quorate.suite.cli;

import dev.quorate.conformance.check.Checks;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.model.Model;
import dev.quorate.conformance.model.Size;
import dev.quorate.conformance.trace.Itf;
import dev.quorate.conformance.trace.Trace;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Lists specs, models and traces. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        modelTransformer = ListCommand.Options.class,
        description = "List the models of each spec, and the traces.")
final class ListCommand implements Callable<Integer> {
    @Mixin
    private Inputs inputs;

    @Option(names = "--cfg", description = "Print the configuration of one model, as plain TLC reads it.")
    private boolean isConfiguration;

    static final class Options implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            return UnusedOptions.remove(
                    command,
                    "--engine",
                    "--json",
                    "--memory",
                    "--output",
                    "--size",
                    "--timeout",
                    "--tla2tools",
                    "--workers");
        }
    }

    @Override
    public Integer call() {
        Catalog catalog = inputs.catalog();
        Console console = new Console();
        List<Model> models = catalog.select(inputs.selectors(), Size.LARGE);
        if (isConfiguration) {
            if (models.size() != 1) {
                throw new BadInputException(
                        "--cfg: expected one model, such as raft/forget-vote; found " + models.size());
            }
            models.get(0).text().lines().forEach(console::text);
            return 0;
        }
        console.line("Models (* = `quorate conform` checks the Java code against every transition)");
        for (Model model : models) {
            console.line(
                    "  %-28s %-6s %s %-38s %s",
                    model.id(),
                    model.size().name().toLowerCase(java.util.Locale.ROOT),
                    Checks.canConform(model) ? "*" : " ",
                    model.expectation(),
                    model.description());
        }
        console.line("");
        console.line("Traces");
        int traces = 0;
        for (Path file : inputs.traces().files()) {
            Trace trace = Itf.read(file);
            console.line(
                    "  %-48s %3d states  %s",
                    inputs.traces().root().relativize(file),
                    trace.states().size(),
                    trace.header().description());
            traces++;
        }
        console.line("list: %d models, %d traces", models.size(), traces);
        return 0;
    }
}
