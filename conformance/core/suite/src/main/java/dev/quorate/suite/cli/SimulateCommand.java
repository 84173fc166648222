package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.check.Simulated;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.walk.Walks;
import dev.quorate.histories.Consistency;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import dev.quorate.suite.report.TextReport;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs Java code in simulated clusters with faults, and checks its properties. */
@Command(
        name = "simulate",
        mixinStandardHelpOptions = true,
        description = "Compare Java code with its properties, in random runs with faults.",
        footer = {
            "",
            "A simulation consists of many runs, and each run starts a new cluster.",
            "`quorate simulate raft --set help` lists the settings of a fault profile."
        })
public final class SimulateCommand implements Callable<Integer>, ClaimDecider {
    @Parameters(paramLabel = "SPEC", description = "The spec whose Java code to run, such as raft.")
    private String spec;

    @Option(names = "--nodes", description = "Number of nodes in each cluster. Default: 5.")
    private Integer nodes;

    @Option(names = "--seed", description = "Seed for all random choices. Default: a new one, which is printed.")
    private Long seed;

    @Option(
            names = "--steps",
            defaultValue = "1000000",
            description = "Minimum number of steps of all runs together. Default: ${DEFAULT-VALUE}.")
    private String steps;

    @Option(
            names = "--run-steps",
            hidden = true,
            defaultValue = "5000",
            description = {
                "Steps with faults in each run. Then the faults stop, and all open requests must be answered.",
                "Default: ${DEFAULT-VALUE}."
            })
    private String runSteps;

    @Option(names = "--run", paramLabel = "N", description = "Execute only the run with this number.")
    private Long run;

    @Option(
            names = "--profile",
            description = "Fault profile: calm, lossy, partitions, crashes or chaos. Default: chaos.")
    private String profile;

    @Option(
            names = "--set",
            paramLabel = "NAME=NUMBER",
            description = "Change a setting of the fault profile, such as loss=0.2.")
    private List<String> settings = List.of();

    @Option(names = "--log", paramLabel = "FILE", description = "Write a log of all steps, for `quorate conform`.")
    private Path log;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Write the history of the clients, for `quorate history`.")
    private Path history;

    @Option(
            names = "--reads",
            paramLabel = "HOW",
            defaultValue = "log",
            description = {
                "How clients read from a replicated store: log, quorum, lease, behind-write, sync, local or any.",
                "`quorate simulate raft --reads help` explains them.",
                "Default: ${DEFAULT-VALUE}."
            })
    private String reads;

    @Option(
            names = "--consistency",
            description = "Consistency that the clients' history must have: LINEARIZABLE or SEQUENTIAL."
                    + " Default: what the protocol promises for these reads.")
    private Consistency consistency;

    @Mixin
    private Object added = Part.all().stream()
            .<Object>flatMap(part -> part.simulation().stream())
            .findFirst()
            .orElseGet(NoOptions::new);

    @Option(
            names = "--walk",
            description = {
                "Take free walks: any event that the spec allows may come next, without timers.",
                "Each run draws 2 to 7 nodes, the features, and a weight for each action."
            })
    private boolean walk;

    @Mixin
    private JsonReport json;

    @Spec
    private CommandSpec command;

    /** Picocli refuses a mixin without any annotation. */
    @Command
    private static final class NoOptions {}

    @Override
    public Integer call() {
        if (settings.contains("help")) {
            profile()
                    .settings()
                    .forEach(setting -> new Console().line("%-16s %s", setting.option(), setting.meaning()));
            return 0;
        } else if (reads.equals("help")) {
            Arrays.stream(ReadMode.values())
                    .forEach(how -> new Console()
                            .line(
                                    "%-16s %s (%s)",
                                    how.option(),
                                    how.meaning(),
                                    how.promised().map(Consistency::adjective).orElse("no guarantee")));
            return 0;
        }
        json.check();
        Home.refuseUsersSpec(spec);
        if (added().isEmpty()) {
            Inputs.checkOutput("--log", log, ".ndjson", '{');
        }
        Inputs.checkOutput("--history", history, ".jsonl", '{');
        if (walk) {
            return walk();
        }
        if (added().isPresent()) {
            added().get().check(command);
            return added().get().run(spec, options(), Optional.ofNullable(log), Optional.ofNullable(history), json);
        } else if (run != null) {
            UnusedOptions.note(command, "with --run", "--steps");
        }
        return simulate(binding(spec));
    }

