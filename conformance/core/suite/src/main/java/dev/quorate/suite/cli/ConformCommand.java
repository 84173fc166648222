package dev.quorate.suite.cli;

import dev.quorate.checker.check.ParallelTasks;
import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Result;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.check.CodeChecks;
import dev.quorate.harness.transition.StepChecker;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import dev.quorate.suite.report.TextReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Checks Java code against every transition of its spec or against traces, or a log against its spec. */
@Command(
        name = "conform",
        mixinStandardHelpOptions = true,
        customSynopsis = {
            "quorate conform [OPTIONS] [SPEC[/MODEL]...]",
            "       quorate conform [--json FILE] [MODEL] TRACE...",
            "       quorate conform [OPTIONS] SPEC LOG..."
        },
        description = "Compare Java code with its spec, step by step; or a log with its spec.",
        footer = {
            "",
            "With specs or models: compares the Java code with every transition of the spec.",
            "With traces, or folders of traces: checks that the Java code follows them.",
            "A trace of TLC, Quint or Apalache needs its MODEL: a name, or a .cfg file.",
            "With logs: checks that a running system has behaved as SPEC allows. Several",
            "logs, one per process, are merged by their vector clocks.",
            "Logs are always checked by the compiler, not by the TLC of --tla2tools."
        })
final class ConformCommand implements Callable<Integer> {
    @Mixin
    private Inputs inputs;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        inputs.json().check();
        List<String> names = inputs.selectors();
        List<Path> paths = names.stream().map(Path::of).toList();
        if (ModelTraces.fits(names)) {
            UnusedOptions.allowOnly(command, "with traces", "--json", "--home", "--library");
            ModelTraces model = ModelTraces.of(inputs.run().home(), names.getFirst());
            return traces(
                    paths.subList(1, paths.size()),
                    file -> ResultOf.replay(model.read(file), file, Escaped.shell(names.getFirst()) + " "));
        }
        if (!inputs.run().home().isGiven()) {
            names.stream()
                    .limit(1)
                    .filter(name -> !Files.isDirectory(Path.of(name)))
                    .forEach(Home::refuseUsersSpec);
        }
        if (names.size() > 1 && isSpecOfLogs(names.get(0), names.get(1))) {
            UnusedOptions.note(command, "with logs", "--size", "--output", "--workers", "--engine", "--shard");
            UnusedOptions.note(
                    command,
                    "with logs, which only the compiler can check. For more modules, use --library",
                    "--tla2tools");
            return Logs.check(names.get(0), paths.subList(1, paths.size()), inputs.run());
        } else if (!names.isEmpty() && !isName(names.get(0))) {
            UnusedOptions.allowOnly(command, "with traces", "--json");
            return traces(paths, ResultOf::replay);
        }
        return models();
    }

    /** Whether an argument names a spec or a model. A file goes first, and so does a folder unless there is a --home. */
    private boolean isName(String argument) {
        return Files.exists(Path.of(argument))
                ? Files.isDirectory(Path.of(argument)) && inputs.run().home().isGiven() && isSpec(argument)
                : argument.matches("[\\w-]+(/[\\w-]+)?");
    }

    /** The logs of a spec may well lie in a folder with its name. */
    private boolean isSpecOfLogs(String first, String second) {
        return !isName(second)
                && (isName(first)
                        || (isSpec(first) && Files.isRegularFile(Path.of(second)) && !second.endsWith(Traces.SUFFIX)));
    }

    private boolean isSpec(String argument) {
        return inputs.catalog().specs().contains(argument);
    }

    private int traces(List<Path> paths, Function<Path, Result> replay) {
        Console console = new Console();
        Results results = new Results();
        for (Path file :
                paths.stream().flatMap(path -> Traces.files(path).stream()).toList()) {
            Result result = replay.apply(file);
            results.add(result);
            console.print(result, 0);
        }
        inputs.json().write("conform", results);
        console.line("conform: %s, %,d steps executed", results.asExpected("traces"), results.sum("steps"));
        return results.status().exitStatus();
    }

    private int models() {
        Catalog catalog = inputs.namedCatalog();
        List<Model> selected = inputs.modelsWithBindings(catalog);
        List<Model> models = selected.stream().filter(CodeChecks::canConform).toList();
        inputs.selectors().forEach(name -> requireCode(catalog.select(List.of(name), inputs.size())));
        requireCode(selected);
        Console console = new Console();
        console.text("""
                Comparing the Java code with each edge of the spec's state graph. Many edges share a local transition:
                one event in one state of one node. At a disabled event, which the spec forbids, the code must do nothing.""");
        CodeChecks checks = new CodeChecks(inputs.checks(catalog).together(models.size()), inputs.traces());
        ResultCache cache = inputs.cache(checks.checks());
        Results results = new ModelTasks(
                        inputs.shard().of(models, console),
                        (model, progress) -> checks.verify(cache, model, progress),
                        console)
                .run(ParallelTasks.CORES);
        inputs.json().write("conform", results);
        console.line(
                "conform: %s, %s, %,d divergences, %.1f s",
                results.asExpected("models"),
                TextReport.transitions(results.sum("steps"), results.sum("edges"), results.sum("checkedEdges")),
                results.sum("divergences"),
                results.seconds());
        return results.status().exitStatus();
    }

    private static void requireCode(List<Model> named) {
        if (named.stream().noneMatch(CodeChecks::canConform)) {
            throw new BadInputException(reason(named.get(0)));
        }
    }

    /** Why code cannot be checked against a model. */
    private static String reason(Model model) {
        model.requireReadable();
        return StepChecker.bindingOf(model.spec()).isPresent()
                ? model + ": code can only be checked against a model that expects no violation and is not marked"
                        + " with @conform no; `quorate show` marks these with *"
                : "there is no Java code for the spec \"%s\": no binding on the class path has this name. QUORATE_CLASSPATH"
                                .formatted(model.spec())
                        + " adds your classes to it, and META-INF/services/" + Binding.class.getName()
                        + " must name your binding. The bindings found are for "
                        + Stream.concat(
                                        Binding.specs().stream(),
                                        MachineBinding.all().stream().map(MachineBinding::spec))
                                .collect(Collectors.joining(", "));
    }
}
