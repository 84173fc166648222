package dev.quorate.harness.check;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ClientService;
import dev.quorate.harness.binding.World;
import dev.quorate.harness.log.LogWriter;
import dev.quorate.harness.simulation.HistoryObserver;
import dev.quorate.harness.simulation.LogObserver;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.harness.simulation.Simulator.Result;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.HistoryWriter;
import dev.quorate.histories.Models;
import dev.quorate.histories.SearchLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The result of a simulation: whether the protocol's properties held in each step, and whether its clients saw a
 * consistent history.
 *
 * @param options what was simulated
 * @param result the result of the simulation
 * @param history what the clients saw
 * @param consistency the consistency that the history was checked for, if any
 * @param report the result of that check
 * @param problems one sentence for each violation; empty if there is none
 * @param status how the simulation ended
 */
public record Simulated(
        Options options,
        Result result,
        History history,
        Optional<Consistency> consistency,
        Optional<HistoryReport> report,
        List<String> problems,
        Status status) {
    /**
     * Simulates the Java code of a spec, and checks the history of its clients. In the replicated store, a failed
     * compare-and-set has always found another value, so the check may rely on that.
     *
     * @param log the file for a log of all steps
     * @param record the file for the clients' history
     * @param asked the consistency to check the history for; if empty, the one that clients are promised
     * @param output the folder for the log of a run that violates a property
     */
    public static <S, E, M> Simulated of(
            Binding<S, E, M> binding,
            Options options,
            Optional<Path> log,
            Optional<Path> record,
            Optional<Consistency> asked,
            Path output,
            Consumer<String> progress) {
        World<S, E, M, ?> world = binding.world(options.constants());
        if (asked.equals(Optional.of(Consistency.SEQUENTIAL))
                && world.simulation().service() instanceof ClientService.Register) {
            throw new BadInputException("--consistency sequential needs a version in each answer, and %s has none"
                    .formatted(binding.spec()));
        }
        HistoryObserver<S, E, M> clients =
                new HistoryObserver<>(record.map(Path::toString).orElse("the history"));
        Result result = simulate(binding, options, clients, log, progress);
        record.ifPresent(file -> HistoryWriter.write(clients.history(), file));
        progress.accept("checking the clients' history");
        Optional<Consistency> consistency = asked.or(() -> promised(world, options.reads()));
        boolean hasHistory = !clients.history().operations().isEmpty();
        Optional<HistoryReport> report =
                consistency.filter(kind -> hasHistory).map(kind -> check(clients.history(), world, kind));
        List<String> problems = new ArrayList<>();
        if (result.violation().isPresent()) {
            long run = options.onlyRun().orElse(result.runs());
            Options again = options.only(run);
            Path file = log.orElseGet(() -> {
                Path steps = output.resolve("%s-run-%d.ndjson".formatted(binding.spec(), run));
                // If this fails, the log cannot be opened, and that error names the reason.
                output.toFile().mkdirs();
                simulate(binding, again, new Observer<>() {}, Optional.of(steps), progress);
                return steps;
            });
            problems.add(result.violation()
                    .get()
                    .failure()
                    .repeat(command(binding.spec(), again, Optional.empty()))
                    .trace(file, "quorate conform " + binding.spec())
                    .toString());
        }
        report.flatMap(found -> found.wrong().stream().findFirst()).ifPresent(object -> {
            Path file = record.orElseGet(() -> output.resolve(binding.spec() + "-clients.jsonl"));
            HistoryWriter.write(clients.history(), file);
            problems.add(HistoryVerdicts.failure(object, consistency.orElseThrow())
                    .repeat(command(binding.spec(), options, asked))
                    .trace(file, "quorate history --consistency " + consistency.get())
                    .toString());
        });
        Status status = result.violation().isPresent() ? Status.FAILED : Status.OK;
        if (problems.isEmpty() && consistency.isPresent()) {
            Optional<String> unchecked = HistoryVerdicts.unchecked(clients.history());
            unchecked.ifPresent(line -> problems.add(line + "; simulate more steps"));
            status = unchecked.isPresent() ? Status.UNDECIDED : status;
        }
        Status ofHistory = report.map(HistoryVerdicts::status).orElse(Status.OK);
        return new Simulated(options, result, clients.history(), consistency, report, problems, status.and(ofHistory));
    }

    /**
     * The result in a few words, such as {@code violates Liveness}, {@code linearizable} or {@code not linearizable}.
     */
    public String finding() {
        if (result.violation().isPresent()) {
            return "violates " + result.violation().get().property();
        }
        return report.map(found -> switch (found.verdict()) {
                    case YES -> consistency.orElseThrow().adjective();
                    case NO -> "not " + consistency.orElseThrow().adjective();
                    case UNKNOWN ->
                        "not known to be " + consistency.orElseThrow().adjective();
                })
                .orElse("no violation");
    }

    private static Optional<Consistency> promised(World<?, ?, ?, ?> world, ReadMode reads) {
        ClientService<?, ?> service = world.simulation().service();
        if (service instanceof ClientService.Log) {
            return reads.promised();
        }
        boolean isLinearizable = service instanceof ClientService.Decision
                || (service instanceof ClientService.Register<?, ?> register && register.isLinearizable());
        return isLinearizable ? Optional.of(Consistency.LINEARIZABLE) : Optional.empty();
    }

    /** Checks what the clients of a simulated cluster have seen. */
    public static HistoryReport check(History history, World<?, ?, ?, ?> world, Consistency consistency) {
        String model = world.simulation().service() instanceof ClientService.Decision ? "consensus" : "key-value";
        return new Checker(Models.named(model), consistency, SearchLimits.standard(), true, Optional.empty())
                .check(history);
    }

    /** The command that repeats a simulation. */
    private static String command(String spec, Options options, Optional<Consistency> consistency) {
        StringBuilder command = new StringBuilder("quorate simulate %s --nodes %d --seed %d --profile %s --run-steps %d"
                .formatted(
                        spec, options.nodes(), options.seed(), options.profile().name(), options.runSteps()));
        options.profile().changes().forEach(setting -> command.append(" --set ").append(setting));
        if (options.reads() != ReadMode.LOG) {
            command.append(" --reads ").append(options.reads().option());
        }
        consistency.ifPresent(kind -> command.append(" --consistency ").append(kind));
        return options.onlyRun().isPresent()
                ? command.append(" --run ").append(options.onlyRun().get()).toString()
                : command.append(" --steps ").append(options.steps()).toString();
    }

    private static <S, E, M> Result simulate(
            Binding<S, E, M> binding,
            Options options,
            Observer<S, E, M> clients,
            Optional<Path> log,
            Consumer<String> progress) {
        if (log.isEmpty()) {
            return Simulator.simulate(binding, options, clients, progress);
        }
        // Ctrl-C must not leave half a log behind.
        AtomicFile.partial(log.get()).toFile().deleteOnExit();
        try (LogWriter<S, E, M> writer = LogWriter.ofImmutable(binding, options.nodeIds(), log.get())) {
            return Simulator.simulate(
                    binding, options, Simulator.all(List.of(new LogObserver<>(writer), clients)), progress);
        }
    }
}