    private int walk() {
        UnusedOptions.allowOnly(
                command, "with --walk", "--walk", "--nodes", "--seed", "--steps", "--run-steps", "--run", "--json");
        if (run != null) {
            UnusedOptions.note(command, "with --run", "--steps");
        }
        Options options = options();
        // Some properties look at every majority.
        BadInputException.checkRange("--nodes", options.nodes(), 1, 12);
        long length = command.commandLine().getParseResult().hasMatchedOption("--run-steps")
                ? options.runSteps()
                : Walks.LENGTH;
        Walks walks = new Walks(
                binding(spec), options.seed(), nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes), length);
        return new WalkSearch(walks).run(options.steps(), options.onlyRun(), json);
    }

    @Override
    public Finding find(Consumer<String> progress) {
        UnusedOptions.note(command, "in a claim", "--walk");
        Simulated simulated = simulated(options(), progress);
        return new Finding(simulated.finding(), simulated.status() == Status.UNDECIDED);
    }

    private Simulated simulated(Options options, Consumer<String> progress) {
        return Simulated.of(
                binding(spec),
                options,
                Optional.ofNullable(log),
                Optional.ofNullable(history),
                Optional.ofNullable(consistency),
                Inputs.ownOutput(),
                progress);
    }

    /** The binding of a spec. Fails if the spec has no Java code. */
    static Binding<?, ?, ?> binding(String spec) {
        if (spec.matches(Inputs.SPECS)) {
            throw new BadInputException(
                    "this command runs Java code; for a spec, use  quorate check --simulate " + spec);
        }
        return Binding.of(spec)
                .orElseThrow(() -> new BadInputException(
                        "no Java code is bound to the spec \"" + spec + "\"; `quorate show` shows all specs"));
    }

    private int simulate(Binding<?, ?, ?> binding) {
        Console console = new Console();
        Results results = new Results();
        Options options = options();
        console.line(
                "simulate: %s, %d nodes, profile %s, seed %d",
                spec, options.nodes(), options.profile().name(), options.seed());
        Simulated simulated = simulated(options, console::progress);
        var run = simulated.result();
        Result result = ResultOf.simulation(binding, simulated);
        if (simulated.problems().isEmpty()) {
            run.statistics().all().forEach((what, count) -> console.line("  %-28s %,13d", what, count));
        }
        TextReport.problems(result).forEach(console::text);
        results.add(result);
        json.write("simulate", results);
        console.line(
                "simulate: %,d steps in %,d runs, %,.0f steps per second, %.1f s; %,d client requests%s: %s",
                run.steps(),
                run.runs(),
                run.stepsPerSecond(),
                result.seconds(),
                result.count("operations"),
                simulated
                        .consistency()
                        .map(kind -> ", expected to be " + kind.adjective())
                        .orElse(""),
                simulated.status().word());
        return simulated.status().exitStatus();
    }

    /** The simulation of a part, if the user has asked for it. */
    private Optional<AddedSimulation> added() {
        return added instanceof AddedSimulation other && other.isGiven() ? Optional.of(other) : Optional.empty();
    }

    private Profile profile() {
        Optional<String> name = Optional.ofNullable(profile);
        return added().map(other -> other.profile(name))
                .orElseGet(() -> name.map(Profile::of).orElse(Profile.CHAOS));
    }

    private Options options() {
        int size = nodes != null
                ? nodes
                : added().map(AddedSimulation::defaultNodes).orElse(5);
        BadInputException.checkRange("--nodes", size, 1, 30);
        Profile faults = profile();
        for (String setting : settings) {
            faults = faults.with(setting);
        }
        return new Options(
                size,
                seed == null ? new SecureRandom().nextInt(1_000_000_000) : seed,
                number("--steps", steps),
                number("--run-steps", runSteps),
                Optional.ofNullable(run),
                faults,
                Arrays.stream(ReadMode.values())
                        .filter(how -> how.option().equals(reads))
                        .findAny()
                        .orElseThrow(() -> new BadInputException("--reads " + reads
                                + ": expected log, quorum, lease, behind-write, sync, local or any")));
    }

    public static long number(String option, String text) {
        try {
            long number = Long.parseLong(text.replace("_", ""));
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new BadInputException(
                option + " " + text + ": expected a whole number above 0, such as 1000000 or 1_000_000");
    }
}
