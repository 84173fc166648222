package dev.quorate.judge.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.judge.AdapterClass;
import dev.quorate.judge.Judge;
import dev.quorate.judge.Judgement;
import dev.quorate.judge.Program;
import dev.quorate.judge.Replayed;
import dev.quorate.judge.adapter.Traits.Feature;
import dev.quorate.judge.cores.OwnCore;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.JsonReport;
import dev.quorate.suite.cli.SimulateCommand;
import dev.quorate.suite.cli.TlcInputs;
import dev.quorate.suite.cli.UnusedOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Judges a program or a Java class by the rules of Raft. */
@Command(
        name = "judge",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "quorate judge [OPTION...] -- PROGRAM [ARGUMENT...]",
            "       quorate judge [OPTION...] --class NAME",
            "       quorate judge [OPTION...] --core NAME"
        },
        description = "Compare anybody's Raft, in any language, with the rules that every Raft must keep.",
        footer = {"", "Example: quorate judge -- python3 conformance/judge/raft.py"})
final class JudgeCommand implements Callable<Integer> {
    @Parameters(paramLabel = "PROGRAM", description = "A program that speaks the line protocol, with its arguments.")
    private List<String> program = List.of();

    @Option(names = "--class", paramLabel = "NAME", description = "A Java adapter, in place of a program.")
    private String adapter;

    @Option(
            names = "--class-path",
            paramLabel = "PATH",
            description = "The jars and folders of that adapter and its library.")
    private String classPath;

    @Option(names = "--core", paramLabel = "NAME", description = "One of our own cores, such as raft-complete.")
    private String core;

    @Option(
            names = "--steps",
            description = "Calls of nodes in all runs together. Default: 1000000, or no limit with --time.")
    private String steps;

    @Option(
            names = "--time",
            description = "Time for the search, such as 90s, 10m or 2h. The last run is finished. Default: no limit.")
    private String time;

    @Option(names = "--seed", defaultValue = "1", description = "Decides all random choices. Default: 1.")
    private long seed;

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "N",
            description = "Numbers of voters. Default: all that the adapter allows.")
    private Integer[] sizes = {};

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "FEATURE",
            description =
                    "Leave out replies, restarts, reads, leases, snapshots, transfers, membership or sick_minority.")
    private Feature[] without = {};

    @Option(names = "--ignore", split = ",", paramLabel = "RULE", description = "Do not report these rules.")
    private String[] ignored = {};

    @Option(names = "--first", description = "Stop at the first run that fails.")
    private boolean first;

    @Option(
            names = "--effort",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "Time to shrink each failure, and again to find its harm; 0 for neither. Default: 10s.")
    private String effort;

    @Option(
            names = "--patience",
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "Time after which a call hangs. Default: 10s.")
    private String patience;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "target/judge",
            description = "Folder for scenarios and their pages. Default: target/judge.")
    private Path folder;

    @Option(names = "--replay", paramLabel = "FILE", description = "Play a saved scenario, and show what the nodes do.")
    private Path scenario;

    @Mixin
    private JsonReport json;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        json.check();
        ExitGuard.install();
        if ((program.isEmpty() ? 0 : 1) + (adapter == null ? 0 : 1) + (core == null ? 0 : 1) != 1) {
            throw new BadInputException(
                    "name one program, as in `quorate judge -- python3 my_raft.py`, or a --class, or a --core");
        }
        if (adapter != null) {
            return run(new Judge(AdapterClass.load(adapter, Optional.ofNullable(classPath))))
                    .exitStatus();
        }
        UnusedOptions.note(command, "without --class", "--class-path");
        if (core != null) {
            BadInputException.checkOneOf(
                    "--core",
                    core,
                    Arrays.stream(OwnCore.values()).map(OwnCore::word).toList());
            return run(OwnCore.named(core).orElseThrow().judge()).exitStatus();
        }
        try (Program nodes = new Program(program, scenario != null)) {
            return run(new Judge(nodes)).exitStatus();
        }
    }

    private Status run(Judge judge) {
        Console console = new Console();
        judge.ignoring(ignored)
                .patience(TlcInputs.duration("--patience", patience))
                .savingIn(folder);
        if (scenario != null) {
            UnusedOptions.note(
                    command,
                    "with --replay",
                    "--steps",
                    "--time",
                    "--seed",
                    "--nodes",
                    "--without",
                    "--first",
                    "--effort");
            return show(judge.replay(scenario), console);
        }
        judge.seed(seed).sizes(sizes).without(without).reportingTo(console::progress);
        judge.effort(effort.equals("0") ? Duration.ZERO : TlcInputs.duration("--effort", effort));
        if (time != null) {
            judge.within(TlcInputs.duration("--time", time)).steps(Long.MAX_VALUE);
        }
        if (steps != null) {
            judge.steps(SimulateCommand.number("--steps", steps));
        }
        Judgement judgement = (first ? judge.untilFirstFailure() : judge).search();
        console.text(judgement.toString());
        json.write("judge", judgement.status(), Map.of("rules", "RAFT"), judgement);
        return judgement.status();
    }

    private Status show(Replayed replayed, Console console) {
        console.text(replayed.story());
        if (replayed.missing() > 0) {
            console.line("%d of the scenario's messages were not sent as it names them", replayed.missing());
        }
        replayed.problems().forEach(console::text);
        console.line("in a browser: %s", replayed.page());
        console.line(
                "replay: %s",
                replayed.status() == Status.BAD_INPUT
                        ? "CRASHED"
                        : replayed.status().word());
        json.write("judge", replayed.status(), Map.of("problems", replayed.problems(), "missing", replayed.missing()));
        return replayed.status();
    }
}
