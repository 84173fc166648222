package dev.quorate.suite.cli;

import dev.quorate.conformance.check.Status;
import dev.quorate.conformance.mapping.LogCheck;
import dev.quorate.conformance.model.BadInputException;
import dev.quorate.conformance.model.Catalog;
import dev.quorate.conformance.validation.Validation;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a log against its spec. */
@Command(
        name = "validate",
        mixinStandardHelpOptions = true,
        description = "Check that the log of a running system is a behaviour of its spec.")
public final class ValidateCommand implements Callable<Integer> {
    @Mixin
    private TlcInputs inputs;

    @Parameters(
            index = "0",
            paramLabel = "SPEC",
            description = "The spec, such as raft, which the header of each log must name. For the logs of any other"
                    + " program: a mapping file NAME.yaml.")
    private String spec;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "LOG",
            description = "A log, or one log per process. Several logs are merged by their vector clocks.")
    private List<Path> logs;

    @Option(
            names = "--coverage",
            description = "Also tell how many states of the model the logs have reached. Needs a mapping file.")
    private boolean coverage;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        inputs.json().check();
        if (LogCheck.isMapping(spec)) {
            UnusedOptions.refuse(command, "with a mapping file, which names its spec", "--specs");
            return new MappedLogs(inputs, coverage).check(Path.of(spec), logs).exitStatus();
        } else if (coverage) {
            throw new BadInputException("--coverage: works only with a mapping file NAME.yaml in place of " + spec);
        }
        Catalog catalog = Catalog.read(inputs.specs());
        Console console = new Console();
        Validation validation =
                Validation.of(spec, logs, catalog.library(), inputs.tlc(OptionalInt.empty()), console::progress);
        Status status = status(validation);
        if (status == Status.OK) {
            console.line(
                    "%,.0f lines per second of CPU time",
                    1e3 * validation.lines() / validation.cpu().toMillis());
            validation.events().forEach((event, count) -> console.line("%-24s %,12d", event, count));
        }
        validation.story().forEach(line -> console.line("%s", line));
        inputs.json()
                .write(
                        "validate",
                        status,
                        new Results(
                                validation.time().toMillis() / 1e3,
                                validation.cpu().toMillis() / 1e3,
                                spec,
                                logs.stream().map(Path::toString).toList(),
                                validation.lines(),
                                validation.explained(),
                                validation.nodes(),
                                validation.events(),
                                validation.story()));
        console.line(
                "validate: %s, %,d of %,d lines explained, %d nodes, %.1f s: %s",
                logs.size() == 1 ? "1 log" : logs.size() + " logs",
                validation.explained(),
                validation.lines(),
                validation.nodes(),
                validation.time().toMillis() / 1e3,
                ModelRuns.word(status));
        return status.exitStatus();
    }

    public static Status status(Validation validation) {
        return switch (validation.verdict()) {
            case EXPLAINED -> Status.OK;
            case UNEXPLAINED -> Status.FAILED;
            case UNDECIDED -> Status.UNDECIDED;
        };
    }

    private record Results(
            double seconds,
            double cpuSeconds,
            String spec,
            List<String> logs,
            long lines,
            long explained,
            int nodes,
            Map<String, Long> events,
            List<String> story) {}
}
