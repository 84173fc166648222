package dev.quorate.conformance.server.cli;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.value.Fingerprint;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Failure;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.replicas.ClusterSimulation;
import dev.quorate.conformance.server.replicas.ClusterSimulation.Result;
import dev.quorate.conformance.server.replicas.ServerSettings;
import dev.quorate.conformance.server.tracing.TracedProtocol;
import dev.quorate.harness.simulation.Simulator.Options;
import dev.quorate.histories.HistoryWriter;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.suite.cli.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Simulates clusters of whole servers, one after another, for {@code quorate simulate --replicas}. */
final class ReplicaSimulations {

    private static final String UNDECIDED = "histories undecided";

    private final String protocol;
    private final Options options;
    private final Optional<Path> logs;
    private final TracedProtocol traced;
    private final Console console = new Console();

    /** The results, as they are written to a report. */
    private record Report(
            String protocol,
            int replicas,
            long seed,
            String profile,
            long runs,
            double seconds,
            Map<String, Long> statistics,
            Optional<String> problem) {}

    ReplicaSimulations(String protocol, Options options, Optional<Path> logs) {
        BadInputException.checkOneOf("SPEC", protocol, SupportedProtocols.names());
        BadInputException.checkRange("--nodes", options.nodes(), 2, 30);
        if (logs.isPresent() && options.onlyRun().isEmpty()) {
            throw new BadInputException("--log: only one run can be logged; choose it with --run N");
        } else if (logs.isPresent() && !Files.isDirectory(logs.get())) {
            throw new BadInputException("--log " + logs.get() + ": expected a folder, for one file per replica");
        } else if (options.profile().get(ServerSettings.SLOW_DISKS) > 0
                && options.profile().get(ServerSettings.SICK) != 1) {
            throw new BadInputException("slow-disks needs sick=1; --profile slow has both");
        } else if (options.profile().get(ServerSettings.SMALL_DISKS) > 0
                && options.profile().get(ServerSettings.SICK) != 1) {
            throw new BadInputException("small-disks=1 needs sick=1, or --profile sick");
        }
        this.protocol = protocol;
        this.options = options;
        this.logs = logs;
        ClusterSimulation.silence();
        traced = new TracedProtocol(protocol, options.nodeIds(), logs);
        if (!traced.canGrow()
                && options.profile().changes().stream().anyMatch(change -> change.matches("resize=[12].*"))) {
            throw new BadInputException("--set resize: only clusters of raft grow and shrink, and not with --log");
        }
    }

    private ClusterSimulation.Options optionsOf(long run) {
        return new ClusterSimulation.Options(traced, Fingerprint.pair(options.seed(), run), options.profile());
    }

    /** A server would append to them. */
    private void deleteOldLogs() {
        for (Path file : traced.logs().values().stream().flatMap(List::stream).toList()) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw AtomicFile.unwritable(file, e);
            }
        }
    }

    /** Simulates all runs, and prints the result. */
    int run(Optional<Path> history, JsonReport report) {
        long start = System.nanoTime();
        String profile = options.profile().name();
        console.line(
                "simulate: %s, %d whole servers, profile %s, seed %d",
                protocol, options.nodes(), profile, options.seed());
        logs.ifPresent(folder -> deleteOldLogs());
        Map<String, Long> counts = new TreeMap<>();
        Optional<Failure> failure = Optional.empty();
        long runs = 0;
        long requests = 0;
        long slowest = 0;
        for (; failure.isEmpty() && (options.onlyRun().isPresent() ? runs == 0 : requests < options.steps()); runs++) {
            long number = options.onlyRun().orElse(runs + 1);
            Result result = ClusterSimulation.run(optionsOf(number));
            result.statistics().all().forEach((what, count) -> counts.merge(what, count, Long::sum));
            if (!result.isDecided()) {
                counts.merge(UNDECIDED, 1L, Long::sum);
            }
            requests += result.requests();
            slowest = Math.max(slowest, result.progress());
            failure = explain(number, result, history);
            console.progress("%,d runs".formatted(runs + 1));
        }
        if (failure.isPresent()) {
            failure.get().lines().forEach(line -> console.text("    " + line));
        } else {
            counts.forEach((what, count) -> console.line("  %-28s %,13d", what, count));
            console.line("  %-28s %,13d ms", "slowest bare majority", slowest / 1000);
        }
        if (logs.isPresent()) {
            traced.logs()
                    .forEach((spec, files) -> console.line(
                            "  check the logs with: quorate conform %s %s",
                            spec, files.stream().map(Escaped::shell).collect(Collectors.joining(" "))));
        }
        Status status =
                failure.isPresent() ? Status.FAILED : counts.containsKey(UNDECIDED) ? Status.UNDECIDED : Status.OK;
        double seconds = (System.nanoTime() - start) / 1e9;
        Report result = new Report(
                protocol,
                options.nodes(),
                options.seed(),
                profile,
                runs,
                seconds,
                counts,
                failure.map(Failure::toString));
        report.write("simulate", status, result);
        console.line(
                "simulate: %,d requests in %,d runs, checked for linearizability, %.1f s: %s",
                requests, runs, seconds, status.word());
        return status.exitStatus();
    }

    /** Writes the history of a run if it is wanted or has failed, and finds the faults that a failure needs. */
    private Optional<Failure> explain(long run, Result whole, Optional<Path> history) {
        Result result = whole;
        if (result.failure().isPresent() && logs.isEmpty()) {
            console.progress("run %,d has failed; looking for the faults that it needs".formatted(run));
            result = ClusterSimulation.shrink(optionsOf(run), result);
        }
        Path recorded = history.orElseGet(() -> Inputs.ownOutput().resolve(protocol + "-replicas.jsonl"));
        if (history.isPresent() || result.failure().isPresent()) {
            HistoryWriter.write(result.history(), recorded);
        }
        String repeat = "quorate simulate %s --replicas --nodes %d --seed %d --profile %s --steps %d --run %d%s"
                .formatted(
                        protocol,
                        options.nodes(),
                        options.seed(),
                        options.profile().name(),
                        options.steps(),
                        run,
                        options.profile().changes().stream()
                                .map(setting -> " --set " + setting)
                                .collect(Collectors.joining()));
        return result.failure().map(failure -> failure.repeat(repeat).trace(recorded, "quorate history"));
    }
}
