package dev.quorate.conformance.server.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.verdict.Status;
import dev.quorate.conformance.server.processes.Torture;
import dev.quorate.conformance.server.processes.Torture.Counts;
import dev.quorate.conformance.server.processes.Torture.Options;
import dev.quorate.conformance.server.processes.Torture.Result;
import dev.quorate.harness.check.HistoryVerdicts;
import dev.quorate.harness.validation.Validation;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.ObjectReport;
import dev.quorate.histories.Verdict;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.TlcInputs;
import dev.quorate.suite.cli.UnusedOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a cluster of real processes under faults. */
@Command(
        name = "torture",
        mixinStandardHelpOptions = true,
        description = "Kill, suspend and disconnect real servers under load, then check that nothing went wrong.")
final class TortureCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 24 * 60 * 60;
    private static final int OBJECTS_SHOWN = 2;

    @Mixin
    private TlcInputs inputs;

    @Spec
    private CommandSpec command;

    @Option(
            names = "--protocol",
            defaultValue = "raft",
            description = "Consensus protocol: raft, multi-paxos or zab. Default: ${DEFAULT-VALUE}.")
    private String protocol;

    @Option(
            names = "--seconds",
            defaultValue = "60",
            description = "How long faults go on. The checks take additional time. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(names = "--servers", defaultValue = "3", description = "Number of servers. Default: ${DEFAULT-VALUE}.")
    private int servers;

    @Option(names = "--clients", defaultValue = "8", description = "Number of clients. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "150",
            description = {
                "Maximum number of requests per second, of all clients together. With more, TLC needs longer to check the logs.",
                "Default: ${DEFAULT-VALUE}."
            })
    private int rate;

    @Option(
            names = "--state",
            paramLabel = "SIZE",
            description =
                    "Begin with a state of this size, such as 300MB. Then disks are also full at times, and TLC does"
                            + " not check the servers' steps. Default: an empty state.")
    private String state;

    @Option(names = "--seed", description = "Seed for faults and requests. Default: a random one, which is printed.")
    private Long seed;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Folder for data, logs and the history, which are kept. Default: a temporary folder, kept"
                    + " only if a check fails.")
    private Path dir;

    /** The result of TLC, as it is written to a report. */
    private record ValidationReport(
            Status status, long lines, long explained, double seconds, Map<String, Long> events) {}

    /** The results of all checks, as they are written to a report. */
    private record CheckReport(
            Verdict history, double historySeconds, Map<String, ValidationReport> validations, List<String> problems) {}

    @Override
    public Integer call() throws IOException {
        inputs.json().check();
        UnusedOptions.note(command, "here, because only the compiler can check logs", "--tla2tools");
        BadInputException.checkRange("--seconds", seconds, 1, MAX_SECONDS);
        BadInputException.checkRange("--servers", servers, 2, 7);
        BadInputException.checkRange("--clients", clients, 1, 64);
        BadInputException.checkRange("--rate", rate, 1, 5_000);
        BadInputException.checkOneOf("--protocol", protocol, SupportedProtocols.names());
        long stateBytes = state == null ? 0 : ServerPart.bytes("--state", state);
        // Clients would report every closed connection.
        System.setProperty("org.slf4j.simpleLogger.log.dev.quorate", "error");
        Catalog catalog = inputs.catalog();
        Options options = new Options(
                protocol,
                servers,
                seconds,
                happened -> true,
                seed == null ? new SecureRandom().nextInt(1_000_000_000) : seed,
                clients,
                rate,
                stateBytes,
                folder(),
                System.getProperty("java.class.path"),
                catalog.library(),
                inputs.tlc(OptionalInt.empty()));
        Console console = new Console();
        console.line(
                "torture: %s, %d servers, %d s, seed %d; in %s",
                protocol, servers, seconds, options.seed(), options.folder());
        Result result = Torture.run(options, console::text);
        Status status = status(result);
        List<String> problems = problems(result);
        problems.forEach(console::text);
        if (status != Status.OK || dir != null) {
            console.line("data, logs and history are in %s", options.folder());
        } else {
            Folders.delete(options.folder());
        }
        inputs.json().write("torture", status, options, result.counts(), report(result, problems));
        summarize(result, status, console);
        return status.exitStatus();
    }

    private Path folder() throws IOException {
        if (dir == null) {
            return Files.createTempDirectory("quorate-torture-");
        }
        try {
            Path folder = Files.createDirectories(dir).toAbsolutePath().normalize();
            try (Stream<Path> entries = Files.list(folder)) {
                if (entries.findAny().isPresent()) {
                    throw new BadInputException("--dir " + dir + ": expected an empty folder, or a new one");
                }
            }
            return folder;
        } catch (IOException e) {
            throw new BadInputException("--dir " + dir + ": cannot create this folder: " + e.getMessage(), e);
        }
    }

    private static Status status(Result result) {
        Status status = HistoryVerdicts.status(result.history());
        for (Validation validation : result.validations().values()) {
            status = status.and(validation.status());
        }
        return result.problems().isEmpty() ? status : Status.FAILED;
    }

    /** Explains every check that did not pass. */
    private static List<String> problems(Result result) {
        List<String> problems = new ArrayList<>(result.problems());
        HistoryVerdicts.unchecked(result.history().history()).ifPresent(problems::add);
        List<ObjectReport> wrong = result.history().wrong();
        wrong.stream()
                .limit(OBJECTS_SHOWN)
                .forEach(object -> problems.addAll(HistoryVerdicts.failure(object, Consistency.LINEARIZABLE)
                        .lines()));
        if (wrong.size() > OBJECTS_SHOWN) {
            problems.add("and the histories of " + (wrong.size() - OBJECTS_SHOWN) + " more keys");
        }
        result.validations().forEach((spec, validation) -> {
            if (validation.status() != Status.OK) {
                problems.add("%s allows only the first %,d of %,d log lines:"
                        .formatted(spec, validation.explained(), validation.lines()));
                problems.addAll(validation.story());
            }
        });
        return problems;
    }

    private static CheckReport report(Result result, List<String> problems) {
        Map<String, ValidationReport> validations = new TreeMap<>();
        result.validations()
                .forEach((spec, one) -> validations.put(
                        spec,
                        new ValidationReport(
                                one.status(),
                                one.lines(),
                                one.explained(),
                                one.time().toMillis() / 1e3,
                                one.events())));
        return new CheckReport(
                result.history().verdict(), result.history().time().toMillis() / 1e3, validations, problems);
    }

    private void summarize(Result result, Status status, Console console) {
        Counts counts = result.counts();
        long lines = 0;
        long explained = 0;
        for (Validation validation : result.validations().values()) {
            lines += validation.lines();
            explained += validation.explained();
        }
        console.line(
                "torture: %s, %.0f s, %s; %,d requests, %,d with unknown outcome, %s; %s%s",
                protocol,
                counts.seconds(),
                counts,
                counts.answered() + counts.unknown(),
                counts.unknown(),
                switch (result.history().verdict()) {
                    case YES -> "linearizable";
                    case NO -> "NOT linearizable";
                    case UNKNOWN -> "linearizability undecided";
                },
                state == null
                        ? String.format(
                                Locale.ROOT,
                                "%s allows %,d of %,d log lines; ",
                                String.join(" and ", result.validations().keySet()),
                                explained,
                                lines)
                        : "",
                status.word());
    }
}
